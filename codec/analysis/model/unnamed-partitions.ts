/**
 * Stands in for the partitions of segments without their folder, of a partition's further folders, and of the batches in a
 * text. Their index is -1.
 */
import type { Connection, LooseLog, OtherFolder } from '../../net/byte-stream.ts'
import { Partition } from './partitions.ts'

export class UnnamedPartitions {
  readonly #partitions = new Map<LooseLog | Connection, Partition>()
  readonly #folders = new Map<OtherFolder, Partition>()

  constructor(private readonly toName: (firstFile: string, segments: number) => string) {}

  of(connection: Connection): Partition {
    const { names, looseLog, otherFolder } = connection
    if (otherFolder && !looseLog) return this.#ofFolder(otherFolder)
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
    const startOf = (log: LooseLog | Connection): number => ('startOffset' in log ? log.startOffset : Infinity)
    // Two, because the latest can be the partition itself.
    const latest = [...this.#partitions].sort(([a], [b]) => startOf(b) - startOf(a)).slice(0, 2)
    const mayContinue = (partition: Partition): boolean =>
      latest.some(([log, other]) => other !== partition && startOf(log) >= partition.scannedOffset)
    return [...this.#folders.values(), ...[...this.#partitions.values()].filter((one) => !mayContinue(one))]
  }

  #ofFolder(folder: OtherFolder): Partition {
    const partition =
      this.#folders.get(folder) ?? new Partition({ id: -1, partitions: new Map(), name: folder.name }, -1)
    this.#folders.set(folder, partition)
    return partition
  }
}
