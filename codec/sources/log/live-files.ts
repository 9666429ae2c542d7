/**
 * Decides which of a broker's files belong to a partition's log: those that Kafka would load. A running broker also has
 * files and folders that it has retired or not finished. The rules are those of Kafka's `LogLoader` and `LogManager`.
 *
 *     orders-0/0.log.deleted   replaced or expired        orders-0.ID-delete/   of a deleted topic or replica
 *     orders-0/0.log.cleaned   still being written        orders-0.ID-future/   still being copied from another disk
 *     orders-0/0.log.swap      replaces what it covers    orders-0.ID-stray/    no longer assigned to this broker
 */
import { groupBy } from '../../bytes/lists.ts'
import { FrameList } from '../../conversation/frame-list.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import type { SourceInput } from '../source.ts'
import { LOG } from './log.ts'
import { describeLogFiles } from './log-notes.ts'
import { findTrimmedLogs } from './log-starts.ts'
import { type BrokerFile, toBrokerFile } from './broker-file.ts'
import { findRepeated, nameRepeated } from './other-folders.ts'
import { ignoreUnreadable } from '../unreadable-files.ts'

interface LiveFileOptions<Input> {
  /** Gets the count of what is left out, and where logs start. */
  readonly list?: FrameList | undefined
  readonly onRemark?: ((text: string) => void) | undefined
  /** The decompressed bytes of an input; undefined if it can be read only once. */
  readonly open?: (input: Input) => SourceInput['chunks'] | undefined
}

/** The inputs to read, in their order. What Kafka would not load is kept only if nothing live of its partition is there. */
export async function selectLiveFiles<Input extends Pick<SourceInput, 'name' | 'path'>>(
  inputs: readonly Input[],
  { list, onRemark, open }: LiveFileOptions<Input>,
): Promise<Input[]> {
  const byInput = inputs.map((input) => toBrokerFile(input, () => open?.(input)))
  const files = byInput.filter((file) => file !== undefined)
  const unloaded = new Set<BrokerFile>()
  for (const inFolder of groupBy(files, ({ folder }) => folder.path))
    for (const file of await findUnloaded(inFolder)) unloaded.add(file)
  const isLive = (file: BrokerFile): boolean => !unloaded.has(file) && !file.folder.isSetAside

  const segments = files.filter((file) => file.isSegment && !unloaded.has(file))
  const liveSegments = segments.filter(isLive)
  const foldersWithLog = new Set(segments.map(({ folder }) => folder.path))
  const livePartitions = new Set(liveSegments.flatMap(({ folder }) => folder.partition ?? []))
  function isLeftOut(file: BrokerFile): boolean {
    if (isLive(file)) return false
    const { partition = '', path } = file.folder
    return livePartitions.has(partition) || (unloaded.has(file) && foldersWithLog.has(path))
  }

  const leftOut = new Set(files.filter(isLeftOut))
  const kept = files.filter((file) => !leftOut.has(file))
  const lastCopies = kept.filter((file) => file.isSegment && !isLive(file))
  const trimmed = await findTrimmedLogs(liveSegments, kept)
  const repeated = findRepeated(kept)
  for (const note of describeLogFiles({ leftOut: [...leftOut], repeated, lastCopies, trimmed })) onRemark?.(note)
  if (list) {
    list.skip('retired-file', leftOut.size)
    list.hasSegments ||= liveSegments.length > 0
    for (const [path, name] of nameRepeated(repeated)) list.folderNames.set(path, name)
    for (const { folder, startOffset } of trimmed) list.logStarts.set(folder.path, startOffset)
  }
  return inputs.filter((_, i) => !leftOut.has(byInput[i]!))
}

/** The files of one folder that Kafka would delete when it starts. */
async function findUnloaded(files: readonly BrokerFile[]): Promise<BrokerFile[]> {
  const withSuffix = (wanted: BrokerFile['suffix']): BrokerFile[] => files.filter(({ suffix }) => suffix === wanted)
  // Files are renamed from .cleaned to .swap, the last one first. So a .swap is complete unless a .cleaned precedes it.
  const firstCleaned = Math.min(...withSuffix('cleaned').map(({ baseOffset = Infinity }) => baseOffset))
  const swaps = withSuffix('swap').filter(({ baseOffset = 0 }) => baseOffset < firstCleaned)
  let [start, end] = [Infinity, -Infinity]
  for (const swap of swaps.filter(({ isSegment }) => isSegment)) {
    start = Math.min(start, swap.baseOffset!)
    end = Math.max(end, await readEndOffset(swap))
  }
  const isReplaced = ({ name, baseOffset = -1 }: BrokerFile): boolean =>
    (baseOffset >= start && baseOffset < end) || swaps.some((swap) => swap.name === `${name}.swap`)
  return files.filter((file) => (file.suffix === undefined ? isReplaced(file) : !swaps.includes(file)))
}

/** The offset after a segment's last whole batch. */
async function readEndOffset({ name, baseOffset, open }: BrokerFile): Promise<number> {
  const chunks = open()
  const batch = new BatchCursor()
  let end = baseOffset!
  const sink = (_: number, bytes: Uint8Array): void => {
    if (batch.open(bytes, 0, bytes.length).next() && !batch.isTruncated) end = batch.lastOffset + 1
  }
  if (chunks) await LOG.read({ name, chunks }, new FrameList(), { sink }).catch(ignoreUnreadable)
  return end
}
