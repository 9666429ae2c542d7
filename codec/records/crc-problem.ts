/** Verifies the checksum of a batch or message. If it is wrong, looks for a mistake that gives the stored checksum. */
import { int32At } from '../bytes/numbers.ts'
import { crc32 } from '../bytes/crc32.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { hexDigits } from '../bytes/hex.ts'
import type { CrcCause } from '../layout/problem.ts'
import { ASTERISK } from '../layout/secrets.ts'
import type { NotedProblem, Tape } from '../layout/tape.ts'
import { BATCH_HEADER, LOG_OVERHEAD, MAGIC_OFFSET, MESSAGE_HEAD } from './value.ts'

/** How a checksum is computed, and over which bytes. Offsets count from the first byte of the batch or message. */
interface Rule {
  readonly sum: 'CRC-32' | 'CRC-32C'
  readonly compute: typeof crc32
  /** The other algorithm, which encoders use by mistake. */
  readonly other: typeof crc32
  readonly otherCause: CrcCause
  /** Where the checksum begins in wrong encoders, for each mistake. */
  readonly ranges: readonly (readonly [CrcCause, number])[]
}

const BATCH: Rule = {
  sum: 'CRC-32C',
  compute: crc32c,
  other: crc32,
  otherCause: 'crc-32',
  ranges: [
    ['range-from-crc', MAGIC_OFFSET + 1],
    ['range-from-magic', MAGIC_OFFSET],
    ['range-from-epoch', LOG_OVERHEAD],
    ['range-from-batch-start', 0],
    ['range-records-only', BATCH_HEADER],
  ],
}
const MESSAGES: readonly Rule[] = MESSAGE_HEAD.map((head) => ({
  sum: 'CRC-32',
  compute: crc32,
  other: crc32c,
  otherCause: 'crc-32c',
  ranges: [
    ['range-from-crc', LOG_OVERHEAD],
    ['range-from-batch-start', 0],
    ['range-records-only', head],
  ],
}))

/**
 * Checks the checksum at `row` for the batch or message at `[start, end)`. It covers the bytes after it. Undefined if
 * it is right. `messageMagic` is the magic of a message, undefined for a batch.
 */
export function crcProblem(
  tape: Tape,
  row: number,
  start: number,
  end: number,
  messageMagic?: number,
): NotedProblem | undefined {
  const { bytes } = tape
  const rule = messageMagic === undefined ? BATCH : MESSAGES[messageMagic]!
  const at = tape.start(row)
  const from = at + 4
  const computed = rule.compute(bytes, from, end)
  const stored = int32At(bytes, at) >>> 0
  if (computed === stored) return undefined
  return {
    code: 'crc-mismatch',
    severity: 'error',
    start: at,
    end: from,
    row,
    expected: hex(computed),
    actual: hex(stored),
    cause: causeOf(bytes, start, at, end, stored, computed, rule),
    covers: { start: from, end, sum: rule.sum },
  }
}

/** The mistake that gives the checksum of a batch. `at` is where it is written. */
export const findCrcCause = (batch: Uint8Array, at: number, stored: number): CrcCause =>
  causeOf(batch, 0, at, batch.length, stored, crc32c(batch, at + 4, batch.length), BATCH)

/** Where a batch, or a message of magic 0 or 1, has its checksum. */
export const crcOffsetOf = (entry: Uint8Array): number => (entry[MAGIC_OFFSET]! < 2 ? LOG_OVERHEAD : MAGIC_OFFSET + 1)

/** The mistake that gives the wrong checksum of a whole batch or message. */
export function explainCrc(entry: Uint8Array): CrcCause {
  const [at, rule] = [crcOffsetOf(entry), MESSAGES[entry[MAGIC_OFFSET]!] ?? BATCH]
  return causeOf(entry, 0, at, entry.length, int32At(entry, at) >>> 0, rule.compute(entry, at + 4, entry.length), rule)
}

/** No masked secret is shorter, in practice. */
const MIN_MASK_LENGTH = 4

/** Whether asterisks may have replaced a secret in a batch, which breaks its checksum. */
export function hasMask(bytes: Uint8Array): boolean {
  let run = 0
  return bytes.some((byte) => (run = byte === ASTERISK ? run + 1 : 0) >= MIN_MASK_LENGTH)
}

/** Compressed records with a secret are masked whole. */
export const isAllMasked = (content: Uint8Array): boolean =>
  content.length >= MIN_MASK_LENGTH && content.every((byte) => byte === ASTERISK)

const hex = (crc: number): string => `0x${hexDigits(crc, 8)}`
const ZEROS = new Uint8Array(4)

function causeOf(
  bytes: Uint8Array,
  start: number,
  at: number,
  end: number,
  stored: number,
  computed: number,
  { compute, other, otherCause, ranges }: Rule,
): CrcCause {
  const from = at + 4
  if (stored === 0) return 'zero'
  if (isAllMasked(bytes.subarray(start + BATCH_HEADER, end))) return 'masked'
  if (stored === swapped(computed)) return 'byte-order'
  if (stored === other(bytes, from, end)) return otherCause
  const found = ranges.find(([, offset]) => {
    if (start + offset >= from) return stored === compute(bytes, start + offset, end)
    // The range includes the checksum field. It was zero when the checksum was computed, or it was skipped.
    const before = compute(bytes, start + offset, at)
    return (
      stored === compute(bytes, from, end, compute(ZEROS, 0, 4, before)) || stored === compute(bytes, from, end, before)
    )
  })
  return found?.[0] ?? 'changed-after'
}

const swapped = (crc: number): number =>
  (((crc & 0xff) << 24) | ((crc & 0xff00) << 8) | ((crc >>> 8) & 0xff00) | (crc >>> 24)) >>> 0
