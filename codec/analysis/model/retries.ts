/** Recognises requests that are sent again. `writes.ts` does it for the batches of Produce. */
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { setBounded, ShortLivedMap } from '../../conversation/bounded-collections.ts'
import type { FrameError } from '../facts/frame-facts.ts'
import { usualError } from '../usual-errors.ts'
import type { SeenFrame } from './seen-frame.ts'
import { traitsOf } from '../api-traits.ts'

/** How the previous attempt ended. */
export type RetryCause = FrameError | 'no response'

/** An equal request on another connection within this time can come from another client. */
const MIN_RETRY_DELAY_MICROS = 1_000_000

export const mixHash = (hash: number, value: number): number => Math.imul(hash ^ (hash >>> 15) ^ value, 0x9e3779b1)

export const isRetriable = (code: number): boolean => MEANINGS.table('errors')?.values[String(code)]?.retriable === true

/** Whether the client has given up on an earlier request when it sends an equal one on another connection. */
export function isAbandoned(list: FrameList, earlier: number, request: number): boolean {
  if (earlier < list.first || list.partner(earlier) >= 0) return false
  const connection = list.connection(earlier)
  if (connection === list.connection(request)) return false
  const time = list.time(request)
  return (
    time - list.time(earlier) > MIN_RETRY_DELAY_MICROS ||
    (list.connections[connection]!.closed?.time ?? Infinity) <= time
  )
}

export class Retries {
  /** By the id of a request: the newest one without a response, and the errors of those that failed. */
  readonly #open = new ShortLivedMap<number>()
  readonly #failed = new Map<number, FrameError>()

  /** If the request is a retry, returns how the previous attempt ended. */
  takeRequest({ list, index, apiKey, session, details, asked }: SeenFrame): RetryCause | undefined {
    // Truncated requests can differ in what they lack.
    const isTruncated = list.isTruncated(index) && !list.withoutRecords.has(index)
    if (traitsOf(apiKey).isHeartbeat || isTruncated) return undefined
    const id = (asked!.id = mixHash(mixHash(session.party.hash, details.bodyHash), apiKey))
    const earlier = this.#open.get(id)
    const error = this.#failed.size > 0 ? this.#failed.get(id) : undefined
    this.#open.set(id, index)
    if (error) this.#failed.delete(id)
    return error ?? (earlier !== undefined && isAbandoned(list, earlier, index) ? 'no response' : undefined)
  }

  takeResponse({ request, apiKey, asked, facts: { errors } }: SeenFrame): void {
    const id = asked?.id
    if (id === undefined) return
    if (this.#open.get(id) === request) this.#open.delete(id)
    if (errors[0] && usualError(apiKey, errors[0].code) === undefined) setBounded(this.#failed, id, errors[0])
  }
}
