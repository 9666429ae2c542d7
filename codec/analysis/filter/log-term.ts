/** The term `log:orders-0`: the files of one log, or elsewhere the records of that partition. */
import type { FrameList } from '../../conversation/frame-list.ts'
import { isWholeFile, parsePartitionFolder } from '../../conversation/listed-spec.ts'
import { firstFrameOf } from '../outcome.ts'
import type { FilterTerm } from './filter-terms.ts'
import { batchTerm } from './record-terms.ts'

export const isOfStoredFile = (list: FrameList, frame: number): boolean =>
  list.kind(frame) === 'record-batch' || isWholeFile(list, frame)

/** Segments without their folder have the name of the first. A partition's further folders have names of their own. */
export function logNameOf(list: FrameList, frame: number): string {
  const { names, looseLog, otherFolder } = list.connections[list.connection(frame)]!
  const path = names[0].split('/')
  const folder = parsePartitionFolder(path.at(-2) ?? '')
  return looseLog?.name ?? otherFolder?.name ?? (folder ? `${folder.topic}-${folder.partition}` : path[0]!)
}

export function logTerm(wanted: string): FilterTerm {
  // A list of logs counts the segments that have joined the first.
  const name = wanted.replace(/ and \d+ more$/, '')
  const hasRecords = batchTerm(({ topic, partition }) => topic !== null && `${topic}-${partition ?? ''}` === name)
  return {
    needs: 'bytes',
    matches: (exchange) => {
      const [{ list }, frame] = [exchange, firstFrameOf(exchange)]
      if (!isOfStoredFile(list, frame)) return hasRecords.matches(exchange)
      return logNameOf(list, frame) === name || list.connections[list.connection(frame)]!.folderName === name
    },
  }
}
