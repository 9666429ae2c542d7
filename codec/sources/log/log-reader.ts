/** Finds the batches and messages of a log segment, also after damage, and adds them to the list. */
import type { Connection, FrameList, NewFrame } from '../../conversation/frame-list.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import type { FileRecordReader } from '../file-records.ts'
import { hasRightChecksum } from '../../records/walk-records.ts'
import type { ReadOptions } from '../source.ts'
import { ENTRY_HEAD, entrySize, mayBegin, timestampOf } from './entry.ts'
import { findLooseLog } from './loose-logs.ts'

/**
 * Checksums of damaged or false entries waste time. Their bytes are charged to a credit that grows with the bytes
 * searched, so that even a hostile file takes linear time.
 */
const INITIAL_CREDIT = 1 << 27
const CREDIT_PER_BYTE = 16

/** An entry with a wrong checksum or without its end. It is added when it is known whether another one begins inside it. */
interface SuspectEntry {
  readonly frame: NewFrame
  /** Its available bytes, if there is a sink. */
  readonly bytes: Uint8Array | undefined
}

export class LogReader {
  readonly #list: FrameList
  readonly #connection: Connection
  readonly #options: ReadOptions
  readonly #batch = new BatchCursor()
  #isFirstBatch = true
  /** Where the next entry should begin. */
  #next = 0
  /** The offset at which the current damage begins; -1 if the last entry was valid. */
  #damage = -1
  /** Whether only zeros came since then. */
  #isBlank = false
  #suspect: SuspectEntry | undefined
  #credit = INITIAL_CREDIT

  constructor(list: FrameList, connection: Connection, options: ReadOptions) {
    this.#list = list
    this.#connection = connection
    this.#options = options
  }

  readonly read: FileRecordReader = (bytes, at, end, fileOffset, isLast) => {
    const isExpected = fileOffset === this.#next
    if (isExpected) this.#addSuspect(fileOffset)
    const size = entrySize(bytes, at, end)
    if (size === 0 && !isLast) return at
    const stop = at + size
    if (size > 0) {
      if (stop > end && !isLast) return at
      if (stop <= end && this.#isValid(bytes, at, stop)) {
        this.#leaveDamage(fileOffset)
        this.#extendLog(bytes, at, end)
        const frame = this.#frame(bytes, at, stop, fileOffset, size)
        this.#add(frame, this.#options.sink && bytes.slice(at, stop))
        this.#next = fileOffset + size
        return stop
      }
      if (isExpected && mayBegin(bytes, at, end)) {
        this.#extendLog(bytes, at, end)
        const known = Math.min(stop, end)
        const frame = this.#frame(bytes, at, known, fileOffset, size)
        this.#suspect = { frame, bytes: this.#options.sink && bytes.slice(at, known) }
        this.#next = fileOffset + size
      }
    }
    if (this.#damage < 0) {
      this.#damage = fileOffset
      this.#isBlank = true
    }
    return this.#search(bytes, at, end, fileOffset, isLast)
  }

  /** Ends the file, which has `size` bytes. */
  end(size: number): void {
    const isTruncated = this.#next > size && this.#suspect?.frame.place === this.#damage
    this.#addSuspect(size)
    if (this.#damage < 0 || this.#isBlank) return
    this.#options.onDamage?.(
      isTruncated
        ? `The file is truncated: it ends inside the batch that begins at byte ${String(this.#damage)}.`
        : `The file is damaged from byte ${String(this.#damage)} to its end.`,
    )
  }

  #extendLog(bytes: Uint8Array, at: number, end: number): void {
    const connection = this.#connection
    if (this.#isFirstBatch)
      connection.looseLog = findLooseLog(this.#list, connection, bytes.subarray(at, end), this.#options.onRemark)
    this.#isFirstBatch = false
    if (!this.#batch.open(bytes, at, end).next()) return
    connection.endOffset = this.#batch.lastOffset + 1
    if (connection.looseLog) connection.looseLog.endOffset = connection.endOffset
  }

  #isValid(bytes: Uint8Array, at: number, end: number): boolean {
    if (end - at > this.#credit) return false
    const isValid = hasRightChecksum(bytes, at, end)
    if (!isValid) this.#credit -= end - at
    return isValid
  }

  /** The next offset at which an entry may start, or from which too few bytes are left to decide. */
  #search(bytes: Uint8Array, at: number, end: number, fileOffset: number, isLast: boolean): number {
    let from = at + 1
    if (this.#isBlank) {
      let used = at
      while (used < end && bytes[used] === 0) used++
      this.#isBlank = used === end
      // The zeros can be the start of an offset.
      from = Math.max(from, used - ENTRY_HEAD + 1)
    }
    let until = Math.max(from, end - ENTRY_HEAD + 1)
    if (this.#next > fileOffset) until = Math.min(until, at + this.#next - fileOffset)
    let found = from
    while (found < until && !mayBegin(bytes, found, end)) found++
    this.#credit += (found - at) * CREDIT_PER_BYTE
    return isLast && end - found < ENTRY_HEAD ? end : Math.min(found, end)
  }

  /** Reports the damage before the valid entry at `fileOffset`. */
  #leaveDamage(fileOffset: number): void {
    if (this.#damage < 0) return
    this.#addSuspect(fileOffset)
    this.#options.onDamage?.(
      this.#damage === 0 && this.#next === 0
        ? `The file does not begin with a batch; the first one is at byte ${String(fileOffset)}.`
        : `The file is damaged from byte ${String(this.#damage)} to ${String(fileOffset)}.`,
    )
    this.#damage = -1
  }

  /** Adds the doubtful entry, which ends at `fileOffset` at the latest. */
  #addSuspect(fileOffset: number): void {
    if (!this.#suspect) return
    const { frame, bytes } = this.#suspect
    this.#suspect = undefined
    const size = Math.min(frame.size, fileOffset - frame.place)
    this.#add({ ...frame, size, isComplete: size === frame.size }, bytes?.subarray(0, size))
  }

  #frame(bytes: Uint8Array, at: number, end: number, fileOffset: number, size: number): NewFrame {
    const list = this.#list
    const timestamp = timestampOf(bytes, at, end)
    if (timestamp !== undefined && list.start === 0) list.start = timestamp * 1000
    const last = list.length - 1
    return {
      connection: this.#connection.index,
      isResponse: false,
      kind: 'record-batch',
      isComplete: true,
      time: timestamp !== undefined ? timestamp * 1000 - list.start : last < 0 ? 0 : list.time(last),
      size,
      apiKey: -1,
      version: -1,
      correlationId: 0,
      place: fileOffset,
      mark: 0,
    }
  }

  #add(frame: NewFrame, bytes: Uint8Array | undefined): void {
    const index = this.#list.add(frame)
    if (bytes) this.#options.sink?.(index, bytes, [])
  }
}
