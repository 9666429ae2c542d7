/** The state of framing for one direction of a connection. */
import type { Peer } from '../net/byte-stream.ts'
import { type ClientIdLook, SIZE_LENGTH } from './frame-start.ts'

/** Bytes of a frame that the source does not have. */
export interface Gap {
  /** Where they are missing in the bytes that are there. */
  readonly at: number
  readonly length: number
}

/** What one side has sent of a frame that is not finished. There are two for each connection, so it is small. */
export class PartialFrame {
  /** Whether the next byte belongs to a frame, or is the first of one. */
  isInStep = false
  /** Whether the frame was found behind unknown bytes, and nothing confirms it yet. */
  isUnsure = false
  headLength = 0
  /** How long the head is, as far as that is known. */
  headSize = SIZE_LENGTH
  /** The first twelve bytes as numbers: the size; API key and version, or the correlation id of a response; that of a request. */
  first = 0
  second = 0
  third = 0
  /** The whole frame, with its size; 0 until it is known. */
  size = 0
  /** What is still to come after the head. */
  left = 0
  /** Of the latest bytes. */
  time = 0
  place = 0
  mark = 0
  /** Bytes that are there. */
  length = 0
  gaps: Gap[] | undefined
  parts: Uint8Array[] | undefined
  /** Only looked at until the connection is known to be Kafka. */
  clientId: ClientIdLook = 'possible'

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
