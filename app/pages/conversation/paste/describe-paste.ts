/** The texts of a paste's heading. */
import {
  CLIENT_LABELS,
  formatCount,
  formatNumber,
  formatTruncatedSize,
  type FrameSpec,
  groupCandidates,
  hasTrait,
  type InputForm,
  isFramed,
  isOfMessage,
  isPart,
  isInputProblem,
  type KafkaClient,
  listAlikeVersions,
  type TextExplanation,
  listInputForms,
  listPartSpecs,
  sameSpec,
  specTitle,
  UNRECOGNISED_FORMAT,
} from '../../../../codec/index.ts'
import type { ByteDocument, DocumentState } from '../../../document/byte-document.ts'
import { type ChosenSpec, isGuessed, isInHeader } from '../../../features/paste/chosen-spec.ts'
import type { FrameDocuments } from '../../../features/paste/frame-documents.ts'
import type { Paste, Pasted } from '../../../features/paste/paste.ts'
import { lacksBytes } from '../../../features/paste/recognised.tsx'
import { asPartOfSentence } from '../../../viewer/diagnosis/verdict.ts'
import { countRecords, type FoundFrame, type InputResult } from '../../../workers/paste-types.ts'
import { startsNoFrame } from '../frame-documents.ts'

/** Whether a request and its response are all that was found. */
export const isPair = ({ items }: InputResult): boolean => items.length === 2 && items[0]!.partner !== undefined

export const hasList = (found: InputResult): boolean => found.items.length > 1 && !isPair(found)

export function formOf({ parsed }: InputResult, { chunk }: FoundFrame): InputForm {
  if (isInputProblem(parsed)) return 'text'
  const isLogEntry = parsed.documents !== undefined && chunk >= parsed.chunks.length
  return isLogEntry ? 'request-log' : (parsed.chunks[chunk]?.form ?? parsed.form)
}

export const isLog = ({ parsed: { form } }: InputResult): boolean => hasTrait(form, 'log')

const joinWithAnd = (parts: readonly string[]): string =>
  [parts.slice(0, -1).join(', '), parts.at(-1)].filter(Boolean).join(' and ')

/** The title of a text in which nothing was found. */
export function nameUnread({ status, found }: Pasted): string {
  // While a text without frames is typed in, the last result stands.
  if (status === 'reading' && found?.items.length !== 0) return 'Decoding…'
  return found && lacksBytes(found) ? 'No bytes found' : 'Not decoded'
}

/** `from a librdkafka log without bytes`. */
export function describeErrorSource({ answers }: TextExplanation, chosen: KafkaClient | null): string {
  const [client, ...others] = new Set(answers.map((answer) => chosen ?? answer.client))
  const source = client && others.length === 0 ? `a ${CLIENT_LABELS[client]} log` : 'a text'
  return `from ${source} without bytes${chosen ? ', as you chose' : ''}`
}

/** `Produce request v9`, `Metadata v4 request and response` or `2 frames and 1 error message`. */
export function nameFound(found: InputResult, documents: FrameDocuments): string {
  const { frames, items, explanation } = found
  const [first] = frames
  if (isPair(found)) return namePair(frames, documents)
  if (first && !first.printed && frames.length === 1 && !explanation) return nameFrame(first, documents.of(first))
  const runs = items.filter(({ kind }) => kind === 'records')
  const frameCount = items.filter(({ kind }) => kind === 'frame').length
  const errorCount = explanation ? explanation.answers.length + explanation.omitted : 0
  const parts = [
    frameCount > 0 && formatCount(frameCount, 'frame'),
    runs.length > 0 && nameRecords(runs.flatMap(({ index, count }) => frames.slice(index, index + count))),
    errorCount > 0 && formatCount(errorCount, 'error message'),
  ]
  return joinWithAnd(parts.filter((part) => part !== false))
}

/** An edit or a choice can give one side another API or version. */
function namePair(frames: readonly FoundFrame[], documents: FrameDocuments): string {
  const titles = frames.map((frame) => specTitle(documents.of(frame).source().spec))
  const isAsFound = frames.every(({ spec }, i) => specTitle(spec) === titles[i])
  const [request, response] = titles as [string, string]
  return `${request} request and ${isAsFound || request === response ? '' : `${response} `}response`
}

/** Only a tool's output shows which keys and values belong to one record. */
export function nameRecords(frames: readonly FoundFrame[]): string {
  const isCountKnown = frames.length === 1 || frames.some(({ printed }) => printed)
  return isCountKnown ? formatCount(countRecords(frames), 'record') : `${formatNumber(frames.length)} keys or values`
}

function nameFrame(selected: FoundFrame, document: ByteDocument): string {
  const { spec, bytes } = document.store.getState()
  const isAsFound = sameSpec(spec, selected.spec)
  if (isAsFound && selected.foreign) return 'Not Kafka'
  if (spec.format === UNRECOGNISED_FORMAT || startsNoFrame(selected, document)) return 'Not recognised'
  const { chosen }: ChosenSpec = spec
  if (isAsFound && selected.openVersions && chosen?.version === undefined)
    return `${nameSpec({ ...spec, version: undefined })} ${selected.openVersions}`
  const hasName = bytes.length > 0 && (spec.apiKey !== undefined || !isFramed(spec))
  const isNamed = (isPart(spec) ? chosen?.format : chosen?.apiKey) !== undefined
  const isUnsure = chosen ? isGuessed(spec, selected) && !isNamed : isAsFound && !selected.sure
  const name = nameReading({ spec, bytes }, selected)
  return hasName && isUnsure ? `Probably ${asPartOfSentence(name)}` : name
}

/** A few elements fit many versions alike. Unless one was chosen, the name of a part has them all. */
export function nameReading({ spec, bytes }: { spec: ChosenSpec; bytes: Uint8Array }, found: FoundFrame): string {
  if (!isPart(spec) || !isGuessed(spec, found) || spec.chosen?.version !== undefined) return nameSpec(spec)
  const { format, side, apiKey } = spec
  const all = listPartSpecs({ format, side, apiKey }).map((one) => ({ spec: one, clean: true, score: 0 }))
  const [alike] = groupCandidates(listAlikeVersions(bytes, spec, all))
  return alike ? `${nameSpec({ ...spec, version: undefined })} ${alike.versions}` : nameSpec(spec)
}

function nameSpec(spec: FrameSpec): string {
  if (!isOfMessage(spec)) return specTitle(spec)
  const version = spec.version === undefined ? '' : ` v${spec.version}`
  return `${specTitle({ ...spec, version: undefined })} ${spec.side ?? 'frame'}${version}`
}

/** `245 bytes, from hex on lines 2 to 9`, or `from 4 of 6 lines`. */
export function describeSource(paste: Paste, pasted: Pasted, isChosen: boolean): string {
  const found = pasted.found!
  const { frames } = found
  const isOneFrame = frames.length === 1 && !frames[0]!.printed && !hasList(found)
  // Beside an error message, doubtful bytes are not what the heading is about.
  const isGuess = !isChosen && frames.some(({ isTextGuessed, sure }) => isTextGuessed && (sure || !found.explanation))
  return [
    isOneFrame && describeLength(paste.documents.of(frames[0]!).store.getState()),
    pasted.text !== '' && `${isGuess ? 'probably ' : ''}from ${nameSource(paste, pasted, found)}`,
    isChosen && 'as you chose',
    isOneFrame &&
      pasted.text !== '' &&
      !isChosen &&
      !isLog(found) &&
      isApiInferred(frames[0]!, paste.documents) &&
      'API and version inferred',
  ]
    .filter(Boolean)
    .join(', ')
}

/** Only a request's header names them. The title already calls a guess a guess. */
function isApiInferred(frame: FoundFrame, documents: FrameDocuments): boolean {
  const { spec, sure, openVersions } = frame
  if (spec.apiKey === undefined || isInHeader(spec, 'apiKey')) return false
  return (sure || openVersions !== undefined) && sameSpec(documents.of(frame).source().spec, spec)
}

/** A message is well-formed without its size, but cannot be sent so. */
const describeLength = ({ bytes, spec, layout }: DocumentState): string =>
  (formatTruncatedSize(layout) ?? formatCount(bytes.length, 'byte')) +
  (spec.format === 'header+body' ? ' without a size prefix' : '')

function nameSource(paste: Paste, pasted: Pasted, found: InputResult): string {
  if (pasted.part) return 'your selection'
  const { count = 0, unread = 0 } = found.lines ?? {}
  if (hasList(found) && unread > 0) return `${formatNumber(count - unread)} of ${formatCount(count, 'line')}`
  if (found.explanation) return formatCount(count, 'line')
  const [start, end] = [found.items[0]?.ranges[0]?.start, found.items.at(-1)?.ranges[0]?.end]
  if (count < 2 || start === undefined || end === undefined) return nameForms(found)
  const [first, last] = paste.showText(pasted).linesOf({ start, end })
  if (first === last) return `${nameForms(found)} on line ${first}`
  return `${nameForms(found)} on lines ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`
}

/** `From 436 lines of a Java client log. 183 lines have no frame.` */
export function describeConversationSource(found: InputResult, withoutRecords: number, hasEdits: boolean): string {
  const { parsed, client, lines, strays } = found
  const skippedLines = (found.skippedLines ?? 0) - (strays?.withoutFrame ?? 0)
  const form = parsed.form === 'message-log' && client ? `a ${CLIENT_LABELS[client]} client log` : nameForms(found)
  const source = lines?.count ? `${formatCount(lines.count, 'line')} of ${form}` : form
  const edits = hasEdits ? ', with your edits' : ''
  const gaps = [
    skippedLines > 0 && `${formatCount(skippedLines, 'line has', 'lines have')} no frame`,
    withoutRecords > 0 && `${formatCount(withoutRecords, 'frame is', 'frames are')} logged without records`,
  ].filter(Boolean)
  return `From ${source}${edits}.${gaps.length > 0 ? ` ${gaps.join(', and ')}.` : ''}`
}

function nameForms(found: InputResult): string {
  const forms = new Set(found.frames.map((frame) => formOf(found, frame)))
  const names = [...new Set([...forms].map(nameForm))]
  return names.length > 2 ? `${names.length} input formats` : names.join(' and ')
}

/** The label of a form, as part of a sentence. The names of tools and languages keep their case. */
export function nameForm(form: InputForm): string {
  if (hasTrait(form, 'hex')) return 'hex'
  const label =
    listInputForms()
      .find((one) => one.form === form)
      ?.label.replace(/ \(.*\)$/, '') ?? form
  const lowerCase = label.charAt(0).toLowerCase() + label.slice(1)
  if (/^(?:List|Printed list|String|Hex dump|Request log|Client log|Network)/.test(label)) return `a ${lowerCase}`
  return /^(?:Base64|Raw|Bytes|Escapes|Frames|Records|Console)/.test(label) ? lowerCase : label
}
