/** Finds the partition's folder that a file is in, however its path was typed: only that folder names topic and partition. */
import { basename, dirname, join, resolve } from 'node:path'
import { decompressedName, isInPartitionFolder, storedKind } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'

/** Undefined for what was deleted, such as a here-document. */
export function findRealPath(name: string, io: Io): string | undefined {
  try {
    return io.realPath?.(name)
  } catch {
    return undefined
  }
}

/** An absolute path through the partition's folder; undefined without such a folder. A link's own name comes first. */
type Locate = (name: string) => string | undefined

/** It looks at each folder once, and also locates a file that has gone since it was listed. */
export function createLocator(io: Io): Locate {
  const folders = new Map<string, string[]>()
  function listPathsOf(folder: string): string[] {
    const real = findRealPath(folder, io) ?? resolve(folder)
    // Only the shell knows the link through which it has entered the working directory.
    const paths = [resolve(io.env.PWD ?? '', folder), resolve(folder), real]
    return paths.filter((path) => path === real || findRealPath(path, io) === real)
  }
  // A renamed copy is often in a folder such as ticket-4711.
  const isOfBroker = (path: string): boolean =>
    storedKind(decompressedName(path)) !== undefined || io.isFile?.(join(dirname(path), 'partition.metadata')) === true
  const isInPartition = (path: string): boolean => isInPartitionFolder(path) && isOfBroker(path)
  return (name) => {
    if (name === '-' || !io.realPath) return undefined
    const folder = dirname(name)
    const paths = folders.getOrInsertComputed(folder, listPathsOf).map((path) => join(path, basename(name)))
    return paths.find(isInPartition) ?? [findRealPath(name, io) ?? ''].find(isInPartition)
  }
}
