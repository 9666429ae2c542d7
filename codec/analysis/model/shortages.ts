/** The times at which a partition began to refuse writes for lack of in-sync replicas. In a rolling restart it does so again and again. */
import { pushBounded } from '../../conversation/bounded-collections.ts'
import type { Micros } from '../../conversation/units.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import { isReplicaShortage } from '../usual-errors.ts'
import type { FieldRef } from './observed.ts'
import type { Partition } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'
import { type Coordinators, isUnverified } from './verification.ts'

/** Refers to the first response that refused a write. */
export interface Shortage extends FieldRef {
  readonly partition: Partition
  readonly time: Micros
  /** Set if the refusal can also mean that the leader could not reach this transaction coordinator. */
  readonly coordinator: number | undefined
}

/** Writes with acks=1 succeed during a shortage, so it has ended only if the refusals also pause. */
const MIN_RECOVERY_MICROS = 5e6

export const hasAcceptedSince = ({ acknowledged }: Partition, time: Micros): boolean =>
  (acknowledged?.time ?? -Infinity) > time

export class Shortages {
  /** In the order of time. */
  readonly all: Shortage[] = []
  /** By partition and `Shortage.coordinator`. */
  readonly #lastRefusals = new WeakMap<Partition, Map<number | undefined, Micros>>()

  constructor(private readonly coordinators: Coordinators) {}

  takeRow(frame: SeenFrame, partition: Partition, row: PartitionRow): void {
    if (!isReplicaShortage(row.error) || isUnverified(frame, row)) return
    const { index, time } = frame
    const coordinator = this.coordinators.behind(frame, row.error)
    const refusals = this.#lastRefusals.get(partition) ?? new Map<number | undefined, Micros>()
    const last = refusals.get(coordinator)
    const isNew = last === undefined || (hasAcceptedSince(partition, last) && time - last > MIN_RECOVERY_MICROS)
    if (isNew)
      pushBounded(this.all, { partition, time, coordinator, frame: index, field: 'ErrorCode', place: row.place })
    this.#lastRefusals.set(partition, refusals.set(coordinator, time))
  }
}
