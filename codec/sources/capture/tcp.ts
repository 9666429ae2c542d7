/** Puts the segments of TCP connections in order, and gives their bytes to the streams. */
import type { Connection, FrameList, Peer } from '../../conversation/frame-list.ts'
import { KafkaStream, type FrameSink, type Origin } from '../../conversation/kafka-stream.ts'
import type { PeerClose } from '../../net/byte-stream.ts'
import type { ReadOptions } from '../source.ts'
import { ACK, FIN, ipv4Text, ipv6Addresses, RST, SYN, type Segment } from './packet.ts'

/** A segment that came before the one in front of it, or before the one that it answers. */
interface Held extends Origin {
  readonly sequence: number
  /** Up to where its sender had the bytes of the other side. They come first; undefined if they are given up. */
  acknowledged: number | undefined
  readonly data: Uint8Array
  readonly missing: number
}

interface Side {
  /** The sequence number that comes next; undefined until a segment was seen. */
  next: number | undefined
  /** In the order of their sequence numbers. */
  held: Held[] | undefined
  heldBytes: number
  /** Up to where the other side has confirmed the bytes. */
  acknowledged: number | undefined
  isFinished: boolean
}

/** The addresses and ports of a connection, as in a segment. */
export type Peers = Pick<Segment, 'fromHigh' | 'from' | 'fromPort' | 'toHigh' | 'to' | 'toPort'>

/** There can be hundreds of thousands, so it keeps little when it is closed. */
class TcpConnection implements Connection, Peers {
  client?: Peer
  protocol?: 'tls' | 'other'
  clientId?: string
  failure?: 'refused' | 'unanswered' | undefined
  firstClose: PeerClose | undefined
  stream: KafkaStream | undefined
  /** The sequence number of the client's first byte, if the capture has the start of the connection. */
  first: number | undefined
  sides: readonly [Side, Side] | undefined = [newSide(), newSide()]

  constructor(
    readonly index: number,
    readonly time: number,
    readonly fromHigh: number,
    readonly from: number,
    readonly fromPort: number,
    readonly toHigh: number,
    readonly to: number,
    readonly toPort: number,
    /** The IPv6 addresses or the names of hosts; without them, the IPv4 addresses are `from` and `to`. */
    readonly addresses: readonly [string, string] | undefined,
    /** Another connection with the same hash. */
    readonly before: TcpConnection | undefined,
  ) {}

  get names(): readonly [string, string] {
    const [from, to] = this.addresses ?? [ipv4Text(this.from), ipv4Text(this.to)]
    return [`${from}:${String(this.fromPort)}`, `${to}:${String(this.toPort)}`]
  }

  get isOpen(): boolean {
    return this.sides !== undefined
  }

  close(time: number, onClose: ReadOptions['onClose']): void {
    if (!this.stream) return
    this.stream.end(time, this.firstClose)
    this.stream = this.sides = undefined
    onClose?.(this)
  }
}

/**
 * When bytes are given up that other bytes wait for: the receiver has confirmed them and this much time has passed, in
 * microseconds; or so many bytes wait.
 */
const PATIENCE = 1_000_000
const MOST_HELD = 4 << 20
const PEERS: readonly Peer[] = [0, 1]

export class TcpReader {
  readonly #list: FrameList
  readonly #sink: FrameSink | undefined
  readonly #onClose: ReadOptions['onClose']
  readonly #hosts: ReadonlyMap<string, string>
  readonly #connections = new Map<number, TcpConnection>()
  /** The last connection: many packets follow one of the same. */
  #last: TcpConnection | undefined

  /** `hosts` has names by addresses. */
  constructor(list: FrameList, { sink, onClose }: ReadOptions, hosts: ReadonlyMap<string, string> = new Map()) {
    this.#list = list
    this.#sink = sink
    this.#onClose = onClose
    this.#hosts = hosts
  }

  /** Takes a segment in `bytes`; `origin` has the time and place of its packet. */
  take(bytes: Uint8Array, segment: Segment, origin: Origin): void {
    const { flags, sequence } = segment
    const isSyn = (flags & SYN) !== 0
    let found = this.#find(segment)
    if (found && isSyn && (flags & ACK) === 0) {
      // The same ports are used again.
      const first = found.first ?? found.sides?.[peerOf(found, segment)].next
      if (first !== undefined && first !== ((sequence + 1) | 0)) {
        found.close(origin.time, this.#onClose)
        found = undefined
      }
    }
    found ??= this.#open(bytes, segment, origin.time)
    this.#last = found
    if (found.failure !== undefined && (flags & ACK) !== 0) found.failure = (flags & RST) !== 0 ? 'refused' : undefined
    // What comes after the end was sent twice.
    if (!found.sides) return
    const peer = peerOf(found, segment)
    if ((flags & (FIN | RST)) !== 0) found.firstClose ??= { peer, reset: (flags & RST) !== 0, time: origin.time }
    const side = found.sides[peer]
    const other = found.sides[peer === 0 ? 1 : 0]
    if ((flags & ACK) !== 0) {
      other.acknowledged = segment.acknowledged
      if (other.held) this.#giveUp(found, peer === 0 ? 1 : 0, origin.time)
    }
    if (isSyn) {
      const client = (flags & ACK) === 0 ? peer : peer === 0 ? 1 : 0
      if (side.next === undefined && found.client === undefined) found.stream!.begin(client)
      side.next ??= (sequence + 1) | 0
      if ((flags & ACK) !== 0) other.next ??= segment.acknowledged
      found.first ??= (flags & ACK) !== 0 ? segment.acknowledged : (sequence + 1) | 0
      if (side.held || other.held) this.#release(found)
      return
    }
    const { start, end, missing } = segment
    const length = end + missing - start
    if (length > 0) {
      const acknowledged = (flags & ACK) === 0 ? undefined : segment.acknowledged
      // Without the start of the connection, the first segment waits until it is confirmed: one in front of it can follow.
      if (side.next === undefined || ((sequence - side.next) | 0) > 0 || isAhead(other, acknowledged)) {
        hold(side, { ...origin, sequence, acknowledged, missing, data: bytes.slice(start, end) })
        this.#giveUp(found, peer, origin.time)
      } else {
        origin.mark = sequence
        this.#deliver(found, peer, bytes, start, end, missing, origin)
        if (side.held || other.held) this.#release(found)
      }
    }
    if ((flags & FIN) !== 0 && side.next === ((sequence + length) | 0)) {
      side.isFinished = true
      // The end counts as one byte.
      side.next = (side.next + 1) | 0
      if (other.held) this.#release(found)
    }
    if ((flags & RST) !== 0 && side.next === sequence) side.isFinished = true
    if (side.isFinished && other.isFinished && !side.held && !other.held) found.close(origin.time, this.#onClose)
  }

  /** Gives up all that is still waited for. */
  end(time: number): void {
    for (const newest of this.#connections.values())
      for (let one: TcpConnection | undefined = newest; one; one = one.before) {
        for (let peer = longestHeld(one); peer !== undefined; peer = longestHeld(one)) this.#skipGap(one, peer, time)
        one.close(time, this.#onClose)
      }
  }

  #find(segment: Segment): TcpConnection | undefined {
    if (this.#last && isOf(this.#last, segment)) return this.#last
    let found = this.#connections.get(keyOf(segment))
    while (found && !isOf(found, segment)) found = found.before
    return found
  }

  #open(bytes: Uint8Array, segment: Segment, time: number): TcpConnection {
    const { fromHigh, from, fromPort, toHigh, to, toPort } = segment
    const key = keyOf(segment)
    const { connections } = this.#list
    const addresses = this.#named(ipv6Addresses(bytes, segment.ip), from, to)
    const before = this.#connections.get(key)
    const opened = new TcpConnection(
      connections.length,
      time,
      fromHigh,
      from,
      fromPort,
      toHigh,
      to,
      toPort,
      addresses,
      before,
    )
    opened.stream = new KafkaStream(this.#list, opened, this.#sink, fromPort > toPort ? 0 : 1)
    if ((segment.flags & (SYN | ACK)) === SYN) opened.failure = 'unanswered'
    connections.push(opened)
    this.#connections.set(key, opened)
    return opened
  }

  #named(ipv6: TcpConnection['addresses'], from: number, to: number): TcpConnection['addresses'] {
    if (this.#hosts.size === 0) return ipv6
    const [first, second] = ipv6 ?? [ipv4Text(from), ipv4Text(to)]
    return [this.#hosts.get(first) ?? first, this.#hosts.get(second) ?? second]
  }

  /** Gives the part of a segment that is new to the stream. */
  #deliver(
    { sides, stream }: TcpConnection,
    peer: Peer,
    bytes: Uint8Array,
    start: number,
    end: number,
    missing: number,
    origin: Origin,
  ): void {
    const side = sides![peer]
    const known = (side.next! - origin.mark) | 0
    const from = start + known
    if (from >= end + missing) return
    side.next = (side.next! + end + missing - from) | 0
    if (from < end) {
      origin.mark = (origin.mark + known) | 0
      stream!.push(peer, bytes, from, end, origin)
    }
    if (missing > 0) stream!.miss(peer, Math.min(missing, end + missing - from), origin.time)
  }

  /** Delivers held segments that come next now. */
  #release(one: TcpConnection): void {
    for (let peer = nextHeld(one); peer !== undefined; peer = nextHeld(one)) {
      const side = one.sides![peer]
      const next = side.held!.shift()!
      if (side.held!.length === 0) side.held = undefined
      side.heldBytes -= next.data.length
      this.#deliver(one, peer, next.data, 0, next.data.length, next.missing, { ...next, mark: next.sequence })
    }
  }

  #giveUp(one: TcpConnection, peer: Peer, time: number): void {
    const { held, heldBytes, acknowledged, next } = one.sides![peer]
    const first = held![0]!
    const isConfirmed = acknowledged !== undefined && ((acknowledged - first.sequence) | 0) > 0
    const isLate = time - first.time > PATIENCE
    if (next === undefined ? isConfirmed || isLate : isLate && (isConfirmed || first.sequence === next))
      this.#skipGap(one, peer, time)
    else if (heldBytes > MOST_HELD) this.#skipGap(one, peer, time)
  }

  #skipGap(one: TcpConnection, peer: Peer, time: number): void {
    const side = one.sides![peer]
    const first = side.held![0]!
    const length = side.next === undefined ? 0 : (first.sequence - side.next) | 0
    side.next ??= first.sequence
    if (length > 0) {
      one.stream!.miss(peer, length, time)
      side.next = first.sequence
    }
    first.acknowledged = undefined
    this.#release(one)
  }
}

const newSide = (): Side => ({
  next: undefined,
  held: undefined,
  heldBytes: 0,
  acknowledged: undefined,
  isFinished: false,
})

/** Whether a segment was sent after bytes of the other side that did not come yet. */
const isAhead = ({ next }: Side, acknowledged: number | undefined): boolean =>
  next !== undefined && acknowledged !== undefined && ((acknowledged - next) | 0) > 0

/** The side whose first held segment comes next now. */
const nextHeld = ({ sides }: TcpConnection): Peer | undefined =>
  PEERS.find((peer) => {
    const { held, next } = sides![peer]
    const other = sides![peer === 0 ? 1 : 0]
    return held && next !== undefined && ((held[0]!.sequence - next) | 0) <= 0 && !isAhead(other, held[0]!.acknowledged)
  })

/** The side whose first held segment came first. */
const longestHeld = ({ sides }: TcpConnection): Peer | undefined =>
  PEERS.filter((peer) => sides?.[peer].held).sort((a, b) => sides![a].held![0]!.time - sides![b].held![0]!.time)[0]

function hold(side: Side, segment: Held): void {
  const held = (side.held ??= [])
  const place = held.findLastIndex(({ sequence }) => ((segment.sequence - sequence) | 0) >= 0)
  held.splice(place + 1, 0, segment)
  side.heldBytes += segment.data.length
}

/** The same for both directions. */
export const keyOf = ({ fromHigh, from, toHigh, to, fromPort, toPort }: Peers): number =>
  ((from ^ to ^ fromHigh ^ toHigh) >>> 0) * 0x10000 + (fromPort ^ toPort)

export const isOf = (one: Peers, segment: Segment): boolean =>
  (one.from === segment.from &&
    one.fromPort === segment.fromPort &&
    one.to === segment.to &&
    one.toPort === segment.toPort &&
    one.fromHigh === segment.fromHigh &&
    one.toHigh === segment.toHigh) ||
  (one.from === segment.to &&
    one.fromPort === segment.toPort &&
    one.to === segment.from &&
    one.toPort === segment.fromPort &&
    one.fromHigh === segment.toHigh &&
    one.toHigh === segment.fromHigh)

export const peerOf = (one: Peers, segment: Segment): Peer =>
  one.from === segment.from && one.fromPort === segment.fromPort && one.fromHigh === segment.fromHigh ? 0 : 1
