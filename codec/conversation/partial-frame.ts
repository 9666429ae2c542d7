/** The state of framing for one direction of a connection. */
import type { Peer } from '../net/byte-stream.ts'
import { type ClientIdCheck, SIZE_LENGTH } from './frame-start.ts'

/** Bytes of a frame that were not captured. */
export interface Gap {
  /** The position of the gap, as an offset into the captured bytes. */
  readonly at: number
  readonly length: number
}

/** The unfinished frame of one side. It stays small, because every connection has two. */
export class PartialFrame {
  /** Whether the frame boundaries are known. */
  isInSync = false
  /** Whether the frame was found by searching after a loss of sync, and is not confirmed yet. */
  isTentative = false
  headLength = 0
  /** The expected length of the head, as far as it is known. `headLength` is how much of it was read. */
  headSize = SIZE_LENGTH
  /**
   * The first three int32s: the size; a request's API key and version, or a response's correlation id; a request's
   * correlation id.
   */
  first = 0
  second = 0
  third = 0
  /** The whole frame, with its size; 0 until it is known. */
  size = 0
  /** The bytes that remain to be read after the head. */
  left = 0
  /** When the latest bytes arrived. */
  time = 0
  place = 0
  mark = 0
  /** The number of captured bytes. */
  length = 0
  gaps: Gap[] | undefined
  parts: Uint8Array[] | undefined
  /** Checked only while the connection is on probation. */
  clientId: ClientIdCheck = 'possible'

  constructor(readonly peer: Peer) {}

  /** Reads bytes of the head, and returns where it stopped. */
  readHead(data: Uint8Array, from: number, end: number): number {
    let at = from
    while (this.headLength < this.headSize && at < end) {
      const byte = data[at++]!
      if (this.headLength < 4) this.first = (this.first << 8) | byte
      else if (this.headLength < 8) this.second = (this.second << 8) | byte
      else this.third = (this.third << 8) | byte
      this.headLength++
    }
    return at
  }

  reset(): void {
    this.headLength = this.first = this.second = this.third = this.size = this.left = this.length = 0
    this.headSize = SIZE_LENGTH
    this.gaps = this.parts = undefined
  }
}
