/** The frames of a list as chunks of an input, so that a capture is decoded like a text that names each frame's API. */
import { visibleText } from '../bytes/visible-text.ts'
import type { Connection, FrameList } from '../conversation/frame-list.ts'
import { judgeListedSize } from '../conversation/listed-size.ts'
import { specOf } from '../conversation/listed-spec.ts'
import type { FrameSink } from '../conversation/kafka-stream.ts'
import { type ListedMismatch, OrderChecker } from '../conversation/response-checks.ts'
import type { InputChunk } from '../input/model/parsed-input.ts'
import { endpointsOf } from '../net/byte-stream.ts'

/** The memory overhead of a chunk, in bytes. */
const CHUNK_OVERHEAD = 150

interface Drained {
  readonly chunks: InputChunk[]
  readonly leftOut: number
  /** The responses that break the pairing rule, by the position of their chunk. */
  readonly misordered: ReadonlyMap<number, ListedMismatch>
}

export class ListedChunks {
  /** About the memory of the chunks since the last `drain`, in bytes. */
  size = 0
  /** Frames since then that are neither traffic nor part of a broker's file. */
  #leftOut = 0
  #chunks: InputChunk[] = []
  /** By connection: the position of its last chunk. */
  readonly #last = new Map<number, number>()
  readonly #order: OrderChecker
  readonly #misordered: [position: number, ListedMismatch][] = []

  constructor(readonly list: FrameList) {
    this.#order = new OrderChecker(list)
  }

  readonly add: FrameSink = (index, bytes, gaps) => {
    const { list } = this
    const kind = list.kind(index)
    if (kind === 'printed-record' || kind === 'other-bytes') {
      this.#leftOut++
      return
    }
    const connection = list.connections[list.connection(index)]!
    const isTraffic = kind === 'message' || kind === 'sasl-token'
    const isResponse = isTraffic && list.isResponse(index)
    const isKnown = kind === 'message' && (!isResponse || list.partner(index) >= 0 || list.apiKey(index) >= 0)
    // With a hole at its end, a frame whose size is too large would lose its cause.
    const isComplete = list.isComplete(index) || judgeListedSize(list, index, bytes, gaps) === 'wrong-size'
    const size = list.size(index)
    const { client, broker } = endpointsOf(connection)
    const hasEndpoints = isTraffic && connection.names[1] !== ''
    const holes = gaps.map(({ at, length }) => ({ at, length }))
    const isAccounted = gaps.length > 0 && gaps.reduce((sum, { length }) => sum + length, bytes.length) >= size
    const mismatch = this.#order.check(index)
    if (mismatch) this.#misordered.push([this.#chunks.length, mismatch])
    this.#last.set(connection.index, this.#chunks.length)
    this.size += bytes.length + CHUNK_OVERHEAD
    this.#chunks.push({
      bytes: new Uint8Array(bytes),
      ...(isTraffic && { direction: isResponse ? 'server' : 'client' }),
      holes: isComplete ? [] : isAccounted ? holes : [...holes, { at: bytes.length }],
      frame: {
        side: isResponse ? 'response' : 'request',
        apiKey: isKnown ? list.apiKey(index) : -1,
        version: isKnown ? list.version(index) : -1,
        ...(kind !== 'message' && { format: specOf(list, index).format }),
        ...(!isComplete && size >= bytes.length && { size }),
      },
      connection: {
        id: connection.index,
        ...(hasEndpoints && { client: visibleText(client), broker: visibleText(broker) }),
      },
      ...(list.hasTimes && { time: Math.round(list.time(index)) }),
    })
  }

  /** Marks the last chunk of a connection, unless that was drained. */
  readonly close = ({ index, closed }: Connection): void => {
    const at = this.#last.get(index)
    if (at === undefined || !closed) return
    this.#chunks[at] = { ...this.#chunks[at]!, closed: { ...closed, time: Math.round(closed.time) } }
  }

  drain(isLast = false): Drained {
    const order = this.#order
    const proven = this.#misordered.splice(0).flatMap(([chunk, found]) => {
      const mismatch = isLast || order.isFinal(found) ? order.prove(found) : undefined
      return mismatch ? [[chunk, mismatch] as const] : []
    })
    const drained = { chunks: this.#chunks, leftOut: this.#leftOut, misordered: new Map(proven) }
    this.#chunks = []
    this.#last.clear()
    this.size = this.#leftOut = 0
    return drained
  }
}
