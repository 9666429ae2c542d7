/** The notes on how a broker's files differ from what a consumer gets. There is one of each kind, however many partitions it concerns. */
import { groupBy, unique } from '../../bytes/lists.ts'
import { formatCount } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { BrokerFile, LogFolder } from './broker-file.ts'
import { START_CHECKPOINT, type TrimmedLog } from './log-starts.ts'
import { nameFolderBeside } from './other-folders.ts'
import { folderAndFileName } from './stored-files.ts'

interface LogFileReport {
  readonly leftOut: readonly BrokerFile[]
  readonly kept: readonly BrokerFile[]
  /** Segments that are read although Kafka would not load them. */
  readonly lastCopies: readonly BrokerFile[]
  readonly trimmed: readonly TrimmedLog[]
}

const MAX_NAMED = 5

function listSome(items: readonly string[]): string {
  const named = unique(items)
  const more = named.splice(MAX_NAMED).length
  return visibleText(named.join(', ')) + (more > 0 ? ` and ${more} more` : '')
}

/** A folder that was set aside stands for its files, and segments for their indexes. */
function listFiles(files: readonly BrokerFile[]): string {
  const main = files.filter(({ kind }) => kind === 'record-batch')
  const nameOf = ({ folder, name }: BrokerFile): string =>
    folder.isSetAside ? folder.name : folderAndFileName(`${folder.name}/${name}`)
  return listSome((main.length > 0 ? main : files).map(nameOf))
}

/** The folders of each partition that has several, in the order in which they are read. */
function findRepeated(files: readonly BrokerFile[]): LogFolder[][] {
  const named = files.flatMap(({ isSegment, folder }) => (isSegment && folder.partition !== undefined ? folder : []))
  const folders = groupBy(named, ({ path }) => path).map(([folder]) => folder!)
  return groupBy(folders, ({ partition }) => partition).filter(({ length }) => length > 1)
}

export function describeLogFiles({ leftOut, kept, lastCopies, trimmed }: LogFileReport): string[] {
  const repeated = findRepeated(kept)
  const byPartition = new Map(repeated.map((folders) => [folders[0]!.partition, folders]))
  function nameOf(folder: LogFolder): string {
    const other = byPartition.get(folder.partition)?.find(({ path }) => path !== folder.path)
    return other ? nameFolderBeside(folder, other) : folder.name
  }
  const starts = trimmed.map(({ folder, startOffset }) => `${nameOf(folder)} starts at offset ${startOffset}`)
  const isReplacedBySwap = leftOut.some(({ suffix, folder }) => suffix === undefined && !folder.isSetAside)
  return [
    leftOut.length > 0 &&
      `Left out as ${isReplacedBySwap ? 'retired, unfinished or replaced by a .swap' : 'retired or unfinished'}, with any indexes: ${listFiles(leftOut)}. To read such a file or folder, open it alone.`,
    lastCopies.length > 0 &&
      `Not part of a live log, but read because it may be the last copy: ${listFiles(lastCopies)}.`,
    repeated.length > 0 &&
      `${formatCount(repeated.length, 'partition has', 'partitions have')} several folders: ${listSome(repeated.flat().map(nameOf))}. They are read in this order as separate logs, and totals count all of them.`,
    starts.length > 0 &&
      `By ${START_CHECKPOINT}, ${listSome(starts)}. Records below a log's start are listed, but consumers no longer get them.`,
  ].filter((note) => note !== false)
}
