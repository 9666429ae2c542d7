/**
 * One direction of a TCP connection: orders its segments, drops retransmitted bytes and reports gaps. Checksums cannot
 * be verified, because network cards add them after the capture. So no single header is trusted to move the stream far.
 */
import type { ByteStream, Origin, Peer } from './byte-stream.ts'
import { ACK, type TcpSegment } from './segment.ts'

/** A segment that cannot be delivered yet. `mark` is its sequence number. */
interface Held extends Origin {
  /** How much of the other direction its sender had received. Those bytes come first, unless this is undefined. */
  acknowledged: number | undefined
  readonly data: Uint8Array
  readonly missing: number
}

/** The signed distance between sequence numbers, which wrap at 2^32. */
export const distance = (from: number, to: number): number => (to - from) | 0

/** No segment is this far from the bytes in flight, unless its header is damaged or many packets are missing. */
export const MAX_WINDOW = 16 << 20

export const isNear = (from: number, to: number): boolean => Math.abs(distance(from, to)) <= MAX_WINDOW

export class TcpFlow {
  /** The segments that wait for a gap to be filled, sorted by sequence number; undefined instead of empty. */
  held: Held[] | undefined
  heldBytes = 0
  /** How much the receiver has acknowledged. */
  acknowledged: number | undefined
  /** What the receiver had when it first sent data. The response to that starts here. */
  expectedStart: number | undefined
  /** The sequence number of its FIN, until that is reached. */
  fin: number | undefined
  isFinished = false
  /** Where its latest SYN says that it starts. */
  synStart: number | undefined
  /** Bytes that were dropped although they are no retransmission. */
  strayBytes = 0
  /** Bytes from the start to `next`, delivered or missing. */
  #length = 0
  /** The end of the last stray segment. */
  #strayEnd: number | undefined

  constructor(
    readonly stream: Pick<ByteStream, 'push' | 'miss'>,
    readonly peer: Peer,
    /** The sequence number of the next byte to deliver, once that is known. */
    public next?: number,
  ) {}

  /** Trusts the receiver about the start: it has chosen among SYN-ACKs that differ, as with SYN cookies. */
  startAt(sequence: number): void {
    if (this.#length === 0 && !this.isFinished) this.next = sequence
  }

  /** Corrects `next` if a segment with data shows that an earlier header was wrong. */
  reconcile(sequence: number, length: number, time: number): void {
    const { next } = this
    if (next === undefined || sequence === next) return
    if (sequence === this.synStart) this.startAt(sequence)
    else if (this.isFinished && length > 1 && distance(sequence, next) === 1) {
      // Data at the sequence number of the FIN shows that the FIN was false.
      this.next = sequence
      this.isFinished = false
    } else if (sequence === this.#strayEnd || (this.#length === 0 && sequence === this.acknowledged)) {
      if (isNear(next, sequence) || !this.hasReached(sequence)) return
      if (this.#length > 0) this.stream.miss(this.peer, 0, time, true)
      this.next = sequence
      this.#length = 0
    }
  }

  /** Whether all bytes before this sequence number were delivered. */
  hasReached(sequence: number): boolean {
    return this.next !== undefined && distance(this.next, sequence) <= 0
  }

  /** Delivers a segment if it is next; otherwise holds a copy and returns false. */
  add(bytes: Uint8Array, segment: TcpSegment, origin: Origin, mustWait = false): boolean {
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
    const { data, missing, time, place, mark } = this.#shift()
    this.#deliver(data, 0, data.length, missing, { time, place, mark })
    return true
  }

  /** Drops the first held segment if it is far from everything else that is known of the stream. */
  dropStray(): boolean {
    const { next, acknowledged } = this
    const [{ mark }, second] = this.held as [Held, Held?]
    const known = [next, acknowledged, second?.mark].filter((sequence) => sequence !== undefined)
    if (known.length === 0 || known.some((sequence) => isNear(sequence, mark))) return false
    // Acknowledged bytes were sent, however many are missing around them.
    if (
      next !== undefined &&
      acknowledged !== undefined &&
      distance(next, mark) > 0 &&
      distance(next, acknowledged) > distance(next, mark)
    )
      return false
    const { data, missing } = this.#shift()
    this.strayBytes += data.length + missing
    return true
  }

  #shift(): Held {
    const first = this.held!.shift()!
    if (this.held!.length === 0) this.held = undefined
    this.heldBytes -= first.data.length
    return first
  }

  /** Reports the bytes that only a FIN or an acknowledgement shows. The latter can include a FIN that is missing. */
  skipToEnd(time: number): void {
    const { fin, acknowledged, next } = this
    if (next === undefined) return
    if (fin !== undefined && (isNear(next, fin) || isNear(acknowledged ?? next, fin))) this.skipTo(fin, time)
    else if (acknowledged !== undefined && distance(next, acknowledged) > 1 && isNear(next, acknowledged))
      this.skipTo(acknowledged, time)
  }

  /** Stops waiting for the bytes before this sequence number. */
  skipTo(sequence: number, time: number): void {
    if (this.hasReached(sequence)) return
    // Tools that make up packets often write one number into all acknowledgements.
    const { expectedStart = sequence } = this.acknowledged === this.expectedStart ? {} : this
    if (distance(expectedStart, sequence) > 0 && isNear(expectedStart, sequence)) this.next ??= expectedStart
    if (this.next !== undefined) {
      this.#length += distance(this.next, sequence)
      this.stream.miss(this.peer, distance(this.next, sequence), time)
    }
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
    // Not `distance(mark, next)`: half of all sequence numbers is negative in both directions.
    const behind = -distance(next, origin.mark)
    const size = end + missing - start
    // A keep-alive can have one byte before the next (RFC 1122, 4.2.3.6).
    if (behind > this.#length && (size > 1 || behind > 1)) {
      this.strayBytes += Math.min(size, behind - this.#length)
      this.#strayEnd = (origin.mark + size) | 0
    }
    const from = start + behind
    const length = size - behind
    if (length <= 0) return
    this.#length += length
    this.next = (next + length) | 0
    origin.mark = next
    if (from < end) this.stream.push(this.peer, bytes, from, end, origin)
    if (missing > 0) this.stream.miss(this.peer, Math.min(missing, length), origin.time)
    this.checkFin()
  }
}
