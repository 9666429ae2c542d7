/**
 * What coordinators and controllers write to their own logs, as followers fetch it: the real states of transactions, and
 * changes of leaders. These values are apart from those that clients see, which findings judge.
 */
import { type Long, toLong } from '../../bytes/numbers.ts'
import { uint16At } from '../../bytes/numbers.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import { valueOf } from '../../frame/value-of.ts'
import { isBroken } from '../../layout/problem.ts'
import { topicFormats } from '../../nested/field-formats.ts'
import { decodeNested } from '../../nested/decode-nested.ts'
import type { NestedFormat } from '../../nested/nested-format.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import type { PlainRecord } from '../../records/walk-records.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import { METADATA_TOPIC } from '../facts/topic-index.ts'
import { recordsOf } from './logs.ts'
import { Observed } from './observed.ts'
import type { Partition, Partitions } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'
import type { TransactionState } from './transactions.ts'

const TRANSACTION_TOPIC = '__transaction_state'
/** Transaction states, indexed by their codes. */
const STATES = [
  ...(['Empty', 'Ongoing', 'PrepareCommit', 'PrepareAbort', 'CompleteCommit', 'CompleteAbort'] as const),
  ...(['Dead', 'PrepareEpochFence'] as const),
]
const PARTITION_CHANGE_RECORD = 5
const NO_LEADER_CHANGE = -2

export class LoggedTransaction {
  readonly state = new Observed<TransactionState | 'Dead' | 'PrepareEpochFence'>()
  readonly producerId = new Observed<Long>()
  readonly epoch = new Observed<number>()
  readonly partitions = new Observed<readonly string[]>()

  constructor(readonly id: string) {}
}

export class LoggedPartition {
  readonly leader = new Observed<number>()
  readonly isr = new Observed<readonly number[]>()
}

interface TransactionFields {
  readonly transactionStatus: number
  readonly producerId: bigint
  readonly producerEpoch: number
  readonly transactionPartitions: readonly { readonly topic: string; readonly partitionIds: number[] }[] | null
}

interface ChangeFields {
  readonly topicId: string
  readonly partitionId: number
  readonly leader: number
  readonly isr: readonly number[] | null
}

/** The fields of the keys and values that are decoded here. */
type Fields = TransactionFields & ChangeFields & { readonly transactionalId: string }

function decode(bytes: Uint8Array | null, format: NestedFormat | undefined): Fields | undefined {
  if (!bytes || !format?.fits(bytes)) return undefined
  const layout = decodeNested(bytes, format)
  return layout.problems.some(({ severity }) => isBroken(severity)) ? undefined : (valueOf(layout) as unknown as Fields)
}

export class Replicated {
  readonly transactions = new Map<string, LoggedTransaction>()
  readonly partitions = new WeakMap<Partition, LoggedPartition>()
  /** The offset after the last batch that was read. */
  readonly #ends = new WeakMap<Partition, number>()
  readonly #batches = new BatchCursor()

  constructor(private readonly known: Partitions) {}

  /** Consumes a row of a Fetch response, and returns the transactions and partitions that its records have changed. */
  take(frame: SeenFrame, log: Partition, row: PartitionRow): (LoggedTransaction | Partition)[] {
    const topic = log.topic.name
    if (topic !== TRANSACTION_TOPIC && topic !== METADATA_TOPIC) return []
    const changed = []
    const batch = this.#batches.open(frame.bytes, row.start, row.end)
    for (let b = 0; batch.next() && !batch.isTruncated; b++) {
      const end = batch.lastOffset + 1
      // A follower that catches up reads the past.
      if (batch.isControl || end < row.highWatermark || end <= (this.#ends.get(log) ?? 0)) continue
      this.#ends.set(log, end)
      for (const [r, record] of recordsOf(batch).entries()) {
        const field = `Records.batch[${b}].records[${r}].value`
        changed.push(
          topic === METADATA_TOPIC
            ? this.#applyPartitionChange(frame, record, field, row)
            : this.#applyTransactionRecord(frame, record, field, row),
        )
      }
    }
    return changed.filter((subject) => subject !== undefined)
  }

  #applyTransactionRecord(frame: SeenFrame, { key, value }: PlainRecord, field: string, row: PartitionRow) {
    const formats = topicFormats(TRANSACTION_TOPIC)!
    const id = decode(key, formats.key)?.transactionalId
    const fields = id === undefined ? undefined : decode(value, formats.value(uint16At(key!, 0)))
    const state = STATES[fields?.transactionStatus ?? -1]
    if (id === undefined || !fields || !state) return undefined
    const logged = this.transactions.get(id) ?? new LoggedTransaction(id)
    setBounded(this.transactions, id, logged)
    logged.state.set(state, frame, field, row)
    logged.producerId.set(toLong(fields.producerId), frame, field, row)
    logged.epoch.set(fields.producerEpoch, frame, field, row)
    const topics = fields.transactionPartitions ?? []
    const names = topics.flatMap(({ topic, partitionIds }) => partitionIds.map((index) => `${topic}-${index}`))
    logged.partitions.set(names.sort(), frame, field, row)
    return logged
  }

  #applyPartitionChange(frame: SeenFrame, { value }: PlainRecord, field: string, row: PartitionRow) {
    if (value?.[1] !== PARTITION_CHANGE_RECORD) return undefined
    const change = decode(value, topicFormats(METADATA_TOPIC)!.value(-1))
    const partition = change && this.known.named(change.topicId, change.partitionId)
    if (!partition) return undefined
    const logged = this.partitions.get(partition) ?? new LoggedPartition()
    this.partitions.set(partition, logged)
    if (change.leader !== NO_LEADER_CHANGE) logged.leader.set(change.leader, frame, field, row)
    if (change.isr) logged.isr.set(change.isr, frame, field, row)
    return partition
  }
}
