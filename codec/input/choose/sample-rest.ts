/** Reading a long rest with all readers is slow, and most logs have no bytes in theirs. Samples decide whether it is read. */
import { isPlainlyValue, LIKE_VALUE } from '../proof/logged-values.ts'
import { isInputProblem } from '../model/parsed-input.ts'
import { isProven } from '../proof/proof.ts'
import { readBytes } from './read-bytes.ts'
import { SourceText } from '../model/source-text.ts'
import { beginWithRequest } from '../proof/whole-frames.ts'
import { isReadBy } from '../model/input-forms.ts'

const SAMPLE_LENGTH = 1 << 13
const MAX_SAMPLES = 16
/** Ids with zeros can stand in every line. They must leave samples for the bytes after other words. */
const MAX_SAMPLES_PER_LABEL = 2
const LABEL_LENGTH = 16

/** Two zero bytes among more bytes than a time, a number or the name of a log segment has. */
const LIKE_BYTES = new RegExp(
  [
    /0000(?:[\da-fA-F]{18}|(?: [\da-fA-F]{4,8}){3})/,
    /00[\s,:-]{1,20}(?:0x)?00(?:[\s,:-]{1,20}(?:0x)?[\da-fA-F]{2}){6}/,
    /0[\s,]{1,20}0{1,3}(?:[\s,]{1,20}-?\d{1,3}){6}/,
    /0x00?\W{1,20}(?:\(byte\) ?)?0x0|0b0{1,8}\W{1,20}0b0|"0": ?0,\s*"1":/,
    /\\(?:x00|u0000|0)/,
    // The base64 of the zero UUID is in every second line of a client's log.
    /(?<!A)A{3,15}[B-Za-z\d+/][\w+/-]{12}/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

const LIKE_BYTES_OR_VALUE = new RegExp(`${LIKE_BYTES.source}|${LIKE_VALUE.source}`, 'g')

/** Tries the start of a text, and the places that look like bytes. */
export function samplesHaveBytes(text: string, takesValues = false): boolean {
  const start = text.slice(0, SAMPLE_LENGTH)
  if (hasBytes(start.slice(0, start.lastIndexOf('\n') + 1) || start, takesValues)) return true
  const counts = new Map<string, number>()
  let [samples, end] = [0, 0]
  for (const { index } of text.matchAll(takesValues ? LIKE_BYTES_OR_VALUE : LIKE_BYTES)) {
    if (index < end) continue
    const label = text.slice(Math.max(0, index - LABEL_LENGTH), index).replace(/[^g-z]/gi, '')
    const count = counts.get(label) ?? 0
    if (count === MAX_SAMPLES_PER_LABEL) continue
    counts.set(label, count + 1)
    // A literal can open in the line above.
    const from = text.lastIndexOf('\n', text.lastIndexOf('\n', index) - 1) + 1
    end = text.indexOf('\n', index + SAMPLE_LENGTH) + 1 || text.length
    if (hasBytes(text.slice(from, end), takesValues)) return true
    if (++samples === MAX_SAMPLES) break
  }
  return false
}

/** A sample can end inside a frame, so the start of a request or of a dump counts too. */
function hasBytes(sample: string, takesValues: boolean): boolean {
  const source = new SourceText(sample)
  const found = readBytes(source, { isRest: true })
  if (isInputProblem(found)) return false
  if (takesValues && found.chunks.some((chunk) => isPlainlyValue(source, chunk, found.form))) return true
  const isDump = isReadBy(found.form, 'dump')
  return found.chunks.some(
    ({ bytes, frame }) => !frame && (isProven(bytes) || beginWithRequest(bytes) || (isDump && bytes[0] === 0)),
  )
}
