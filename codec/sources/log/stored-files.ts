/** Recognises the files in a broker's log directory by name: their content, and their order within a partition. */
import { compareNames } from '../../bytes/lists.ts'
import type { FrameKind } from '../../conversation/frame-list.ts'
import { KIND_FORMATS, topicOfFile } from '../../conversation/listed-spec.ts'
import type { Format } from '../../frame/frame-spec.ts'

export const START_CHECKPOINT = 'log-start-offset-checkpoint'

/** What follows the name while a file is replaced or deleted. */
export const ENDING = '(?:\\.(deleted|cleaned|swap))?$'

/** By the end of the name, in the order in which the files of a segment are listed. */
const KINDS: readonly (readonly [RegExp, FrameKind])[] = (
  [
    ['\\d{20}-\\d{10}\\.checkpoint', 'record-batch'],
    ['bootstrap\\.checkpoint', 'record-batch'],
    ['\\d{20}\\.log', 'record-batch'],
    ['\\d{20}\\.index', 'offset-index'],
    ['\\d{20}\\.timeindex', 'time-index'],
    ['\\d{20}\\.txnindex', 'transaction-index'],
    ['\\d{20}\\.snapshot', 'producer-snapshot'],
    ['(?:[a-z-]+-checkpoint|partition\\.metadata|quorum-state|meta\\.properties)', 'text-file'],
  ] as const
).map(([name, kind]) => [new RegExp(`^${name}${ENDING}`), kind])

/** The folder and the name of a file, which can be a path of any system. */
export const folderAndFileName = (path: string): string => path.split(/[/\\]/).filter(Boolean).slice(-2).join('/')

export const baseName = (path: string): string =>
  path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1)

function rankOf(path: string): number {
  const name = baseName(path)
  return KINDS.findIndex(([pattern]) => pattern.test(name))
}

/** What is in a file with this name or path; undefined if brokers store no such file. */
export const storedKind = (path: string): FrameKind | undefined => KINDS[rankOf(path)]?.[1]

/** The format of an index or a producer snapshot with this name. Segments and text files show theirs by their bytes. */
export function formatOfStoredFile(path: string): Format | undefined {
  const kind = storedKind(path)
  return !kind || kind === 'message' || kind === 'record-batch' || kind === 'text-file' ? undefined : KIND_FORMATS[kind]
}

export const isInPartitionFolder = (path: string): boolean => topicOfFile(folderAndFileName(path)) !== undefined

/** The topic of a segment, from the name of its folder. */
export const topicOfSegment = (path: string): string | undefined =>
  storedKind(path) === 'record-batch' ? topicOfFile(folderAndFileName(path)) : undefined

/**
 * The files that a broker stores, of all these paths: by folder, then the segments by offset, each followed by its indexes.
 * Text files come last.
 */
export function inStoredOrder(paths: readonly string[]): string[] {
  return paths
    .map((path) => {
      const name = baseName(path)
      return { path, folder: path.slice(0, -name.length), rank: rankOf(path), offset: /^\d{20}/.exec(name)?.[0] ?? '~' }
    })
    .filter(({ rank }) => rank >= 0)
    .sort(
      (a, b) =>
        compareNames(a.folder, b.folder) ||
        (a.offset < b.offset ? -1 : a.offset > b.offset ? 1 : a.rank - b.rank) ||
        compareNames(a.path, b.path),
    )
    .map(({ path }) => path)
}
