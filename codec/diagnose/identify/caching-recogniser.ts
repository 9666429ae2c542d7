/** Recognises parts without their requests. Earlier results are cached and tried first, so similar parts are cheap. */
import { type FrameSpec, sameSpec } from '../../frame/frame-spec.ts'
import { isPlainText } from '../../nested/row-helpers.ts'
import { Meter } from '../meter.ts'
import { type Chosen, requestAt } from '../possible-specs.ts'
import { recognise, type Recognised } from '../recognise/recognise.ts'
import type { ChunkPart } from '../split/split-chunks.ts'
import { PROVEN_VALUE } from '../weights.ts'

/** The decode budget for all parts together. Each part always gets a few reads. */
const TOTAL_BUDGET = { reads: 12_000, bytes: 40_000_000 }
/** Longer parts are rarely repeated, so they are not cached. */
const MAX_CACHED_BYTES = 256
const MAX_RECENT_SPECS = 8

export class CachingRecogniser {
  readonly #known = new Map<string, Recognised>()
  #seen: readonly FrameSpec[] = []
  readonly meter = new Meter(TOTAL_BUDGET)

  /** `hasValues`: whether another part is a key or value, so that plain text is one too. */
  constructor(readonly hasValues: boolean) {}

  recognise(part: ChunkPart, chosen: Chosen, meter: Meter): Recognised {
    const { bytes, alone, sized, responseStarts } = part
    if (responseStarts) return { spec: responseStarts[0]!.spec, sure: false, candidates: responseStarts }
    // The cache key leaves out the correlation id of a response.
    const key =
      alone || bytes.length > MAX_CACHED_BYTES
        ? undefined
        : [chosen.side, ...bytes.subarray(0, 4), ...bytes.subarray(requestAt(bytes, 4) ? 4 : 8)].join()
    const same = key === undefined ? undefined : this.#known.get(key)
    if (same) return same
    const isKey = this.hasValues && part.value && isPlainText(bytes)
    const value = isKey ? { ...part.value, score: PROVEN_VALUE } : part.value
    const framed = sized && (!alone || part.newline !== undefined)
    const isSent = framed || part.connection !== undefined || typeof part.direction === 'number'
    const found = recognise(bytes, chosen, meter, { framed, isSent, seen: this.#seen, value })
    this.meter.use(meter)
    if (key !== undefined) this.#known.set(key, found)
    if (found.candidates[0]?.clean === true)
      this.#seen = [found.spec, ...this.#seen.filter((spec) => !sameSpec(spec, found.spec))].slice(0, MAX_RECENT_SPECS)
    return found
  }
}
