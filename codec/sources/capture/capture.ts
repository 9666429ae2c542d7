/** What all capture files have in common: packets at a time, from which connections are read. */
import { utf8Decode } from '../../bytes/utf8.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import type { ReadOptions, SegmentTaker } from '../source.ts'
import { Fragments } from './fragments.ts'
import { addressText, findIp, isKnownLink, newSegment, readSegment } from './packet.ts'
import { TcpReader } from './tcp.ts'

export class CaptureReader {
  readonly #list: FrameList
  readonly #options: ReadOptions
  readonly #tcp: SegmentTaker
  readonly #fragments = new Fragments()
  readonly #segment = newSegment()
  readonly #origin = { time: 0, place: 0, mark: 0 }
  readonly #unknownLinks = new Set<number>()
  /** The names of hosts by their addresses, as far as the capture has them. */
  readonly #hosts = new Map<string, string>()
  /** Connections of earlier files. */
  readonly #before: number

  constructor(list: FrameList, options: ReadOptions) {
    this.#list = list
    this.#options = options
    this.#before = list.connections.length
    this.#tcp = options.segments ?? new TcpReader(list, options, this.#hosts)
  }

  /** Takes an address of this length, and the name behind it, which ends with a zero. Later connections have the name. */
  nameHost(bytes: Uint8Array, addressLength: number): void {
    const [name = ''] = utf8Decode(bytes.subarray(addressLength)).split('\0')
    if (/^[\w.-]{1,255}$/.test(name)) this.#hosts.set(addressText(bytes.subarray(0, addressLength)), name)
  }

  /** Takes a packet; `time` is in microseconds since the start of the list, `place` where its record begins. */
  take(bytes: Uint8Array, start: number, end: number, link: number, time: number, place: number): void {
    const ip = findIp(bytes, start, end, link)
    if (ip < 0) {
      if (!isKnownLink(link)) this.#unknownLinks.add(link)
      return
    }
    this.#origin.time = time
    this.#origin.place = place
    const whole = this.#fragments.take(bytes, ip, end, place)
    if (whole === undefined) {
      if (readSegment(bytes, ip, end, this.#segment)) this.#tcp.take(bytes, this.#segment, this.#origin)
    } else if (whole && readSegment(whole, 0, whole.length, this.#segment)) {
      this.#origin.place = this.#fragments.place
      this.#tcp.take(whole, this.#segment, this.#origin)
    }
  }

  /** Ends all connections, and says what could not be read. */
  end(): void {
    this.#tcp.end(this.#origin.time)
    const { onRemark } = this.#options
    for (const link of this.#unknownLinks)
      onRemark?.(`Packets of link type ${String(link)} were left out: their headers are not known here.`)
    const connections = this.#list.connections.slice(this.#before)
    for (const text of failedConnections(connections)) onRemark?.(text)
    const names = connections
      .filter(({ protocol }) => protocol === 'tls')
      .map(({ names: [from, to] }) => `${from} and ${to}`)
    if (names.length > 0)
      onRemark?.(
        `${String(names.length)} connection${names.length === 1 ? ' is' : 's are'} encrypted with TLS, so no frame can be read: ` +
          `${names.slice(0, 3).join('; ')}${names.length > 3 ? '; …' : ''}. Capture at a listener without TLS, or between a proxy and the broker.`,
      )
  }
}

/** Targets that are named. */
const MOST_TARGETS = 5

/** What clients could not reach, a sentence for each address. */
function failedConnections(connections: readonly Connection[]): string[] {
  const attempts = new Map<string, number>()
  for (const { failure, names } of connections) {
    if (failure === undefined) continue
    const text = `${names[1]} ${failure === 'refused' ? 'refused the connection' : 'did not answer'}`
    attempts.set(text, (attempts.get(text) ?? 0) + 1)
  }
  return [...attempts]
    .slice(0, MOST_TARGETS)
    .map(([text, count]) => `${text}: ${count === 1 ? '1 attempt' : `${String(count)} attempts`}.`)
}
