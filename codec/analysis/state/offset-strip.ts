/** A partition after a step: its leader and offsets, its log as cells, and where its followers and consumers are. */
import type { ClusterModel } from '../model/model.ts'
import type { Partition } from '../model/partitions.ts'
import { LogRuns } from './log-runs.ts'
import { type Known, newerOf, type StateValue, StateStep } from './step.ts'
import { layOutCells, type OffsetRange, type StripCell } from './strip-cells.ts'

/** A log segment without its folder has the file's name and partition -1. */
export interface PartitionRef {
  readonly topic: string
  readonly partition: number
  /** The cluster id, only if the conversation has several. */
  readonly cluster?: string | undefined
}

export interface PartitionView extends PartitionRef {
  readonly name: string
  /** The leader's node id; -1 if the partition has no leader. */
  readonly leader: Known<number>
  readonly highWatermark: Known<number>
}

export interface FollowerView {
  readonly node: number
  readonly logEndOffset: StateValue<number>
  /** The high watermark in the leader's latest response to this follower. */
  readonly highWatermark: Known<number>
  /** The model keeps one log for each partition, so only a caller that has an earlier strip sets it. */
  readonly formerLog?: FormerLog
}

/** The log of a former leader, in the columns of the strip's cells. */
export interface FormerLog {
  readonly cells: readonly StripCell[]
  /** The first offset that the new leader had not copied. */
  readonly divergesAt: number
}

export interface ConsumerView {
  /** Undefined for a group whose commit was seen without a consumer. */
  readonly client: string | undefined
  readonly group: string | undefined
  readonly isReadCommitted: boolean
  readonly position: Known<number>
  readonly committed: Known<number>
}

export interface OffsetStrip extends PartitionView {
  readonly isInFiles: boolean
  readonly leaderEpoch: Known<number>
  readonly isr: Known<readonly number[]>
  readonly logStartOffset: Known<number>
  readonly logEndOffset: Known<number>
  readonly lastStableOffset: Known<number>
  readonly followers: readonly FollowerView[]
  readonly consumers: readonly ConsumerView[]
  readonly omittedConsumers: number
  readonly cells: readonly StripCell[]
  /** Set if the cells show the inside of an opened fold. */
  readonly range: OffsetRange | undefined
}

export interface StripOptions {
  readonly maxCells?: number
  readonly range?: OffsetRange | undefined
}

const DEFAULT_CELLS = 8
const MAX_CONSUMERS = 6

export function findPartition(model: ClusterModel, { topic, partition, cluster }: PartitionRef): Partition | undefined {
  const { partitions } = model
  if (partition >= 0) return partitions.named(topic, partition, cluster && partitions.clusters.keyOf(cluster))
  return [...(model.states?.logs.inFiles ?? [])].find(({ name }) => name === topic)
}

/** The partitions that have log segments, by name. */
export const listLogs = (model: ClusterModel): (PartitionRef & { readonly name: string })[] =>
  [...(model.states?.logs.inFiles ?? [])]
    .map(({ topic, index, name }) => ({ topic: topic.name, partition: index, name }))
    .sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1))

/** A partition's strip at the end of the conversation. */
export function finalStrip(model: ClusterModel, ref: PartitionRef, options?: StripOptions): OffsetStrip | undefined {
  const partition = findPartition(model, ref)
  return partition && describeStrip(model, new StateStep(model.list, []), partition, options)
}

export const describePartition = (
  { states, partitions }: ClusterModel,
  step: StateStep,
  partition: Partition,
): PartitionView => ({
  topic: partition.topic.name,
  partition: partition.index,
  cluster: partitions.clusters.idOf(partitions.clusterOf(partition.topic)),
  name: partition.name,
  leader: step.read(newerOf(partition.leader, states?.replicated.partitions.get(partition)?.leader)),
  highWatermark: step.read(partition.highWatermark) ?? step.read(states?.logs.checkpointOf(partition)),
})

export function describeStrip(
  model: ClusterModel,
  step: StateStep,
  partition: Partition,
  { maxCells = DEFAULT_CELLS, range }: StripOptions = {},
): OffsetStrip {
  const view = describePartition(model, step, partition)
  const logStartOffset = step.read(partition.logStartOffset)
  const logEndOffset = step.read(partition.logEndOffset)
  const lastStableOffset = step.read(partition.lastStableOffset)
  const followers = [...(partition.followers ?? [])].flatMap(([node, end]) => {
    const known = node === view.leader?.value ? undefined : step.read(end)
    return known ? { node, logEndOffset: known, highWatermark: step.read(partition.followerWatermarks?.get(node)) } : []
  })
  const all = listConsumers(step, partition)
  const consumers = all.slice(0, MAX_CONSUMERS)
  const ends = valuesOf([
    logEndOffset,
    view.highWatermark,
    lastStableOffset,
    ...followers.map((one) => one.logEndOffset),
  ])
  const positions = valuesOf(consumers.map(({ position, committed }) => position ?? committed))
  const known = [...valuesOf([logStartOffset]), ...ends, ...positions]
  const runs = new LogRuns(model, partition, step.last, {
    first: known.length === 0 ? undefined : Math.min(...known),
    // A consumer can request an offset that does not exist, so positions do not extend the log.
    end: ends.length === 0 ? undefined : Math.max(...ends),
  })
  return {
    ...view,
    isInFiles: model.states?.logs.inFiles.has(partition) === true,
    leaderEpoch: readEpoch(step, partition, view),
    isr: step.read(newerOf(partition.isr, model.states?.replicated.partitions.get(partition)?.isr)),
    logStartOffset,
    logEndOffset,
    lastStableOffset,
    followers: followers.sort((a, b) => a.node - b.node),
    consumers,
    omittedConsumers: all.length - consumers.length,
    cells: layOutCells(runs, step, { maxCells, range, marks: [...valuesOf([lastStableOffset]), ...positions] }),
    range,
  }
}

const valuesOf = (all: readonly Known<number>[]): number[] =>
  all.flatMap((one) => (one && one.value >= 0 ? one.value : []))

/** An epoch that was last seen with another leader is out of date. */
function readEpoch(step: StateStep, partition: Partition, { leader }: PartitionView): Known<number> {
  const epoch = step.read(partition.leaderEpochs)
  return epoch && partition.leader.at(epoch.frame)?.value === leader?.value ? epoch : undefined
}

/** A group has one row, with the member that has moved last. The newest come first. */
function listConsumers(step: StateStep, partition: Partition): ConsumerView[] {
  const views = new Map<unknown, ConsumerView>()
  const committedOf = (group: string | undefined): Known<number> => {
    const committed = group === undefined ? undefined : step.read(partition.groups?.get(group)?.committed)
    return committed && committed.value >= 0 ? committed : undefined
  }
  for (const group of partition.groups?.keys() ?? []) {
    const committed = committedOf(group)
    if (committed)
      views.set(group, { client: undefined, group, isReadCommitted: false, position: undefined, committed })
  }
  for (const readers of partition.readers?.values() ?? [])
    for (const reader of readers) {
      const { client, progress, isReadCommitted } = reader
      const { group } = progress
      const position = step.read(reader.position)
      if (position && position.frame > (views.get(group ?? reader)?.position?.frame ?? -1))
        views.set(group ?? reader, {
          client: client.name,
          group,
          isReadCommitted,
          position,
          committed: committedOf(group),
        })
    }
  const latest = ({ position, committed }: ConsumerView): number =>
    Math.max(position?.frame ?? -1, committed?.frame ?? -1)
  return [...views.values()].sort((a, b) => latest(b) - latest(a))
}
