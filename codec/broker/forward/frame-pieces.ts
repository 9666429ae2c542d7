/** Divides the bytes of one side of a connection into frames without keeping them. */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'

/** The part of a frame that is in the current bytes. */
export interface FramePiece {
  readonly start: number
  readonly end: number
  /** Whether the frame begins here. Then its whole head is here, or the whole frame if that is shorter. */
  readonly isFirst: boolean
  readonly isLast: boolean
}

const SIZE_LENGTH = 4
/** A larger frame means that this is another protocol. */
const MAX_FRAME_BYTES = 1 << 30

export class FramePieces {
  readonly #headLength: number
  /** The start of a frame whose head is not complete. */
  #rest: Uint8Array = new Uint8Array(0)
  /** Bytes of the current frame that are still to come. */
  #left = 0
  #isOtherProtocol = false

  /** `headLength` counts the size too. */
  constructor(headLength: number) {
    this.#headLength = headLength
  }

  /**
   * Returns the bytes and the pieces in them. An incomplete head after the last piece is buffered until the next call.
   */
  add(data: Uint8Array): { readonly bytes: Uint8Array; readonly pieces: readonly FramePiece[] } {
    const bytes = this.#rest.length > 0 ? concat([this.#rest, data]) : data
    const pieces: FramePiece[] = []
    let at = 0
    while (at < bytes.length) {
      const start = at
      const isFirst = this.#left === 0
      if (isFirst && !this.#isOtherProtocol) {
        if (bytes.length - at < SIZE_LENGTH) break
        const size = int32At(bytes, at)
        this.#isOtherProtocol = size < 0 || size > MAX_FRAME_BYTES
        if (!this.#isOtherProtocol && bytes.length - at < Math.min(this.#headLength, SIZE_LENGTH + size)) break
        this.#left = SIZE_LENGTH + size
      }
      if (this.#isOtherProtocol) this.#left = Infinity
      at = Math.min(bytes.length, start + this.#left)
      this.#left -= at - start
      pieces.push({ start, end: at, isFirst: isFirst && !this.#isOtherProtocol, isLast: this.#left === 0 })
    }
    this.#rest = bytes.slice(at)
    return { bytes, pieces }
  }

  /** The buffered start of a frame whose head never became complete. */
  end(): Uint8Array {
    return this.#rest
  }
}
