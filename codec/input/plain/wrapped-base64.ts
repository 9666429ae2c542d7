/** Reads base64 that source code wraps inside a string, or joins from several. Only a size or a CRC shows that they are one. */
import type { Range } from '../../bytes/range.ts'
import { decodeBase64 } from '../model/base64-decoder.ts'
import { ByteSink, type FormReader, Skips } from '../model/form-reader.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import { isProven } from '../proof/proof.ts'

/** A string that begins with a zero byte, as frames and batches do. */
const START = /["'`](?:\s|\\\r?\n)*(?=AA)/g
const PIECE = /[\w+/-]+={0,2}|={1,2}/y
/** A line break inside the string, also escaped; or its end, an operator, and the start of the next string. */
const JOINT =
  /(?:\\r)?(?:\\n)?(?:[ \t]*\\?\r?\n\s*|["'`](?:[\s+.&,\\_]|(?:#|\/\/)[^\n"'`]{0,200}\n){0,200}[bu]?["'`])|(?:\\r)?\\n/y
const END = /(?:\s|\\[rn]){0,80}["'`]/y

function matchEnd(pattern: RegExp, text: string, at: number): number | undefined {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : undefined
}

/** The runs of digits from an offset on, up to the padding or the last string. */
function listPieces(text: string, from: number): Range[] {
  const pieces: Range[] = []
  for (let start: number | undefined = from; start !== undefined;) {
    const end = matchEnd(PIECE, text, start)
    if (end === undefined) break
    pieces.push({ start, end })
    start = text.startsWith('==', end - 2) ? undefined : matchEnd(JOINT, text, end)
    if (text[end - 1] === '=' && text[start ?? -1] !== '=') break
  }
  return pieces
}

export const readWrappedBase64: FormReader = (source) => {
  const { text } = source
  const groups: Range[] = []
  /** The text with spaces in place of the joints. */
  let digits = ''
  let searched = 0
  for (const { 0: opening, index } of text.matchAll(START)) {
    if (index < searched) continue
    const pieces = listPieces(text, index + opening.length)
    searched = pieces.at(-1)!.end
    if (pieces.length === 1 || matchEnd(END, text, searched) === undefined) continue
    // A comma also separates whole frames.
    const first = decodeBase64(text, pieces[0]!.start, pieces[0]!.end)
    if ('sink' in first && isProven(first.sink.view())) continue
    for (const { start, end } of pieces) digits += ' '.repeat(start - digits.length) + text.slice(start, end)
    groups.push({ start: pieces[0]!.start, end: searched })
  }
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  let isUrlSafe = false
  let at = 0
  for (const { start, end } of groups) {
    const outcome = decodeBase64(digits, start, end, new ByteSink(source))
    if ('problem' in outcome || !isProven(outcome.sink.view())) continue
    skips.addTrimmed(at, start, 'code')
    chunks.push(outcome.sink.chunk())
    isUrlSafe ||= outcome.urlSafe
    at = end
  }
  if (chunks.length === 0) return undefined
  skips.addTrimmed(at, text.length, 'code')
  return { form: isUrlSafe ? 'base64url' : 'base64', chunks, skipped: skips.list() }
}
