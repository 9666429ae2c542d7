/** Finds the first whole frame or batch in bytes that begin anywhere. No earlier frame gives a size or a correlation id. */
import { int32At } from '../../bytes/numbers.ts'
import { API } from '../../catalog/api-keys.ts'
import type { InputHole } from '../../input/model/parsed-input.ts'
import { decodesAsRequest, MIN_FRAME_BYTES } from '../../input/proof/proof.ts'
import { hasRequestHeader } from '../../input/proof/whole-frames.ts'
import { MAX_FRAME_BYTES } from '../../layout/problem.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { Meter } from '../meter.ts'
import type { Chosen } from '../possible-specs.ts'
import { candidatesFor } from '../recognise/candidates.ts'
import { FRAMED_SCORE, MIN_SURE_RESPONSE } from '../weights.ts'
import { MAX_ID_DISTANCE, mayBeBatch, type Tail } from './split-gaps.ts'

/** For the comparisons with all APIs in one search. */
const SEARCH_BUDGET = { reads: 60_000, bytes: 40_000_000 }
/** Between two gaps, the checksums and decodes that fail cover each byte at most this often. */
const MAX_PASSES = 16

/** Batches count only if no frame follows them, because a frame can end with batches. */
export function findFirstFrame(bytes: Uint8Array, gaps: readonly InputHole[], { format }: Chosen): Tail | undefined {
  const meter = new Meter(SEARCH_BUDGET)
  const starts = [0, ...gaps.map(({ at }) => at)]
  let beforeBatch: Tail | undefined
  for (const [i, start] of starts.entries()) {
    const found = searchRun(bytes.subarray(start, starts[i + 1]), meter, format !== 'recordset')
    const tail = found && { ...found, end: start + found.end }
    if (tail && !tail.precedesBatch) return tail
    beforeBatch ??= tail
  }
  return format === 'size+header+body' ? undefined : beforeBatch
}

/** Up to the first frame, or else to the batches that follow each other to the end. */
function searchRun(bytes: Uint8Array, meter: Meter, seeksFrames: boolean): Tail | undefined {
  let batches: { readonly start: number; readonly end: number } | undefined
  let bytesLeft = MAX_PASSES * bytes.length
  const mayTry = (length: number): boolean => (bytesLeft -= length) >= 0
  for (let at = 0; at + MIN_FRAME_BYTES <= bytes.length; at++) {
    const batchLength = LOG_OVERHEAD + int32At(bytes, at + 8)
    if (batchLength > MAGIC_OFFSET && at + batchLength <= bytes.length) {
      const batch = bytes.subarray(at, at + batchLength)
      if (mayBeBatch(batch, batchLength) && mayTry(batchLength) && startsValidRecords(batch)) {
        batches = { start: batches?.end === at ? batches.start : at, end: at + batchLength }
        // Its records can hold any bytes, also frames.
        at += batchLength - 1
        continue
      }
    }
    const length = 4 + int32At(bytes, at)
    if (!seeksFrames || length < MIN_FRAME_BYTES || at + length > bytes.length) continue
    const rest = bytes.subarray(at)
    if (hasRequestHeader(rest, 4) && mayTry(length) && decodesAsRequest(firstFrameOf(rest), 'size+header+body'))
      return { end: at, precedesBatch: false }
    const other = judgeOtherFrame(rest, meter)
    if (other) return { end: at, precedesBatch: false, ...other }
  }
  return batches && mayStartBatch(bytes.subarray(batches.end)) ? { end: batches.start, precedesBatch: true } : undefined
}

const mayStartBatch = (rest: Uint8Array): boolean =>
  rest.length <= MAGIC_OFFSET || (rest[MAGIC_OFFSET]! <= 2 && LOG_OVERHEAD + int32At(rest, 8) > rest.length)

const firstFrameOf = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, 4 + int32At(bytes, 0))

/** More frames in a row add no evidence. */
const MAX_FOLLOWED_FRAMES = 4

/** What the bytes after a frame say for it. */
type Support = 'none' | 'size' | 'end' | 'ids'

/**
 * The score that a frame needs, because nearly any bytes are some response. A bytes field at the end of a frame has a
 * fitting size too, so that says least if the next frame has an unrelated id.
 */
const MIN_SCORES = { size: MIN_SURE_RESPONSE, end: FRAMED_SCORE + 4, ids: FRAMED_SCORE - 4 }

const idOf = (frame: Uint8Array): number => int32At(frame, hasRequestHeader(frame, 4) ? 8 : 4)

function findSupport(bytes: Uint8Array): Support {
  let risingIds = 0
  for (let count = 0, frame = bytes; count < MAX_FOLLOWED_FRAMES; count++) {
    const next = frame.subarray(4 + int32At(frame, 0))
    const isLast = next.length < MIN_FRAME_BYTES && (next[0] ?? 0) === 0
    if (isLast) return risingIds > 0 ? 'ids' : count === 0 ? 'end' : 'size'
    const size = int32At(next, 0)
    if (size < 4 || size > MAX_FRAME_BYTES) return 'none'
    const step = idOf(next) - idOf(frame)
    if (risingIds === count && step > 0 && step <= MAX_ID_DISTANCE) risingIds++
    if (hasRequestHeader(next, 4) && int32At(next, 4) >> 16 !== API.Produce) return risingIds > 0 ? 'ids' : 'size'
    if (4 + size > next.length) break
    frame = next
  }
  return risingIds > 1 ? 'ids' : risingIds === 1 ? 'end' : 'none'
}

/** A response, or a request without a client id. Undefined if the bytes begin with neither. */
function judgeOtherFrame(bytes: Uint8Array, meter: Meter): Pick<Tail, 'isDoubtful'> | undefined {
  const support = findSupport(bytes)
  const frame = firstFrameOf(bytes)
  // The length of a records field looks like a size.
  if (support === 'none' || !meter.mayTry || startsValidRecords(frame.subarray(4))) return undefined
  const own = meter.part()
  const [best] = candidatesFor(frame, { format: 'size+header+body' }, own, [], false)
  meter.use(own)
  // Many fields begin with zeros, which are not the correlation id 0.
  const hasFalseId = idOf(frame) === 0 && idOf(bytes.subarray(frame.length)) !== 1
  const minScore = MIN_SCORES[hasFalseId ? 'size' : support]
  if (!best?.clean || best.isAbsurd || best.score < minScore) return undefined
  return support === 'ids' || best.score >= MIN_SURE_RESPONSE ? {} : { isDoubtful: true }
}
