/** Finds out which topics have a registry's prefix, whichever of their records are decoded. */
import { setBounded } from '../../conversation/bounded-collections.ts'
import { type BatchPlace, Precedents } from '../../nested/values/precedents.ts'
import type { RecordPart, Schemas } from '../../nested/values/types.ts'
import type { PlainRecord } from '../../records/walk-records.ts'

/** So many batches of a topic are searched before there are schemas. More would slow down every file. */
const MAX_UNASKED_BATCHES = 16
/** The same with remembered schemas. Most files have nothing to do with them, and would be decompressed to their end. */
const MAX_BATCHES_IF_REMEMBERED = 128

export class TopicPrefixes extends Precedents {
  #batches = 0

  learnRecords(
    place: BatchPlace,
    records: Iterable<Pick<PlainRecord, RecordPart | 'headers'>>,
    schemas: Schemas,
  ): void {
    const known = this.partsAt(place, schemas)
    const [needsKey, needsValue] = [!known.includes('key'), !known.includes('value')]
    for (const { key, value, headers } of records) {
      if (key && needsKey) this.learn(place, 'key', key, headers, schemas)
      if (value && needsValue) this.learn(place, 'value', value, headers, schemas)
    }
  }

  /** Counts a batch that is not listed, and says whether it is worth decompressing. */
  wantsBatch(place: BatchPlace, schemas: Schemas): boolean {
    if (this.#batches++ < MAX_UNASKED_BATCHES) return true
    if (schemas.areRemembered && this.#batches > MAX_BATCHES_IF_REMEMBERED) return false
    return schemas.all.length > 0 && !this.partsAt(place, schemas).includes('value')
  }
}

export class PrefixIndex {
  readonly #topics = new Map<string | undefined, TopicPrefixes>()

  /** `topic` is a name or an id. `log` tells apart the segments that have neither. */
  of(topic: string | undefined, log?: string): TopicPrefixes {
    const key = topic ?? log
    if (!this.#topics.has(key)) setBounded(this.#topics, key, new TopicPrefixes(topic))
    return this.#topics.get(key)!
  }
}
