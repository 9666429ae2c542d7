/**
 * Recognises the first bytes of a response, as an error message prints them. They often lack the size too, which a
 * client removes before it parses.
 *
 * No end confirms such a reading, and nearly any bytes begin some message. So it is tried only where the text says
 * that it omits the rest or nothing decodes cleanly, and it needs plausible values.
 */
import { concat } from '../bytes/byte-arrays.ts'
import { int32At } from '../bytes/numbers.ts'
import { getApi } from '../catalog/apis.ts'
import { decodePlain } from '../frame/decode.ts'
import { type FrameSpec, hasHeader, hasSize, headerStart } from '../frame/frame-spec.ts'
import type { Layout } from '../layout/layout.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'
import { LOG_OVERHEAD } from '../records/value.ts'
import { byRank, type Candidate } from './candidates.ts'
import { int32Bytes } from './change-bytes.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from './meter.ts'
import { plausibility } from './plausibility.ts'
import { BARE_FORMATS, requestSpecs, SIZED_FORMATS, specsOfEveryApi, startsPartialBatch } from './possible-specs.ts'
import { lacksOnlyItsEnd } from './severe-problems.ts'
import { scoreText } from './value-scores.ts'
import {
  API_PRIORS,
  ENTRY_BONUS,
  FORMAT_PRIORS,
  HEADER_PRIORS,
  MAX_UNDECODED_PENALTY,
  MIN_START_SCORE,
  SIZE_PRIORS,
} from './weights.ts'

/** Without a size, lengths and counts beyond this are taken as misread. */
const ASSUMED_SIZE = 1 << 22
const MAX_SCORED_BYTES = 2048
/** In a request header. */
const CLIENT_ID_OFFSET = 8

/** The likely readings, best first. None if the bytes rather begin a request. */
export function findResponseStarts(bytes: Uint8Array, meter: Meter): Candidate[] {
  const start = bytes.subarray(0, MAX_SCORED_BYTES)
  const size = int32At(bytes, 0)
  const mayBeSize = size > bytes.length - 4 && size <= MAX_FRAME_BYTES
  const found: Candidate[] = []
  for (const spec of specsOfEveryApi({ side: 'response' }, [...(mayBeSize ? SIZED_FORMATS : []), ...BARE_FORMATS])) {
    if (!meter.mayTry) break
    meter.spend(0)
    if (!mayFit(start, spec, hasSize(spec) ? size : ASSUMED_SIZE)) continue
    const score = scoreStart(start, spec, meter)
    if (score >= MIN_START_SCORE) found.push({ spec, clean: false, score })
  }
  const [best] = found.sort(byRank)
  const isRequest = (spec: FrameSpec): boolean =>
    hasCompleteClientId(start, spec) && scoreStart(start, spec, meter) + HEADER_PRIORS.zeroKey >= best!.score
  return best && [...requestSpecs(start)].some(isRequest) ? [] : found
}

/** Until it ends, the client id of a Produce request looks just like the first host of a Metadata response. */
function hasCompleteClientId(bytes: Uint8Array, spec: FrameSpec): boolean {
  const at = headerStart(spec) + CLIENT_ID_OFFSET
  return at + 2 + (int32At(bytes, at) >> 16) <= bytes.length
}

function scoreStart(bytes: Uint8Array, spec: FrameSpec, meter: Meter): number {
  const layout = decodeAsTruncated(bytes, spec)
  meter.skim(layout)
  if (!lacksOnlyItsEnd(layout)) return -Infinity
  const values = plausibility(layout, true) + scoreLastField(layout, spec) - scoreUnprovenEntry(layout)
  return values + (API_PRIORS[spec.apiKey!] ?? 0) + formatPrior(spec)
}

function formatPrior(spec: FrameSpec): number {
  if (hasSize(spec)) return SIZE_PRIORS.truncated
  return hasHeader(spec) ? FORMAT_PRIORS.headerAndBody : FORMAT_PRIORS.body
}

/** Only after a size does the decoder follow a count or length that leads beyond the bytes. */
export function decodeAsTruncated(bytes: Uint8Array, spec: FrameSpec): Layout {
  if (hasSize(spec)) return decodePlain(bytes, spec)
  const emptyHeader = new Uint8Array(hasHeader(spec) ? 0 : 4)
  const frame = concat([int32Bytes(ASSUMED_SIZE), emptyHeader, bytes])
  return decodePlain(frame, { ...spec, format: 'size+header+body', ...(!hasHeader(spec) && { headerVersion: 0 }) })
}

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
    const entry = layout.bytes.subarray(layout.start(row))
    const isComplete = entry.length > LOG_OVERHEAD && LOG_OVERHEAD + int32At(entry, 8) <= entry.length
    return isComplete || startsPartialBatch(entry) ? 0 : ENTRY_BONUS.verified[role]
  }
  return 0
}
