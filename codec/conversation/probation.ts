/**
 * Holds the first frames of a connection until they show that it is Kafka, and which side is the client. Usually the
 * first request shows both. This handles the other cases: it is malformed, of an unknown API or version, or not
 * captured.
 */
import type { Peer } from '../net/byte-stream.ts'
import { otherPeer } from '../net/byte-stream.ts'
import { type ClientIdCheck, isRequest, REQUEST_HEAD, SIZE_LENGTH } from './frame-start.ts'

/** A frame whose side may be unknown. */
export interface FrameHead {
  readonly peer: Peer
  /** The declared length of the frame, including its size prefix. */
  readonly size: number
  /** The captured bytes of the frame, and of its head. */
  readonly length: number
  readonly headLength: number
  /** API key and version, or the correlation id of a response. */
  readonly second: number
  /** The correlation id of a request. */
  readonly third: number
  readonly clientId: ClientIdCheck
}

/** This many frames are enough to judge a connection. */
const MAX_FRAMES = 8
const MAX_BYTES = 1 << 24
/** Vendors number their own APIs from 1,000 or 10,000. */
const MAX_API_KEY = 20_000

export class Probation<Frame extends FrameHead> {
  readonly frames: Frame[] = []
  /** The sides that have sent something that is no frame. */
  readonly hasJunk = [false, false]

  /** Whether to judge now. One frame is never enough, however large: a single correlation id shows nothing. */
  get isFull(): boolean {
    const { frames } = this
    return (
      frames.length >= MAX_FRAMES ||
      (frames.length > 1 && frames.reduce((sum, { length }) => sum + length, 0) > MAX_BYTES)
    )
  }

  /** Returns the client if this frame repeats the correlation id of a request from the other side. */
  add(frame: Frame, opener: Peer | undefined): Peer | undefined {
    this.frames.push(frame)
    if (frame.peer === opener) return undefined
    return this.frames.find((other) => other.peer !== frame.peer && mayBeRequest(other) && other.third === frame.second)
      ?.peer
  }

  /** The client by weaker evidence; undefined if the frames are not Kafka's. `likelyClient` is a guess from the ports. */
  judge(opener: Peer | undefined, likelyClient: Peer | undefined): Peer | undefined {
    const request = this.frames.find((frame) => {
      if (!mayBeRequest(frame)) return false
      if (opener !== undefined)
        return frame.peer === opener && frame.length === frame.size && frame.second >>> 16 < MAX_API_KEY
      // A response with a small correlation id starts like a Produce request.
      const hasApi = frame.second >> 16 !== 0 && isRequest(frame.size - SIZE_LENGTH, frame.second)
      return Number(hasApi) + Number(frame.clientId === 'text') + Number(frame.peer === likelyClient) >= 2
    })
    const [first] = this.frames
    // The requests of a client that is only guessed could be responses, which have rising ids.
    if (!first || (request && (opener !== undefined || request.second >> 16 !== 0))) return request?.peer
    const client = otherPeer(first.peer)
    const areResponses =
      this.frames.length > 1 &&
      first.peer !== opener &&
      !this.hasJunk[client] &&
      this.frames.every(
        ({ peer, second }, i) => i === 0 || (peer === first.peer && second > this.frames[i - 1]!.second),
      )
    return areResponses ? client : request?.peer
  }
}

const mayBeRequest = ({ headLength, clientId, size, second }: FrameHead): boolean =>
  headLength === REQUEST_HEAD &&
  (clientId !== 'invalid' || (second >> 16 !== 0 && isRequest(size - SIZE_LENGTH, second)))
