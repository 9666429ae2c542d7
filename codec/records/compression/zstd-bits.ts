/**
 * The two bit streams of Zstandard (RFC 8878, 4.1): forwards in table descriptions, backwards in entropy-coded data.
 */
import { StreamError } from './output.ts'

/** Bits from the lowest of the first byte upwards. */
export class ForwardBits {
  #bit = 0
  constructor(
    readonly bytes: Uint8Array,
    readonly start: number,
    readonly end: number,
  ) {}

  /** The next `count` (at most 16) bits without consuming them; zeros after the end. */
  peek(count: number): number {
    const at = this.start + (this.#bit >> 3)
    const byte = (i: number): number => (at + i < this.end ? this.bytes[at + i]! : 0)
    const word = byte(0) | (byte(1) << 8) | (byte(2) << 16)
    return (word >> (this.#bit & 7)) & ((1 << count) - 1)
  }
  skip(count: number): void {
    this.#bit += count
    if (this.#bit > (this.end - this.start) * 8) throw new StreamError('truncated', this.end, 'more bits', 0)
  }
  read(count: number): number {
    const bits = this.peek(count)
    this.skip(count)
    return bits
  }
  /** The offset of the first byte from which no bit was read. */
  byteOffset(): number {
    return this.start + ((this.#bit + 7) >> 3)
  }
}

/**
 * Zero bytes on both sides of the stream, so that a 32-bit word can be read at every position without a bounds check.
 */
const PADDING = 16

/** The `count` bits (at most 25) from bit `low` on, in the view of a `BackwardBits`. */
export const bitsAt = (view: DataView, low: number, count: number): number =>
  (view.getInt32(PADDING + (low >> 3), true) >> (low & 7)) & ((1 << count) - 1)

/** The same for at most 31 bits. */
export const longBitsAt = (view: DataView, low: number, count: number): number =>
  count <= 25 ? bitsAt(view, low, count) : bitsAt(view, low + 16, count - 16) * 65536 + bitsAt(view, low, 16)

/**
 * Reads bits backwards, from the bit below the end mark in the last byte. Before the first byte it reads zeros, for at
 * most `PADDING` bytes: a caller looks at `left` before it reads more.
 */
export class BackwardBits {
  /** Bits that are left; negative if more bits were read than there are. */
  left: number
  readonly view: DataView

  constructor(bytes: Uint8Array, start: number, end: number) {
    const last = end > start ? bytes[end - 1]! : 0
    if (last === 0) throw new StreamError('corrupt', Math.max(start, end - 1), 'an end mark in the last byte', last)
    const padded = new Uint8Array(end - start + 2 * PADDING)
    padded.set(bytes.subarray(start, end), PADDING)
    this.view = new DataView(padded.buffer)
    this.left = (end - start - 1) * 8 + (31 - Math.clz32(last))
  }

  /** At most 25 bits. */
  read(count: number): number {
    this.left -= count
    return bitsAt(this.view, this.left, count)
  }
}
