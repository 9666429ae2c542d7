/** The last stage of a dumped connection's byte stream: collects what each side sent into chunks. */
import { int32At } from '../../bytes/numbers.ts'
import { type ByteStream, type Origin, otherPeer, type Peer, type PeerClose } from '../../net/byte-stream.ts'
import { clientByPorts } from '../../net/segment.ts'
import type { TcpConnection } from '../../net/tcp.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import { ByteSink } from '../model/form-reader.ts'

/** One turn of the conversation: what one side sent before the other sent anything. */
interface Turn {
  readonly peer: Peer
  readonly sink: ByteSink
  /** The number of its first packet, or of a later one that an earlier turn has waited for. */
  readonly order: number
  readonly times: { readonly end: number; readonly time: number }[]
  /** Where the next frame starts in the sink; NaN if the bytes are not frames. */
  nextFrame: number
}

/** A packet or buffer as it was read from the text. */
export type PacketText = Pick<InputChunk, 'bytes' | 'spans' | 'extent'> & { readonly tracksSpans: boolean }

type Endpoints = Pick<TcpConnection, 'index' | 'names' | 'fromPort' | 'toPort'>

/** A chunk with its position among those of all connections. */
export interface Ordered {
  readonly order: number
  readonly chunk: InputChunk
}

export const inOrder = (chunks: Ordered[]): InputChunk[] =>
  chunks.sort((a, b) => a.order - b.order).map(({ chunk }) => chunk)

const isInFrame = (turn: Turn): boolean => Math.abs(turn.nextFrame - turn.sink.length) > 0

export class ChunkStream implements ByteStream {
  readonly #connection: Endpoints
  readonly #textOf: (packetIndex: number) => PacketText | undefined
  readonly #views: ReadonlyMap<number, readonly PacketText[]>
  readonly #turns: Turn[] = []
  readonly #current: (Turn | undefined)[] = []
  #opener: Peer | undefined
  #lastPeer: Peer | undefined
  #isOneWay = true
  #close: PeerClose | undefined

  /**
   * `textOf` gives a packet as it was read from the text. `views` has, by packet, the bytes that Wireshark reassembled or
   * decrypted. They replace its payload.
   */
  constructor(
    connection: Endpoints,
    textOf: (packetIndex: number) => PacketText | undefined,
    views: ReadonlyMap<number, readonly PacketText[]> = new Map(),
  ) {
    this.#textOf = textOf
    this.#connection = connection
    this.#views = views
  }

  begin(client: Peer): void {
    this.#opener = client
  }

  push(peer: Peer, data: Uint8Array, start: number, end: number, { place: packetIndex, time }: Origin): void {
    const turn = this.#turnOf(peer, packetIndex)
    const { sink } = turn
    const before = sink.length
    appendFrom(sink, data.subarray(start, end), this.#textOf(packetIndex))
    for (const view of this.#views.get(packetIndex) ?? []) {
      if (endsWith(sink.view(), view.bytes)) continue
      sink.truncate(before)
      appendFrom(sink, view.bytes, view)
    }
    turn.times.push({ end: sink.length, time })
    while (turn.nextFrame + 4 <= sink.length) {
      const size = int32At(sink.view(), turn.nextFrame)
      turn.nextFrame += size < 0 ? NaN : 4 + size
    }
  }

  miss(peer: Peer, length: number): void {
    const turn = this.#turnOf(peer, 0)
    turn.sink.hole(length)
    turn.nextFrame -= length
    // The size of a truncated frame does not lead to the next one, so that starts a chunk.
    if (turn.nextFrame === turn.sink.length) this.#current[peer] = undefined
    else if (turn.nextFrame < turn.sink.length) turn.nextFrame = NaN
  }

  end(_: number, close?: PeerClose): void {
    this.#close = close
  }

  get hasBegun(): boolean {
    return this.#opener !== undefined
  }

  get isEmpty(): boolean {
    return this.#turns.length === 0
  }

  /** What a side has sent in its current turn. */
  pending(peer: Peer): Uint8Array | undefined {
    return this.#current[peer]?.sink.view()
  }

  /** Whether a side is in the middle of a frame, or owes a response. */
  awaits(peer: Peer): boolean {
    const turn = this.#current[peer]
    return (turn !== undefined && isInFrame(turn)) || (this.#lastPeer !== peer && peer !== (this.#opener ?? 0))
  }

  /** Removes and returns the chunks: all, or those before the first incomplete frame. */
  drain(hasTimes: boolean, all: boolean, index = this.#connection.index): Ordered[] {
    const open = all ? -1 : this.#turns.findIndex((turn) => isInFrame(turn) && this.#continues(turn))
    const turns = this.#turns.splice(0, open < 0 ? this.#turns.length : open)
    for (const turn of turns) if (this.#current[turn.peer] === turn) this.#current[turn.peer] = undefined
    const { names, fromPort, toPort } = this.#connection
    const client = this.#opener ?? clientByPorts(fromPort, toPort)
    const connection = {
      id: index,
      ...(client !== undefined && names[0] !== '' && { client: names[client], broker: names[otherPeer(client)] }),
    }
    return turns.map(({ peer, sink, order, times }, i) => {
      const unnamed = this.#isOneWay ? undefined : peer
      const close = i === turns.length - 1 && client !== undefined ? this.#close : undefined
      const chunk: InputChunk = {
        ...sink.chunk(client === undefined ? unnamed : peer === client ? 'client' : 'server'),
        connection,
        ...(hasTimes && times.length > 0 && { time: times.at(-1)!.time, times }),
        ...(close && {
          closed: { by: close.peer === client ? 'client' : 'broker', reset: close.reset, time: close.time },
        }),
      }
      return { order, chunk }
    })
  }

  /** A frame goes on while the other side sends. Without the handshake, its size could be any four bytes. */
  #continues(turn: Turn): boolean {
    return (
      turn === this.#current[turn.peer] &&
      (turn === this.#turns.at(-1) || (this.#opener !== undefined && isInFrame(turn)))
    )
  }

  #turnOf(peer: Peer, packet: number): Turn {
    const current = this.#current[peer]
    const last = this.#turns.at(-1)
    this.#isOneWay &&= peer === (this.#lastPeer ?? peer)
    this.#lastPeer = peer
    if (current && this.#continues(current)) return current
    const turn: Turn = {
      peer,
      sink: new ByteSink(this.#textOf(packet)),
      order: Math.max(packet, last?.order ?? 0),
      times: [],
      nextFrame: 0,
    }
    this.#turns.push(turn)
    return (this.#current[peer] = turn)
  }
}

const endsWith = (bytes: Uint8Array, tail: Uint8Array): boolean =>
  bytes.length >= tail.length && tail.every((byte, i) => byte === bytes[bytes.length - tail.length + i])

/** Appends a part of a packet, with its spans. Bytes that TCP had to hold back are a copy of the packet's end. */
function appendFrom(sink: ByteSink, bytes: Uint8Array, packet: PacketText | undefined): void {
  if (packet?.extent) sink.cover(packet.extent.start, packet.extent.end)
  if (!packet?.tracksSpans) return sink.append(bytes)
  const { bytes: all, spans = [] } = packet
  const first = bytes.buffer === all.buffer ? bytes.byteOffset - all.byteOffset : all.length - bytes.length
  const fallback = packet.extent?.end ?? 0
  for (const [i, byte] of bytes.entries())
    sink.pushAt(byte, spans[2 * (first + i)] ?? fallback, spans[2 * (first + i) + 1] ?? fallback)
}
