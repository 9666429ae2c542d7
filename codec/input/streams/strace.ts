/** Joins the reads and writes of strace output into byte streams, by process and descriptor. */
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import type { ByteStream, Peer } from '../../net/byte-stream.ts'
import { PreludeStage } from '../../net/prelude.ts'
import { ChunkStream, inOrder, type Ordered, type PacketText } from '../packets/chunk-stream.ts'
import { Clock } from '../packets/packet-times.ts'
import { type FormReader, type Reading, Skips } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { beginWithRequest } from '../proof/whole-frames.ts'
import { type Call, CallParser, hasCalls } from './strace-calls.ts'

/** Without Kafka traffic, the strings of the text are left to other readers, which show what they are. */
export const readStrace: FormReader = (source) => {
  const found = hasCalls(source.text) ? new StraceReader().read(source, true) : undefined
  return found?.chunks.length ? found : undefined
}

/** What a descriptor carried until it was closed. Peer 0 is the traced process. */
interface Descriptor {
  readonly chunks: ChunkStream
  readonly stream: ByteStream
  readonly ranges: Range[]
  /** Its number among the connections, once it has shown Kafka traffic. */
  id?: number
  /** Whether it has got bytes that another process's stream was waiting for too. */
  isGuessed?: true
}

/** As `-yy` prints them. */
const ENDPOINTS = /^<TCP(?:v6)?:\[([\w.:[\]]+:(\d+))->([\w.:[\]]+:(\d+))\]>$/
/** A larger first size is no evidence of Kafka traffic without a request header. */
const MAX_FIRST_SIZE = 1 << 24

/** Reads consecutive sections of one trace. */
export class StraceReader {
  readonly #parser = new CallParser()
  readonly #clock = new Clock()
  /** By descriptor, then by thread. */
  readonly #open = new Map<string, Map<string, Descriptor>>()
  readonly #active = new Set<Descriptor>()
  #buffer: PacketText | undefined
  #calls = 0
  #connections = 0

  read(source: SourceText, isLast: boolean): Reading {
    const calls = [...this.#parser.parse(source, isLast)]
    const times = this.#clock.elapsed(calls.map(({ time }) => time))
    for (const [i, call] of calls.entries()) this.#handleCall(call, times[i] ?? 0)
    const ranges: (Range & { readonly isKafka: boolean })[] = []
    const chunks = [...this.#active].flatMap((descriptor) => {
      const { id, stream, chunks: collected } = descriptor
      if (isLast) stream.end(0)
      for (const range of descriptor.ranges.splice(0)) ranges.push({ ...range, isKafka: id !== undefined })
      const drained = collected.drain(this.#clock.hasTimes, isLast || id === undefined, id)
      if (collected.isEmpty) this.#active.delete(descriptor)
      if (id === undefined) return []
      return descriptor.isGuessed ? drained.map(withGuessedConnection) : drained
    })
    const skips = new Skips(source)
    let from = 0
    for (const { start, end, isKafka } of ranges.sort((a, b) => a.start - b.start)) {
      skips.addTrimmed(from, start, 'system-call')
      if (!isKafka) skips.add(start, end, 'other-descriptor')
      from = end
    }
    skips.addTrimmed(from, source.text.length, 'system-call')
    return { form: 'strace', chunks: inOrder(chunks), skipped: skips.list() }
  }

  #handleCall(call: Call, time: number): void {
    const { name, buffers, pid, fd, result } = call
    if (name === 'close' || name === 'connect') this.#open.get(fd)?.delete(pid)
    const first = buffers.find(({ sink }) => sink.length > 0)?.sink.view()
    if (!first || (result !== undefined && result <= 0)) return
    const peer = /^(?:write|send)/.test(name) ? 0 : 1
    const isRequest = beginWithRequest(first) && int32At(first, 0) > 0
    const descriptor = this.#descriptorOf(call, peer, isRequest)
    this.#active.add(descriptor)
    for (const range of call.ranges) descriptor.ranges.push(range)
    const origin = { place: this.#calls++, time, mark: 0 }
    let left = result ?? buffers.reduce((sum, { sink }) => sum + sink.length, 0)
    for (const { sink, length } of buffers) {
      const [shown, sent] = [Math.min(sink.length, left), Math.min(length, left)]
      this.#buffer = { bytes: sink.view(), spans: sink.spans, extent: sink.extent, tracksSpans: sink.tracksSpans }
      if (shown > 0) descriptor.stream.push(peer, sink.view(), 0, shown, origin)
      if (sent > shown) descriptor.stream.miss(peer, sent - shown, time)
      left -= sent
    }
    if (left > 0) descriptor.stream.miss(peer, left, time)
    if (isRequest && !descriptor.chunks.hasBegun) descriptor.chunks.begin(peer)
    const isKafka = isRequest || startsWithSize(first) || startsWithSize(descriptor.chunks.pending(peer))
    if (isKafka && !call.about.startsWith('</')) descriptor.id ??= this.#connections++
  }

  /** Threads share descriptors, and strace prints thread ids like process ids. So bytes go to the stream that waits for them. */
  #descriptorOf({ pid, fd, about }: Call, peer: Peer, isRequest: boolean): Descriptor {
    const threads = this.#open.get(fd) ?? new Map<string, Descriptor>()
    this.#open.set(fd, threads)
    const key = about || pid
    const own = threads.get(key)
    const isWaiting = (one?: Descriptor): boolean => one?.id !== undefined && one.chunks.awaits(peer)
    const isOwn = about !== '' || isRequest || isWaiting(own)
    const waiting = isOwn ? [] : [...threads.values()].filter(isWaiting)
    const found = waiting.at(-1) ?? own
    if (waiting.length > 1) found!.isGuessed = true
    if (found) return found
    const [, local = '', fromPort, remote = '', toPort] = ENDPOINTS.exec(about) ?? []
    const endpoints = {
      index: 0,
      names: [local, remote] as const,
      fromPort: Number(fromPort ?? 0),
      toPort: Number(toPort ?? 0),
    }
    const chunks = new ChunkStream(endpoints, () => this.#buffer)
    const descriptor = { chunks, stream: new PreludeStage(chunks), ranges: [] }
    if (isRequest) descriptor.stream.begin(peer)
    threads.set(key, descriptor)
    return descriptor
  }
}

const withGuessedConnection = ({ order, chunk }: Ordered): Ordered => ({
  order,
  chunk: { ...chunk, isConnectionGuessed: true },
})

/** Whether the data of a call can be the start of a frame. Wake-up counters, TLS and text begin with a byte other than zero. */
function startsWithSize(bytes: Uint8Array | undefined): boolean {
  const size = !bytes || bytes.length < 4 ? 0 : int32At(bytes, 0)
  return size >= 4 && size < MAX_FIRST_SIZE && size % 65536 !== 0
}
