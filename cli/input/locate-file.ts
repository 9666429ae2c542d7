/** Finds the partition's folder that a file is in, however its path was typed: only that folder names topic and partition. */
import { basename, dirname, join, resolve } from 'node:path'
import { decompressedName, isInPartitionFolder, storedKind } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'

/** An absolute path through the partition's folder; undefined without such a folder. A link's own name comes first. */
export function locateInPartition(name: string, { isFile, realPath, env }: Io): string | undefined {
  if (name === '-' || !realPath || isFile?.(name) !== true) return undefined
  try {
    const real = realPath(name)
    const links = resolve(name) === real ? [] : [resolve(name), join(realPath(dirname(name)), basename(name))]
    // Only the shell knows the link through which it has entered the working directory.
    const paths = [resolve(env.PWD ?? '', name), ...links, real]
    // A renamed copy is often in a folder such as ticket-4711.
    const isOfBroker = (path: string): boolean =>
      storedKind(decompressedName(path)) !== undefined || isFile(join(dirname(path), 'partition.metadata'))
    return paths.find(
      (path) =>
        isInPartitionFolder(path) && isOfBroker(path) && isFile(path) && (path === real || realPath(path) === real),
    )
  } catch {
    // An open file that was deleted, such as a here-document, has no path.
    return undefined
  }
}
