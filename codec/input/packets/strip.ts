/** Finds the packets among the chunks of any reader, removes their headers and joins their payloads. */
import type { ByteStream } from '../../net/byte-stream.ts'
import { LINK, PacketParser } from '../../net/packet.ts'
import { PreludeStage } from '../../net/prelude.ts'
import { payloadLength, TcpReassembler } from '../../net/tcp.ts'
import { extentOf, inTextOrder } from '../model/claims.ts'
import { type Reading, Skips } from '../model/form-reader.ts'
import type { InputChunk, InputPacket } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'
import { ChunkStream, inOrder, type PacketText } from './chunk-stream.ts'
import { findPacketEnds, guessLink } from '../proof/dumped-packet.ts'
import { Clock, parseTime } from './packet-times.ts'
import { isReadBy } from '../model/input-forms.ts'
import { splitPacketAtGaps } from './packet-gaps.ts'

/** Wireshark's views of a packet that show the application's bytes better than the packet itself, and all other views. */
const SECTION = /^(.{1,60}?)\s\(\d+\sbytes?\):?$/
const REASSEMBLED = /^reassembled tcp/i
const DECRYPTED = /^decrypted (tls|ssl)/i
const PACKET = /\b(frame|packet|ethernet)\b/i

/** Whether the dump below a heading is one of Wireshark's views of the packet before it. */
export function headsView(heading: string): boolean {
  const section = SECTION.exec(heading)?.[1]
  return section !== undefined && !PACKET.test(section)
}

/** What tcpdump says of packets that are not IP. */
const NOT_IP = /\b(?:ARP|STP|LLDP|LACPv1|ethertype)\b/

interface DumpedPacket extends PacketText, Pick<InputChunk, 'holes'> {
  readonly link: number
  /** The text since the previous chunk. */
  readonly before: string
}

/** The chunks of a reading, by what they are. */
interface SortedChunks {
  readonly packets: DumpedPacket[]
  /** By the index of their packet. */
  readonly views: Map<number, PacketText[]>
  readonly derived: InputChunk[]
  readonly plain: InputChunk[]
}

/** Bytes that a side of a stream sent, or that a record has, are no packet. */
const mayBePacket = ({ printed, frame, connection }: InputChunk): boolean => !(printed ?? frame ?? connection)

function sortChunks({ text, tracksSpans }: SourceText, chunks: readonly InputChunk[]): SortedChunks {
  const sorted: SortedChunks = { packets: [], views: new Map(), derived: [], plain: [] }
  const { packets, views, derived, plain } = sorted
  let end = 0
  for (const chunk of chunks) {
    const before = text.slice(end, extentOf(chunk).start)
    ;({ end } = extentOf(chunk))
    const words = before.trimEnd()
    const heading = words.slice(words.lastIndexOf('\n') + 1).trim()
    const section = SECTION.exec(heading)?.[1] ?? ''
    const isView = headsView(heading) && packets.length > 0
    const link = isView ? undefined : (guessLink(chunk.bytes) ?? (NOT_IP.test(heading) ? LINK.ethernet : undefined))
    const last = packets.length - 1
    if (link !== undefined) {
      const ends = findPacketEnds(chunk.bytes, link)
      for (const [i, to] of ends.entries())
        for (const part of splitPacketAtGaps(slice(chunk, ends[i - 1] ?? 0, to), link))
          packets.push({ ...part, tracksSpans, link, before })
      if (ends.at(-1)! < chunk.bytes.length) plain.push(slice(chunk, ends.at(-1)!, chunk.bytes.length))
    } else if (!isView) plain.push(chunk)
    else if (!REASSEMBLED.test(section) && !DECRYPTED.test(section)) derived.push(chunk)
    else views.set(last, [...(views.get(last) ?? []), { ...chunk, tracksSpans }])
  }
  return sorted
}

/** Lines of hex or base64 are read as one chunk, also if each is a packet. */
function slice(chunk: InputChunk, start: number, end: number): InputChunk {
  if (end - start === chunk.bytes.length) return chunk
  const whole = extentOf(chunk)
  const spans = chunk.spans?.slice(2 * start, 2 * end) ?? []
  const extent = { start: spans[0] ?? whole.end, end: spans[2 * (end - start) - 1] ?? whole.end }
  const holes = chunk.holes.flatMap((hole) =>
    hole.at > start && hole.at < end ? { ...hole, at: hole.at - start } : [],
  )
  return { bytes: chunk.bytes.subarray(start, end), holes, spans, extent }
}

/** Packets lose their headers and are joined by connection. Other chunks stay as they are. */
export function withPayloads(source: SourceText, reading: Reading): Reading {
  const hasPacket = reading.chunks.some(({ bytes }) => guessLink(bytes) !== undefined)
  const isDump = isReadBy(reading.form, 'dump')
  if (!reading.chunks.every(mayBePacket) || !(hasPacket || (isDump && NOT_IP.test(source.text)))) return reading
  const { packets, views, derived, plain } = sortChunks(source, reading.chunks)
  if (packets.length === 0) return reading
  const printed = packets.map(({ before }) => (isDump ? parseTime(before) : undefined))
  const times = new Clock().elapsed(printed)
  const capture = packets.map(({ bytes, link, holes }, i) => ({
    bytes,
    link,
    time: times[i],
    printedTime: printed[i],
    ...(holes.at(-1)?.at === bytes.length && { isShortened: true }),
  }))
  const asCapture = isDump && plain.length === 0 && views.size === 0 && { capture }
  const join = (skipsPreludes: boolean): Joined =>
    new PacketJoiner(skipsPreludes, (packetIndex) => packets[packetIndex], views).join(capture, true)
  const read = join(true)
  if (!read.hasTcp) return { ...reading, ...asCapture }
  // If a proxy's header is all there is, the user wants to see it.
  const { chunks, payloads, used } = read.chunks.length > 0 ? read : join(false)
  const skips = new Skips(source)
  for (const [i, packet] of packets.entries()) {
    const { start, end } = extentOf(packet)
    const payload = payloads.get(i)
    if (payload === undefined) skips.add(start, end, 'no-payload')
    else if (used.has(i)) skips.add(start, packet.spans?.[2 * payload - 1] ?? start, 'packet-headers')
    else skips.add(start, end, 'sent-again')
  }
  for (const { start, end } of derived.map(extentOf)) skips.add(start, end, 'derived-section')
  const skipped = [...reading.skipped, ...skips.list()].sort((a, b) => a.start - b.start)
  return { form: reading.form, chunks: inTextOrder(chunks, plain), skipped, ...asCapture }
}

interface Joined {
  readonly hasTcp: boolean
  readonly chunks: InputChunk[]
  /** Where the TCP payload starts, for each packet that has one. */
  readonly payloads: ReadonlyMap<number, number>
  /** The packets that are not retransmissions. */
  readonly used: ReadonlySet<number>
}

/** Reassembles dumped packets into chunks, all at once or section by section. */
export class PacketJoiner {
  readonly #streams: ChunkStream[] = []
  readonly #used = new Set<number>()
  readonly #parser = new PacketParser()
  readonly #tcp: TcpReassembler
  #count = 0
  #time: number | undefined

  constructor(
    skipsPreludes = true,
    textOf: (packetIndex: number) => PacketText | undefined = () => undefined,
    views?: ReadonlyMap<number, readonly PacketText[]>,
  ) {
    this.#tcp = new TcpReassembler({
      connections: [],
      openStream: (connection) => {
        const stream = new ChunkStream(connection, textOf, views)
        this.#streams.push(stream)
        return recordPacketIndexes(skipsPreludes ? new PreludeStage(stream) : stream, this.#used)
      },
    })
  }

  join(packets: readonly InputPacket[], isLast: boolean): Joined {
    const [parser, used] = [this.#parser, this.#used]
    const payloads = new Map<number, number>()
    used.clear()
    for (const { bytes, link, time } of packets) {
      const packetIndex = this.#count++
      this.#time = time
      if (parser.parse(bytes, 0, bytes.length, link, packetIndex) !== 'tcp') continue
      const { segment } = parser
      if (payloadLength(segment) > 0) payloads.set(packetIndex, segment.start)
      if (segment.start === segment.end) used.add(packetIndex)
      this.#tcp.take(parser.bytes, segment, { time: time ?? 0, place: packetIndex, mark: 0 })
    }
    if (isLast) this.#tcp.end(this.#time ?? 0)
    const chunks = this.#streams.flatMap((stream) =>
      stream.isEmpty ? [] : stream.drain(this.#time !== undefined, isLast),
    )
    return { chunks: inOrder(chunks), payloads, used, hasTcp: this.#streams.length > 0 }
  }
}

/** A stage that notes which packets its bytes come from. */
const recordPacketIndexes = (next: ByteStream, indexes: Set<number>): ByteStream => ({
  begin: (client) => next.begin(client),
  push: (peer, data, start, end, origin) => {
    indexes.add(origin.place)
    next.push(peer, data, start, end, origin)
  },
  miss: (peer, length, time) => next.miss(peer, length, time),
  end: (time, close) => next.end(time, close),
})
