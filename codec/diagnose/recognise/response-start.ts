/**
 * Recognises the first bytes of a response, as an error message prints them. They often lack the size too, which a
 * client removes before it parses.
 *
 * No end confirms such a reading, and nearly any bytes begin some message. So it is tried only where the text says
 * that it omits the rest or nothing decodes cleanly, and it needs plausible values.
 */
import { int32At } from '../../bytes/numbers.ts'
import { type FrameSpec, hasHeader, hasSize, headerStart } from '../../frame/frame-spec.ts'
import { MAX_FRAME_BYTES } from '../../layout/problem.ts'
import { byRank, correlationIdPrior } from './candidate-scores.ts'
import type { Candidate } from './candidates.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from '../meter.ts'
import { BARE_FORMATS, requestSpecs, SIZED_FORMATS, specsOfEveryApi } from '../possible-specs.ts'
import { ASSUMED_SIZE, scoreAsTruncated } from './truncated-message.ts'
import { API_PRIORS, FORMAT_PRIORS, HEADER_PRIORS, MIN_START_SCORE, SIZE_PRIORS } from '../weights.ts'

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

const scoreStart = (bytes: Uint8Array, spec: FrameSpec, meter: Meter): number =>
  scoreAsTruncated(bytes, spec, meter) +
  (API_PRIORS[spec.apiKey!] ?? 0) +
  formatPrior(spec) +
  correlationIdPrior(bytes, spec)

function formatPrior(spec: FrameSpec): number {
  if (hasSize(spec)) return SIZE_PRIORS.truncated
  return hasHeader(spec) ? FORMAT_PRIORS.headerAndBody : FORMAT_PRIORS.body
}
