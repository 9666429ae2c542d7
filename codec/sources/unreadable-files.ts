/**
 * A running broker renames and deletes its files. So a folder's file that cannot be read is skipped, named and counted,
 * and the rest is read. Only the reads of such a file throw UnreadableFile: any other error still ends the run.
 */
import { unique } from '../bytes/lists.ts'
import { visibleText } from '../bytes/visible-text.ts'
import type { FrameList } from '../conversation/frame-list.ts'
import { baseOffsetOfFile } from '../conversation/listed-spec.ts'
import { folderOfFile } from './log/broker-file.ts'
import { lostOffsetsOf } from './log/log.ts'
import { listSome } from './log/log-notes.ts'
import { baseName, storedKind } from './log/stored-files.ts'
import type { SourceInput, StoredInput } from './source.ts'

/** A system's message can have the path in it, and so differ for each file. */
const MAX_REASONS = 2

/** Its message is the reason. */
export class UnreadableFile extends Error {
  constructor(
    readonly file: string,
    reason: string,
  ) {
    super(reason)
  }
}

/** Several files with a broker's among them come from its folder, however they were chosen. */
export const areOfBroker = (files: readonly { readonly name: string }[]): boolean =>
  files.length > 1 && files.some(({ name }) => storedKind(name))

/** The same input, whose reads throw UnreadableFile. After one has failed, it is not tried again. */
export function makeSkippable(input: StoredInput, reason?: string): StoredInput {
  let failure: UnreadableFile | undefined
  const fail = (error: unknown): UnreadableFile =>
    (failure ??= new UnreadableFile(input.name, reason ?? (error instanceof Error ? error.message : String(error))))
  return {
    name: input.name,
    get size() {
      return input.size
    },
    async read(start, end) {
      if (failure) throw failure
      try {
        return await input.read(start, end)
      } catch (error) {
        throw fail(error)
      }
    },
    async *chunks() {
      if (failure) throw failure
      try {
        yield* input.chunks()
      } catch (error) {
        throw fail(error)
      }
    },
  }
}

/** For the `catch` of a look into a file before its turn. The file is counted when its turn comes. */
export function ignoreUnreadable(error: unknown): undefined {
  if (!(error instanceof UnreadableFile)) throw error
}

/** Counts each file once. Throws any other error. */
export function countUnreadable(list: FrameList, error: unknown): void {
  if (!(error instanceof UnreadableFile)) throw error
  if (!list.unreadableFiles.has(error)) list.skip('unreadable-file')
  list.unreadableFiles.add(error)
}

/** Runs `read`, and notes in `list` what is missing if the file is unreadable. A second pass fills another list, `target`. */
export async function readOrSkip(
  list: FrameList,
  { name, path = name }: Pick<SourceInput, 'name' | 'path'>,
  read: () => Promise<unknown>,
  target = list,
): Promise<void> {
  const connection = target.connections.length
  try {
    await read()
  } catch (error) {
    countUnreadable(list, error)
    list.mayLackCapture ||= storedKind(path) === undefined
    const baseOffset = baseOffsetOfFile(baseName(path))
    if (baseOffset !== undefined)
      lostOffsetsOf(list, folderOfFile(path)).push(target.connections[connection]?.endOffset ?? baseOffset)
  }
}

type Failures = Iterable<Pick<UnreadableFile, 'file' | 'message'>>

/** Segments come first, because only they have records. */
export function nameUnreadable(failures: Failures): string {
  const files = [...failures].map(({ file }) => file)
  return listSome([...files.filter((file) => storedKind(file) === 'record-batch'), ...files])
}

/** One note, or none. */
export function describeUnreadable(failures: Failures): string[] {
  const all = [...failures]
  if (all.length === 0) return []
  const reasons = unique(all.map(({ message }) => message.replace(/\.$/, ''))).slice(0, MAX_REASONS)
  return [`Could not read ${nameUnreadable(all)}: ${visibleText(reasons.join('; '))}.`]
}
