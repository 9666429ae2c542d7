/** Keeps the folders of one partition apart, such as its replicas. The first stands for the partition; each other is a log of its own. */
import { groupBy } from '../../bytes/lists.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { OtherFolder } from '../../net/byte-stream.ts'
import type { BrokerFile, LogFolder } from './broker-file.ts'

interface PartitionFolders {
  readonly first: LogFolder
  /** By path. */
  readonly others: Map<string, OtherFolder>
}

const foldersOfLists = new WeakMap<FrameList, Map<string, PartitionFolders>>()

/** Undefined for a partition's first folder with batches, and for a folder that names none. */
export function findOtherFolder(list: FrameList, folder: LogFolder, hasBatches: boolean): OtherFolder | undefined {
  const { partition, path } = folder
  if (partition === undefined) return undefined
  const partitions = foldersOfLists.get(list) ?? new Map<string, PartitionFolders>()
  if (!hasBatches && !partitions.has(partition)) return undefined
  const known = partitions.get(partition) ?? { first: folder, others: new Map<string, OtherFolder>() }
  foldersOfLists.set(list, partitions.set(partition, known))
  if (path === known.first.path) return undefined
  if (!known.others.has(path)) known.others.set(path, { name: nameUniquely(folder, known) })
  return known.others.get(path)
}

/** The folders of each partition that has several, in the order in which they are read. */
export function findRepeated(files: readonly BrokerFile[]): LogFolder[][] {
  const named = files.flatMap(({ isSegment, folder }) => (isSegment && folder.partition !== undefined ? folder : []))
  const folders = groupBy(named, ({ path }) => path).map(([folder]) => folder!)
  return groupBy(folders, ({ partition }) => partition).filter(({ length }) => length > 1)
}

/** By path: the name of each of these folders, also of a partition's first. */
export const nameRepeated = (repeated: readonly LogFolder[][]): Map<string, string> =>
  new Map(
    repeated.flatMap((folders) =>
      folders.map((one, i) => [one.path, nameFolderBeside(one, folders[i === 0 ? 1 : 0]!)]),
    ),
  )

/** `orders-0 in broker-2`: with the part of its path that differs from the other folder's. */
function nameFolderBeside({ name, parent, partition }: LogFolder, other: LogFolder): string {
  const otherParts = other.parent.split('/')
  const differing = parent.split('/').filter((part, i) => part !== otherParts[i])
  return name !== partition || parent === other.parent ? name : `${name} in ${differing.join('/') || '.'}`
}

function nameUniquely(folder: LogFolder, { first, others }: PartitionFolders): string {
  const wanted = nameFolderBeside(folder, first)
  const isTaken = wanted === folder.partition || [...others.values()].some((other) => other.name === wanted)
  return isTaken ? `${wanted} (${others.size + 2})` : wanted
}
