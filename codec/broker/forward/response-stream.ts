/** What a broker sends on its way to a client: brokers get the addresses at which the client reaches them. */
import { int32At } from '../../bytes/numbers.ts'
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { apisNamingBrokers, brokerPlan, isKnown, responsePlan } from './broker-plans.ts'
import { FramePieces } from './frame-pieces.ts'
import { HeldResponse } from './held-response.ts'
import { findBrokers, withAddresses, withAddressesInPlace, type Broker, type BrokerAddress } from './named-brokers.ts'
import { withKnownVersions } from './offered-versions.ts'
import { RequestStream, type WaitingRequest } from './request-stream.ts'
import { PendingRequests } from '../../frame/pairing.ts'

export interface ResponseOptions {
  /** Where the client reaches a broker. */
  readonly addressOf: (broker: Broker) => Promise<BrokerAddress>
  /** Gets the name and version of an API that names brokers where the response could not be read, so that it went on unchanged. */
  readonly onUnread: (api: string, version: number) => void
}

/** The size and the correlation id. */
const HEAD = 8

/** Work that waits for addresses only where it needs some, because most responses name no brokers. */
type Work<Result> = Generator<Promise<BrokerAddress[]>, Result, BrokerAddress[]>

async function finished<Result>(work: Work<Result>, first: Promise<BrokerAddress[]>): Promise<Result> {
  let step = work.next(await first)
  while (!step.done) step = work.next(await step.value)
  return step.value
}

export class ResponseStream {
  readonly #frames = new FramePieces(HEAD)
  readonly #waiting: PendingRequests<WaitingRequest>
  readonly #options: ResponseOptions
  #request: WaitingRequest | undefined
  #held: HeldResponse | undefined

  constructor(waiting: PendingRequests<WaitingRequest>, options: ResponseOptions) {
    this.#waiting = waiting
    this.#options = options
  }

  /** The bytes that can go on: at once, or when the addresses of brokers are known. Until then, do not call it again. */
  push(data: Uint8Array): Uint8Array[] | Promise<Uint8Array[]> {
    const work = this.#ready(data)
    const step = work.next()
    return step.done ? step.value : finished(work, step.value)
  }

  *#ready(data: Uint8Array): Work<Uint8Array[]> {
    const { bytes, pieces } = this.#frames.add(data)
    const ready: Uint8Array[] = []
    let from = 0
    for (const { start, end, isFirst, isLast } of pieces) {
      if (isFirst) this.#begin(bytes, start, end)
      const held = this.#held
      if (!held) continue
      const begun = held.take(bytes.subarray(start, end))
      const changed = isLast ? yield* this.#changed(held) : undefined
      if (isLast) this.#held = undefined
      // Most responses do not change, and go on with the bytes around them.
      if (isFirst && isLast && !changed) continue
      if (from < start) ready.push(bytes.subarray(from, start))
      ready.push(...begun, ...(isLast ? held.finish(changed) : []))
      from = end
    }
    const last = pieces.at(-1)?.end ?? 0
    if (from < last) ready.push(bytes.subarray(from, last))
    return ready
  }

  /** What is left when the broker sends no more. */
  end(): Uint8Array[] {
    return [...(this.#held?.finish() ?? []), this.#frames.end()]
  }

  #begin(bytes: Uint8Array, start: number, end: number): void {
    this.#held = undefined
    const request = end - start < HEAD ? undefined : this.#waiting.take(int32At(bytes, start + 4))
    if (!request) return
    const { apiKey, version } = request
    this.#request = request
    const plan =
      apiKey === API.ApiVersions
        ? responsePlan(apiKey, isKnown(apiKey, version) ? version : 0)
        : brokerPlan(apiKey, version)
    if (plan) this.#held = new HeldResponse(plan)
    else if (apisNamingBrokers().has(apiKey) && !isKnown(apiKey, version)) this.#tellUnread(request)
  }

  /** The last part of a response if it has to change. */
  *#changed(held: HeldResponse): Work<Uint8Array | undefined> {
    const request = this.#request!
    const tail = held.tail()
    if (request.apiKey === API.ApiVersions) return tail && withKnownVersions(tail, request.version)
    const named = tail && findBrokers(tail, brokerPlan(request.apiKey, request.version)!.tail)
    if (!named) this.#tellUnread(request)
    if (!named || named.brokers.length === 0) return undefined
    const addresses = yield Promise.all(named.brokers.map((broker) => this.#options.addressOf(broker)))
    return (held.hasGone ? withAddressesInPlace : withAddresses)(tail, named, addresses)
  }

  #tellUnread({ apiKey, version }: WaitingRequest): void {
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
