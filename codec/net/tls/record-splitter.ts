/** Divides one direction of a connection into TLS records, and finds the next record after a gap. */
import { uint16At } from '../../bytes/numbers.ts'
import type { Origin } from '../byte-stream.ts'

export const HEADER_LENGTH = 5
export const CHANGE_CIPHER_SPEC = 20
export const ALERT = 21
export const HANDSHAKE = 22
export const APPLICATION_DATA = 23
export const RECORD_TYPE_NAMES: Partial<Record<number, string>> = {
  [CHANGE_CIPHER_SPEC]: 'change cipher spec',
  [ALERT]: 'alert',
  [HANDSHAKE]: 'handshake',
  [APPLICATION_DATA]: 'application data',
}
const MAX_FRAGMENT = (1 << 14) + 2048

export interface RecordSink {
  /** With its header. `origin` has the time of its last byte, its earliest packet and its TCP sequence number. */
  record(bytes: Uint8Array, origin: Origin): void
  /** The bytes of a record before its first gap. `lose` follows. */
  truncated(bytes: Uint8Array): void
  /** Bytes that cannot be read: one incomplete record, or an unknown number of them. */
  lose(length: number, isOneRecord: boolean, time: number): void
}

export class RecordSplitter {
  readonly #sink: RecordSink
  readonly #origin: Origin = { time: 0, place: 0, mark: 0 }
  /** The start of a record that spans segments. */
  #buffer = new Uint8Array(HEADER_LENGTH)
  #filled = 0
  /** The length of that record; 0 until its header is complete. */
  #length = 0
  #hasHole = false
  #isLost = false

  constructor(sink: RecordSink) {
    this.#sink = sink
  }

  push(data: Uint8Array, start: number, end: number, origin: Origin): void {
    const own = this.#origin
    own.time = origin.time
    own.place = Math.min(own.place, origin.place)
    for (let at = start; at < end;) {
      if (this.#filled === 0) {
        if (this.#isLost) at = this.#findHeader(data, at, end)
        own.place = origin.place
        own.mark = (origin.mark + at - start) | 0
        const length = at + HEADER_LENGTH <= end ? recordLengthAt(data, at, !this.#isLost) : 0
        if (length > 0 && at + length <= end) {
          this.#isLost = false
          this.#sink.record(data.subarray(at, (at += length)), own)
          continue
        }
      }
      at = this.#fill(data, at, end)
    }
  }

  miss(length: number, time: number): void {
    const inRecord = this.#length > 0 ? Math.min(length, this.#length - this.#filled) : 0
    if (inRecord > 0) {
      if (!this.#hasHole) this.#sink.truncated(this.#buffer.subarray(0, this.#filled))
      this.#hasHole = true
      this.#filled += inRecord
      if (this.#filled === this.#length) this.#finish(time)
    }
    if (length === inRecord) return
    this.#sink.lose(this.#filled + length - inRecord, false, time)
    this.#filled = 0
    this.#isLost = true
  }

  end(): void {
    if (this.#filled > 0) this.#sink.lose(this.#filled, false, this.#origin.time)
  }

  /** Buffers the rest of the header or of the record, and returns where it stopped. */
  #fill(data: Uint8Array, at: number, end: number): number {
    const until = Math.min(end, at + (this.#length || HEADER_LENGTH) - this.#filled)
    this.#buffer.set(data.subarray(at, until), this.#filled)
    this.#filled += until - at
    if (this.#length === 0 && this.#filled === HEADER_LENGTH) this.#readHeader()
    else if (this.#length > 0 && this.#filled === this.#length) this.#finish(this.#origin.time)
    return until
  }

  #readHeader(): void {
    const header = this.#buffer
    this.#length = recordLengthAt(header, 0, !this.#isLost)
    this.#isLost = this.#length === 0
    if (this.#isLost) {
      const skipped = this.#findHeader(header, 0, HEADER_LENGTH)
      header.copyWithin(0, skipped, HEADER_LENGTH)
      this.#filled -= skipped
      this.#origin.mark = (this.#origin.mark + skipped) | 0
    } else if (this.#length > header.length) {
      this.#buffer = new Uint8Array(this.#length)
      this.#buffer.set(header)
    }
  }

  #finish(time: number): void {
    if (this.#hasHole) this.#sink.lose(this.#length, true, time)
    else this.#sink.record(this.#buffer.subarray(0, this.#length), this.#origin)
    this.#filled = this.#length = 0
    this.#hasHole = false
  }

  /** Skips to the first byte that can start a header. A false match fails authentication. */
  #findHeader(data: Uint8Array, start: number, end: number): number {
    let at = start
    while (at < end && !(at + HEADER_LENGTH > end ? isRecordType(data[at]!) : recordLengthAt(data, at, false) > 0)) at++
    if (at > start) this.#sink.lose(at - start, false, this.#origin.time)
    return at
  }
}

/** The length of a record with its header, or 0 if this is no header. Encrypted records of TLS 1.2 and 1.3 have version 3.3. */
export function recordLengthAt(data: Uint8Array, at: number, allowsOldVersion: boolean): number {
  if (!isRecordType(data[at]!) || data[at + 1] !== 3) return 0
  const isVersion = allowsOldVersion ? data[at + 2]! <= 3 : data[at + 2] === 3
  const length = uint16At(data, at + 3)
  return isVersion && length > 0 && length <= MAX_FRAGMENT ? HEADER_LENGTH + length : 0
}

export const isRecordType = (byte: number): boolean => byte >= CHANGE_CIPHER_SPEC && byte <= APPLICATION_DATA
