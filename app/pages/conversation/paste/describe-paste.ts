/** The texts of a paste's heading. */
import {
  CLIENT_LABELS,
  formatCount,
  type FrameSpec,
  type InputForm,
  isFramed,
  isInputProblem,
  type KafkaClient,
  listFormsIn,
  listInputForms,
  type Range,
  sameSpec,
  specTitle,
  UNRECOGNISED_FORMAT,
} from '../../../../codec/index.ts'
import type { Pasted } from '../../../features/paste/paste-store.ts'
import { lacksBytes } from '../../../features/paste/recognised.tsx'
import { asPartOfSentence } from '../../../viewer/diagnosis/verdict.ts'
import { countPrintedRecords, type FoundFrame } from '../../../workers/paste-types.ts'
import { bytesNow, documentOf, startsNoFrame } from '../frame-documents.ts'
import { areRecords } from './pasted-conversation.tsx'
import { findTextRead } from './text-ranges.ts'

/** The title of a text without frames. */
export function nameUnread({ status, found }: Pasted): string {
  // While a text without frames is typed in, the last result stands.
  if (status === 'reading' && found?.frames.length !== 0) return 'Decoding…'
  const { answers, omitted = 0 } = found?.explanation ?? {}
  if (answers) return formatCount(answers.length + omitted, 'error message')
  return found && lacksBytes(found) ? 'No bytes found' : 'Not decoded'
}

/** `from a librdkafka log without bytes`. */
export function describeErrorSource(client: KafkaClient | null, isChosen: boolean, hasFrames: boolean): string {
  const source = client ? `a ${CLIENT_LABELS[client]} log` : 'a text'
  return `from ${source}${hasFrames ? '' : ' without bytes'}${isChosen ? ', as you chose' : ''}`
}

/** `Produce request v9`, `3 exchanges` or `3 records`. */
export function nameFrames(frames: readonly FoundFrame[], selected: FoundFrame, rowCount: number): string {
  if (areRecords(frames)) return formatCount(rowCount, 'record')
  const records = countPrintedRecords(frames)
  if (records > 0) return `${formatCount(rowCount - records, 'exchange')} and ${formatCount(records, 'record')}`
  if (rowCount > 1) return formatCount(rowCount, 'exchange')
  const { spec, bytes } = documentOf(selected).store.getState()
  const isAsFound = sameSpec(spec, selected.spec)
  if (isAsFound && selected.foreign) return 'Not Kafka'
  if (spec.format === UNRECOGNISED_FORMAT || startsNoFrame(selected)) return 'Not recognised'
  const isGuess = isAsFound && !selected.sure && bytes.length > 0 && (spec.apiKey !== undefined || !isFramed(spec))
  return isGuess ? `Probably ${asPartOfSentence(nameSpec(spec))}` : nameSpec(spec)
}

function nameSpec(spec: FrameSpec): string {
  if (!isFramed(spec)) return specTitle(spec)
  const version = spec.version === undefined ? '' : ` v${spec.version}`
  return `${specTitle({ ...spec, version: undefined })} ${spec.side ?? 'frame'}${version}`
}

/** `245 bytes, from hex on lines 2 to 9`. */
export function describeSource(
  { text, found, part }: Pasted,
  frames: readonly FoundFrame[],
  isChosen: boolean,
): string {
  const size = frames.reduce((sum, frame) => sum + bytesNow(frame).length, 0)
  const amount = frames.length === 1 && !frames[0]!.printed ? formatCount(size, 'byte') : ''
  const parts = [amount]
  if (found && !isInputProblem(found.parsed) && text !== '') {
    const isGuess = frames.some(({ isTextGuessed }) => isTextGuessed) && !isChosen
    const source = part
      ? 'your selection'
      : nameForms(listFormsIn(found.parsed)) + describeLines(text, findTextRead(found, frames))
    parts.push(`${isGuess ? 'probably ' : ''}from ${source}`)
  }
  if (isChosen) parts.push('as you chose')
  return parts.filter(Boolean).join(', ')
}

function describeLines(text: string, read: Range | undefined): string {
  if (!read || !text.trim().includes('\n')) return ''
  const [first, last] = [read.start, read.end - 1].map((offset) => text.slice(0, offset).split('\n').length)
  return first === last ? ` on line ${first}` : ` on lines ${first} to ${last}`
}

function nameForms(forms: readonly InputForm[]): string {
  const names = [...new Set(forms.map(nameForm))]
  return names.length > 2 ? `${names.length} input formats` : names.join(' and ')
}

/** The label of a form, as part of a sentence. The names of tools and languages keep their case. */
function nameForm(form: InputForm): string {
  if (form === 'hex' || form === 'hex-in-text' || form === 'hex-list') return 'hex'
  const label =
    listInputForms()
      .find((one) => one.form === form)
      ?.label.replace(/ \(.*\)$/, '') ?? form
  const lowerCase = label.charAt(0).toLowerCase() + label.slice(1)
  if (/^(?:List|Printed list|String|Hex dump|Request log|Client log|Network)/.test(label)) return `a ${lowerCase}`
  return /^(?:Base64|Raw|Bytes|Escapes|Frames|Records|Console)/.test(label) ? lowerCase : label
}
