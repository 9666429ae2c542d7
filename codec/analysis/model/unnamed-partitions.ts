/** Stands in for the partitions of segments without their folder, and of the batches in a text. Their index is -1. */
import type { Connection, LooseLog } from '../../net/byte-stream.ts'
import { Partition } from './partitions.ts'

export class UnnamedPartitions {
  readonly #partitions = new Map<LooseLog | Connection, Partition>()

  constructor(private readonly toName: (firstFile: string, segments: number) => string) {}

  of(connection: Connection): Partition {
    const { names, looseLog } = connection
    const known = this.#partitions.get(looseLog ?? connection)
    if (known) return known
    const { toName } = this
    const topic = {
      id: -1,
      partitions: new Map(),
      // More segments can join later.
      get name() {
        return toName(looseLog?.name ?? names[0], looseLog?.segments ?? 1)
      },
    }
    const partition = new Partition(topic, -1)
    this.#partitions.set(looseLog ?? connection, partition)
    return partition
  }

  /** All but those that another one might continue after a gap. */
  listLast(): Partition[] {
    const logs = [...this.#partitions]
    const startOf = (log: LooseLog | Connection): number => ('startOffset' in log ? log.startOffset : Infinity)
    const mayContinue = (partition: Partition): boolean =>
      logs.some(([log, other]) => other !== partition && startOf(log) >= partition.scannedOffset)
    return [...this.#partitions.values()].filter((partition) => !mayContinue(partition))
  }
}
