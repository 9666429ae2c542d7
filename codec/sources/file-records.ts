/** Reads file formats that consist of records, from chunks of any size, and finds the next record after damage. */
import { concat } from '../bytes/byte-arrays.ts'
import type { ReadOptions, SourceInput } from './source.ts'

/** What is at an offset: a record, nothing, or a possible start that needs more bytes to decide. */
export type RecordCheck = 'record' | 'nothing' | 'start'

/**
 * The offset of the next record from `at` on, or of a possible start unless `isLast`. Returns `end` if there is none.
 */
export function findRecord(check: (at: number) => RecordCheck, at: number, end: number, isLast: boolean): number {
  for (let offset = at; offset < end; offset++) {
    const found = check(offset)
    if (found === 'record' || (found === 'start' && !isLast)) return offset
  }
  return end
}

/**
 * Reads the record at `at` and returns where the next one begins, or `at` if it does not end before `end`. `offset` is the
 * record's offset in the input. With `isLast` there are no more bytes, and a part of a record can be read.
 */
export type FileRecordReader = (bytes: Uint8Array, at: number, end: number, offset: number, isLast: boolean) => number

/** How much of a new chunk is first joined to the rest of the previous one. Most records end within it. */
const SEAM_BYTES = 1 << 16

/** Up to this length, what is left of a chunk is read again with each new one. The packets of live traffic are shorter. */
const MAX_SHORT_REST_BYTES = 1 << 18

const NOTHING = new Uint8Array(0)

export async function readFileRecords(input: SourceInput, read: FileRecordReader, options: ReadOptions): Promise<void> {
  /** The input offset of `rest`, the bytes that are not consumed yet. */
  let offset = 0
  let rest: Uint8Array = NOTHING
  /** Chunks are collected until they exceed a long rest, so that a long record is not copied once per chunk. */
  let waiting: Uint8Array[] = []
  let waitingLength = 0
  const keys = options.tls?.keys
  /** Reads records that begin before `until`; returns where the next one begins. */
  const readUntil = (bytes: Uint8Array, from: number, until: number, isLast = false): number => {
    let at = from
    for (let next = -1; at < until && next !== at && (isLast || !keys?.mustLoad);) {
      next = at
      at = read(bytes, at, bytes.length, offset + at, isLast)
    }
    return at
  }
  const readChunk = (chunk: Uint8Array): void => {
    let bytes = chunk
    let at = 0
    if (rest.length > 0) {
      const seam = concat([rest, chunk.subarray(0, SEAM_BYTES)])
      at = readUntil(seam, 0, rest.length)
      if (at >= rest.length) {
        offset += rest.length
        at -= rest.length
      } else bytes = concat([rest, chunk])
    }
    at = readUntil(bytes, at, bytes.length)
    offset += at
    rest = bytes.slice(at)
    options.onProgress?.(offset)
  }
  const readWithKeys = async (chunk: Uint8Array): Promise<void> => {
    readChunk(chunk)
    if (!keys?.mustLoad) return
    await keys.loadDeferred()
    readChunk(NOTHING)
  }
  for await (const chunk of input.chunks) {
    options.signal?.throwIfAborted()
    waitingLength += chunk.length
    if (rest.length > MAX_SHORT_REST_BYTES && waitingLength < rest.length) {
      waiting.push(chunk.slice())
      continue
    }
    await readWithKeys(waiting.length === 0 ? chunk : concat([...waiting, chunk]))
    waiting = []
    waitingLength = 0
  }
  if (waiting.length > 0) await readWithKeys(concat(waiting))
  if (rest.length > 0) readUntil(rest, 0, rest.length, true)
}
