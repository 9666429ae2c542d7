/** The bytes of the files that a command was given. Unlike their frames, they need no reader of captures. */
import { UnreadableFile } from '../../codec/index.ts'
import { FileError } from '../process/command.ts'
import type { Io } from '../process/io.ts'

/** Each chunk can overwrite the last. A folder's file throws UnreadableFile. */
export async function* readListed(
  { name, folder }: { readonly name: string; readonly folder?: string | undefined },
  io: Io,
): AsyncGenerator<Uint8Array> {
  try {
    yield* io.chunks(name, true)
  } catch (error) {
    throw folder !== undefined && error instanceof FileError ? new UnreadableFile(name, error.reason) : error
  }
}

/** Whether all inputs are files or folders, and not pipes. */
export async function canReadTwice(names: readonly string[], io: Io): Promise<boolean> {
  for (const name of names) if (name === '-' || (io.isFile?.(name) !== true && !(await io.filesIn(name)))) return false
  return names.length > 0
}
