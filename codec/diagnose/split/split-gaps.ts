/**
 * Divides bytes at the gaps that their text leaves, so that nothing is decoded across one.
 *
 *     tail | whole frames | head ...gap... rest | whole frames ...gap... tail | whole frames
 *
 * A gap ends its frame or batch, whose rest stays undecoded. The size of that frame and the length of the gap give the
 * start of the next. If that start is missing too, its tail is not recognised, up to bytes that prove to be a frame.
 */
import { int32At } from '../../bytes/numbers.ts'
import { type Format, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import type { InputHole } from '../../input/model/parsed-input.ts'
import { decodesAsRequest, MIN_FRAME_BYTES } from '../../input/proof/proof.ts'
import { hasRequestHeader } from '../../input/proof/whole-frames.ts'
import { MAX_FRAME_BYTES } from '../../layout/problem.ts'
import { BATCHES_WITHIN } from '../../nested/batches-within.ts'
import { findValidBatch } from '../../records/unaligned.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { type Chosen, startsPartialBatch } from '../possible-specs.ts'
import { splitFrames } from './split-frames.ts'

/** How a frame or batch goes on after its first gap. */
export interface Cut {
  /** The length of that gap, if the text says it. */
  readonly length: number | undefined
  /** Where its last byte ends, after all its gaps. */
  readonly restEnd: number
}

/** Bytes without a gap. */
export interface Run {
  readonly start: number
  readonly end: number
  /** Set if its last frame or batch goes on. */
  readonly cut?: Cut
  /** Set if the bytes around it show what it is. */
  readonly format?: Format
  /** Whether it is one frame, whose size leads across its gaps to the next. */
  readonly isSizeProven?: boolean
}

/** The bytes before the first whole frame or batch of a dump. */
export interface Tail {
  readonly end: number
  readonly precedesBatch: boolean
  /** Set if little more than its size shows that frame. */
  readonly isDoubtful?: true
  /** Set if they are a message of their own, and not the rest of a frame. */
  readonly isMessage?: true
}

/** How frames, or batches, follow each other. */
interface Framing {
  readonly format?: Format
  /** The bytes up to the end of the size. */
  readonly prefix: number
  readonly minSize: number
}

const FRAMES: Framing = { prefix: 4, minSize: 4 }
/** The shortest entry is a message of magic 0 without key and value. */
const BATCHES: Framing = { format: 'recordset', prefix: LOG_OVERHEAD, minSize: 14 }

/** For the tail of a dump that has whole batches. */
const BATCHES_WITHIN_FORMAT = `reading:${BATCHES_WITHIN.name}` as const

/** A client numbers its requests consecutively, and has only a few of them in flight. */
export const MAX_ID_DISTANCE = 8
/** A short request and its response. */
const MIN_EXCHANGE_BYTES = 32
/** Bounds the checksums and decodes of one search. */
const MAX_ATTEMPTS = 64

/** The gaps that have bytes on both sides. */
export const innerGaps = (holes: readonly InputHole[], length: number): InputHole[] =>
  holes.filter(({ at, isReplaced }) => at > 0 && at < length && !isReplaced)

export const hasSizes = ({ format = 'size+header+body' }: Chosen): boolean =>
  format === 'size+header+body' || format === 'recordset'

/** `gaps` are in order. Unless the bytes begin with a `tail`, there is at least one. */
export function splitAtGaps(bytes: Uint8Array, gaps: readonly InputHole[], chosen: Chosen, tail?: Tail): Run[] {
  if (hasSizes(chosen)) return new GapSplitter(bytes, gaps, chosen, tail).split()
  const { at, length } = gaps[0]!
  return [{ start: 0, end: at, cut: { length, restEnd: bytes.length } }]
}

class GapSplitter {
  readonly #runs: Run[] = []
  readonly #framing: Framing
  /** The index of the first gap that is not passed yet. */
  #next = 0
  /** The correlation id of the last frame that has shown one. */
  #lastId: number | undefined

  constructor(
    readonly bytes: Uint8Array,
    readonly gaps: readonly InputHole[],
    readonly chosen: Chosen,
    readonly tail: Tail | undefined,
  ) {
    const hasBatches = chosen.format ? chosen.format === 'recordset' : (tail?.precedesBatch ?? this.#startsWithBatch())
    this.#framing = hasBatches ? BATCHES : FRAMES
  }

  split(): Run[] {
    const { bytes, gaps } = this
    const { format } = this.#framing
    let start = this.tail?.end ?? 0
    if (this.tail?.isMessage) this.#runs.push({ start: 0, end: start })
    this.#addTail(this.tail?.isMessage ? start : 0, start)
    for (let gap; (gap = gaps[this.#next]);) {
      const last = this.#findLast(start, gap.at)
      const end = this.#locateEnd(last, gap.at)
      const isCut = last < gap.at
      // Batches are one record set, as they are without a gap.
      const headStart = format && isCut ? start : last
      if (start < headStart) this.#runs.push({ start, end: headStart, format })
      // A frame that ends inside a gap has no bytes after that gap.
      const ownEnd = isCut ? end?.at : gap.at
      const resume = end?.isExact ? end.at : this.#findStart(ownEnd ?? gap.at)
      const restEnd = ownEnd ?? resume
      if (isCut) {
        const isTooShort = !format && gap.at - last < MIN_FRAME_BYTES && last > 0
        const cut = { length: gap.length, restEnd }
        // Without this proof, a size can also be read as a correlation id or as the first field of the chosen body.
        const isSizeProven = end?.isExact === true && this.chosen.apiKey !== undefined
        const own = isTooShort ? UNRECOGNISED_FORMAT : format
        this.#runs.push({ start: headStart, end: gap.at, cut, format: own, isSizeProven })
      }
      this.#addTail(restEnd, resume)
      start = resume
    }
    if (start < bytes.length) this.#runs.push({ start, end: bytes.length, format })
    return this.#runs
  }

  /** Adds the bytes whose frames have lost their start, and passes all gaps up to `end`. */
  #addTail(from: number, end: number): void {
    for (let start = from; ; this.#next++) {
      const gapAt = this.gaps[this.#next]?.at ?? Infinity
      const stop = Math.min(gapAt, end)
      const showsBatch = from === 0 && findValidBatch(this.bytes, start, stop) < stop
      if (start < stop)
        this.#runs.push({ start, end: stop, format: showsBatch ? BATCHES_WITHIN_FORMAT : UNRECOGNISED_FORMAT })
      if (gapAt > end) return
      start = Math.max(start, stop)
    }
  }

  /** A dump's first row ends before the magic. Then a length that leads to a batch, or to the end, shows what it is. */
  #startsWithBatch(): boolean {
    const { bytes } = this
    const head = bytes.subarray(0, this.gaps[0]!.at)
    if (startsValidRecords(head) || startsPartialBatch(head)) return true
    if (head.length < LOG_OVERHEAD || head.length > MAGIC_OFFSET || int32At(head, 0) !== 0) return false
    const end = this.#locate(0, LOG_OVERHEAD + int32At(head, 8))
    if (!end?.isExact || end.at < head.length) return false
    return end.at === bytes.length || this.#startsBatch(end.at)
  }

  /** Where the frame or batch begins that is not whole at `end`; `end` itself if there is none. */
  #findLast(start: number, end: number): number {
    const { bytes } = this
    if (this.#framing === BATCHES) {
      let at = start
      for (let size; (size = this.#sizeAt(at, end)) !== undefined && at + size <= end;) at += size
      return at
    }
    const pieces = splitFrames(bytes.subarray(start, end), this.chosen)
    for (const piece of pieces) {
      const frame = bytes.subarray(start + piece.start, start + piece.end)
      const isRequest = hasRequestHeader(frame, 4) && int32At(frame, 4) !== this.#lastId
      if (frame.length >= MIN_FRAME_BYTES) this.#lastId = int32At(frame, isRequest ? 8 : 4)
    }
    const last = pieces.at(-1)!
    const isWhole = last.sized && this.#sizeAt(start + last.start, end) === last.end - last.start
    return isWhole ? end : start + last.start
  }

  /** The whole length of the frame or batch at an offset, if it has a possible size before `end`. */
  #sizeAt(at: number, end: number): number | undefined {
    const { prefix, minSize } = this.#framing
    const size = at + prefix <= end ? int32At(this.bytes, at + prefix - 4) : -1
    return size >= minSize && size <= MAX_FRAME_BYTES ? prefix + size : undefined
  }

  /** Where the frame at `start` ends by its size. Undefined if that is not known, or no other frame can begin there. */
  #locateEnd(start: number, gapAt: number): Place | undefined {
    const size = this.#sizeAt(start, gapAt)
    const end = size === undefined || start + size <= gapAt ? undefined : this.#locate(start, size)
    if (!end?.isExact || end.at === this.bytes.length) return end
    const runEnd = this.#endOfRun(end.at)
    const isTooShortToTell = runEnd - end.at < this.#framing.prefix
    return isTooShortToTell || this.#sizeAt(end.at, runEnd) !== undefined ? end : undefined
  }

  /** The place at a distance from `start` that counts the missing bytes. Undefined after a gap of unknown length. */
  #locate(start: number, distance: number): Place | undefined {
    let target = start + distance
    for (let i = this.#next; i < this.gaps.length && this.gaps[i]!.at <= target; i++) {
      const { at, length } = this.gaps[i]!
      if (at < target && length === undefined) return undefined
      target -= length ?? Infinity
      if (target < at) return { at, isExact: false }
    }
    return { at: Math.min(target, this.bytes.length), isExact: true }
  }

  #endOfRun(start: number): number {
    let i = this.#next
    while (i < this.gaps.length && this.gaps[i]!.at <= start) i++
    return this.gaps[i]?.at ?? this.bytes.length
  }

  /** The first offset from `from` on at which the bytes themselves show a frame or batch; their end if there is none. */
  #findStart(from: number): number {
    const { bytes, gaps } = this
    let next = this.#next
    let attempts = 0
    let missing = 0
    for (let at = from; at < bytes.length; at++) {
      for (; next < gaps.length && gaps[next]!.at <= at; next++) {
        attempts = 0
        missing += gaps[next]!.length ?? 0
      }
      const end = gaps[next]?.at ?? bytes.length
      const size = attempts < MAX_ATTEMPTS ? this.#sizeAt(at, end) : undefined
      if (size === undefined) continue
      const rest = bytes.subarray(at, end)
      const isAtGap = gaps[next - 1]?.at === at && gaps[next - 1]!.length === undefined
      if (this.#framing === FRAMES && isAtGap && this.#startsNextLine(rest)) return at
      if (this.#framing === FRAMES && this.#startsResponse(rest, size, missing)) return at
      if (!(this.#framing === BATCHES ? mayBeBatch(rest, size) : hasRequestHeader(rest, 4))) continue
      if (size <= rest.length) attempts++
      if (this.#framing === BATCHES ? this.#startsBatch(at, end) : startsRequest(rest, size)) return at
    }
    return bytes.length
  }

  #startsBatch(at: number, end = this.#endOfRun(at)): boolean {
    const rest = this.bytes.subarray(at, end)
    return startsValidRecords(rest) || (rest.length >= TIMED_BATCH_BYTES && startsPartialBatch(rest))
  }

  /** A log shortens each frame at its end. So directly after a gap, a header is enough. */
  #startsNextLine(bytes: Uint8Array): boolean {
    if (hasRequestHeader(bytes, 4)) return int32At(bytes, 4) !== 0
    return bytes.length >= MIN_FRAME_BYTES && this.#lastId !== 0 && int32At(bytes, 4) === this.#lastId
  }

  /** Its correlation id is near that of the frames before the gap, and its size leads to the end or to a later id. */
  #startsResponse(bytes: Uint8Array, size: number, missing: number): boolean {
    if (size > bytes.length || this.#lastId === undefined) return false
    const id = int32At(bytes, 4)
    const maxId = this.#lastId + MAX_ID_DISTANCE + missing / MIN_EXCHANGE_BYTES
    if (id === 0 || id < this.#lastId || id > maxId) return false
    const next = bytes.subarray(size)
    if (next.length < MIN_FRAME_BYTES) return next.length === 0
    const step = int32At(next, hasRequestHeader(next, 4) ? 8 : 4) - id
    return step > 0 && step <= MAX_ID_DISTANCE
  }
}

/** An offset in the bytes. If the place itself is missing, it is the offset of its gap. */
interface Place {
  readonly at: number
  readonly isExact: boolean
}

/** A batch's header up to the end of its first timestamp. */
const TIMED_BATCH_BYTES = 35

export function mayBeBatch(bytes: Uint8Array, size: number): boolean {
  const magic = bytes[MAGIC_OFFSET]!
  if (magic === 2) return true
  const isWholeMessage = magic < 2 && size <= bytes.length
  // Its CRC tells it from a run of zeros.
  return isWholeMessage && int32At(bytes, LOG_OVERHEAD) !== 0
}

const startsRequest = (bytes: Uint8Array, size: number): boolean =>
  size <= bytes.length && decodesAsRequest(bytes.subarray(0, size), 'size+header+body')
