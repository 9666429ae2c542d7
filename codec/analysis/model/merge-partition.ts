/** Joins what the model knows of two partitions that have turned out to be the same. */
import type { ValueHistory } from './observed.ts'
import type { Partition } from './partitions.ts'

const OFFSETS = ['logStartOffset', 'logEndOffset', 'highWatermark', 'lastStableOffset'] as const

/** In a capture that begins mid-stream, fetches name a partition by its topic id, and commits by its name. */
export function mergePartition(partition: Partition, named: Partition, history: ValueHistory | undefined): void {
  for (const key of ['leader', ...OFFSETS] as const) partition[key].absorb(named[key], history)
  named.mergedInto = partition
  partition.alias = named
  if (named.batches) partition.batches?.absorb(named.batches)
  partition.batches ??= named.batches
  partition.produced += named.produced
  partition.fetched += named.fetched
  partition.writeCount += named.writeCount
  partition.stored += named.stored
  partition.firstWrite ??= named.firstWrite
  partition.lastWrite = Math.max(partition.lastWrite, named.lastWrite)
  partition.acknowledged ??= named.acknowledged
  for (const [group, progress] of named.groups ?? [])
    if (!partition.groups?.has(group)) (partition.groups ??= new Map()).set(group, progress)
  for (const [client, readers] of named.readers ?? []) {
    const own = partition.readers?.get(client)?.at(-1)
    if (own) own.progress = readers.at(-1)!.progress
    else (partition.readers ??= new Map()).set(client, readers)
    for (const reader of readers) reader.partition = partition
  }
}
