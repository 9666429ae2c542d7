/**
 * TCP reassembly: sorts segments into connections, and writes each connection to a `ByteStream` in order.
 *
 * Each direction is a `TcpFlow` that knows the next sequence number it expects:
 *
 *   ... delivered | next     gap     | held | held |
 *   A segment before `next` is a retransmission, one at `next` is delivered, and one after it is held.
 *
 * A segment is also held if it acknowledges bytes of the other direction that are not delivered yet, so a response does
 * not overtake its request. Unlike a real receiver, a capture may never get the missing bytes. A gap is therefore
 * reported with `miss` once later bytes were acknowledged and `REORDER_TIMEOUT_US` has passed, when too much is held,
 * or when the connection ends. A connection ends after both FINs, some time after a reset, or when its ports are
 * reused.
 */
import {
  type ByteStream,
  type Connection,
  type ConnectionClose,
  type Origin,
  otherPeer,
  type Peer,
  type PeerClose,
} from './byte-stream.ts'
import {
  ACK,
  FIN,
  ipv4Text,
  ipv6Addresses,
  isSameConnection,
  hashConnection,
  peerOf,
  type Peers,
  RST,
  type TcpSegment,
  SYN,
} from './segment.ts'
import { distance, isNear, MAX_WINDOW, TcpFlow } from './tcp-flow.ts'

/** How long to wait for bytes that were acknowledged but not seen, and for data in flight after a reset. */
export const REORDER_TIMEOUT_US = 1_000_000
/** With more bytes after a gap, the gap is final. */
const MAX_HELD_BYTES = 4 << 20
/** The same limit in segments, which bounds the time to insert one. */
const MAX_HELD_SEGMENTS = 4096

/** The state of a connection until it ends. */
interface OpenState {
  readonly stream: ByteStream
  readonly flows: readonly [TcpFlow, TcpFlow]
  /** The side that sent the SYN, once any part of the handshake was seen. */
  opener: Peer | undefined
  /** Whether a segment without SYN was seen. */
  isEstablished: boolean
  close: PeerClose | undefined
}

/** There can be hundreds of thousands, so a closed one retains little state. */
export class TcpConnection implements Connection, Peers {
  client?: Peer
  protocol?: 'tls' | 'other'
  clientId?: string
  showsLoss?: boolean
  isOlderThanCapture?: boolean
  failure?: 'refused' | 'unanswered' | undefined
  open: OpenState | undefined
  /** The sequence number of the client's first byte, if the capture has the handshake. */
  first: number | undefined
  /** The sequence numbers at which the two directions ended. */
  lastFrom: number | undefined
  lastTo: number | undefined
  /** `closed`, without an object for each connection. The time counts from `time`, so that it is mostly a small integer. */
  #closeKind = -1
  #closedAfter = 0
  readonly fromHigh: number
  readonly from: number
  readonly fromPort: number
  readonly toHigh: number
  readonly to: number
  readonly toPort: number

  constructor(
    readonly index: number,
    readonly time: number,
    peers: Peers,
    /** The IPv6 addresses or the names of hosts; without them, the IPv4 addresses are `from` and `to`. */
    readonly addresses: readonly [string, string] | undefined,
    /** An earlier connection with the same hash. */
    readonly before: TcpConnection | undefined,
  ) {
    this.fromHigh = peers.fromHigh
    this.from = peers.from
    this.fromPort = peers.fromPort
    this.toHigh = peers.toHigh
    this.to = peers.to
    this.toPort = peers.toPort
  }

  get names(): readonly [string, string] {
    const [from, to] = this.addresses ?? [ipv4Text(this.from), ipv4Text(this.to)]
    return [`${from}:${String(this.fromPort)}`, `${to}:${String(this.toPort)}`]
  }

  get closed(): ConnectionClose | undefined {
    const kind = this.#closeKind
    return kind < 0
      ? undefined
      : { by: kind < 2 ? 'client' : 'broker', reset: kind % 2 === 1, time: this.time + this.#closedAfter }
  }
  set closed(close: ConnectionClose | undefined) {
    this.#closeKind = close ? (close.by === 'client' ? 0 : 2) + Number(close.reset) : -1
    this.#closedAfter = close ? close.time - this.time : 0
  }

  get isOpen(): boolean {
    return this.open !== undefined
  }
}

export interface ReassemblerOptions {
  /** New connections are appended to it. */
  readonly connections: Connection[]
  readonly openStream: (connection: TcpConnection) => ByteStream
  /** Called after the stream of a connection has ended. */
  readonly onClose?: ((connection: Connection) => void) | undefined
  /** Called before that, with the number of bytes that lie outside its stream. */
  readonly onStray?: (connection: Connection, length: number) => void
  /** Host names by address. */
  readonly hosts?: ReadonlyMap<string, string>
}

export class TcpReassembler {
  readonly #options: ReassemblerOptions
  readonly #byKey = new Map<number, TcpConnection>()
  /** Consecutive packets often belong to one connection. */
  #recent: TcpConnection | undefined
  /** Connections that were reset, oldest first. The other side's data can still be in flight. */
  readonly #resets: { readonly connection: TcpConnection; readonly time: number }[] = []

  constructor(options: ReassemblerOptions) {
    this.#options = options
  }

  /** Consumes a segment in `bytes`. `origin` has the time and position of its packet. */
  take(bytes: Uint8Array, segment: TcpSegment, origin: Origin): void {
    const { time } = origin
    if (this.#resets.length > 0) this.#expireResets(time)
    const connection = (this.#recent = this.#connectionOf(bytes, segment, time))
    const { flags } = segment
    if (connection.failure !== undefined && (flags & ACK) !== 0)
      connection.failure = (flags & RST) !== 0 ? 'refused' : undefined
    const { open } = connection
    if (!open) return
    const peer = peerOf(connection, segment)
    const flow = open.flows[peer]
    const other = open.flows[otherPeer(peer)]
    const acknowledged = (flags & ACK) === 0 ? undefined : segment.acknowledged
    if (acknowledged !== undefined) {
      other.acknowledged = acknowledged
      if (payloadLength(segment) > 0) other.expectedStart ??= acknowledged
      if (other.held) expireGap(open, other, time)
    }
    if ((flags & SYN) !== 0) {
      // The SYN counts as one byte. With TCP Fast Open, data follows it.
      segment.sequence = (segment.sequence + 1) | 0
      const opener = acknowledged === undefined ? peer : other.peer
      if (open.opener === undefined && flow.next === undefined) open.stream.begin(opener)
      open.opener ??= opener
      flow.next ??= segment.sequence
      flow.synStart = segment.sequence
      if (acknowledged !== undefined && (!open.isEstablished || other.next === undefined)) other.startAt(acknowledged)
      // In the handshakes that `PcapngWriter` makes up, both sides start at the same number.
      if (acknowledged !== undefined) connection.showsLoss = distance(acknowledged, segment.sequence) !== 0
      connection.first ??= acknowledged ?? segment.sequence
    } else if (!open.isEstablished) {
      open.isEstablished = true
      if (open.opener === undefined) connection.isOlderThanCapture = true
      // The last step of the handshake. A later segment of the client could acknowledge bytes that are missing.
      const isThird = peer === open.opener && (segment.sequence === flow.next || segment.sequence === flow.synStart)
      if (isThird && acknowledged !== undefined && other.synStart !== undefined) other.startAt(acknowledged)
    }
    const length = payloadLength(segment)
    if (length > 0) flow.reconcile(segment.sequence, length, time)
    // Without the handshake, the first segment is held until it is acknowledged: an earlier one can follow.
    if (length > 0 && !flow.add(bytes, segment, origin, isAhead(other, acknowledged))) expireGap(open, flow, time)
    if ((flags & (FIN | RST)) !== 0) {
      const reset = (flags & RST) !== 0
      open.close ??= { peer, reset, time }
      if (reset) {
        flow.strayBytes += segment.end + segment.missing - segment.start
        this.#resets.push({ connection, time })
        flow.isFinished ||= flow.hasReached(segment.sequence)
      } else {
        flow.fin = (segment.sequence + length) | 0
        flow.checkFin()
      }
    }
    if (flow.held || other.held) release(open)
    if (flow.isFinished && other.isFinished && !flow.held && !other.held) this.#close(connection, time)
  }

  /** The input has ended. */
  end(time: number): void {
    for (const newest of this.#byKey.values())
      for (let one: TcpConnection | undefined = newest; one; one = one.before) this.#close(one, time)
  }

  #expireResets(now: number): void {
    const resets = this.#resets
    // In batches, so that a port scan takes linear time.
    if (now - resets[0]!.time <= 2 * REORDER_TIMEOUT_US) return
    const recent = resets.findIndex(({ time }) => now - time <= REORDER_TIMEOUT_US)
    for (const { connection, time } of resets.splice(0, recent < 0 ? resets.length : recent))
      this.#close(connection, time)
  }

  #close(connection: TcpConnection, time: number): void {
    const { open } = connection
    if (!open) return
    for (let flow = flowWithOldestHeld(open); flow; flow = flowWithOldestHeld(open)) skipGap(open, flow, time)
    for (const flow of open.flows) flow.skipToEnd(time)
    this.#options.onStray?.(connection, open.flows[0].strayBytes + open.flows[1].strayBytes)
    open.stream.end(time, open.close)
    connection.open = undefined
    connection.lastFrom = open.flows[0].next
    connection.lastTo = open.flows[1].next
    this.#options.onClose?.(connection)
  }

  #connectionOf(bytes: Uint8Array, segment: TcpSegment, time: number): TcpConnection {
    let found = this.#recent
    if (!found || !isSameConnection(found, segment)) {
      found = this.#byKey.get(hashConnection(segment))
      while (found && !isSameConnection(found, segment)) found = found.before
    }
    // No SYN continues a stream, so that flag is damaged.
    if ((segment.flags & SYN) !== 0 && found?.open?.isEstablished === true)
      if (segment.sequence === found.open.flows[peerOf(found, segment)].next) segment.flags &= ~SYN
    if (found && !reusesPorts(found, segment)) return found
    if (found) this.#close(found, time)
    return this.#open(bytes, segment, time)
  }

  #open(bytes: Uint8Array, segment: TcpSegment, time: number): TcpConnection {
    const { connections, hosts, openStream } = this.#options
    let addresses = ipv6Addresses(bytes, segment.ip)
    if (hosts && hosts.size > 0) {
      const [from, to] = addresses ?? [ipv4Text(segment.from), ipv4Text(segment.to)]
      addresses = [hosts.get(from) ?? from, hosts.get(to) ?? to]
    }
    const key = hashConnection(segment)
    const connection = new TcpConnection(connections.length, time, segment, addresses, this.#byKey.get(key))
    if ((segment.flags & (SYN | ACK)) === SYN) connection.failure = 'unanswered'
    connections.push(connection)
    this.#byKey.set(key, connection)
    const stream = openStream(connection)
    connection.open = {
      stream,
      flows: [new TcpFlow(stream, 0), new TcpFlow(stream, 1)],
      opener: undefined,
      isEstablished: false,
      close: undefined,
    }
    return connection
  }
}

/** The payload of a reset is a diagnostic text, not data (RFC 1122). */
export const payloadLength = ({ start, end, missing, flags }: TcpSegment): number =>
  (flags & RST) === 0 ? end + missing - start : 0

/** Whether a segment belongs to a new connection between the same ports. */
function reusesPorts(connection: TcpConnection, segment: TcpSegment): boolean {
  const { open, failure } = connection
  if ((segment.flags & (SYN | ACK)) === SYN) {
    const first = connection.first ?? open?.flows[peerOf(connection, segment)].next
    return (!open && failure === undefined) || (first !== undefined && distance(segment.sequence, first) !== 1)
  }
  if (open || payloadLength(segment) === 0) return false
  const end = peerOf(connection, segment) === 0 ? connection.lastFrom : connection.lastTo
  return end === undefined || distance(segment.sequence + payloadLength(segment), end) >>> 0 > MAX_WINDOW
}

/** Whether a segment was sent after bytes of the other direction that were not delivered yet. */
const isAhead = ({ next }: TcpFlow, acknowledged: number | undefined): boolean =>
  next !== undefined && acknowledged !== undefined && distance(next, acknowledged) > 0 && isNear(next, acknowledged)

const releaseOne = (flow: TcpFlow, other: TcpFlow): boolean =>
  !isAhead(other, flow.held?.[0]!.acknowledged) && flow.release()

/** Delivers the held segments that no longer wait for anything. */
function release({ flows: [first, second] }: OpenState): void {
  while (releaseOne(first, second) || releaseOne(second, first));
}

/** Skips the gap before the first held segment if its bytes cannot be expected any more. */
function expireGap(open: OpenState, flow: TcpFlow, time: number): void {
  const { held, heldBytes, acknowledged, next } = flow
  const first = held![0]!
  const isAcknowledged = acknowledged !== undefined && distance(first.mark, acknowledged) > 0
  const isLate = time - first.time > REORDER_TIMEOUT_US
  const isOver = next === undefined ? isAcknowledged || isLate : isLate && (isAcknowledged || first.mark === next)
  if (isOver || heldBytes > MAX_HELD_BYTES || held!.length > MAX_HELD_SEGMENTS) skipGap(open, flow, time)
}

function skipGap(open: OpenState, flow: TcpFlow, time: number): void {
  const first = flow.held![0]!
  if (!flow.dropStray()) {
    flow.skipTo(first.mark, time)
    first.acknowledged = undefined
  }
  release(open)
}

/** The direction whose first held segment was captured first. */
function flowWithOldestHeld({ flows: [first, second] }: OpenState): TcpFlow | undefined {
  if (!first.held) return second.held && second
  const [a, b] = [first.held[0]!, second.held?.[0]]
  return b && (b.time - a.time || b.place - a.place) < 0 ? second : first
}
