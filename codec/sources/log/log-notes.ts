/** The notes on how a broker's files differ from what a consumer gets. There is one of each kind, however many partitions it concerns. */
import { unique } from '../../bytes/lists.ts'
import { formatCount } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { BrokerFile, LogFolder } from './broker-file.ts'
import type { TrimmedLog } from './log-starts.ts'
import { nameRepeated } from './other-folders.ts'
import { folderAndFileName, START_CHECKPOINT } from './stored-files.ts'

interface LogFileReport {
  readonly leftOut: readonly BrokerFile[]
  /** The folders of each partition that has several. */
  readonly repeated: readonly LogFolder[][]
  /** Segments that are read although Kafka would not load them. */
  readonly lastCopies: readonly BrokerFile[]
  readonly trimmed: readonly TrimmedLog[]
}

const MAX_NAMED = 5

export function listSome(items: readonly string[]): string {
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

export function describeLogFiles({ leftOut, repeated, lastCopies, trimmed }: LogFileReport): string[] {
  const names = nameRepeated(repeated)
  const nameOf = ({ path, name }: LogFolder): string => names.get(path) ?? name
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
