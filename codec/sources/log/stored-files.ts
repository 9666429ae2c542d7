/** Recognises the files in a broker's log directory by name: their content, and their order within a partition. */
import { compareNames } from '../../bytes/lists.ts'
import type { FrameKind } from '../../conversation/frame-list.ts'
import { baseOffsetOfFile, KIND_FORMATS, parsePartitionFolder, topicOfFile } from '../../conversation/listed-spec.ts'
import type { Format } from '../../frame/frame-spec.ts'
import { decompressedName } from '../read-file.ts'
import type { SourceInput } from '../source.ts'

/** What follows the name while a file is replaced or deleted. */
const ENDING = '(?:\\.(deleted|cleaned|swap))?$'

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

const baseName = (path: string): string => path.split(/[/\\]/).at(-1)!

const rankOf = (path: string): number => KINDS.findIndex(([name]) => name.test(baseName(path)))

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

/** A running broker fills these with zeros up to `segment.index.bytes`, by default 10 MiB. */
export const isPreallocatedIndex = (path: string): boolean =>
  ['offset-index', 'time-index'].includes(storedKind(path) ?? '')

/** The folder of a broker's file. Paths have forward slashes. */
export interface LogFolder {
  readonly path: string
  readonly parent: string
  readonly name: string
  /** `orders-0`, if it is a partition's folder. */
  readonly partition: string | undefined
  /** Whether its name ends in `-delete`, `-future` or `-stray`. */
  readonly isSetAside: boolean
}

export function folderOfFile(path: string): LogFolder {
  const parts = path
    .split(/[/\\]+/)
    .filter((part) => part !== '.')
    .slice(0, -1)
  const name = parts.at(-1) ?? ''
  const named = parsePartitionFolder(name)
  return {
    path: parts.join('/'),
    parent: parts.slice(0, -1).join('/'),
    name,
    partition: named && `${named.topic}-${named.partition}`,
    isSetAside: named?.isSetAside === true,
  }
}

/** What its path says about a file of a broker. */
export interface BrokerFile {
  readonly folder: LogFolder
  readonly name: string
  readonly kind: FrameKind
  readonly isSegment: boolean
  /** The number that names a segment, its indexes and a producer snapshot. */
  readonly baseOffset: number | undefined
  readonly suffix: 'deleted' | 'cleaned' | 'swap' | undefined
  /** Gives undefined if the file can be read only once. */
  readonly open: () => SourceInput['chunks'] | undefined
}

/** Undefined if brokers store no such file. */
export function toBrokerFile(
  input: Pick<SourceInput, 'name' | 'path'>,
  open: BrokerFile['open'],
): BrokerFile | undefined {
  const path = input.path ?? input.name
  const name = decompressedName(baseName(path))
  const [pattern, kind] = KINDS[rankOf(name)] ?? []
  if (!pattern || !kind) return undefined
  return {
    folder: folderOfFile(path),
    name,
    kind,
    isSegment: baseOffsetOfFile(name) !== undefined,
    baseOffset: /^\d{20}\./.test(name) ? Number.parseInt(name, 10) : undefined,
    suffix: pattern.exec(name)![1] as BrokerFile['suffix'],
    open,
  }
}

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
