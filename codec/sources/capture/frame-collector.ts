/** Extracts the bytes of single frames from a capture that was read before. */
import { concat } from '../../bytes/byte-arrays.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { FrameSink, Gap } from '../../conversation/kafka-stream.ts'
import { type Origin, otherPeer, type Peer } from '../../net/byte-stream.ts'
import { isSameConnection, hashConnection, peerOf, type TcpSegment, SYN } from '../../net/segment.ts'
import { distance, TcpFlow } from '../../net/tcp-flow.ts'
import { payloadLength, REORDER_TIMEOUT_US, type TcpConnection } from '../../net/tcp.ts'
import type { RecordIndex } from '../../net/tls/record-index.ts'
import type { Decryption } from '../../net/tls/tls-stage.ts'
import type { SegmentSink } from '../source.ts'

/** A range of a stream: the bytes that are there, and the gaps between them. */
class Collected {
  readonly gaps: Gap[] = []
  readonly #parts: Uint8Array[] = []
  #length = 0

  /** `left` counts the bytes that are neither found nor known to be missing. */
  constructor(public left: number) {}

  get bytes(): Uint8Array {
    return this.#parts.length === 1 ? this.#parts[0]! : concat(this.#parts)
  }

  push(_: Peer, data: Uint8Array, start: number, end: number): void {
    const part = data.slice(start, Math.min(end, start + this.left))
    this.#parts.push(part)
    this.#length += part.length
    this.left -= part.length
  }

  miss(_: Peer, missing: number): void {
    const length = Math.min(missing, this.left)
    if (length > 0) this.gaps.push({ at: this.#length, length })
    this.left -= length
  }
}

/** Collects a TCP flow from the first byte of a frame, or of its first TLS record. */
class WantedFrame extends Collected {
  readonly connection: TcpConnection
  readonly flow: TcpFlow
  readonly #size: number
  readonly #encrypted: ReturnType<RecordIndex['find']> | undefined

  constructor(
    list: FrameList,
    readonly index: number,
    tls: Decryption | undefined,
  ) {
    super(list.size(index))
    this.#size = list.size(index)
    this.connection = list.connections[list.connection(index)] as TcpConnection
    const { client = 0 } = this.connection
    const peer = list.isResponse(index) ? otherPeer(client) : client
    this.#encrypted = tls?.indexes?.get(this.connection)?.[peer].find(list.mark(index), list.place(index), this.#size)
    const start = this.#encrypted?.records[0]!.mark ?? list.mark(index)
    const last = this.#encrypted?.records.at(-1)
    if (last) this.left = distance(start, last.mark) + last.length
    this.flow = new TcpFlow(this, peer, start)
  }

  /** The frame's bytes: those collected, or for TLS their plaintext. */
  toPlaintext(): Collected {
    if (!this.#encrypted) return this
    const { position: start, records } = this.#encrypted
    const { bytes, gaps, flow } = this
    const frame = new Collected(this.#size)
    let [gap, missing] = [0, 0]
    for (const { position, mark, length, key, sequence } of records) {
      const offset = distance(records[0]!.mark, mark)
      while (gap < gaps.length && gaps[gap]!.at + missing < offset) missing += gaps[gap++]!.length
      const content = key.open(bytes.subarray(offset - missing, offset - missing + length), sequence)?.content
      if (!content) continue
      const ahead = position - (start + this.#size - frame.left)
      frame.miss(flow.peer, Math.max(0, ahead))
      frame.push(flow.peer, content, Math.max(0, -ahead), content.length)
    }
    frame.miss(flow.peer, frame.left)
    return frame
  }
}

export class FrameCollector implements SegmentSink {
  readonly #list: FrameList
  readonly #frames: readonly WantedFrame[]
  /** The frames that have started and are not complete, by the hash of their connection. */
  readonly #active = new Map<number, Set<WantedFrame>>()
  readonly #lastTime: number
  #started = 0
  #completed = 0
  /** Whether no later segment can have more of the frames. */
  isDone = false

  /** `frames` are sorted by their offset in the capture. */
  constructor(list: FrameList, frames: readonly number[], tls?: Decryption) {
    this.#list = list
    this.#frames = frames.map((index) => new WantedFrame(list, index, tls))
    this.#lastTime = frames.reduce((last, frame) => Math.max(last, list.time(frame)), -Infinity) + REORDER_TIMEOUT_US
  }

  take(bytes: Uint8Array, segment: TcpSegment, origin: Origin): void {
    if (payloadLength(segment) > 0) this.#collect(bytes, segment, origin)
    // Keep searching for a frame that was complete the first time, even if the clock has jumped.
    if (origin.time > this.#lastTime)
      this.isDone ||= this.#frames.every(({ left, index }) => left === 0 || !this.#list.isComplete(index))
  }

  end(): void {
    this.isDone = true
  }

  /** Emits what was found of each frame. */
  emit(sink: FrameSink): void {
    for (const frame of this.#frames) {
      const { index, flow } = frame
      while (flow.held) if (!flow.release()) flow.skipTo(flow.held[0]!.mark, 0)
      frame.miss(flow.peer, frame.left)
      const { bytes, gaps } = frame.toPlaintext()
      sink(index, bytes, gaps)
    }
  }

  #collect(bytes: Uint8Array, segment: TcpSegment, origin: Origin): void {
    this.#activate(origin.place)
    const active = this.#active.get(hashConnection(segment))
    if (!active) return
    // As in the reassembler, a SYN in the middle of a stream is a damaged flag.
    if ((segment.flags & SYN) !== 0 && ![...active].some(({ flow }) => flow.next === segment.sequence))
      segment.sequence = (segment.sequence + 1) | 0
    for (const frame of active) {
      const { connection, flow } = frame
      if (!isSameConnection(connection, segment) || peerOf(connection, segment) !== flow.peer) continue
      if (distance(flow.next!, segment.sequence) >= frame.left) continue
      flow.add(bytes, segment, origin)
      while (flow.release());
      if (frame.left > 0) continue
      active.delete(frame)
      if (++this.#completed === this.#frames.length) this.isDone = true
    }
  }

  /**
   * Starts the frames that begin at or before this packet. Earlier segments can be of another connection between the
   * same ports.
   */
  #activate(packetOffset: number): void {
    for (; this.#started < this.#frames.length; this.#started++) {
      const frame = this.#frames[this.#started]!
      if (this.#list.place(frame.index) > packetOffset) return
      const key = hashConnection(frame.connection)
      this.#active.set(key, (this.#active.get(key) ?? new Set<WantedFrame>()).add(frame))
    }
  }
}
