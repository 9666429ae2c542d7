/** Reads the files that a broker stores: segments and snapshots batch by batch, each other file as one frame. */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import { hasRightChecksum } from '../../records/walk-records.ts'
import { readFileRecords } from '../file-records.ts'
import type { FileSource, SourceInput } from '../source.ts'
import { folderOfFile, type LogFolder } from './broker-file.ts'
import { beginsWithBatch, entrySize, mayBegin } from './entry.ts'
import { LogReader } from './log-reader.ts'
import { findOtherFolder } from './other-folders.ts'
import { folderAndFileName, storedKind } from './stored-files.ts'

/** How far to search for a batch when detecting a log. */
const MAX_SEARCHED_BYTES = 1 << 20

/** Neighbouring batches are read together: in a browser, each read takes a fraction of a millisecond. */
const MAX_REREAD_BYTES = 1 << 22

const reread: FileSource['reread'] = async ({ files: [file] }, list, frames, sink) => {
  const endOf = (frame: number): number => list.place(frame) + list.size(frame)
  let start = 0
  let bytes: Uint8Array = new Uint8Array(0)
  for (const frame of frames) {
    if (endOf(frame) > start + bytes.length) {
      start = list.place(frame)
      bytes = await file!.input.read(
        start,
        Math.max(endOf(frame), Math.min(start + MAX_REREAD_BYTES, endOf(frames.at(-1)!))),
      )
    }
    sink(frame, bytes.slice(list.place(frame) - start, endOf(frame) - start), [])
  }
}

function connectFile(list: FrameList, { name, path = name }: SourceInput, hasBatches: boolean): Connection {
  const connection = list.connect([folderAndFileName(path), ''])
  const folder = folderOfFile(path)
  connection.otherFolder = findOtherFolder(list, folder, hasBatches)
  connection.logStart = list.logStarts.get(folder.path)
  connection.folderName = list.folderNames.get(folder.path)
  connection.lostOffsets = lostOffsetsOf(list, folder)
  return connection
}

export function lostOffsetsOf({ lostOffsets }: FrameList, { path }: LogFolder): number[] {
  if (!lostOffsets.has(path)) lostOffsets.set(path, [])
  return lostOffsets.get(path)!
}

/** Segments and snapshots. Without the name of one, the file has to have a batch near its start. */
export const LOG: FileSource = {
  name: 'log',
  reread,
  accepts: (head, name) => {
    const kind = storedKind(name)
    return kind === undefined ? beginsWithBatch(head) || hasBatch(head) : kind === 'record-batch'
  },
  async read(input, list, options) {
    const reader = new LogReader(list, connectFile(list, input, true), options)
    let size = 0
    async function* counted(): AsyncGenerator<Uint8Array> {
      for await (const chunk of input.chunks) {
        size += chunk.length
        yield chunk
      }
    }
    await readFileRecords({ ...input, chunks: counted() }, reader.read, options)
    reader.end(size)
  },
}

/** Indexes, snapshots of producers and text files, which are only known by their names. */
export const STORED_FILE: FileSource = {
  name: 'stored-file',
  reread,
  accepts: (_, name) => storedKind(name) !== undefined,
  async read(input, list, options) {
    const chunks: Uint8Array[] = []
    let size = 0
    for await (const chunk of input.chunks) {
      options.signal?.throwIfAborted()
      size += chunk.length
      if (options.sink) chunks.push(chunk.slice())
      options.onProgress?.(size)
    }
    const index = listStoredFile(list, input, size)
    options.sink?.(index, concat(chunks), [])
  },
}

/** Adds a whole file as one frame, and returns its index. */
export const listStoredFile = (list: FrameList, input: SourceInput, size: number): number =>
  list.add({
    connection: connectFile(list, input, false).index,
    kind: storedKind(input.name)!,
    size,
    isResponse: false,
    isComplete: true,
    // These files have no time of their own: they belong to the segment before them.
    time: list.length === 0 ? 0 : list.time(list.length - 1),
    apiKey: -1,
    version: -1,
    correlationId: 0,
    place: 0,
    mark: 0,
  })

/** Whether a whole batch is in these bytes and they are not frames, which can have batches too. */
function hasBatch(head: Uint8Array): boolean {
  const end = Math.min(head.length, MAX_SEARCHED_BYTES)
  const frame = end < 8 ? -1 : int32At(head, 0)
  if (frame === head.length - 4 || (frame > 0 && frame < MAX_SEARCHED_BYTES * 16)) return false
  for (let at = 0, checked = 0; at < end && checked < MAX_SEARCHED_BYTES * 16; at++) {
    if (!mayBegin(head, at, end)) continue
    const stop = at + entrySize(head, at, end)
    if (stop > end) continue
    if (hasRightChecksum(head, at, stop)) return true
    checked += stop - at
  }
  return false
}
