/**
 * The output of decompressors. It grows with the bytes that are written, and stops at a limit. A size that a stream
 * claims makes room only as far as the input could fill it.
 */

/** Why a stream could not be read to its end. `offset` is in the compressed bytes. */
export type StreamProblemCode = 'truncated' | 'corrupt' | 'checksum' | 'over-limit' | 'trailing-bytes'

export class StreamError extends Error {
  constructor(
    readonly code: StreamProblemCode,
    readonly offset: number,
    readonly expected: string | number,
    readonly actual: string | number,
  ) {
    super(`${code} at ${offset}: expected ${expected}, but found ${actual}`)
    this.name = 'StreamError'
  }
}

/** Reads as much as possible of something that is known to be broken, and ignores further stream errors. */
export function partly(read: () => unknown): void {
  try {
    read()
  } catch (error) {
    if (!(error instanceof StreamError)) throw error
  }
}

/** A form that is read here, but that Kafka does not write. `offset` is in the compressed bytes. */
export interface Deviation {
  readonly offset: number
  readonly expected: string
  readonly actual: string
}

/** Up to this many bytes, a loop is faster than `set`. */
const MAX_LOOP_COPY_BYTES = 48

/** How far `copyWords` can read and write past its ranges. The next copy replaces what it wrote there. */
export const OVERRUN_BYTES = 8
/** `copyWords` can repeat earlier output only from this far back. */
export const WORD_BYTES = 4

/** Copies two words at a time, and checks nothing. */
export function copyWords(source: DataView, start: number, target: DataView, at: number, count: number): void {
  let i = 0
  do {
    target.setInt32(at + i, source.getInt32(start + i, true), true)
    target.setInt32(at + i + 4, source.getInt32(start + i + 4, true), true)
  } while ((i += 8) < count)
}

export class Output {
  #bytes: Uint8Array
  #view: DataView
  length = 0
  readonly deviations: Deviation[] = []

  /** `limit`: the maximum number of bytes. */
  constructor(
    readonly limit: number,
    hint = 1024,
  ) {
    this.#bytes = new Uint8Array(Math.min(limit, Math.max(64, Math.min(hint, 1 << 16))))
    this.#view = new DataView(this.#bytes.buffer)
  }

  /** An output that overwrites `scratch` until it outgrows it. @internal */
  static into(scratch: Uint8Array, limit: number): Output {
    const output = new Output(limit, 0)
    output.#bytes = scratch.subarray(0, limit)
    output.#view = new DataView(scratch.buffer, scratch.byteOffset, output.#bytes.length)
    return output
  }

  /** A decoder's fast path writes here, up to `fastEnd`, and then sets `length`. Other writes can replace the view. @internal */
  get target(): DataView {
    return this.#view
  }

  /** Never beyond the limit. @internal */
  get fastEnd(): number {
    return (this.#bytes.length - OVERRUN_BYTES) | 0
  }

  /** Makes room for `count` more bytes, or for those that fit before the limit. */
  reserve(count: number): void {
    const needed = Math.min(this.limit, this.length + count)
    if (needed <= this.#bytes.length) return
    const larger = new Uint8Array(Math.min(this.limit, Math.max(needed, this.#bytes.length * 2)))
    larger.set(this.#bytes.subarray(0, this.length))
    this.#bytes = larger
    this.#view = new DataView(larger.buffer)
  }

  /** Notes the first deviation of each kind. */
  tolerate(offset: number, actual: string, expected: string): void {
    if (this.deviations.every((known) => known.expected !== expected))
      this.deviations.push({ offset, expected, actual })
  }

  #overLimit(offset: number): never {
    throw new StreamError('over-limit', offset, this.limit, 'more')
  }

  /** Appends bytes, or only those that fit before the limit. `offset` is their position in the input, for the error. */
  append(bytes: Uint8Array, offset: number): void {
    this.copy(bytes, 0, bytes.length, offset)
  }

  /** Appends `bytes[start, end)` in the same way. The caller has checked that all of it is there. */
  copy(bytes: Uint8Array, start: number, end: number, offset: number): void {
    const at = this.length
    const count = end - start
    const target = this.#bytes
    if (count > MAX_LOOP_COPY_BYTES || count > target.length - at) this.#copyLong(bytes, start, end, offset)
    else {
      for (let i = 0; i < count; i++) target[at + i] = bytes[start + i]!
      this.length = at + count
    }
  }

  #copyLong(bytes: Uint8Array, start: number, end: number, offset: number): void {
    const stop = Math.min(end, start + this.limit - this.length)
    this.reserve(stop - start)
    this.#bytes.set(bytes.subarray(start, stop), this.length)
    this.length += stop - start
    if (stop < end) this.#overLimit(offset)
  }

  /** Repeats `count` bytes from `distance` bytes back. They overlap if the distance is shorter. */
  repeat(distance: number, count: number, from: number, offset: number): void {
    const at = this.length
    if (distance <= 0 || distance > at - from)
      throw new StreamError('corrupt', offset, `a distance of 1 to ${at - from}`, distance)
    if (count > this.#bytes.length - at) {
      if (count > this.limit - at) this.#overLimit(offset)
      this.reserve(count)
    }
    const view = this.#view
    const source = (at - distance) | 0
    if (distance >= WORD_BYTES && at + count <= this.fastEnd) copyWords(view, source, view, at, count)
    else for (let i = 0; i < count; i++) view.setInt8(at + i, view.getInt8(source + i))
    this.length = at + count
  }

  /** The bytes from `from` on, as a view of the buffer. */
  view(from = 0): Uint8Array {
    return this.#bytes.subarray(from, this.length)
  }

  /** All bytes. Nothing can be added afterwards. Copies them only if much of the buffer is unused. */
  finish(): Uint8Array {
    const { length } = this
    return length > this.#bytes.length / 2 ? this.#bytes.subarray(0, length) : this.#bytes.slice(0, length)
  }
}
