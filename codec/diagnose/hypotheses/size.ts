/** Hypothesis: only the size of the frame is wrong: it counts itself, is off, is in little-endian order, or is missing. */
import { int32At } from '../../bytes/numbers.ts'
import { concat } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { int32Bytes } from './change-bytes.ts'
import type { FixAttempt, Probe } from './probe.ts'
import { hasSize } from '../../frame/frame-spec.ts'
import type { Cause } from '../diagnosis.ts'
import { countSpareBytes, severeProblems } from '../severe-problems.ts'
import { hasSwappedSize, requestAt } from '../possible-specs.ts'
import { LENGTH_FORMS, describeLengthForm, writtenAt } from '../../bytes/written-length.ts'
import { resolvedSpec } from './header.ts'
import { CHANCE_SIZE_COST, SURPLUS_COSTS } from '../weights.ts'

const SIZE = { offset: 0, end: 4, path: 'size' }

export function* wrongSize(probe: Probe): Iterable<FixAttempt> {
  const { bytes } = probe
  if (!hasSize(probe.spec)) return
  const spec = resolvedSpec(probe)
  // Only a response can begin with its length by chance: as its correlation id.
  if (bytes.length > 4 && probe.int32(0) === bytes.length - 4 && spec.side === 'request') return
  if (bytes.length >= 4 && probe.int32(0) !== bytes.length - 4)
    yield { ...sizeCause(bytes), spec, changes: [{ start: 0, end: 4, bytes: int32Bytes(bytes.length - 4) }] }
  // If the frame is plainly truncated, its size is a real one.
  if (probe.isTruncated) return
  const isSizeRight = bytes.length >= 4 && probe.int32(0) === bytes.length - 4
  yield { ...sizeMissing(probe), ...(isSizeRight && { cost: CHANCE_SIZE_COST }) }
}

/** The mistake in a size that differs from the number of bytes after it. */
export function sizeCause(bytes: Uint8Array): Cause {
  const [size, rest] = [int32At(bytes, 0), bytes.length - 4]
  const code = hasSwappedSize(bytes) ? 'size-little-endian' : size === rest + 4 ? 'size-counts-itself' : 'size-off'
  return { code, at: SIZE, facts: { size, rest } }
}

/** With more bytes after its last field, a message is rather something else. */
export const MAX_SPARE_BYTES = 8

export const costOfSpareBytes = (spare: Uint8Array): number =>
  SURPLUS_COSTS.any + SURPLUS_COSTS.nonZeroByte * spare.filter((byte) => byte !== 0).length

/** The frame is right except for a few bytes after its last field. */
export function* surplusBytes(probe: Probe): Iterable<FixAttempt> {
  const count = countSpareBytes(probe.layout)
  if (count === 0 || count > MAX_SPARE_BYTES || !probe.hasFields) return
  const { start, end, path } = severeProblems(probe.layout)[0]!
  const cost = costOfSpareBytes(probe.bytes.subarray(start, end))
  const changes = [{ start, end, bytes: NOTHING }]
  yield {
    code: 'surplus-bytes',
    // The fix may discard the value of a field that was shifted.
    evidence: cost > SURPLUS_COSTS.any ? 'ambiguous' : 'fit',
    spec: resolvedSpec(probe),
    changes,
    cost,
    at: { offset: start, end, path },
    facts: { count },
  }
}

const sizeMissing = ({ spec, bytes }: Probe): FixAttempt => ({
  code: 'size-missing',
  // A header, where there is one, confirms the API and version.
  spec: { ...spec, format: 'header+body' },
  asIs: true,
  changes: [{ start: 0, end: 0, bytes: int32Bytes(bytes.length) }],
  fixedSpec: { ...spec, format: 'size+header+body' },
  at: { offset: 0, end: 0, path: 'size' },
  facts: { rest: bytes.length },
})

/** A size that was written twice, or with another width. */
export function* oddSize({ spec, bytes }: Probe): Iterable<FixAttempt> {
  const odd = hasSize(spec) ? oddSizeOf(bytes) : undefined
  if (!odd) return
  const { width, written } = odd
  // A request names its API itself, after the size.
  const named = spec.side === 'request' ? requestAt(bytes, width) : spec
  const right = {
    ...spec,
    apiKey: named?.apiKey,
    version: named?.version,
    headerVersion: undefined,
    sizeWidth: undefined,
  }
  const rest = int32Bytes(bytes.length - width)
  yield {
    code: written === undefined ? 'size-twice' : 'size-form',
    spec: right,
    changes: [written === undefined ? { start: 0, end: 4, bytes: NOTHING } : { start: 0, end: width, bytes: rest }],
    fixedSpec: right,
    at: { ...SIZE, end: Math.min(4, width) },
    facts: { size: int32At(bytes, 0), rest: bytes.length - width, written: written ?? '', hex: hexEncode(rest, ' ') },
  }
}

const NOTHING = new Uint8Array(0)

/** A size prefix that is not a single int32. */
export interface OddSize {
  readonly width: number
  /** How it was written; undefined if it was written twice. */
  readonly written?: string
}

/** A size of another width that equals the number of bytes after it. Short ones can match by chance, so a client id must follow. */
export function oddSizeOf(bytes: Uint8Array): OddSize | undefined {
  if (hasSizeTwice(bytes)) return { width: 8 }
  if (bytes.length >= 12 && int32At(bytes, 0) === 0 && int32At(bytes, 4) === bytes.length - 8)
    return { width: 8, written: 'an int64' }
  for (const form of LENGTH_FORMS) {
    const written = form.startsWith('int32') ? undefined : writtenAt(bytes, 0, form)
    const over = written ? written.value - (bytes.length - written.end) : -1
    if (!written || (over !== 0 && over !== 1) || requestAt(bytes, written.end)?.hasClientId !== true) continue
    return { width: written.end, written: `${describeLengthForm(form, written)}${over === 1 ? ', plus one' : ''}` }
  }
  return undefined
}

/** A frame with its size as an int32, where that was written in another way. */
export const withRightSize = (bytes: Uint8Array, { width }: OddSize): Uint8Array =>
  concat([int32Bytes(bytes.length - width), bytes.subarray(width)])

/** Whether the bytes after the first four are a size and as many bytes as it says. */
export function hasSizeTwice(bytes: Uint8Array): boolean {
  const [first, second] = bytes.length < 12 ? [0, 0] : [int32At(bytes, 0), int32At(bytes, 4)]
  return second === bytes.length - 8 && (first === second || first === second + 4)
}

/** For a correct message without a size: the size that makes it a frame. */
export function* noSize(probe: Probe): Iterable<FixAttempt> {
  if (probe.spec.format === 'header+body') yield sizeMissing(probe)
}
