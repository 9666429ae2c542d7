/** Turns the timed packets of any capture format into frames: packet headers, TCP, proxy preludes, TLS, then Kafka. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { type Connection, FrameList } from '../../conversation/frame-list.ts'
import { KafkaStream } from '../../conversation/kafka-stream.ts'
import type { InputPacket } from '../../input/model/parsed-input.ts'
import type { ByteStream } from '../../net/byte-stream.ts'
import { PacketParser } from '../../net/packet.ts'
import { PreludeStage } from '../../net/prelude.ts'
import { formatIpAddress, clientByPorts } from '../../net/segment.ts'
import { type TcpConnection, TcpReassembler } from '../../net/tcp.ts'
import { KeyLog } from '../../net/tls/key-log.ts'
import { describeEncrypted } from '../../net/tls/remarks.ts'
import { TlsStage } from '../../net/tls/tls-stage.ts'
import type { PacketSink, ReadOptions, SegmentSink } from '../source.ts'
import { CaptureMarks } from './capture-marks.ts'

/** How far a rotated file can start before the previous one ends, in microseconds: CPUs deliver packets out of order. */
const MAX_OVERLAP_US = 100_000
/** The link type of Wireshark's "Export PDUs to File". */
const EXPORTED_PDUS = 252

export class CaptureReader implements PacketSink {
  hasStart: boolean
  /** Secrets found in this capture stay local to it, so that reading it again gives the same frames. */
  readonly keys: KeyLog
  readonly #list: FrameList
  readonly #options: ReadOptions
  #tcp: SegmentSink
  readonly #parser = new PacketParser()
  readonly #origin = { time: 0, place: 0, mark: 0, endsFrame: false }
  readonly #unknownLinks = new Set<number>()
  /** The names of hosts by their addresses, as far as the capture has them. */
  readonly #hosts = new Map<string, string>()
  /** The number of connections from earlier inputs. */
  readonly #firstConnection: number
  readonly #marks: CaptureMarks
  #fileOffset = 0
  #fileStart: number | undefined
  #isFirstOfFile = false

  constructor(list: FrameList, options: ReadOptions) {
    this.#list = list
    this.#options = options
    this.keys = new KeyLog(options.tls?.keys)
    this.hasStart = list.start !== 0
    this.#firstConnection = list.connections.length
    this.#marks = new CaptureMarks(list)
    this.#tcp = options.segments ?? this.#newReassembler()
  }

  /** Starts another file, whose first byte is at this offset in the whole capture. */
  startFile(offset: number): void {
    this.#marks.endFile(this.#origin.time)
    this.#fileOffset = offset
    this.#isFirstOfFile = !this.#options.segments
  }

  nameHost(bytes: Uint8Array, addressLength: number): void {
    const [name = ''] = utf8Decode(bytes.subarray(addressLength)).split('\0')
    if (/^[\w.-]{1,255}$/.test(name)) this.#hosts.set(formatIpAddress(bytes.subarray(0, addressLength)), name)
  }

  addComment(text: string): void {
    // When frames are read again, the list has the marks already.
    const mark = this.#options.segments ? undefined : this.#marks.addComment(text)
    if (mark?.endsFrame) this.#origin.endsFrame = true
  }

  addPacket(
    bytes: Uint8Array,
    start: number,
    end: number,
    link: number,
    time: number,
    fileOffset: number,
    isPartial = false,
  ): void {
    if (this.#isFirstOfFile) this.#joinFile(time)
    const parser = this.#parser
    const result = parser.parse(bytes, start, end, link, this.#fileOffset + fileOffset)
    if (result === 'tcp') {
      if (parser.segment.missing > 0 && !isPartial && !this.#options.segments) this.#list.addCaveat('truncated-packet')
      this.#origin.time = time
      this.#origin.place = parser.inputOffset
      this.#tcp.take(parser.bytes, parser.segment, this.#origin)
    } else if (result !== 'pending' && !this.#options.segments) this.#list.skip(result, parser.count)
    this.#origin.endsFrame = false
    if (result === 'unknown-link') this.#unknownLinks.add(link)
  }

  /** Files that overlap in time are separate captures. Joined, one would be dropped as a retransmission of the other. */
  #joinFile(time: number): void {
    const last = this.#origin.time
    if (this.#fileStart !== undefined && time < last && (time <= this.#fileStart || last - time > MAX_OVERLAP_US)) {
      this.#list.addCaveat('overlapping-file')
      this.#tcp.end(last)
      this.#tcp = this.#newReassembler()
    }
    if (this.#fileStart !== undefined && time > last) this.#list.seams.push({ from: last, to: time })
    this.#fileStart = time
    this.#isFirstOfFile = false
  }

  #newReassembler(): TcpReassembler {
    const list = this.#list
    const { sink, onClose } = this.#options
    const decryption = { ...this.#options.tls, keys: this.keys }
    /** The stages between TCP and the list. */
    const openStream = (connection: TcpConnection): ByteStream => {
      const { fromPort, toPort } = connection
      const frames = new KafkaStream(
        list,
        connection,
        sink,
        clientByPorts(fromPort, toPort) ?? (fromPort > toPort ? 0 : 1),
      )
      const tls = new TlsStage(frames, connection, decryption)
      return new PreludeStage(tls, (prelude) => list.skip(prelude, 1, connection))
    }
    const onStray = (connection: Connection, length: number): void => list.skip('stray-bytes', length, connection)
    return new TcpReassembler({ connections: list.connections, hosts: this.#hosts, openStream, onClose, onStray })
  }

  /** Ends all connections, and says what could not be read. */
  end(): void {
    this.#list.endTime = Math.max(this.#list.endTime, this.#origin.time)
    this.#marks.endFile(this.#origin.time)
    this.#tcp.end(this.#origin.time)
    this.#list.skip('fragment', this.#parser.fragments.unused)
    const { onRemark } = this.#options
    for (const link of this.#unknownLinks) onRemark?.(describeUnknownLink(link))
    const connections = this.#list.connections.slice(this.#firstConnection)
    for (const text of describeFailedConnections(connections)) onRemark?.(text)
    for (const text of describeEncrypted(connections, !this.keys.isEmpty)) onRemark?.(text)
  }
}

/** Reads the packets of a dump such as `tcpdump -X` like a capture file, section by section. */
export class DumpedCapture {
  #reader: CaptureReader | undefined
  #count = 0

  constructor(
    readonly list: FrameList,
    readonly options: ReadOptions,
  ) {}

  /**
   * Returns false, with the list unchanged, if these are all packets and too few to show a conversation: a single response, for
   * example, can only be guessed from its bytes.
   */
  read(packets: readonly InputPacket[], isLast: boolean): boolean {
    if (!this.#reader && isLast) {
      const trial = new DumpedCapture(new FrameList(), {})
      trial.read(packets, false)
      trial.end()
      if (trial.list.length === 0 && trial.list.connections.every(({ client }) => client === undefined)) return false
    }
    if (packets[0]?.time !== undefined) this.list.hasTimes = true
    this.#reader ??= new CaptureReader(this.list, this.options)
    for (const { bytes, link, time = 0, isShortened } of packets)
      this.#reader.addPacket(bytes, 0, bytes.length, link, time, this.#count++, isShortened)
    return true
  }

  end(): void {
    this.#reader?.end()
  }
}

function describeUnknownLink(link: number): string {
  const reason =
    link === EXPORTED_PDUS
      ? "Wireshark's exported PDUs are not supported. Open the original capture with its TLS key log (--keylog FILE in the CLI)"
      : 'this link type is not supported'
  return `Packets of link type ${String(link)} were skipped: ${reason}.`
}

const MAX_NAMED_TARGETS = 5

/** One sentence for each address that clients could not reach. */
function describeFailedConnections(connections: readonly Connection[]): string[] {
  const attempts = new Map<string, number>()
  for (const { failure, names } of connections.filter((one) => one.failure !== undefined)) {
    const text = `${names[1]} ${failure === 'refused' ? 'refused the connection' : 'did not respond'}`
    attempts.set(text, (attempts.get(text) ?? 0) + 1)
  }
  const lines = [...attempts]
  const others = lines.splice(MAX_NAMED_TARGETS).reduce((sum, [, count]) => sum + count, 0)
  if (others > 0) lines.push(['Other addresses could not be reached', others])
  return lines.map(([text, count]) => `${text}: ${count === 1 ? '1 attempt' : `${String(count)} attempts`}.`)
}
