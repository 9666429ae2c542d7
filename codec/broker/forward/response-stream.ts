/**
 * Forwards the bytes from a broker to a client, and rewrites the brokers' addresses in them, so that the client keeps
 * connecting through the tap. Most responses name no broker, and pass through as they arrive. One that can name brokers
 * (Metadata, FindCoordinator, Fetch and others) is buffered, and split by its `ResponsePlan`:
 *
 *     | size | header | fields up to the last records | remaining fields |
 *            |<---------------- front --------------->|<----- tail ----->|
 *
 * Only the tail has addresses. When it is complete, they are replaced and the size is corrected. A large front, such as
 * that of a Fetch response, is not buffered to its end. Its size has then been sent, so the tail must keep its length
 * (`withAddressesInPlace`).
 *
 * An address can only be found at a version that the catalog knows. So ApiVersions responses are rewritten too: for the
 * APIs that name brokers, they offer no newer version.
 */
import { int32At } from '../../bytes/numbers.ts'
import { API, ERROR } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { apisNamingBrokers, brokerPlan, isKnownVersion, responsePlan, type ResponsePlan } from './broker-plans.ts'
import { FramePieces } from './frame-pieces.ts'
import { concat } from '../../bytes/byte-arrays.ts'
import { FieldReader, type ReadField } from './field-reader.ts'
import { type Broker, type BrokerAddress, findBrokers, withAddresses, withAddressesInPlace } from './named-brokers.ts'
import { RequestStream, type WaitingRequest } from './request-stream.ts'
import { PendingRequests } from '../../frame/pairing.ts'

/**
 * The body of an ApiVersions response, limited to known versions of the APIs that name brokers. Undefined if it is
 * malformed.
 */
function withKnownVersions(body: Uint8Array, version: number): Uint8Array | undefined {
  for (const form of [version, 0]) {
    const limited = isKnownVersion(API.ApiVersions, form) ? limitVersions(body, form) : undefined
    if (limited) return limited
  }
  return undefined
}

function limitVersions(body: Uint8Array, version: number): Uint8Array | undefined {
  const limited = body.slice()
  let isRefusal = false
  /** The two fields that were read last. Before MaxVersion, they are ApiKey and MinVersion. */
  let [key, lowest]: (ReadField | undefined)[] = []
  const reader = new FieldReader([responsePlan(API.ApiVersions, version).tail], {
    field: (read) => {
      // A broker that does not know the request's version refuses it, always with a v0 response.
      if (read.field.name === 'ErrorCode') isRefusal = read.value === ERROR.UNSUPPORTED_VERSION
      if (key?.field.name === 'ApiKey' && lowest && read.field.name === 'MaxVersion') {
        // After a refusal, the client retries with the version that it finds here.
        const isLimited = apisNamingBrokers().has(key.value) || (isRefusal && key.value === API.ApiVersions)
        const newest = isLimited ? (getApi(key.value)?.versions.hi ?? read.value) : read.value
        // If the broker supports only newer versions, its oldest one remains.
        const offered = Math.min(read.value, Math.max(lowest.value, newest))
        limited[read.start] = offered >> 8
        limited[read.start + 1] = offered & 0xff
      }
      ;[key, lowest] = [lowest, read]
    },
  })
  return reader.read(body) === body.length && reader.isDone ? limited : undefined
}

/** Beyond this, the records of a response are forwarded as they arrive, and its size can no longer change. */
const MAX_BUFFERED_BYTES = 1 << 20
/** A longer tail is not changed. The Metadata of a million partitions fits. */
const MAX_TAIL_BYTES = 1 << 27
const SIZE_LENGTH = 4

/** Buffers a response that can name brokers until its tail is complete. */
class BufferedResponse {
  readonly #front: FieldReader
  readonly #buffered: Uint8Array[] = []
  readonly #tail: Uint8Array[] = []
  #length = 0
  #tailLength = 0
  /** Whether the start of the response, with its size, has been forwarded. */
  #isSizeSent = false

  constructor({ front }: ResponsePlan) {
    this.#front = new FieldReader(front, { field: () => undefined })
  }

  get isSizeSent(): boolean {
    return this.#isSizeSent
  }

  /** Adds the next piece, and returns the bytes to forward now. The first piece must contain the whole size. */
  add(piece: Uint8Array): Uint8Array[] {
    const from = this.#length === 0 ? SIZE_LENGTH : 0
    const tailStart = this.#front.isDone ? 0 : from + this.#front.read(piece.subarray(from))
    if (tailStart > 0) this.#buffered.push(piece.subarray(0, tailStart))
    if (tailStart < piece.length) this.#tail.push(piece.subarray(tailStart))
    this.#length += piece.length
    this.#tailLength += piece.length - tailStart
    this.#isSizeSent ||= (!this.#front.isDone && this.#length > MAX_BUFFERED_BYTES) || this.#tailLength > MAX_TAIL_BYTES
    if (!this.#isSizeSent) return []
    return [...this.#buffered.splice(0), ...(this.#tailLength > MAX_TAIL_BYTES ? this.#tail.splice(0) : [])]
  }

  /** Call it after the last piece. Undefined if the front is malformed or the tail too long. */
  tail(): Uint8Array | undefined {
    if (!this.#front.isDone || this.#tailLength > MAX_TAIL_BYTES) return undefined
    return this.#tail.length === 1 ? this.#tail[0] : concat(this.#tail)
  }

  /** The buffered bytes: unchanged, or with this tail and a corrected size. */
  finish(tail?: Uint8Array): Uint8Array[] {
    if (!tail) return [...this.#buffered, ...this.#tail]
    const grown = tail.length - this.#tailLength
    const [first, ...rest] = this.#buffered
    if (!first || grown === 0) return [...this.#buffered, tail]
    const size = new Uint8Array(SIZE_LENGTH)
    new DataView(size.buffer).setInt32(0, int32At(first, 0) + grown)
    return [concat([size, first.subarray(SIZE_LENGTH)]), ...rest, tail]
  }
}

export interface ResponseOptions {
  /** Where the client reaches a broker. */
  readonly addressOf: (broker: Broker) => Promise<BrokerAddress>
  /** Called when a response of an API that names brokers could not be read, and so was forwarded unchanged. */
  readonly onUnread: (api: string, version: number) => void
}

/** The size and the correlation id. */
const HEAD_BYTES = 8

/** A generator that yields only if it needs addresses. Most responses name no brokers, and so stay synchronous. */
type Work<Result> = Generator<Promise<BrokerAddress[]>, Result, BrokerAddress[]>

async function runToEnd<Result>(work: Work<Result>, first: Promise<BrokerAddress[]>): Promise<Result> {
  let step = work.next(await first)
  while (!step.done) step = work.next(await step.value)
  return step.value
}

export class ResponseStream {
  readonly #frames = new FramePieces(HEAD_BYTES)
  readonly #waiting: PendingRequests<WaitingRequest>
  readonly #options: ResponseOptions
  #request: WaitingRequest | undefined
  #buffered: BufferedResponse | undefined

  constructor(waiting: PendingRequests<WaitingRequest>, options: ResponseOptions) {
    this.#waiting = waiting
    this.#options = options
  }

  /**
   * Returns the bytes to forward: at once, or when the brokers' addresses are known. Until then, do not call it again.
   */
  push(data: Uint8Array): Uint8Array[] | Promise<Uint8Array[]> {
    const work = this.#forward(data)
    const step = work.next()
    return step.done ? step.value : runToEnd(work, step.value)
  }

  *#forward(data: Uint8Array): Work<Uint8Array[]> {
    const { bytes, pieces } = this.#frames.add(data)
    const ready: Uint8Array[] = []
    let from = 0
    for (const { start, end, isFirst, isLast } of pieces) {
      if (isFirst) this.#begin(bytes, start, end)
      const buffered = this.#buffered
      if (!buffered) continue
      const begun = buffered.add(bytes.subarray(start, end))
      const changed = isLast ? yield* this.#rewriteTail(buffered) : undefined
      if (isLast) this.#buffered = undefined
      // Most responses do not change, and are forwarded in one piece with the bytes around them.
      if (isFirst && isLast && !changed) continue
      if (from < start) ready.push(bytes.subarray(from, start))
      ready.push(...begun, ...(isLast ? buffered.finish(changed) : []))
      from = end
    }
    const last = pieces.at(-1)?.end ?? 0
    if (from < last) ready.push(bytes.subarray(from, last))
    return ready
  }

  /** The bytes that are still buffered when the broker has finished. */
  end(): Uint8Array[] {
    return [...(this.#buffered?.finish() ?? []), this.#frames.end()]
  }

  #begin(bytes: Uint8Array, start: number, end: number): void {
    this.#buffered = undefined
    const request = end - start < HEAD_BYTES ? undefined : this.#waiting.take(int32At(bytes, start + 4))
    if (!request) return
    const { apiKey, version } = request
    this.#request = request
    const plan =
      apiKey === API.ApiVersions
        ? responsePlan(apiKey, isKnownVersion(apiKey, version) ? version : 0)
        : brokerPlan(apiKey, version)
    if (plan) this.#buffered = new BufferedResponse(plan)
    else if (apisNamingBrokers().has(apiKey) && !isKnownVersion(apiKey, version)) this.#reportUnread(request)
  }

  /** The new tail of a response; undefined if it needs no change. */
  *#rewriteTail(buffered: BufferedResponse): Work<Uint8Array | undefined> {
    const request = this.#request!
    const tail = buffered.tail()
    if (request.apiKey === API.ApiVersions) return tail && withKnownVersions(tail, request.version)
    const named = tail && findBrokers(tail, brokerPlan(request.apiKey, request.version)!.tail)
    if (!named) this.#reportUnread(request)
    if (!named || named.brokers.length === 0) return undefined
    const addresses = yield Promise.all(named.brokers.map((broker) => this.#options.addressOf(broker)))
    return (buffered.isSizeSent ? withAddressesInPlace : withAddresses)(tail, named, addresses)
  }

  #reportUnread({ apiKey, version }: WaitingRequest): void {
    this.#options.onUnread(getApi(apiKey)!.name, version)
  }
}

/** Both directions of one connection between a client and a broker. */
export interface ForwardedStreams {
  readonly requests: RequestStream
  readonly responses: ResponseStream
}

export function forwardedStreams(options: ResponseOptions): ForwardedStreams {
  const waiting = new PendingRequests<WaitingRequest>()
  return { requests: new RequestStream(waiting), responses: new ResponseStream(waiting, options) }
}
