/** Decodes and scores the start of a message whose end is missing, and whose size may be too. */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import { getApi } from '../../catalog/apis.ts'
import { decodePlain } from '../../frame/decode.ts'
import { type FrameSpec, hasHeader, hasSize } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { LOG_OVERHEAD } from '../../records/value.ts'
import { int16Bytes, int32Bytes } from '../hypotheses/change-bytes.ts'
import type { Meter } from '../meter.ts'
import { plausibility } from '../score/plausibility.ts'
import { startsPartialBatch } from '../possible-specs.ts'
import { lacksOnlyItsEnd } from '../severe-problems.ts'
import { scoreText } from '../score/value-scores.ts'
import { ENTRY_BONUS, MAX_UNDECODED_PENALTY } from '../weights.ts'

/** Without a size, lengths and counts beyond this are taken as misread. */
export const ASSUMED_SIZE = 1 << 22

/** The plausibility of the values that are there; -Infinity if more than the end is wrong. */
export function scoreAsTruncated(bytes: Uint8Array, spec: FrameSpec, meter: Meter): number {
  const layout = decodeAsTruncated(bytes, spec)
  meter.skim(layout)
  if (!lacksOnlyItsEnd(layout)) return -Infinity
  return plausibility(layout, true) + scoreLastField(layout, spec) - scoreUnprovenEntry(layout)
}

/** Only after a size does the decoder follow a count or length that leads beyond the bytes. */
export function decodeAsTruncated(bytes: Uint8Array, spec: FrameSpec): Layout {
  if (hasSize(spec)) return decodePlain(bytes, spec)
  const emptyHeader = hasHeader(spec) ? new Uint8Array(0) : shortestHeader(spec)
  const frame = concat([int32Bytes(ASSUMED_SIZE), emptyHeader, bytes])
  return decodePlain(frame, { ...spec, format: 'size+header+body', ...(!hasHeader(spec) && { headerVersion: 0 }) })
}

/** Header v0: a correlation id, in a request after its API key and version. */
const shortestHeader = ({ side, apiKey = 0, version = 0 }: FrameSpec): Uint8Array =>
  concat([...(side === 'request' ? [int16Bytes(apiKey), int16Bytes(version)] : []), int32Bytes(0)])

/** The field that is truncated stays undecoded. That is no fault of the reading, and text in it is evidence. */
function scoreLastField(layout: Layout, { apiKey, version }: FrameSpec): number {
  const { bytes, tape, rowCount } = layout
  if (tape.shape(rowCount - 1).role !== 'undecoded') return 0
  const start = layout.start(rowCount - 1)
  const isFlexible = getApi(apiKey!)!.requestHeaderVersion(version!) === 2
  const lengthWidth = isFlexible ? 1 : 2
  const points = scoreText(bytes, Math.min(start + lengthWidth, bytes.length), bytes.length)
  return Math.max(0, points) + Math.min(MAX_UNDECODED_PENALTY, bytes.length - start)
}

/** The points of a last batch or message that has neither a checksum to verify nor a plausible header. */
function scoreUnprovenEntry(layout: Layout): number {
  for (let row = layout.rowCount - 1; row >= 0; row--) {
    const { role } = layout.tape.shape(row)
    if (role !== 'batch' && role !== 'message') continue
    const entry = layout.bytes.subarray(layout.start(row), layout.end(row))
    const isComplete = entry.length > LOG_OVERHEAD && LOG_OVERHEAD + int32At(entry, 8) <= entry.length
    return isComplete || startsPartialBatch(entry) ? 0 : ENTRY_BONUS.verified[role]
  }
  return 0
}
