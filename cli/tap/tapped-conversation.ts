/** Splits the bytes that go through the tap into frames, masks their secrets, and buffers them. */
import {
  addTapEnd,
  apiName,
  describeMaskedRecords,
  holdsRecords,
  decodeAs,
  ExchangeChecker,
  FrameList,
  KafkaStream,
  maskFrame,
  OrderChecker,
  plainBytes,
  type PeerClose,
  specOf,
  withShortPaths,
} from '../../codec/index.ts'
import { SECRETS_ADVICE } from '../process/secrets-advice.ts'
import { FrameBuffer } from './frame-buffer.ts'
import { CrcWarnings } from './crc-warnings.ts'
import { MalformedWarnings } from './malformed-warnings.ts'
import type { ConnectionWatcher, TappedConnection, TapWatcher } from '../broker/connection-watcher.ts'

export interface ConversationOptions {
  /** The size of the buffer in bytes. */
  readonly keep: number
  readonly showSecrets: boolean
  readonly note: (text: string) => void
}

/** Further clients that do not speak Kafka are not reported. */
const MAX_FOREIGN_CLIENTS = 100
/** Sampling is announced again after this long without it. */
const SAMPLING_PAUSE_MICROS = 60e6
/** After this silence in the middle of a frame, the tap tests whether its size is too large. */
const SETTLE_MS = 1000

export class TappedConversation implements TapWatcher {
  readonly list = new FrameList()
  readonly buffer: FrameBuffer
  readonly #options: ConversationOptions
  /** Host and protocol of the clients that do not speak Kafka. They often reconnect, and are reported once. */
  readonly #foreignClients = new Set<string>()
  readonly #exchanges = new ExchangeChecker(this.list, () => this.#announceSampling())
  readonly #order = new OrderChecker(this.list)
  readonly #malformed = new MalformedWarnings(this.list)
  readonly #checksums = new CrcWarnings(this.list, () => this.#announceSampling())
  /** Each broken rule is reported once for each API. */
  readonly #brokenRules = new Set<string>()
  /** For each open connection, what to do when the tap ends. */
  readonly #onEnd = new Set<() => void>()
  #hasMaskedRecords = false
  #isFull = false
  #lastSkip = -Infinity

  constructor(options: ConversationOptions) {
    this.#options = options
    this.buffer = new FrameBuffer(this.list, options.keep)
    this.list.start = Date.now() * 1000
  }

  readonly connected = ({ client, broker }: TappedConnection): ConnectionWatcher => {
    const connection = this.list.connect([client, broker])
    const stream = new KafkaStream(this.list, connection, this.#addFrame)
    stream.begin(0)
    connection.showsLoss = true
    const origin = { time: 0, place: 0, mark: 0 }
    let isKafka = true
    let close: PeerClose | undefined
    /** By peer. */
    const timers: NodeJS.Timeout[] = []
    const settle = (peer: 0 | 1): void => {
      if (!this.buffer.isEnded) stream.settle(peer)
    }
    const closed = (): void => {
      for (const timer of timers) clearTimeout(timer)
      if (!this.#onEnd.delete(onEnd)) return
      stream.end(this.buffer.now(), close)
      this.buffer.addEvent({ closed: connection })
    }
    // A close that one side has begun still counts.
    const onEnd = (): void => close && closed()
    if (!this.buffer.isEnded) this.#onEnd.add(onEnd)
    return {
      bytes: (isResponse, data, time) => {
        if (!isKafka || this.buffer.isEnded) return
        origin.time = this.buffer.now(time)
        const peer = isResponse ? 1 : 0
        stream.push(peer, plainBytes(data), 0, data.length, origin)
        if (stream.isInFrame(peer)) (timers[peer] ??= setTimeout(settle, SETTLE_MS, peer).unref()).refresh()
        if (connection.protocol === undefined) return
        isKafka = false
        const other = `${client.slice(0, client.lastIndexOf(':'))} ${connection.protocol}`
        if (this.#foreignClients.has(other) || this.#foreignClients.size >= MAX_FOREIGN_CLIENTS) return
        this.#foreignClients.add(other)
        this.remark(notKafka(client, connection.protocol))
      },
      closing: (by, reset) => {
        close ??= { peer: by === 'client' ? 0 : 1, reset, time: this.buffer.now() }
      },
      closed,
    }
  }

  readonly remark = (text: string): void => {
    this.#options.note(text)
    this.buffer.addEvent({ remark: text })
  }

  /** Call it before the sockets are closed: those closes are neither a client's nor a broker's. */
  end(): void {
    for (const onEnd of this.#onEnd) onEnd()
    this.#onEnd.clear()
    addTapEnd(this.list, this.buffer.now())
    this.buffer.end()
  }

  #announceSampling(): void {
    const time = this.list.time(this.list.length - 1)
    if (time - this.#lastSkip > SAMPLING_PAUSE_MICROS)
      this.#options.note(
        'The traffic is heavy: until it slows down, only a sample of the responses is compared with their requests, and of the CRCs verified.',
      )
    this.#lastSkip = time
  }

  #checkResponse(index: number, bytes: Uint8Array): void {
    const { list } = this
    const mismatches = this.#exchanges.check(index, bytes) ?? []
    for (const { request, path, title, rule, isHarmless, ifAnswered } of mismatches.concat(
      this.#order.check(index) ?? [],
    )) {
      const api = apiName(list.apiKey(request))
      const label = isHarmless ? 'Note' : 'Warning'
      if (this.#brokenRules.has(label + api + rule)) continue
      this.#brokenRules.add(label + api + rule)
      const [, broker] = list.connections[list.connection(index)]!.names
      const place = withShortPaths(path, decodeAs(bytes, specOf(list, index, bytes)))
      this.#options.note(
        `${label}: the ${api} response of ${broker} does not match its request, at ${place}. ${title}${ifAnswered ? ` ${ifAnswered.title}` : ''} ${rule}`,
      )
    }
  }

  readonly #addFrame = (index: number, bytes: Uint8Array): void => {
    const { showSecrets, keep, note } = this.#options
    const shown = showSecrets ? bytes : maskFrame(this.list, index, bytes)
    this.buffer.add(shown)
    if (shown !== bytes && !this.#hasMaskedRecords && holdsRecords(this.list, index)) {
      this.#hasMaskedRecords = true
      note(describeMaskedRecords(SECRETS_ADVICE))
    }
    const warning = this.#malformed.check(index, bytes) ?? this.#checksums.check(index, bytes)
    if (warning !== undefined) note(warning)
    this.#checkResponse(index, bytes)
    if (this.#isFull || this.buffer.first === 0) return
    this.#isFull = true
    note(
      `The buffer is full: the page gets only the newest ${(keep / 2 ** 20).toFixed(0)} MiB of frames (--keep); older ones are dropped.`,
    )
  }
}

const notKafka = (client: string, protocol: 'tls' | 'other'): string =>
  protocol === 'tls'
    ? `${client} sends TLS, so its frames cannot be read. Clients connect to the tap without TLS (security.protocol=PLAINTEXT or SASL_PLAINTEXT); with --tls, the tap uses it to the brokers.`
    : `${client} does not speak the Kafka protocol; its bytes are only forwarded.`
