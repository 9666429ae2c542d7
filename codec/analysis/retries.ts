/** Recognises requests that are sent again. A Produce request is a retry if one of its batches is. */
import { MEANINGS } from '../catalog/meaning-tables.ts'
import { endpointsOf, hostOf } from '../net/byte-stream.ts'
import { API } from '../catalog/api-keys.ts'
import { fingerprintBatch, isCompressedBatch } from './facts/count-records.ts'
import type { FrameDetails } from './facts/fact-reader.ts'
import type { FrameError, FrameFacts } from './facts/frame-facts.ts'
import type { FrameList } from '../conversation/frame-list.ts'
import { remember, ShortLived } from '../conversation/remember.ts'
import { usualError } from './usual-errors.ts'

/** What the earlier attempt got. */
export type RetryCause = FrameError | 'no response'

interface SentBatch {
  readonly topic: number
  readonly partition: number
  readonly id: number
  /** Whether the id covers content. That of a compressed batch changes with its timestamps. */
  readonly isExact: boolean
}

/** What identifies a request until its response comes. */
export interface Attempt {
  readonly id: number
  readonly batches: readonly SentBatch[]
  readonly cause: RetryCause | undefined
}

/** They repeat whatever the response is. */
const HEARTBEATS: readonly number[] = [
  API.Heartbeat,
  API.ConsumerGroupHeartbeat,
  API.ShareGroupHeartbeat,
  API.StreamsGroupHeartbeat,
]
/** An equal request on another connection within this time can come from another client, in microseconds. */
const SOON = 1_000_000
const NO_BATCHES: readonly SentBatch[] = []

const mix = (hash: number, value: number): number => Math.imul(hash ^ (hash >>> 15) ^ value, 0x9e3779b1)

export const isRetriable = (code: number): boolean => MEANINGS.table('errors')?.values[String(code)]?.retriable === true

export class Retries {
  /** By the id of a request or batch: the newest request without a response, and the errors of those that failed. */
  readonly #open = new ShortLived<number>()
  readonly #failed = new Map<number, FrameError>()
  readonly #clients: number[] = []

  constructor(
    private readonly list: FrameList,
    private readonly details: FrameDetails,
  ) {}

  /** Takes the request that the details are of. */
  takeRequest(index: number, bytes: Uint8Array): Attempt | undefined {
    const { list, details } = this
    const apiKey = list.apiKey(index)
    if (HEARTBEATS.includes(apiKey)) return undefined
    const client = this.#clientOf(list.connection(index))
    const batches = apiKey === API.Produce ? this.#batchesOf(bytes, client) : NO_BATCHES
    const isByBatches = batches.length > 0 && batches.every(({ isExact }) => isExact)
    const id = mix(
      isByBatches ? batches.reduce((sum, batch) => sum ^ batch.id, 0) : mix(client, details.bodyHash),
      apiKey,
    )
    let cause: RetryCause | undefined = this.#takeFailure(id)
    for (const batch of batches) cause = this.#takeFailure(batch.id) ?? cause
    if (!cause && this.#wasAbandoned(this.#open.get(id), index)) cause = 'no response'
    this.#open.set(id, index)
    return { id, batches, cause }
  }

  takeResponse(request: number, { id, batches }: Attempt, { errors }: FrameFacts): void {
    if (this.#open.get(id) === request) this.#open.delete(id)
    if (!errors[0] || usualError(this.list.apiKey(request), errors[0].code) !== undefined) return
    remember(this.#failed, id, errors[0])
    const codes = new Map(
      this.details.failed.map(({ topic, partition, code }) => [mix(mix(0, topic), partition), code]),
    )
    for (const batch of batches) {
      const error = errors.find(({ code }) => code === codes.get(mix(mix(0, batch.topic), batch.partition)))
      if (error && (batch.isExact || isRetriable(error.code))) remember(this.#failed, batch.id, error)
    }
  }

  #batchesOf(bytes: Uint8Array, client: number): SentBatch[] {
    return this.details.recordSets.map(({ topic, partition, start, end }) => ({
      topic,
      partition,
      id: mix(mix(mix(client, topic), partition), fingerprintBatch(bytes, start, end)),
      isExact: !isCompressedBatch(bytes, start),
    }))
  }

  #takeFailure(id: number): FrameError | undefined {
    const error = this.#failed.get(id)
    if (error) this.#failed.delete(id)
    return error
  }

  #wasAbandoned(earlier: number | undefined, request: number): boolean {
    const { list } = this
    if (earlier === undefined || earlier < list.first || list.partner(earlier) >= 0) return false
    return list.connection(earlier) !== list.connection(request) && list.time(request) - list.time(earlier) > SOON
  }

  /** A hash of the client's id and host. Its port differs for each connection. */
  #clientOf(index: number): number {
    const known = this.#clients[index]
    if (known !== undefined) return known
    const connection = this.list.connections[index]!
    const name = (connection.clientId ?? '') + hostOf(endpointsOf(connection).client)
    let hash = 0
    for (let at = 0; at < name.length; at++) hash = mix(hash, name.charCodeAt(at))
    return (this.#clients[index] = hash)
  }
}
