/** The end of a dumped connection's byte stream: it collects what each side sent in chunks. */
import { int32At } from '../../bytes/numbers.ts'
import { type ByteStream, type Origin, otherPeer, type Peer, type PeerClose } from '../../net/byte-stream.ts'
import { clientByPorts } from '../../net/segment.ts'
import type { TcpConnection } from '../../net/tcp.ts'
import type { InputChunk } from '../parsed-input.ts'
import { ByteSink } from '../recovery.ts'

/** What one side sent before the other did. */
interface Turn {
  readonly peer: Peer
  readonly sink: ByteSink
  /** The number of its first packet, or of a later one that an earlier turn has waited for. */
  readonly order: number
  readonly times: { readonly end: number; readonly time: number }[]
  /** Where the next frame starts in the sink; NaN if the bytes are not frames. */
  nextFrame: number
}

export class ChunkStream implements ByteStream {
  readonly #connection: TcpConnection
  readonly #views: ReadonlyMap<number, readonly Uint8Array[]>
  readonly #turns: Turn[] = []
  readonly #current: (Turn | undefined)[] = []
  #opener: Peer | undefined
  #close: PeerClose | undefined

  /** `views` has, by packet, the bytes that Wireshark reassembled or decrypted. They replace its payload. */
  constructor(connection: TcpConnection, views: ReadonlyMap<number, readonly Uint8Array[]>) {
    this.#connection = connection
    this.#views = views
  }

  begin(client: Peer): void {
    this.#opener = client
  }

  push(peer: Peer, data: Uint8Array, start: number, end: number, { place, time }: Origin): void {
    const turn = this.#turnOf(peer, place)
    const { sink } = turn
    const before = sink.length
    sink.append(data.subarray(start, end))
    for (const view of this.#views.get(place) ?? []) {
      if (endsWith(sink.view(), view)) continue
      sink.cutTo(before)
      sink.append(view)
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

  /** The chunks, each with its position among those of all connections. */
  chunks(hasTimes: boolean): { readonly order: number; readonly chunk: InputChunk }[] {
    const { index, names, fromPort, toPort } = this.#connection
    const client = this.#opener ?? clientByPorts(fromPort, toPort)
    const connection = {
      id: index,
      ...(client !== undefined && { client: names[client], broker: names[otherPeer(client)] }),
    }
    const isOneWay = new Set(this.#turns.map(({ peer }) => peer)).size === 1
    return this.#turns.map(({ peer, sink, order, times }, i) => {
      const unnamed = isOneWay ? undefined : peer
      const close = i === this.#turns.length - 1 && client !== undefined ? this.#close : undefined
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

  #turnOf(peer: Peer, packet: number): Turn {
    const current = this.#current[peer]
    const last = this.#turns.at(-1)
    // A frame goes on while the other side sends. Without the handshake, its size could be any four bytes.
    const isInFrame = current && this.#opener !== undefined && Math.abs(current.nextFrame - current.sink.length) > 0
    if (current && (current === last || isInFrame === true)) return current
    const turn: Turn = {
      peer,
      sink: new ByteSink(),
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
