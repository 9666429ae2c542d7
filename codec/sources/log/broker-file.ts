/** What a path says about a broker's file and its folder. */
import type { FrameKind } from '../../conversation/frame-list.ts'
import { baseOffsetOfFile, parsePartitionFolder } from '../../conversation/listed-spec.ts'
import { decompressedName } from '../read-file.ts'
import type { SourceInput, StoredInput } from '../source.ts'
import { baseName, ENDING, storedKind } from './stored-files.ts'

/** A running broker fills these with zeros up to `segment.index.bytes`, by default 10 MiB. */
export const isPreallocatedIndex = (path: string): boolean =>
  ['offset-index', 'time-index'].includes(storedKind(path) ?? '')

/** Whole entries of both kinds of index, which have 8 and 12 bytes. */
const ENTRIES_BYTES = 24

/** The start of such an index, with all its entries. They ascend, so only the first can be zero. */
export async function readIndexEntries({ read, size }: StoredInput): Promise<Uint8Array> {
  for (let length = 128 * ENTRIES_BYTES; ; length *= 8) {
    const bytes = await read(0, Math.min(length, size))
    if (length >= size || bytes.subarray(-ENTRIES_BYTES).every((byte) => byte === 0)) return bytes
  }
}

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

const SUFFIX = new RegExp(ENDING)

/** Undefined if brokers store no such file. */
export function toBrokerFile(
  input: Pick<SourceInput, 'name' | 'path'>,
  open: BrokerFile['open'],
): BrokerFile | undefined {
  const path = input.path ?? input.name
  const name = decompressedName(baseName(path))
  const kind = storedKind(name)
  if (!kind) return undefined
  return {
    folder: folderOfFile(path),
    name,
    kind,
    isSegment: baseOffsetOfFile(name) !== undefined,
    baseOffset: /^\d{20}\./.test(name) ? Number.parseInt(name, 10) : undefined,
    suffix: SUFFIX.exec(name)![1] as BrokerFile['suffix'],
    open,
  }
}
