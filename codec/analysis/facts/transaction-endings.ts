/** How transactions ended: by a marker, by EndTxn, by a new epoch, or by the list in a Fetch response (KIP-98). */
import { API } from '../../catalog/api-keys.ts'
import type { FrameIndex } from '../../conversation/units.ts'
import { type Batch, listBatches, listRecords, type Long } from '../../records/walk-records.ts'
import type { PartitionData, ScannedFrame } from './scan-frame.ts'
import { hasLossBetween, type LostOffsets } from '../../conversation/lost-offsets.ts'

interface Ending {
  /** The offset of a marker, or the frame of the message that ended it. */
  readonly at: Long
  readonly frame: FrameIndex
  readonly isAborted: boolean
  /** As the pass knew them that found the marker. A look-ahead can have read other files than the main pass. */
  readonly lostOffsets?: LostOffsets
}

/** By the type in the key of a control record. */
const CONTROL_TYPES = [
  'abort',
  'commit',
  'leader-change',
  'snapshot-header',
  'snapshot-footer',
  'kraft-version',
  'kraft-voters',
]

export const controlTypeOf = (key: Uint8Array | null): string => CONTROL_TYPES[key?.[3] ?? -1] ?? 'unknown'

/**
 * How a successful exchange ends its producer's open transaction; undefined if it does not. `committed` is the field of
 * EndTxn. InitProducerId starts a new epoch, which aborts.
 */
export function endingBy(apiKey: number, committed: boolean | undefined): 'commit' | 'abort' | undefined {
  if (apiKey === API.InitProducerId) return 'abort'
  if (apiKey !== API.EndTxn || committed === undefined) return undefined
  return committed ? 'commit' : 'abort'
}

/** The index of the first ending at or after a position. */
function search(endings: readonly Ending[], at: Long): number {
  let [low, high] = [0, endings.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (endings[middle]!.at < at) low = middle + 1
    else high = middle
  }
  return low
}

const keyOf = ({ log, topic, partition }: PartitionData, producerId: Long): string =>
  `${log ?? topic.name ?? topic.id ?? ''} ${partition ?? ''} ${producerId}`

export class TransactionEndings {
  /** In order; markers by partition and producer, requests by producer. */
  readonly #endings = new Map<string, Ending[]>()

  learn(frame: number, { apiKey, partitions, producerId = -1, committed }: ScannedFrame): void {
    const ending = producerId >= 0 && endingBy(apiKey, committed)
    if (ending) this.#add(String(producerId), { at: frame, frame, isAborted: ending === 'abort' })
    for (const data of partitions)
      for (const batch of data.records ? listBatches(data.records) : [])
        if (batch.isControl && batch.transaction !== undefined)
          for (const { key, offset } of listRecords(batch))
            this.#add(keyOf(data, batch.transaction), {
              at: offset,
              frame,
              isAborted: controlTypeOf(key) === 'abort',
              lostOffsets: data.lostOffsets,
            })
  }

  /** Undefined if the end of its transaction is not known. `producedIn` is the frame of a Produce request. */
  isAborted(data: PartitionData, batch: Batch, offset: Long | null, producedIn?: number): boolean | undefined {
    const { transaction: producer } = batch
    if (producer === undefined || batch.isControl) return false
    const requested = producedIn === undefined ? undefined : this.#next(String(producer), producedIn)
    if (requested || offset === null) return requested?.isAborted
    const key = keyOf(data, producer)
    if (data.aborted)
      return data.aborted.some(
        ({ producerId, firstOffset }) =>
          producerId === producer && firstOffset <= offset && (this.#next(key, firstOffset)?.at ?? Infinity) > offset,
      )
    const marker = this.#next(key, offset)
    return marker && !hasLossBetween(marker.lostOffsets, offset, marker.at) ? marker.isAborted : undefined
  }

  dropBefore(first: number): void {
    for (const [key, endings] of this.#endings) {
      const retained = endings.filter(({ frame }) => frame >= first)
      if (retained.length > 0) this.#endings.set(key, retained)
      else this.#endings.delete(key)
    }
  }

  #next(key: string, at: Long): Ending | undefined {
    const endings = this.#endings.get(key) ?? []
    return endings[search(endings, at)]
  }

  #add(key: string, ending: Ending): void {
    const endings = this.#endings.get(key) ?? []
    this.#endings.set(key, endings)
    const index = search(endings, ending.at)
    endings.splice(index, endings[index]?.at === ending.at ? 1 : 0, ending)
  }
}
