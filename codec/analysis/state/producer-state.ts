/** A producer after a step: its id and epoch, its transaction, and its sequences. */
import type { Long } from '../../bytes/numbers.ts'
import type { ClusterModel } from '../model/model.ts'
import type { Partition } from '../model/partitions.ts'
import { Producer, type Sequences } from '../model/producers.ts'
import type { LoggedTransaction } from '../model/replicated.ts'
import type { Transaction } from '../model/transactions.ts'
import { type Known, mapTimeline, newerOf, type StateStep, type ValueTimeline } from './step.ts'

/** Sequences are those of a batch's first record. */
export interface ProducerSequenceView {
  readonly partition: string
  /** `epoch`, `sent` and `attempts` describe the latest request. */
  readonly epoch: Known<number>
  readonly sent: Known<number>
  readonly attempts: Known<number>
  /** The error code of the latest response, unless a request came after it. */
  readonly outcome: Known<number | 'awaited'>
  /**
   * The sequence that the latest successful response acknowledged; -1 if it is that of the latest request. `offset` is
   * from the same response.
   */
  readonly acknowledged: Known<number>
  readonly offset: Known<number>
}

export interface ProducerView {
  readonly client: string | undefined
  readonly transactionalId: string | undefined
  readonly producerId: Known<Long>
  readonly epoch: Known<number>
  /** The state of its transaction. */
  readonly state: Known<string>
  readonly partitions: Known<readonly string[]>
  readonly sequences: readonly ProducerSequenceView[]
}

const MAX_SEQUENCES = 6

/** `partitions` are those of the step. Undefined if nothing is known. */
export function describeProducer(
  model: ClusterModel,
  step: StateStep,
  subject: Producer | Transaction | LoggedTransaction,
  partitions: readonly Partition[],
): ProducerView | undefined {
  const { producers, replicated } = model.states!
  const transactionalId = subject instanceof Producer ? subject.transactionalId : subject.id
  const cluster = model.clusterAt(step.last)
  const [transaction, logged] =
    transactionalId === undefined
      ? []
      : [model.transactions.all.get(transactionalId, cluster), replicated.transactions.get(transactionalId)]
  const ofTransaction = step.read(newerOf(transaction?.producerId, logged?.producerId))
  const producer = subject instanceof Producer ? subject : producers.all.get(ofTransaction?.value ?? -1, cluster)
  const written = mapTimeline(transaction?.partitions, (all) => all.map(({ name }) => name).sort())
  const state = step.read(newerOf<string>(transaction?.state, logged?.state))
  const producerId = step.read(producer?.id) ?? ofTransaction
  if (!producerId && !state) return undefined
  const sequences: ProducerSequenceView[] = []
  for (const all of [partitions, producer?.partitions.keys() ?? []])
    for (const partition of all) {
      if (sequences.length === MAX_SEQUENCES) break
      const own = producer?.partitions.get(partition)
      if (!own?.sent.at(step.last) || sequences.some((one) => one.partition === partition.name)) continue
      sequences.push({
        partition: partition.name,
        epoch: step.read(own.epoch),
        sent: step.read(own.sent),
        attempts: step.read(own.attempts),
        outcome: step.read(outcomesOf(own)),
        acknowledged: step.read(own.acknowledged),
        offset: step.read(own.offset),
      })
    }
  return {
    client: producer?.client.at(step.last)?.value,
    transactionalId,
    producerId,
    epoch: step.read(newerOf(producer?.epoch, logged?.epoch)),
    state,
    // The coordinator's list also has the partitions of committed offsets.
    partitions: step.read<readonly string[]>(logged?.partitions.at(step.last) ? logged.partitions : written),
    sequences: sequences.sort((a, b) => a.partition.localeCompare(b.partition, 'en', { numeric: true })),
  }
}

function outcomesOf({ sent, offset, outcome }: Sequences): ValueTimeline<number | 'awaited'> {
  const [awaited, stored] = [mapTimeline(sent, () => 'awaited' as const), mapTimeline(offset, () => 0)]
  return newerOf(newerOf<number | 'awaited'>(awaited, stored), outcome)
}
