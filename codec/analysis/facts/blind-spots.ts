/** The times in which a list can lack an EndTxn on any connection. A restarted producer does not use its predecessor's. */
import { API } from '../../catalog/api-keys.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { Micros } from '../../conversation/units.ts'
import type { ExchangeGap } from '../../net/byte-stream.ts'
import { OffsetRanges } from './offset-ranges.ts'

export const mayHideEnd = ({ apiKeys }: ExchangeGap): boolean => apiKeys.includes(API.EndTxn) || apiKeys.includes(-1)

export class BlindSpots {
  /** These grow while the list is read. The list itself is not held: that of a look-ahead is large. */
  readonly #sources: Pick<FrameList, 'losses' | 'omitted' | 'seams'>
  readonly #indexed = { losses: 0, omitted: 0 }
  /** By client id; undefined for the times that concern every client. */
  readonly #times = new Map<string | undefined, OffsetRanges>()

  constructor({ losses, omitted, seams }: FrameList) {
    this.#sources = { losses, omitted, seams }
  }

  /** Whether lost packets, or the filter of a saved file, can hide an EndTxn of this client. */
  hides(clientId: string | undefined, from: Micros, to: Micros): boolean {
    const { losses, omitted } = this.#sources
    for (const loss of losses.slice(this.#indexed.losses)) this.#add(loss.clientId, loss)
    for (const gap of omitted.slice(this.#indexed.omitted)) if (mayHideEnd(gap)) this.#add(undefined, gap)
    this.#indexed.losses = losses.length
    this.#indexed.omitted = omitted.length
    return [clientId, undefined].some((client) => this.#times.get(client)?.overlaps(from, to) === true)
  }

  /** Whether one file of the capture ends in this time, and another begins. */
  hasSeam(from: Micros, to: Micros): boolean {
    return this.#sources.seams.some((seam) => seam.from <= to && seam.to >= from)
  }

  #add(clientId: string | undefined, { from, to }: Pick<ExchangeGap, 'from' | 'to'>): void {
    if (!this.#times.has(clientId)) this.#times.set(clientId, new OffsetRanges())
    this.#times.get(clientId)!.add(from, to + 1, 0)
  }
}
