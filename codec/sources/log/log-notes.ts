/** The notes on how a broker's files differ from what a consumer gets. There is one of each kind, however many partitions it concerns. */
import { groupBy, unique } from '../../bytes/lists.ts'
import { formatCount } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { START_CHECKPOINT, type TrimmedLog } from './log-starts.ts'
import { type BrokerFile, folderAndFileName } from './stored-files.ts'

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

function countRepeatedPartitions(files: readonly BrokerFile[]): number {
  const folders = files.flatMap(({ isSegment, folder }) => (isSegment && folder.partition !== undefined ? folder : []))
  const byPartition = groupBy(folders, ({ partition }) => partition)
  return byPartition.filter((all) => all.some(({ path }) => path !== all[0]!.path)).length
}

export function describeLogFiles({ leftOut, kept, lastCopies, trimmed }: LogFileReport): string[] {
  const repeated = countRepeatedPartitions(kept)
  const starts = trimmed.map(({ folder, startOffset }) => `${folder.name} starts at offset ${startOffset}`)
  return [
    leftOut.length > 0 &&
      `Left out what Kafka has retired or not finished: ${listFiles(leftOut)}. To read such a file or folder, open it alone.`,
    lastCopies.length > 0 &&
      `Kafka has retired or not finished ${listFiles(lastCopies)}. These records may be the last copy, so they are read, but they are not the partition's live log.`,
    repeated > 0 &&
      `${formatCount(repeated, 'partition has', 'partitions have')} several folders. Each folder is read as a separate log, so a record is listed and counted once for each.`,
    starts.length > 0 &&
      `By ${START_CHECKPOINT}, ${listSome(starts)}. Records below a log's start are listed, but consumers no longer get them.`,
  ].filter((note) => note !== false)
}
