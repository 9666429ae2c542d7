/** One direction of a TCP connection: orders its segments, drops retransmitted bytes and reports gaps. */
import type { ByteStream, Origin, Peer } from './byte-stream.ts'
import { ACK, type Segment } from './segment.ts'

/** A segment that cannot be delivered yet. `mark` is its sequence number. */
interface Held extends Origin {
  /** How much of the other direction its sender had received. Those bytes come first, unless this is undefined. */
  acknowledged: number | undefined
  readonly data: Uint8Array
  readonly missing: number
}

/** The signed distance between sequence numbers, which wrap at 2^32. */
export const distance = (from: number, to: number): number => (to - from) | 0

export class TcpFlow {
  /** By sequence number; never empty. */
  held: Held[] | undefined
  heldBytes = 0
  /** How much the receiver has acknowledged. */
  acknowledged: number | undefined
  /** The sequence number of its FIN, until that is reached. */
  fin: number | undefined
  isFinished = false

  constructor(
    readonly stream: Pick<ByteStream, 'push' | 'miss'>,
    readonly peer: Peer,
    /** The sequence number of the next byte to deliver, once that is known. */
    public next?: number,
  ) {}

  /** Whether all bytes before this sequence number were delivered. */
  hasReached(sequence: number): boolean {
    return this.next !== undefined && distance(this.next, sequence) <= 0
  }

  /** Delivers a segment if it is next; otherwise holds a copy and returns false. */
  add(bytes: Uint8Array, segment: Segment, origin: Origin, mustWait = false): boolean {
    const { start, end, missing, sequence } = segment
    origin.mark = sequence
    if (!mustWait && this.hasReached(sequence)) {
      this.#deliver(bytes, start, end, missing, origin)
      return true
    }
    const acknowledged = (segment.flags & ACK) === 0 ? undefined : segment.acknowledged
    const held = (this.held ??= [])
    const index = held.findLastIndex(({ mark }) => distance(mark, sequence) >= 0) + 1
    held.splice(index, 0, { ...origin, acknowledged, missing, data: bytes.slice(start, end) })
    this.heldBytes += end - start
    return false
  }

  /** Delivers the first held segment if it is next. */
  release(): boolean {
    const { held } = this
    if (!held || !this.hasReached(held[0]!.mark)) return false
    const { data, missing, time, place, mark } = held.shift()!
    if (held.length === 0) this.held = undefined
    this.heldBytes -= data.length
    this.#deliver(data, 0, data.length, missing, { time, place, mark })
    return true
  }

  /** Stops waiting for the bytes before this sequence number. */
  skipTo(sequence: number, time: number): void {
    if (this.hasReached(sequence)) return
    if (this.next !== undefined) this.stream.miss(this.peer, distance(this.next, sequence), time)
    this.next = sequence
  }

  /** Finishes the flow if all bytes before its FIN were delivered. The FIN counts as one byte. */
  checkFin(): void {
    if (this.fin === undefined || this.fin !== this.next) return
    this.isFinished = true
    this.next = (this.fin + 1) | 0
    this.fin = undefined
  }

  #deliver(bytes: Uint8Array, start: number, end: number, missing: number, origin: Origin): void {
    const next = this.next!
    const from = start + distance(origin.mark, next)
    const length = end + missing - from
    if (length <= 0) return
    this.next = (next + length) | 0
    origin.mark = next
    if (from < end) this.stream.push(this.peer, bytes, from, end, origin)
    if (missing > 0) this.stream.miss(this.peer, Math.min(missing, length), origin.time)
    this.checkFin()
  }
}
