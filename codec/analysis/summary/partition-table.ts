/** The last values that the model has seen of each partition, and of its consumers. */
import { FIRST_CLUSTER } from '../facts/clusters.ts'
import type { ClusterModel } from '../model/model.ts'
import { logEndOf, NO_LEADER, type Partition } from '../model/partitions.ts'
import type { GroupProgress, Reader } from '../model/readers.ts'

/** docs/json-output.md describes these. Programs depend on the names. */
export interface ConsumerFigures {
  /** Null for a group whose commit was seen without a consumer. */
  readonly client: string | null
  readonly group: string | null
  readonly position: number | null
  readonly committed: number | null
  readonly lag: number | null
}

/** An offset above 2^53 is null, and so is a lag that depends on one. */
export interface PartitionFigures {
  /** The cluster id, only if the input has several. */
  readonly cluster?: string
  readonly topic: string
  readonly partition: number
  readonly leader: number | null
  readonly records: number
  readonly produced: number
  readonly fetched: number
  readonly share: number | null
  readonly highWatermark: number | null
  /** By all evidence, also Produce responses. */
  readonly logEndOffset: number | null
  readonly lastStableOffset: number | null
  readonly consumers: readonly ConsumerFigures[]
}

const recordsOf = ({ produced, fetched }: Partition): number => produced + fetched

const exactOrNull = (offset: number | undefined): number | null => (Number.isSafeInteger(offset) ? offset! : null)

function findHighestEnd(partition: Partition): number | null {
  const end = Math.max(logEndOf(partition)?.value ?? -1, partition.endInOtherFolders)
  return end < 0 ? null : exactOrNull(end)
}

/** By topic name, then by index. By default of all topics. */
export function listPartitions(model: ClusterModel, topics?: ReadonlySet<string>): PartitionFigures[] {
  const owners = findOwners(model)
  return model.partitions.topics
    .filter(({ name }) => topics?.has(name) ?? true)
    .map((topic) => ({ ...topic, key: model.partitions.clusterOf(topic) ?? FIRST_CLUSTER }))
    .sort((a, b) => ((a.name === b.name ? a.key < b.key : a.name < b.name) ? -1 : 1))
    .flatMap(({ name, key, partitions: byIndex }) => {
      const cluster = model.clusters.idOf(key)
      const all = [...byIndex.values()].sort((a, b) => a.index - b.index)
      const total = all.reduce((sum, one) => sum + recordsOf(one), 0)
      return all.map((one) => ({
        ...(cluster !== undefined && { cluster }),
        topic: name,
        partition: one.index,
        leader: one.leader.value === NO_LEADER ? null : (one.leader.value ?? null),
        records: recordsOf(one),
        produced: one.produced,
        fetched: one.fetched,
        share: total === 0 ? null : Math.round((1e4 * recordsOf(one)) / total) / 1e4,
        highWatermark: exactOrNull(one.highWatermark.value),
        logEndOffset: findHighestEnd(one),
        lastStableOffset: exactOrNull(one.lastStableOffset.value),
        consumers: listConsumers(one, owners.get(one)),
      }))
    })
}

/** By partition and group: the client that it is assigned to now. */
function findOwners({ groups, partitions }: ClusterModel): Map<Partition | undefined, Map<string | undefined, string>> {
  const owners = new Map<Partition | undefined, Map<string | undefined, string>>()
  for (const { name, current, protocol } of groups.all.values())
    for (const { period, client, session } of protocol === 'share' ? [] : current.values())
      for (const { topic, partitions: indices } of period?.topics ?? [])
        for (const partition of indices.map((index) =>
          partitions.named(topic, index, partitions.clusters.find(session?.connection)),
        ))
          owners.set(partition, (owners.get(partition) ?? new Map<string, string>()).set(name, client))
  return owners
}

/** A group has one row, with the partition's owner, or else the member that has fetched or committed last. */
function listConsumers(
  partition: Partition,
  owners: ReadonlyMap<string | undefined, string> | undefined,
): ConsumerFigures[] {
  const latest = new Map<GroupProgress, Reader | undefined>()
  for (const progress of partition.groups?.values() ?? [])
    if ((progress.committed.value ?? -1) >= 0) latest.set(progress, progress.committer)
  for (const readers of partition.readers?.values() ?? [])
    for (const reader of readers)
      if (reader.lastFetch > (latest.get(reader.progress)?.lastFetch ?? -1)) latest.set(reader.progress, reader)
  const end = logEndOf(partition)?.value
  return [...latest].map(
    ([
      {
        group,
        committed: { value: committed = -1 },
      },
      reader,
    ]) => {
      const client = owners?.get(group) ?? reader?.client.name ?? null
      const position = client === reader?.client.name ? reader.position.value : undefined
      // A commit beyond the position shows fetches that the capture lacks.
      const from = Math.max(position ?? -1, committed)
      return {
        client,
        group: group ?? null,
        position: exactOrNull(position),
        committed: committed < 0 ? null : exactOrNull(committed),
        lag: from < 0 || exactOrNull(end) === null || exactOrNull(from) === null ? null : Math.max(0, end! - from),
      }
    },
  )
}
