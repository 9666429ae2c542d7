/** Finds the logs that start inside a segment, as after DeleteRecords. Only a checkpoint file of the broker says so. */
import { groupBy } from '../../bytes/lists.ts'
import { parseOffsetCheckpoint } from '../../conversation/offset-checkpoint.ts'
import { readAllBytes } from '../read-file.ts'
import type { BrokerFile, LogFolder } from './broker-file.ts'
import { ignoreUnreadable } from '../unreadable-files.ts'
import { START_CHECKPOINT } from './stored-files.ts'

export interface TrimmedLog {
  readonly folder: LogFolder
  readonly startOffset: number
}

/** The logs that have one of these segments below their start, by the checkpoints among `files`. */
export async function findTrimmedLogs(
  segments: readonly BrokerFile[],
  files: readonly BrokerFile[],
): Promise<TrimmedLog[]> {
  const checkpoints = new Map<string, Map<string, number>>()
  for (const { name, folder, open } of files) {
    const chunks = name === START_CHECKPOINT ? open() : undefined
    if (!chunks) continue
    const bytes = await readAllBytes(chunks).catch(ignoreUnreadable)
    checkpoints.set(folder.path, parseOffsetCheckpoint(bytes ?? new Uint8Array(0)))
  }
  // A checkpoint holds for the partitions beside it. One that was copied elsewhere holds for those that have none.
  const directories = new Set(segments.map(({ folder }) => folder.parent))
  const separate = [...checkpoints].flatMap(([path, starts]) => (directories.has(path) ? [] : [starts]))
  return groupBy(segments, ({ folder }) => folder.path).flatMap((log) => {
    const { folder } = log[0]!
    const starts = checkpoints.get(folder.parent) ?? (separate.length === 1 ? separate[0] : undefined)
    const startOffset = starts?.get(folder.partition ?? '') ?? 0
    return log.some(({ baseOffset }) => baseOffset! < startOffset) ? { folder, startOffset } : []
  })
}
