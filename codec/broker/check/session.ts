/** Talks to the broker for one check after another: picks versions, opens connections, and judges each response. */
import { API, ERROR } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { findField } from '../../layout/find-field.ts'
import type { Layout } from '../../layout/layout.ts'
import { Field } from '../../rules/field.ts'
import { Channel, INTERRUPTED } from './channel.ts'
import { expectThrottle, type Warn } from './expectations/knowledge.ts'
import { findRepeat } from './expectations/repeats.ts'
import { type JudgedResponse, judgeResponse, type OwnRecords } from './judge-response.ts'
import { Fault, type FaultDetails, Halt, Skip, skip } from './outcomes.ts'
import { type Body, buildRequest, type SentRequest } from './requests.ts'
import type { CheckHost, CheckOptions, Exchange, RecordOwner } from './types.ts'

/** Older versions have message sets or ZooKeeper's offsets. Kafka 4 advertises Produce v0 to v2, but rejects them. */
const OLDEST: Readonly<Record<string, number>> = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 2,
  OffsetFetch: 1,
}
/** Later versions are for brokers, not for clients (KIP-890). */
const NEWEST: Readonly<Record<string, number>> = { AddPartitionsToTxn: 3 }
/** From these versions on, a request names its topic by id. */
export const BY_TOPIC_ID: Readonly<Record<string, number>> = {
  Produce: 13,
  Fetch: 13,
  OffsetCommit: 10,
  OffsetFetch: 10,
  TxnOffsetCommit: 6,
}
/** A new topic or coordinator is not ready at once. The broker has then done nothing, so the request is repeated. */
const NOT_READY: readonly number[] = [
  ERROR.LEADER_NOT_AVAILABLE,
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.COORDINATOR_LOAD_IN_PROGRESS,
  ERROR.COORDINATOR_NOT_AVAILABLE,
  ERROR.NOT_COORDINATOR,
  ERROR.OFFSET_NOT_AVAILABLE,
  ERROR.CONCURRENT_TRANSACTIONS,
  ERROR.UNSTABLE_OFFSET_COMMIT,
]
/** Kafka reports a topic that it is creating as unknown. */
export const NOT_CREATED = [...NOT_READY, ERROR.UNKNOWN_TOPIC_OR_PARTITION, ERROR.UNKNOWN_TOPIC_ID]
const REPEAT_MS = 100
/** All four bytes differ, and the last is above 127, so that a partial or signed copy shows. */
const FIRST_CORRELATION_ID = 0x1a2b3c81

export const SOFTWARE = { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1' }

export interface CallOptions {
  /** The newest by default. */
  readonly version?: number | undefined
  /** What is special about the request, as a phrase. */
  readonly note?: string | undefined
  /** The likely cause if no response comes. */
  readonly ifSilent?: string | undefined
  readonly repeatOn?: readonly number[] | undefined
  readonly line?: Line | undefined
}

/**
 * The lasting connection of a group's member or a transactional producer. Its requests outlive a cancellation, since
 * only their responses tell what must be ended.
 */
export interface Line {
  channel?: Channel | undefined
}

/** The faults after which a check has gone on. */
export interface Notes {
  /** What the check itself has found. */
  readonly own: Fault[]
  /** Bytes after the last field of a response. */
  readonly surplus: Fault[]
  /** Broken rules that hold for all responses. */
  objections: Fault[]
}

export const createNotes = (): Notes => ({ own: [], surplus: [], objections: [] })

/** Under a quota, Kafka responds to a Fetch with a throttle time and no partitions (KIP-219). */
const isWithheld = (reply: Field): boolean =>
  reply.get('ThrottleTimeMs').number > 0 &&
  reply.layout.subject.apiKey === API.Fetch &&
  reply.get('Responses').value === 0

export class Session {
  /** What ApiVersions lists, by the name of the API. */
  readonly apis = new Map<string, { readonly min: number; readonly max: number }>()
  /** The body of that response. */
  apiList: Field | undefined
  /** The version of ApiVersions that the broker responds to. */
  apiVersionsVersion = 4
  topicId: string | undefined
  /** Whether the calls of a check share a connection, which saves handshakes and logins. */
  sharesConnections = false
  notes = createNotes()
  lastExchange: Exchange | undefined
  /** All requests so far. */
  readonly sent: Pick<SentRequest, 'api' | 'version'>[] = []
  /** The number of responses whose bodies were judged. */
  judgedCount = 0
  /** Of all responses so far. */
  owner: RecordOwner = 'own'
  /** The warnings about single fields of a response. */
  compareFields: (body: Field, request: SentRequest) => readonly Fault[] = () => []
  readonly #exchanges = new WeakMap<Layout, Exchange>()
  #channels: Channel[] = []
  #idle: Channel | undefined
  #cleanups: (() => Promise<unknown>)[] = []
  #isTidying = false
  #nextId = FIRST_CORRELATION_ID

  constructor(
    readonly options: CheckOptions,
    readonly host: CheckHost,
    private readonly own: OwnRecords,
  ) {}

  /** The advertised versions that can be checked, the newest first. Skips the check if there are none. */
  listVersions(api: string): number[] {
    if (!this.apiList) skip('the advertised APIs are not known')
    const { min, max } = this.apis.get(api) ?? skip(`${api} is not advertised`)
    const byName = this.topicId === undefined ? (BY_TOPIC_ID[api] ?? Infinity) - 1 : Infinity
    const oldest = Math.max(min, OLDEST[api] ?? 0)
    const newest = Math.min(max, getApi(api)!.versions.hi, byName, NEWEST[api] ?? Infinity)
    if (newest < oldest) skip(`${api} v${min} to v${max} cannot be checked`)
    return Array.from({ length: newest - oldest + 1 }, (_, i) => newest - i)
  }

  /** As a client picks it. */
  versionOf(api: string): number {
    return api === 'ApiVersions' ? this.apiVersionsVersion : this.listVersions(api)[0]!
  }

  /** Skips the check unless the broker has this version of the API, or a later one. */
  require(api: string, oldest = 0): void {
    if (this.versionOf(api) < oldest) skip(`it needs ${api} v${oldest}`)
  }

  build(api: string, body: Body, options: CallOptions & { readonly clientId?: string | null } = {}): SentRequest {
    const { version = this.versionOf(api), note, clientId = 'wirescope' } = options
    return buildRequest(api, body, { version, id: this.#nextId++, clientId, note })
  }

  buildApiVersions(note?: string): SentRequest {
    return this.build('ApiVersions', SOFTWARE, { note })
  }

  /** It is closed when the check ends. */
  async open(): Promise<Channel> {
    const channel = await this.#connect(this.host)
    this.#channels.push(channel)
    return channel
  }

  closeAll(): void {
    for (const channel of this.#channels) channel.close()
    this.#channels = []
  }

  /** A line that is closed at the next `tidy`, after `cleanup`, which runs even after a fault or a cancellation. */
  createLine(cleanup?: () => Promise<unknown>): Line {
    const line: Line = {}
    this.#cleanups.push(async () => {
      try {
        await cleanup?.()
      } finally {
        line.channel?.close()
      }
    })
    return line
  }

  /** Leaves all groups, and ends all transactions. */
  async tidy(): Promise<void> {
    const cleanups = this.#cleanups.splice(0)
    this.#isTidying = true
    const ignoreOutcome = (error: unknown): void => {
      if (!(error instanceof Fault || error instanceof Skip)) throw error
    }
    await this.aside(() => Promise.all(cleanups.map((cleanup) => cleanup().catch(ignoreOutcome))))
    this.#isTidying = false
  }

  readonly warn: Warn = (fault) => void this.notes.own.push(this.locate(fault))

  /** Runs a part of a check. After its fault, the check goes on. */
  async tolerate(part: () => unknown, details?: FaultDetails): Promise<void> {
    try {
      await part()
    } catch (error) {
      if (!(error instanceof Fault) || error.details.silence === 'unreachable') throw error
      this.warn(error.with({ ...details, ...(error.details.key !== undefined && { key: error.details.key }) }))
    }
  }

  /** Runs a part in which Apache Kafka does as `expected` says, but no client is known to need that. It only warns. */
  async prefer(expected: string, part: () => unknown): Promise<void> {
    try {
      await this.tolerate(part, { expected, key: expected, isMild: true, isSideIssue: true })
    } catch (error) {
      // A setting that is in the way of this part leaves the check's own subject alone.
      if (error instanceof Halt || !(error instanceof Skip)) throw error
    }
  }

  /** Notes what is odd in the fields of a response. Only one that was read `aside` needs this call. */
  review(body: Field): void {
    const exchange = this.#exchanges.get(body.layout)!
    const object: Warn = (fault) => void this.notes.objections.push(fault.with({ exchange }))
    expectThrottle(body, object)
    // A broken rule can be the same mistake, and knows whether a client breaks.
    const breaksRule = this.notes.objections.some(({ details }) => details.exchange === exchange && details.isMismatch)
    const repeat = breaksRule ? undefined : findRepeat(body)
    if (repeat) object(repeat)
    for (const fault of this.compareFields(body, exchange.request)) object(fault)
  }

  /** Drops the objections to a field, whose mistake is reported in a better way. */
  excuse({ layout, row }: Field): void {
    const [exchange, path] = [this.#exchanges.get(layout), layout.path(row)]
    const isAboutIt = ({ details: { at, exchange: own } }: Fault): boolean =>
      own === exchange && at !== undefined && 'path' in at && at.path === path
    this.notes.objections = this.notes.objections.filter((fault) => !isAboutIt(fault))
  }

  /** For a response whose values are useless if it breaks a rule. */
  expectNoObjection(reply: Field): void {
    const exchange = this.#exchanges.get(reply.layout)
    const broken = this.notes.objections.find(({ details }) => details.exchange === exchange && details.isMild !== true)
    if (broken) throw broken
  }

  /** Adds the exchange of the fault's field, or else the last one. */
  locate(fault: Fault): Fault {
    const { at, exchange } = fault.details
    if (exchange) return fault
    return fault.with({ exchange: (at instanceof Field && this.#exchanges.get(at.layout)) || this.lastExchange })
  }

  /** The body of the next response, if its values can be read and it mirrors its request. */
  async read(channel: Channel, request: SentRequest, ifSilent?: string): Promise<Field> {
    return this.judge(await this.#readFrame(channel, request, ifSilent), request)
  }

  async judge(frame: Uint8Array, request: SentRequest): Promise<Field> {
    return this.#accept(await judgeResponse(frame, request, this.own))
  }

  async ask(channel: Channel, request: SentRequest, ifSilent?: string): Promise<Field> {
    await channel.send([request])
    return this.read(channel, request, ifSilent)
  }

  /** Until the broker has shown that it handles connections well, each call has its own. */
  async call(api: string, body: Body, options: CallOptions = {}): Promise<Field> {
    const { repeatOn = NOT_READY, line } = options
    const host = line ? this.#lingering : this.host
    const deadline = host.now() + this.options.timeoutMs
    while (true) {
      const request = this.build(api, body, options)
      const judged = await judgeResponse(await this.#exchange(request, options), request, this.own)
      const reply = judged.body
      // Kafka ignores a throttled connection for that long.
      if (reply.get('ThrottleTimeMs').number > 0) this.#idle?.close()
      const isEarly = findField(reply.layout, /ErrorCode$/, (code) => repeatOn.includes(Number(code))) >= 0
      if (judged.malformed || !(isEarly || isWithheld(reply))) return this.#accept(judged)
      const pauseMs = isEarly ? REPEAT_MS : reply.get('ThrottleTimeMs').number
      if (host.now() + pauseMs > deadline)
        return isEarly ? this.#accept(judged) : skip('a quota holds back the records')
      this.#record(judged.exchange)
      await host.wait(pauseMs)
    }
  }

  /** Repeats a request until its response shows what takes the broker a moment. Returns the last response. */
  async poll<Reply>(ask: () => Promise<Reply>, isDone: (reply: Reply) => boolean, extraMs = 0): Promise<Reply> {
    const deadline = this.host.now() + this.options.timeoutMs + extraMs
    while (true) {
      const reply = await ask()
      if (isDone(reply) || this.host.now() > deadline) return reply
      await this.host.wait(REPEAT_MS)
    }
  }

  /** For requests that are not the subject of the running check: their faults do not count, and give undefined. */
  async aside<Reply>(call: () => Promise<Reply>): Promise<Reply | undefined> {
    const { notes, lastExchange } = this
    this.notes = createNotes()
    try {
      return await call()
    } catch (error) {
      if (error instanceof Halt || !(error instanceof Fault || error instanceof Skip)) throw error
      return undefined
    } finally {
      this.notes = notes
      this.lastExchange = lastExchange
    }
  }

  get #lingering(): CheckHost {
    return this.host.lingering ?? this.host
  }

  #expectRunning(): void {
    if (this.host.isCancelled() && !this.#isTidying) throw new Halt(INTERRUPTED)
  }

  async #connect(host: CheckHost): Promise<Channel> {
    this.#expectRunning()
    return Channel.open(host, this.options.timeoutMs, ({ api, version }) => this.sent.push({ api, version }))
  }

  #takeIdle(): Channel | undefined {
    const channel = this.#idle
    this.#idle = undefined
    return channel?.isClosed === false ? channel : undefined
  }

  async #exchange(request: SentRequest, { line, ifSilent }: CallOptions): Promise<Uint8Array> {
    this.#expectRunning()
    if (line && line.channel?.isClosed !== false) line.channel = await this.#connect(this.#lingering)
    const channel = line?.channel ?? this.#takeIdle() ?? (await this.open())
    try {
      await channel.send([request])
      const frame = await this.#readFrame(channel, request, ifSilent)
      if (line) return frame
      if (this.sharesConnections && !this.#idle) this.#idle = channel
      else channel.close()
      return frame
    } catch (error) {
      channel.close()
      throw error
    }
  }

  #readFrame(channel: Channel, request: SentRequest, ifSilent: string | undefined): Promise<Uint8Array> {
    return channel.readFrame(request, ifSilent).catch(async (error: unknown) => {
      throw error instanceof Fault && request.apiKey === API.Fetch ? await this.#withOwner(error, request) : error
    })
  }

  #accept({ body, exchange, malformed, surplus, objections }: JudgedResponse): Field {
    this.#record(exchange)
    this.#exchanges.set(body.layout, exchange)
    if (malformed) throw malformed
    this.judgedCount++
    if (surplus) this.notes.surplus.push(surplus)
    this.notes.objections.push(...objections)
    this.review(body)
    return body
  }

  async #withOwner(fault: Fault, request: SentRequest): Promise<Fault> {
    const response = fault.details.exchange?.response
    if (!response) return fault
    const { exchange } = await judgeResponse(response, request, this.own)
    this.#record(exchange)
    return fault.with({ exchange })
  }

  #record(exchange: Exchange): void {
    this.lastExchange = exchange
    if (this.owner !== 'others' && exchange.owner !== 'own') this.owner = exchange.owner ?? 'unknown'
  }
}
