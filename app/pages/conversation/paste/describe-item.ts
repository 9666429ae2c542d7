/** The words of one row in a paste's list. */
import {
  CLIENT_LABELS,
  type Entry,
  errorName,
  formatCount,
  formatNames,
  isBroken,
  outlineFrame,
  type ReportedError,
  summarisePrinted,
  UNRECOGNISED_FORMAT,
} from '../../../../codec/index.ts'
import { isGuessed } from '../../../features/paste/chosen-spec.ts'
import { foreignProtocolName } from '../../../text/foreign-protocol.ts'
import { titleOfCause } from '../../../text/hedged-cause.ts'
import { withRowLabels } from '../../../text/row-labels.ts'
import { countRecords, type FoundFrame, type PasteItem } from '../../../workers/paste-types.ts'
import { lacksEnd } from '../frame-documents.ts'
import { formOf, nameForm, nameReading, nameRecords } from './describe-paste.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'

interface ItemWords {
  readonly name: string
  readonly about?: string
  /** The names of its errors, or what is wrong with its bytes. */
  readonly error?: string
  /** The names of errors that healthy clients get too. */
  readonly routineError?: string
  /** The first thing that is wrong with it. */
  readonly warning?: string | undefined
  readonly notes?: readonly (string | false | undefined)[]
  readonly origin: string
}

/** More than a row has room for. */
const MAX_ABOUT_LENGTH = 300

/** `lead` is the first entry of a frame's assessment. */
export function describeItem(item: PasteItem, shown: ShownText, lead?: Entry): ItemWords {
  const describe = { frame: describeFrame, records: describeRecords, error: describeError }[item.kind]
  const words = describe(item, shown, lead)
  return { ...words, about: words.about?.slice(0, MAX_ABOUT_LENGTH) ?? '' }
}

function describeError({ index, ranges: [range] }: PasteItem, { found, text, move }: ShownText): ItemWords {
  const { name, routine, count, client } = found!.explanation!.answers[index]!
  const isException = range !== undefined && text.endsWith('Exception', move(range).end)
  return {
    name: 'Error message',
    ...(routine === 'not-routine' ? { error: name } : { routineError: name }),
    notes: [routine !== 'not-routine' && routine.replace('-', ' '), count > 1 && `in ${formatCount(count, 'line')}`],
    origin: client ? `${CLIENT_LABELS[client]} ${isException ? 'exception' : 'message'}` : '',
  }
}

function describeRecords({ index, count }: PasteItem, shown: ShownText): ItemWords {
  const { found, documents } = shown
  const frames = found!.frames.slice(index, index + count)
  const [first] = frames as [FoundFrame]
  const records = countRecords(frames)
  const hasOneForm = frames.every((frame) => formOf(found!, frame) === formOf(found!, first))
  const origin = hasOneForm ? describeOrigin(shown, first) : 'in several forms'
  const notes = [
    !first.sure && 'best guess',
    frames.some((frame) => documents.withEdits(frame) !== frame) && 'edited since',
  ]
  if (records === 1 && !first.printed) return { name: 'Key or value', notes, origin }
  if (records === 1 && !found!.hasSecrets)
    return { name: 'Record', about: summarisePrinted(first.printed!.record), notes, origin }
  const topics = new Set(frames.flatMap(({ printed }) => printed?.record.topic ?? []))
  return { name: nameRecords(frames), about: formatNames([...topics]), notes, origin }
}

const nameErrors = (errors: readonly ReportedError[]): string =>
  [...new Set(errors.map(({ code }) => code))].map(errorName).join(', ')

function describeFrame({ index, partner = index }: PasteItem, shown: ShownText, lead?: Entry): ItemWords {
  const { found, documents, linesOf } = shown
  const { frames, items } = found!
  const frame = frames[index]!
  const { spec, bytes, worst } = documents.withEdits(frame)
  const isAsFound = spec === frame.spec
  const origin = describeOrigin(shown, frame)
  if (frame.foreign && isAsFound)
    return { name: foreignProtocolName(frame.foreign).replace(/^an? /, ''), error: 'not Kafka', origin }
  const name = nameReading({ spec, bytes }, frame)
  if (spec.format === UNRECOGNISED_FORMAT) return { name, origin }
  const request = partner < index ? items.find((one) => one.kind === 'frame' && one.index === partner) : undefined
  const notes = [
    isGuessed(spec, frame) && (isAsFound && frame.openVersions ? `fits ${frame.openVersions}` : 'best guess'),
    request?.ranges[0] && `answers line ${linesOf(request.ranges[0])[0]}`,
  ]
  const [first] = lead?.parts ?? [lead]
  const warning =
    first && lead?.severity !== 'info' ? withRowLabels(lead?.parts ? titleOfCause(first) : first.title) : undefined
  // The values of a malformed frame can be misread.
  if (isBroken(worst) || isBroken(lead?.severity)) {
    const lacksOnlyEnd = first?.isTruncation === true || (worst === 'incomplete' && lacksEnd(frame))
    return lacksOnlyEnd
      ? { name, error: 'truncated', notes, origin }
      : { name, error: 'malformed', warning, notes, origin }
  }
  const { names, errors } = outlineFrame(documents.layoutOf(frame))
  return {
    name,
    about: formatNames(names),
    error: nameErrors(errors.filter(({ isRoutine }) => !isRoutine)),
    routineError: nameErrors(errors.filter(({ isRoutine }) => isRoutine)),
    warning,
    notes,
    origin,
  }
}

function describeOrigin({ found, documents }: ShownText, frame: FoundFrame): string {
  const form = formOf(found!, frame)
  if (form === 'request-log') return 'from a request log'
  if (form === 'message-log') return found!.client ? `logged by ${CLIENT_LABELS[found!.client]}` : 'from a log'
  if (form === 'java-record') return 'printed by Java'
  if (frame.printed) return `from ${nameForm(form)}`
  const size = formatCount(documents.bytesOf(frame).length, 'byte')
  return form === 'binary' ? size : `${size} of ${nameForm(form)}`
}
