/** Applies the rules for a response (rules/response/) to the frames of a list, for the findings, the tap and `decode`. */
import { API } from '../catalog/api-keys.ts'
import { decodePlainFrame } from '../frame/decode-frame.ts'
import type { Layout } from '../layout/layout.ts'
import { checkResponse, PAIRING_RULE, type ResponseMismatch } from '../rules/response/check-response.ts'
import type { TopicPartition } from '../rules/response/subjects.ts'
import { pushBounded, setBounded } from './bounded-collections.ts'
import type { FrameList } from './frame-list.ts'
import { lacksSize, specOf } from './listed-spec.ts'
import { SampledRequests } from './sampled-requests.ts'

export interface ListedMismatch extends Pick<ResponseMismatch, 'title' | 'rule' | 'path' | 'isHarmless'> {
  /** The indices of the frames. */
  readonly request: number
  readonly response: number
  readonly requestPath: string | undefined
  readonly code: ResponseMismatch['code']
  /** Where the response breaks this rule. */
  readonly locations: readonly TopicPartition[]
  /** What it is instead, if its request gets a response after all. */
  readonly ifAnswered?: ListedMismatch | undefined
}

/** An exchange with many partitions or batches counts as several. */
const ROWS_PER_EXCHANGE = 500

/** What a race in Kafka can explain is reported only if at least this share of the responses with records has it, and this many. */
const MIN_RACE_SHARE = 0.25
const MIN_RACES = { unlikely: 1, likely: 3 }

const hasBatch = ({ tape }: Layout): boolean => tape.shapes.some(({ region }) => region === 'batch')

type ApiCounts = Record<'withRecords' | 'races', number>

/** Compares each response with the request that has its correlation id. Heavy traffic is sampled. */
export class ExchangeChecker {
  readonly #requests: SampledRequests
  /** By API key. */
  readonly #counts: ApiCounts[] = []

  /** `onSkip` is called for each response that the sample leaves out. */
  constructor(
    private readonly list: FrameList,
    private readonly onSkip?: () => void,
  ) {
    this.#requests = new SampledRequests(list)
  }

  /** Consumes the next frame of the list. Undefined unless it is a response that was checked. */
  check(index: number, bytes: Uint8Array): readonly ListedMismatch[] | undefined {
    const { list } = this
    if (list.apiKey(index) < 0 || !list.isComplete(index)) return undefined
    const counts = (this.#counts[list.apiKey(index)] ??= { withRecords: 0, races: 0 })
    if (!list.isResponse(index)) {
      this.#requests.offer(index, bytes)
      return undefined
    }
    const request = list.partner(index)
    const requestBytes = this.#requests.remove(request)
    if (request < list.first || !list.isComplete(request)) return undefined
    if (requestBytes)
      return this.#compare(index, this.#decode(index, bytes), this.#decode(request, requestBytes), counts)
    this.onSkip?.()
    return undefined
  }

  #compare(response: number, layout: Layout, asked: Layout, counts: ApiCounts): ListedMismatch[] {
    this.#requests.charge(Math.floor((layout.rowCount + asked.rowCount) / ROWS_PER_EXCHANGE))
    const found = checkResponse(layout, asked, { races: 'report' })
    if (hasBatch(layout) || hasBatch(asked)) counts.withRecords++
    if (found.some(({ race }) => race)) counts.races++
    const isFrequent = counts.races >= counts.withRecords * MIN_RACE_SHARE
    const proven = found.filter(({ race }) => !race || (isFrequent && counts.races >= MIN_RACES[race]))
    return proven
      .filter((one) => one === proven.find(({ rule }) => rule === one.rule))
      .map(({ title, rule, path, code, request: field }) => {
        const all = proven.filter((one) => one.rule === rule)
        return {
          title,
          rule,
          path,
          code,
          isHarmless: all.every((one) => one.isHarmless),
          locations: all.flatMap(({ location }) => location ?? []),
          request: this.list.partner(response),
          response,
          requestPath: field?.path,
        }
      })
  }

  /** Single records get no rows, because no rule reads them. */
  #decode(index: number, bytes: Uint8Array): Layout {
    const { side = 'request', apiKey, version } = specOf(this.list, index, bytes)
    return decodePlainFrame(bytes, { side, apiKey, version, hasSize: !lacksSize(this.list, index, bytes) }, 0)
  }
}

/** How many frames are searched for the next request of a connection. */
const MAX_SEARCHED_FRAMES = 2000
const CORRELATION_ID = 'header.correlationId'

function describe(request: number, response: number, title: string): ListedMismatch {
  const paths = { path: CORRELATION_ID, requestPath: CORRELATION_ID }
  return { request, response, title, rule: PAIRING_RULE, code: 'response-pairing', locations: [], ...paths }
}

/**
 * The part of the pairing rule that needs a whole connection: responses with an unknown id, repeated, out of order or
 * left out. A capture that lost frames looks whole once it is saved again, so there, what such a loss explains is not reported.
 */
export class OrderChecker {
  /** By connection: the latest request that has had its turn. */
  readonly #latest: number[] = []
  /** By connection: the pending requests whose response would be missed, oldest first. */
  readonly #waiting = new Map<number, number[]>()
  readonly #apisWithResponse = new Set<number>()

  constructor(private readonly list: FrameList) {}

  /** Consumes the next frame of the list. */
  check(frame: number): ListedMismatch | undefined {
    const { list } = this
    if (list.kind(frame) !== 'message' || !this.#sawAll(frame)) return undefined
    const connection = list.connection(frame)
    if (list.isResponse(frame))
      return list.partner(frame) < 0 ? this.#checkUnpaired(frame, connection) : this.#checkTurn(frame, connection)
    if (!this.#needsResponse(frame)) return undefined
    if (!this.#waiting.has(connection)) setBounded(this.#waiting, connection, [])
    pushBounded(this.#waiting.get(connection)!, frame)
    return undefined
  }

  /** What remains of a mismatch, now that the frames and gaps after it are known. */
  prove(mismatch: ListedMismatch): ListedMismatch | undefined {
    const { request, ifAnswered } = mismatch
    const own = ifAnswered && request >= this.list.first && this.list.partner(request) >= 0 ? ifAnswered : mismatch
    return this.#isProven(own) ? own : undefined
  }

  #isProven({ request, response }: ListedMismatch): boolean {
    const { list } = this
    if (request < list.first || !this.#sawAll(response)) return false
    if (list.partner(request) >= 0) return list.partner(request) <= response
    if (list.partner(response) >= 0) return this.#needsResponse(request)
    const next = this.#findRequest(response, response, Math.min(list.length, response + MAX_SEARCHED_FRAMES))
    const id = list.correlationId(response)
    const fitsLostRequest = next >= 0 && list.correlationId(request) < id && id < list.correlationId(next)
    return !fitsLostRequest
  }

  /** Whether no later frame can show that the input, and not the broker, is at fault. */
  isFinal({ request }: ListedMismatch): boolean {
    return this.list.partner(request) >= 0 || this.#showsLoss(request)
  }

  #checkTurn(response: number, connection: number): ListedMismatch | undefined {
    const request = this.list.partner(response)
    this.#apisWithResponse.add(this.list.apiKey(request))
    if (request < (this.#latest[connection] ?? -1))
      return describe(request, response, 'It comes after the response to a later request.')
    this.#latest[connection] = request
    const waiting = this.#waiting.get(connection) ?? []
    const oldest = waiting[0] ?? request
    while (waiting.length > 0 && waiting[0]! <= request) waiting.shift()
    if (oldest >= request || oldest < this.list.first) return undefined
    const id = this.list.correlationId(oldest)
    return describe(
      oldest,
      response,
      `The correlation id ${id} is skipped: the response to a later request comes in its place.`,
    )
  }

  #checkUnpaired(response: number, connection: number): ListedMismatch | undefined {
    const { list } = this
    const latest = this.#latest[connection] ?? -1
    // Live traffic can have dropped its request.
    if (list.first > Math.max(0, latest) || !list.isComplete(response)) return undefined
    const id = list.correlationId(response)
    const isRepeat = latest >= 0 && list.partner(latest) >= 0 && list.correlationId(latest) === id
    const repeat = isRepeat
      ? describe(latest, response, `The correlation id ${id} has already had its response.`)
      : undefined
    const due = this.#findRequest(response, Math.max(latest + 1, response - MAX_SEARCHED_FRAMES), response)
    // With acks=0, no response is due.
    if (due < 0 || (repeat && list.apiKey(due) === API.Produce)) return repeat
    this.#latest[connection] = due
    this.#waiting.delete(connection)
    const title = `The correlation id is ${id}, but the request has ${list.correlationId(due)}.`
    return { ...describe(due, response, title), ifAnswered: repeat }
  }

  /**
   * Whether the input must have a response to this request. Produce needs none with acks=0. A capture that Wirescope
   * saved may be filtered, so there a skipped response counts only if its API never gets one.
   */
  #needsResponse(request: number): boolean {
    const apiKey = this.list.apiKey(request)
    if (apiKey === API.Produce) return false
    return this.#showsLoss(request) || !this.#apisWithResponse.has(apiKey)
  }

  #showsLoss(frame: number): boolean {
    return this.list.connections[this.list.connection(frame)]!.showsLoss === true
  }

  #sawAll(frame: number): boolean {
    return this.list.connections[this.list.connection(frame)]!.isWhole === true
  }

  /** The first request in a range of frames that is on the connection of `response`; -1 without one. */
  #findRequest(response: number, start: number, end: number): number {
    const { list } = this
    const connection = list.connection(response)
    for (let frame = start; frame < end; frame++)
      if (list.connection(frame) === connection && !list.isResponse(frame) && list.apiKey(frame) >= 0) return frame
    return -1
  }
}
