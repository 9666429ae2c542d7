/** Explains a wrong solution in three steps: the cause, the location and the fix. Only the fix may give bytes away. */
import {
  explanationTitle,
  formatProblem,
  formatRootCause,
  hexDigits,
  isBroken,
  type Diagnosis,
  type Layout,
  type Problem,
  type ProblemCode,
} from '../../../codec/index.ts'
import { hedgeCause } from '../../text/hedged-cause.ts'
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
const CAUSES: Partial<Record<ProblemCode, string>> = {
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

/** The problems that fail a solution. A varint with more bytes than it needs is legal. */
export const listFaults = ({ problems }: Pick<Layout, 'problems'>): Problem[] =>
  problems.filter(({ severity, code }) => isBroken(severity) || (severity === 'warning' && code !== 'long-varint'))

export function explainProblem(problem: Problem, layout: Layout): SolutionMistake {
  return {
    cause: CAUSES[problem.code] ?? 'A field is not encoded as Kafka expects.',
    location: describeLocation(problem.path, problem.start, layout),
    fix: withFieldNames(formatProblem(problem), layout),
  }
}

/** Turns a diagnosis into a mistake. `problem` is its first problem that fails the solution. */
export function explainDiagnosis(
  { layout, spec, rootCause, explanations: [best] }: Diagnosis,
  problem: Problem,
): SolutionMistake {
  if (!rootCause) return explainProblem(problem, layout)
  const location = describeLocation(rootCause.path, rootCause.offset, layout)
  // The cause states the doubt, so the fix does not repeat it.
  const fix = withFieldNames(formatRootCause(rootCause, best && { ...best, doubt: undefined }), layout)
  if (rootCause.code === 'foreign') return { cause: fix }
  if (best?.code !== rootCause.code) return { ...explainProblem(rootCause.problem ?? problem, layout), location, fix }
  // The usual advice, to decode the bytes as something else, is no option here.
  if (best.code === 'other-version') {
    const wanted = spec.side === 'response' ? 'the response must be' : 'the header says'
    return {
      ...explainProblem(problem, layout),
      cause: `These bytes fit v${best.version!}, but ${wanted} v${spec.version!}.`,
    }
  }
  if (best.asIs && best.code.startsWith('other-')) return explainProblem(problem, layout)
  return { cause: `${hedgeCause(best.doubt ? 'Possible' : 'Likely', explanationTitle(best))}.`, location, fix }
}
