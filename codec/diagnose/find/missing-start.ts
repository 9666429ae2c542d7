/**
 * A dump whose first offset is not 0 either lacks its first rows, or prints addresses as a debugger does. Only its bytes
 * tell which: rows are missing if it begins with nothing that decodes, and a whole frame follows.
 */
import { int32At } from '../../bytes/numbers.ts'
import { plainBytes } from '../../bytes/plain-bytes.ts'
import { hasSize, sameSpec } from '../../frame/frame-spec.ts'
import type { InputChunk, InputForm, InputHole } from '../../input/model/parsed-input.ts'
import { MAX_SMALL_NUMBER, MIN_UNSIZED_BYTES } from '../../input/proof/proof.ts'
import { areFrames, beginWithRequest } from '../../input/proof/whole-frames.ts'
import { measureRecordsLength, startsValidRecords } from '../../records/valid-records.ts'
import { withRightSize } from '../hypotheses/size.ts'
import { Meter } from '../meter.ts'
import { type Chosen, matchSize, startsPartialBatch } from '../possible-specs.ts'
import { candidatesFor } from '../recognise/candidates.ts'
import { recognise } from '../recognise/recognise.ts'
import { findRequestHeader } from '../recognise/request-header.ts'
import { findResponseStarts } from '../recognise/response-start.ts'
import { findFirstFrame } from '../split/first-frame.ts'
import { hasSizes, innerGaps, type Tail } from '../split/split-gaps.ts'
import { MIN_SURE_RESPONSE, SIZE_PRIORS } from '../weights.ts'

export type ChunkWithTail = InputChunk & {
  readonly tail?: Tail
  /** In place of `tail`, if the chosen layout reads all bytes as one. */
  readonly unsplitTail?: Tail | undefined
}

/** A larger offset is rather an address, so it does not say how much is missing. */
const MAX_FILE_OFFSET = 2 ** 27

/**
 * The score from which the start counts as a message. The rest of a frame often fits some body, but with less than
 * `beforeFrame`. At an address, or before a doubtful frame, any plausible fit is enough.
 */
const MIN_SCORES = { beforeFrame: 24, inDoubt: -10 }

/** The same chunk, unless its first frame begins later. Then it has a `tail`, and a hole for the missing rows. */
export function withMissingStart(chunk: InputChunk, form: InputForm, chosen: Chosen): ChunkWithTail {
  const { firstOffset, holes } = chunk
  if (firstOffset === undefined || areFrames(chunk.bytes)) return chunk
  if (!hasSizes(chosen)) return { ...chunk, unsplitTail: withMissingStart(chunk, form, {}).tail }
  const bytes = plainBytes(chunk.bytes)
  const gaps = innerGaps(holes, bytes.length)
  const run = bytes.subarray(0, gaps[0]?.at)
  if (startsValidRecords(run) || startsPartialBatch(run) || measureRecordsLength(run) > 0) return chunk
  // In a stream, the next whole frame can be that of the other side.
  const wholeTurn: Tail | undefined = form === 'follow-hex' ? { end: bytes.length, precedesBatch: false } : undefined
  const tail = findFirstFrame(bytes, gaps, chosen) ?? wholeTurn
  if (!tail || sizesLeadTo(bytes, gaps, tail.end)) return chunk
  const isAddress = firstOffset >= MAX_FILE_OFFSET
  // The correlation id of a broken frame can look like the size of a short one.
  const mayHaveSize = tail.end === 4 || (matchSize(run) !== 'none' && int32At(run, 0) < 2 * run.length)
  if (tail.isDoubtful && (isAddress || mayHaveSize)) return chunk
  const minScore = isAddress || tail.isDoubtful ? MIN_SCORES.inDoubt : MIN_SCORES.beforeFrame
  const all = judgeStart(run, chosen, minScore, gaps.length > 0)
  const head =
    tail.end < run.length
      ? judgeStart(run.subarray(0, tail.end), chosen, isAddress ? minScore : MIN_SCORES.beforeFrame, false)
      : undefined
  // The missing rows can be just the size or the header of a frame.
  if (head === 'sound' && all !== 'sound' && !isAddress && !tail.precedesBatch)
    return { ...chunk, tail: { ...tail, isMessage: true } }
  if (all ?? head) return chunk
  return { ...chunk, holes: [isAddress ? { at: 0 } : { at: 0, length: firstOffset }, ...holes], tail }
}

/** Whether bytes decode as something from their first byte on. */
function judgeStart(
  bytes: Uint8Array,
  chosen: Chosen,
  minScore: number,
  lacksEnd: boolean,
): 'sound' | 'broken' | undefined {
  const meter = new Meter()
  const { spec, foreign, candidates } = recognise(bytes, chosen, meter, { framed: false, seen: [] })
  if (foreign) return foreign.protocol === 'text' ? undefined : 'broken'
  const best = candidates.find((one) => sameSpec(one.spec, spec))
  if (best?.clean && !best.isAbsurd && best.score >= minScore) return 'sound'
  // Any small number begins a truncated frame.
  const isSizeKnown = lacksEnd || matchSize(bytes) !== 'truncated'
  const minBrokenScore = Math.max(0, minScore) + (isSizeKnown ? 0 : SIZE_PRIORS.truncated)
  const isBrokenFrame = best !== undefined && hasSize(best.spec) && best.score >= minBrokenScore
  if (isBrokenFrame || startsRequest(bytes)) return 'broken'
  if (lacksEnd) return findResponseStarts(bytes, meter).length > 0 ? 'broken' : undefined
  return isSoundButForSize(bytes, meter) ? 'broken' : undefined
}

const startsRequest = (bytes: Uint8Array): boolean => beginWithRequest(bytes) && findRequestHeader(bytes) !== undefined

/** As with a size of 0 that was never filled in. */
function isSoundButForSize(bytes: Uint8Array, meter: Meter): boolean {
  if (bytes.length < MIN_UNSIZED_BYTES || int32At(bytes, 0) >>> 0 > MAX_SMALL_NUMBER) return false
  const [best] = candidatesFor(
    withRightSize(bytes, { width: 4 }),
    { format: 'size+header+body' },
    meter.part(),
    [],
    false,
  )
  return best?.clean === true && best.score >= MIN_SURE_RESPONSE
}

/** Whether frames follow each other from the first byte to an offset, also across gaps. */
function sizesLeadTo(bytes: Uint8Array, gaps: readonly InputHole[], end: number): boolean {
  let [at, next] = [0, 0]
  while (at < end) {
    const size = int32At(bytes, at)
    if (size < 4) return false
    at += 4 + size
    for (; next < gaps.length && gaps[next]!.at <= at; next++) {
      at -= gaps[next]!.length ?? 0
      if (at < gaps[next]!.at) return false
    }
  }
  return at === end
}
