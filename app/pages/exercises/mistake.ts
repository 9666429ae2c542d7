/** Explains a wrong solution in three steps: the cause, the location and the fix. Only the fix may give bytes away. */
import {
  assess,
  assessFrame,
  entriesOf,
  type Entry,
  hexDigits,
  joinAdvice,
  rankEntries,
  type Diagnosis,
  type Layout,
  type ProblemCode,
} from '../../../codec/index.ts'
import { titleOfCause } from '../../text/hedged-cause.ts'
import { withFieldNames } from '../../text/row-labels.ts'

export interface SolutionMistake {
  readonly cause: string
  /** Absent if there is nothing to look at yet; then the cause is all that is shown. */
  readonly location?: string
  readonly fix?: string
}

/**
 * Causes that give nothing away. The codec's own messages name the location and often the right value, so they are the
 * fix.
 */
const CAUSES: Partial<Record<ProblemCode | (string & {}), string>> = {
  truncated: 'The bytes end before the last field does.',
  'length-exceeds': 'A length is larger than the bytes that are left.',
  'count-exceeds': 'An array declares more elements than the bytes can hold.',
  'negative-length': 'A length is negative. A field before it may be missing, or have the wrong size.',
  'null-not-allowed': 'A field that cannot be null is null. A field before it may be missing, or have the wrong size.',
  'bad-null-marker':
    'The byte before a nullable struct must say whether the struct is null or present, but has another value.',
  'varint-too-long': 'A varint has too many bytes.',
  'unknown-api': 'No API has this key.',
  'unknown-version': 'The API has no such version.',
  'newer-version': 'The API has no such version.',
  'duplicate-tag': 'A tag buffer has the same tag twice.',
  'tags-out-of-order': 'The tags of a tag buffer are not in ascending order.',
  'partial-batch': 'A record batch is shorter than its length says.',
  'unknown-magic': 'The records do not start with a batch of a known format.',
  'zero-padding': 'There are zeros where a record batch should start.',
  'trailing-bytes': 'Bytes are left over after the last field.',
  'size-mismatch': 'The size is not the number of bytes that follow it.',
  'inner-length-mismatch': 'A length does not match its content.',
  'record-length': 'A record’s length does not match its content.',
  'record-count': 'The record count does not match the records.',
  'crc-mismatch': 'The CRC does not match the bytes that it covers.',
}

export const describeLocation = (path: string, offset: number, ...layouts: Layout[]): string =>
  withFieldNames(`Look at ${path === '' ? '' : `${path}, at `}offset 0x${hexDigits(offset)}.`, ...layouts)

/** Says where a field is. A field inside a compressed batch has no offset in the frame, so it gets only its path. */
export const describeField = (layout: Layout, path: string): string =>
  layout.row(path) < 0
    ? withFieldNames(`Look at ${path}.`, layout)
    : describeLocation(path, layout.start(layout.row(path)), layout)

/** The problems that fail a solution, the worst first. A varint with more bytes than it needs is legal. */
export const listFaults = (layout: Layout): Entry[] =>
  rankEntries(assess({ layout })).filter(
    ({ kind, severity, code }) => kind === 'problem' && severity !== 'info' && code !== 'long-varint',
  )

const describeCode = (code: string): string => CAUSES[code] ?? 'A field is not encoded as Kafka expects.'

export const explainProblem = ({ code, path, start, text }: Entry, layout: Layout): SolutionMistake => ({
  cause: describeCode(code),
  location: describeLocation(path, start, layout),
  fix: withFieldNames(text, layout),
})

/** Turns a diagnosis into a mistake. `problem` is its first problem that fails the solution. */
export function explainDiagnosis(diagnosis: Diagnosis, problem: Entry): SolutionMistake {
  const { layout, spec } = diagnosis
  const [entry] = entriesOf(assessFrame(diagnosis), 'cause')
  if (!entry) return explainProblem(problem, layout)
  const { cause, explanation, title, parts = [entry] } = entry
  const location = describeLocation(entry.path, entry.start, layout)
  // The cause states the doubt, and the parts do not repeat it.
  const fix = withFieldNames(parts.map(joinAdvice).join(' ').trimEnd(), layout)
  if (entry.code === 'foreign') return { cause: fix }
  if (!explanation) return { cause: describeCode((cause.problem ?? problem).code), location, fix }
  // The usual advice, to decode the bytes as something else, is no option here.
  if (explanation.code === 'other-version') {
    const wanted = spec.side === 'response' ? 'the response must be' : 'the header says'
    return {
      ...explainProblem(problem, layout),
      cause: `These bytes fit v${explanation.version!}, but ${wanted} v${spec.version!}.`,
    }
  }
  if (explanation.asIs && explanation.code.startsWith('other-')) return explainProblem(problem, layout)
  return { cause: `${titleOfCause({ title, hedge: explanation.doubt ? 'Possible' : 'Likely' })}.`, location, fix }
}
