/** A length or a key that is read from masked bytes spells them, so a problem does not quote it. */
import type { Range } from '../bytes/range.ts'
import type { Problem, ProblemCode } from './problem.ts'
import { MASK, overlaps } from './secrets.ts'

/** The problems whose `actual` is a number that the bytes at their start hold. */
const QUOTING_CODES: ReadonlySet<ProblemCode> = new Set([
  'negative-length',
  'length-exceeds',
  'count-exceeds',
  'bad-null-marker',
  'size-mismatch',
  'size-twice',
  'inner-length-mismatch',
  'record-length',
  'unknown-api',
  'unknown-record-type',
  'unknown-version',
  'newer-version',
  'duplicate-tag',
  'tags-out-of-order',
  'large-tag',
  'odd-boolean',
  'unknown-magic',
  'crc-mismatch',
])

/** Where a batch has its length. */
const BATCH_LENGTH = { start: 8, end: 12 }

export function maskNumbers(problem: Problem, secrets: readonly Range[]): Problem {
  const { code, start, expected, actual } = problem
  const unmasked = { expected, actual }
  if (QUOTING_CODES.has(code) && overlaps(secrets, start, start + 1)) return { ...problem, actual: MASK, unmasked }
  const quotesLength =
    code === 'partial-batch' && overlaps(secrets, start + BATCH_LENGTH.start, start + BATCH_LENGTH.end)
  return quotesLength ? { ...problem, expected: MASK, unmasked } : problem
}

/** Which part of a stream's problem quotes the compressed bytes. */
const STREAM_QUOTES: Partial<Record<ProblemCode, 'expected' | 'actual'>> = {
  'stream-truncated': 'expected',
  'stream-corrupt': 'actual',
  'stream-checksum': 'actual',
  'stream-trailing-bytes': 'actual',
}

/** For the content of a compressed row that is masked. */
export function maskStreamQuote(problem: Problem): Problem {
  const { code, expected, actual } = problem
  const quote = STREAM_QUOTES[code]
  return quote ? { ...problem, [quote]: MASK, unmasked: { expected, actual } } : problem
}

/** A problem or a cause with its numbers, for a user who has asked for secrets. */
export const unmask = <T extends Pick<Problem, 'unmasked'>>(masked: T): T => ({ ...masked, ...masked.unmasked })
