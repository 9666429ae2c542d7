/** Talks to the broker for one check after another: picks versions, opens connections, and judges each response. */
import { API, ERROR } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { findField } from '../../layout/find-field.ts'
import type { Layout } from '../../layout/layout.ts'
import { Field } from '../../rules/field.ts'
import { Channel, INTERRUPTED } from './channel.ts'
import { expectThrottle, type Warn } from './expectations/knowledge.ts'
import { judgeResponse, type OwnRecords } from './judge-response.ts'
import { Fault, Halt, Skip, skip } from './outcomes.ts'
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
/** From these versions on, a request names its topic by id. */
export const BY_TOPIC_ID: Readonly<Record<string, number>> = {
  Produce: 13,
  Fetch: 13,
  OffsetCommit: 10,
  OffsetFetch: 10,
}
/** A new topic or coordinator is not ready at once. The broker has then done nothing, so the request is repeated. */
const NOT_READY: readonly number[] = [
  ERROR.LEADER_NOT_AVAILABLE,
  ERROR.NOT_LEADER_OR_FOLLOWER,
  ERROR.COORDINATOR_LOAD_IN_PROGRESS,
  ERROR.COORDINATOR_NOT_AVAILABLE,
  ERROR.NOT_COORDINATOR,
  ERROR.OFFSET_NOT_AVAILABLE,
]
/** Kafka reports a topic that it is creating as unknown. */
export const NOT_CREATED = [...NOT_READY, ERROR.UNKNOWN_TOPIC_OR_PARTITION, ERROR.UNKNOWN_TOPIC_ID]
const REPEAT_MS = 200
/** All four bytes differ, and the last is above 127, so that a partial or signed copy shows. */
const FIRST_CORRELATION_ID = 0x1a2b3c81

export const SOFTWARE = { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1' }

export interface CallOptions {
  /** The newest by default. */
  readonly version?: number | undefined
  /** The cause if no response comes. */
  readonly ifSilent?: string | undefined
  readonly repeatOn?: readonly number[] | undefined
}

export class Session {
  /** What ApiVersions lists, by the name of the API. */
  readonly apis = new Map<string, { readonly min: number; readonly max: number }>()
  /** The version of ApiVersions that the broker responds to. */
  apiVersionsVersion = 4
  topicId: string | undefined
  /** The broken rules of the running check's responses. They count if the check itself finds nothing. */
  objections: Fault[] = []
  lastExchange: Exchange | undefined
  /** Of all responses so far. */
  owner: RecordOwner = 'own'
  readonly #exchanges = new WeakMap<Layout, Exchange>()
  #channels: Channel[] = []
  #nextId = FIRST_CORRELATION_ID

  constructor(
    readonly options: CheckOptions,
    readonly host: CheckHost,
    private readonly own: OwnRecords,
  ) {}

  /** The advertised versions that can be checked, the newest first. Skips the check if there are none. */
  listVersions(api: string): number[] {
    const { min, max } = this.apis.get(api) ?? skip(`${api} is not advertised`)
    const byName = this.topicId === undefined ? (BY_TOPIC_ID[api] ?? Infinity) - 1 : Infinity
    const [oldest, newest] = [Math.max(min, OLDEST[api] ?? 0), Math.min(max, getApi(api)!.versions.hi, byName)]
    if (newest < oldest) skip(`${api} v${min} to v${max} cannot be checked`)
    return Array.from({ length: newest - oldest + 1 }, (_, i) => newest - i)
  }

  /** As a client picks it. */
  versionOf(api: string): number {
    return api === 'ApiVersions' ? this.apiVersionsVersion : this.listVersions(api)[0]!
  }

  build(api: string, body: Body, version = this.versionOf(api), clientId: string | null = 'wirescope'): SentRequest {
    return buildRequest(api, version, body, this.#nextId++, clientId)
  }

  buildApiVersions(): SentRequest {
    return this.build('ApiVersions', SOFTWARE)
  }

  async open(): Promise<Channel> {
    if (this.host.isCancelled()) throw new Halt(INTERRUPTED)
    const channel = await Channel.open(this.host, this.options.timeoutMs)
    this.#channels.push(channel)
    return channel
  }

  closeAll(): void {
    for (const channel of this.#channels) channel.close()
    this.#channels = []
  }

  readonly warn: Warn = (fault) => {
    const { at } = fault.details
    this.objections.push(fault.with({ exchange: at instanceof Field ? this.exchangeOf(at) : undefined }))
  }

  exchangeOf({ layout }: Field): Exchange | undefined {
    return this.#exchanges.get(layout)
  }

  /** The body of the next response, if it is well-formed and mirrors its request. */
  async read(channel: Channel, request: SentRequest, ifSilent?: string): Promise<Field> {
    const frame = await channel.readFrame(request, ifSilent).catch(async (error: unknown) => {
      throw error instanceof Fault && request.apiKey === API.Fetch ? await this.#withOwner(error, request) : error
    })
    return this.judge(frame, request)
  }

  async judge(frame: Uint8Array, request: SentRequest): Promise<Field> {
    const { body, exchange, malformed, objections } = await judgeResponse(frame, request, this.own)
    this.#record(exchange)
    this.#exchanges.set(body.layout, exchange)
    if (malformed) throw malformed
    this.objections.push(...objections)
    expectThrottle(body, this.warn)
    return body
  }

  async ask(channel: Channel, request: SentRequest, ifSilent?: string): Promise<Field> {
    await channel.send([request])
    return this.read(channel, request, ifSilent)
  }

  /** On a connection of its own, so that a mistake in handling connections fails only its own check. */
  async call(api: string, body: Body, { version, ifSilent, repeatOn = NOT_READY }: CallOptions = {}): Promise<Field> {
    const { host, options } = this
    const deadline = host.now() + options.timeoutMs
    while (true) {
      const [request, known] = [this.build(api, body, version), this.objections.length]
      const channel = await this.open()
      const reply = await this.ask(channel, request, ifSilent).finally(() => channel.close())
      const isEarly = findField(reply.layout, /^ErrorCode$/, (code) => repeatOn.includes(Number(code))) >= 0
      if (!isEarly || host.now() > deadline) return reply
      this.objections.length = known
      await host.wait(REPEAT_MS)
    }
  }

  /** For requests that are not the subject of the running check: their faults do not count, and give undefined. */
  async aside(call: () => Promise<Field>): Promise<Field | undefined> {
    const { objections, lastExchange } = this
    this.objections = []
    try {
      return await call()
    } catch (error) {
      if (error instanceof Halt || !(error instanceof Fault || error instanceof Skip)) throw error
      return undefined
    } finally {
      this.objections = objections
      this.lastExchange = lastExchange
    }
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
