/**
 * Writes the lines of records as UTF-8. In the text format, keys and values that are ASCII are copied as bytes: making
 * strings of them only to encode these again takes more than half of the time.
 */
import { skipPrintableAscii } from '../../bytes/search-bytes.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { Writer } from '../../bytes/writer.ts'
import type { BatchContext, ListedRecord } from '../../analysis/records/listed-record.ts'
import type { RecordOrigin } from '../../analysis/filter/record-scan.ts'
import { isJsonDocument } from '../../nested/values/json.ts'
import { CSV_HEADER, formatLineEnd, formatLineStart, formatRecord, type RecordFormat } from './record-lines.ts'
import { formatTimestamp } from './format-timestamp.ts'

const QUOTE = 0x22
const BACKSLASH = 0x5c
const encoder = new TextEncoder()

export class RecordWriter {
  readonly #out = new Writer()
  #lineStart: { readonly batch?: BatchContext; readonly bytes: Uint8Array } = { bytes: new Uint8Array(0) }

  constructor(
    readonly format: RecordFormat,
    isFirstPart = true,
  ) {
    if (format === 'csv' && isFirstPart) this.#text(CSV_HEADER)
  }

  /** Bytes since the last `output`. */
  get length(): number {
    return this.#out.length
  }

  write(record: ListedRecord, origin: RecordOrigin): void {
    const { length } = this.#out
    if (this.format === 'text' && record.isPlain && this.#copyLine(record, origin)) return
    this.#out.length = length
    this.#text(formatRecord(record, this.format, origin))
  }

  output(): Uint8Array<ArrayBuffer> {
    const bytes = this.#out.view().slice()
    this.#out.length = 0
    return bytes
  }

  /** False if the key or the value is not printable ASCII. */
  #copyLine(record: ListedRecord, { apiName }: RecordOrigin): boolean {
    const { batch, raw } = record
    if (this.#lineStart.batch !== batch) this.#lineStart = { batch, bytes: utf8Encode(formatLineStart(batch, apiName)) }
    this.#out.raw(this.#lineStart.bytes)
    this.#ascii(String(record.offset ?? '?'))
    this.#ascii(' ')
    this.#ascii(formatTimestamp(record.timestamp) || '-')
    if (!this.#copyPart(' key=', raw.key) || !this.#copyPart(' value=', raw.value)) return false
    this.#text(formatLineEnd(record))
    this.#ascii('\n')
    return true
  }

  #copyPart(label: string, bytes: Uint8Array | null): boolean {
    this.#ascii(bytes ? label : `${label}null`)
    if (!bytes) return true
    if (skipPrintableAscii(bytes) < bytes.length) return false
    if (isJsonDocument(bytes)) this.#out.raw(bytes)
    else this.#quote(bytes)
    return true
  }

  #quote(bytes: Uint8Array): void {
    const target = this.#out.room(2 * bytes.length + 2)
    let at = this.#out.length
    target[at++] = QUOTE
    for (let i = 0; i < bytes.length; i++) {
      const byte = bytes[i]!
      if (byte === QUOTE || byte === BACKSLASH) target[at++] = BACKSLASH
      target[at++] = byte
    }
    target[at++] = QUOTE
    this.#out.length = at
  }

  #ascii(text: string): void {
    const target = this.#out.room(text.length)
    const at = this.#out.length
    for (let i = 0; i < text.length; i++) target[at + i] = text.charCodeAt(i)
    this.#out.length += text.length
  }

  #text(text: string): void {
    if (text === '') return
    const { written } = encoder.encodeInto(text, this.#out.room(3 * text.length).subarray(this.#out.length))
    this.#out.length += written
  }
}
