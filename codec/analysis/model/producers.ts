/** Idempotent producers: their epochs, and for each partition the sequences sent and acknowledged (KIP-98). */
import { type Long, toLong } from '../../bytes/numbers.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import { ClusterMap, type Clusters } from '../facts/clusters.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import { Observed } from './observed.ts'
import type { Partition } from './partitions.ts'
import type { SeenFrame } from './seen-frame.ts'
import type { Write } from './writes.ts'

/** One producer on one partition. Sequences are those of a batch's first record. */
export class Sequences {
  /** `epoch`, `sent` and `attempts` describe the latest request. A fenced producer still sends its old epoch. */
  readonly epoch = new Observed<number>()
  readonly sent = new Observed<number>()
  readonly attempts = new Observed<number>()
  /** The error code of the latest response, or that a retry awaits one. To save memory, it stays 0 while all goes well. */
  readonly outcome = new Observed<number | 'awaited'>()
  /**
   * The sequence that the latest successful response acknowledged; -1 if it is that of the latest request. `offset` is
   * from the same response.
   */
  readonly acknowledged = new Observed<number>()
  readonly offset = new Observed<number>()
}

export class Producer {
  readonly id = new Observed<Long>()
  /** The highest producer epoch seen so far. */
  readonly epoch = new Observed<number>()
  readonly client = new Observed<string>()
  transactionalId: string | undefined
  readonly partitions = new Map<Partition, Sequences>()
}

export class Producers {
  readonly all: ClusterMap<Long, Producer>

  constructor(clusters: Clusters) {
    this.all = new ClusterMap(clusters)
  }

  /** The response to InitProducerId or EndTxn. */
  takeEpoch(frame: SeenFrame): Producer | undefined {
    const { producerId = -1n, producerEpoch = -1 } = bodyOf<{ producerId: bigint; producerEpoch: number }>(frame)
    if (producerId < 0n || frame.facts.errors.length > 0) return undefined
    return this.#updateProducer(frame, toLong(producerId), producerEpoch, 'ProducerId', 'ProducerEpoch')
  }

  takeSent(frame: SeenFrame, write: Write): Producer {
    const { producerId, epoch, sequence, partition } = write
    const producer = this.#updateProducer(
      frame,
      producerId,
      epoch,
      'Records.batch[0].producerId',
      'Records.batch[0].producerEpoch',
      write,
    )
    let sequences = producer.partitions.get(partition)
    if (!sequences) producer.partitions.set(partition, (sequences = new Sequences()))
    // Behind a proxy each frame appears twice.
    if (frame.session.listener.proxy && sequences.sent.frame >= 0) return producer
    // A new epoch begins at sequence 0 again.
    const hasSameSequence = sequences.sent.value === sequence
    const isRepeated = hasSameSequence && sequences.epoch.value === epoch
    const attempts = isRepeated ? sequences.attempts.value! + 1 : (write.resend?.attempts.length ?? 1)
    sequences.epoch.set(epoch, frame, 'Records.batch[0].producerEpoch', write)
    sequences.sent.set(sequence, frame, 'Records.batch[0].baseSequence', write)
    sequences.attempts.infer(attempts, frame, 'Records.batch[0].baseSequence', write)
    if (hasSameSequence || sequences.outcome.value !== 0)
      sequences.outcome.infer('awaited', frame, 'Records.batch[0].baseSequence', write)
    return producer
  }

  takeResult(frame: SeenFrame, { producerId, partition, sequence }: Write, row: PartitionRow): Producer | undefined {
    const producer = this.all.get(producerId)
    const sequences = producer?.partitions.get(partition)
    sequences?.outcome.set(row.error, frame, 'ErrorCode', row)
    if (row.error !== 0) return producer
    sequences?.acknowledged.infer(sequence === sequences.sent.value ? -1 : sequence, frame, 'ErrorCode', row)
    if (row.offset >= 0) sequences?.offset.set(row.offset, frame, 'BaseOffset', row)
    return producer
  }

  #updateProducer(
    frame: SeenFrame,
    id: Long,
    epoch: number,
    idField: string,
    epochField: string,
    row?: Write,
  ): Producer {
    const producer = this.all.use(id, () => new Producer())
    producer.id.set(id, frame, idField, row)
    producer.transactionalId ??= frame.asked?.facts.groups[0]
    if (epoch <= (producer.epoch.value ?? -1)) return producer
    producer.epoch.set(epoch, frame, epochField, row)
    producer.client.infer(frame.session.client, frame, epochField, row)
    return producer
  }
}
