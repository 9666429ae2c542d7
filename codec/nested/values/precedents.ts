/**
 * Decides whether a key or value should have a registry's prefix: if one of its topic has, in its batch or an earlier one.
 * Other bytes can start like a prefix too, so only one that has a schema counts. Schemas can come later, so a few samples
 * of each topic are kept, and only those are decoded.
 */
import type { RecordHeader } from '../../records/value.ts'
import { detectHeader, detectPrefix, type Framing } from '../registry/framing.ts'
import { resolveValue } from './resolve.ts'
import type { RecordPart, Schemas } from './types.ts'

/** A batch: its frame, and its position there in bytes. */
export interface BatchPlace {
  readonly frame: number
  readonly start: number
}

/** A key or value that seems to name a schema. */
export interface Precedent extends BatchPlace {
  readonly topic: string | undefined
  readonly part: RecordPart
  readonly id: Framing['id']
  readonly bytes: Uint8Array
  readonly headers: readonly RecordHeader[]
}

const PARTS: readonly RecordPart[] = ['key', 'value']

/** For each part. The first sample of an id can be damaged. */
const MAX_SAMPLES = 32
const MAX_SAMPLES_PER_ID = 4

const comparePlaces = (a: BatchPlace, b: BatchPlace): number => a.frame - b.frame || a.start - b.start

/** The precedents of one topic. Its batches can come in any order, also twice. */
export class Precedents {
  readonly #samples: Record<RecordPart, Precedent[]> = { key: [], value: [] }
  readonly #verdicts = new WeakMap<Precedent, { readonly schemas: Schemas; readonly hasSchema: boolean }>()

  constructor(
    readonly topic: string | undefined,
    known: readonly Precedent[] = [],
  ) {
    for (const sample of known) if (sample.topic === topic) this.#samples[sample.part].push(sample)
  }

  learn(
    place: BatchPlace,
    part: RecordPart,
    bytes: Uint8Array,
    headers: readonly RecordHeader[],
    schemas: Schemas,
  ): void {
    const id = (detectHeader(headers, part) ?? detectPrefix(bytes, schemas))?.id
    if (id === undefined) return
    const samples = this.#samples[part]
    const earlier = samples.filter((one) => comparePlaces(one, place) <= 0)
    if (earlier.filter((one) => one.id === id).length >= MAX_SAMPLES_PER_ID) return
    if (earlier.length >= MAX_SAMPLES && !schemas.bound.has(`id:${id}`)) return
    // Copies, so that a sample does not hold its whole batch in memory.
    const copied = headers.map(({ key, value }) => ({ key, value: value?.slice() ?? null }))
    const sample = { ...place, topic: this.topic, part, id, bytes: bytes.slice(), headers: copied }
    samples.splice(Math.min(earlier.length, MAX_SAMPLES - 1), 0, sample)
    samples.splice(MAX_SAMPLES)
  }

  /** The parts that should have a prefix in this batch. */
  partsAt(place: BatchPlace, schemas: Schemas): RecordPart[] {
    const isProof = (one: Precedent): boolean => comparePlaces(one, place) <= 0 && this.#hasSchema(one, schemas)
    return PARTS.filter((part) => this.#samples[part].some(isProof))
  }

  /** What a frame needs to be decoded alone, as frame 0. */
  listFor(frame: number): Precedent[] {
    const { key, value } = this.#samples
    return [...key, ...value].filter((one) => one.frame <= frame).map((one) => ({ ...one, frame: one.frame - frame }))
  }

  #hasSchema(sample: Precedent, schemas: Schemas): boolean {
    if (this.#verdicts.get(sample)?.schemas !== schemas) {
      const { bytes, part, topic, headers } = sample
      const { framing, type } = resolveValue(bytes, { schemas, part, topic, headers })
      this.#verdicts.set(sample, { schemas, hasSchema: framing !== undefined && type !== undefined })
    }
    return this.#verdicts.get(sample)!.hasSchema
  }
}
