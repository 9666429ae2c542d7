/** What the records in one section of a long text inherit from the sections before it. */
import type { ParsedInput } from '../model/parsed-input.ts'
import type { PrintedNote, PrintedRecord } from '../model/printed-record.ts'
import { unwrapText } from '../unwrap/unwrap.ts'
import { type DumpPlace, followDump, placeRecord } from './dump-log.ts'

/** The guesses that choose a form. Later sections are read in that form, so they rest on the same guess. */
const FORM_GUESSES: readonly (PrintedNote | undefined)[] = ['base64', 'not-base64', 'code-page', 'utf-8']

export class RecordContext {
  #guess: PrintedNote | undefined
  #place: DumpPlace | undefined

  /** Must be called for every section of a tool's output, in order. */
  apply(input: ParsedInput, text: string): ParsedInput {
    const [note, place] = [this.#guess, this.#place]
    const dump = input.form === 'dump-log' ? followDump(unwrapText(text).text, place) : undefined
    this.#place = dump?.place ?? place
    this.#guess ??= input.chunks.map(({ printed }) => printed?.record.note).find((one) => FORM_GUESSES.includes(one))
    if (!note && !place) return input
    // The chunks of a key and its value share their record.
    const records = new Map<PrintedRecord, PrintedRecord>()
    const complete = (record: PrintedRecord): PrintedRecord => {
      const isInSameFile = place && records.size < (dump?.recordsBefore ?? 0)
      if (!records.has(record))
        records.set(record, { ...(isInSameFile ? placeRecord(record, place) : record), ...(note && { note }) })
      return records.get(record)!
    }
    const chunks = input.chunks.map((chunk) =>
      chunk.printed ? { ...chunk, printed: { ...chunk.printed, record: complete(chunk.printed.record) } } : chunk,
    )
    return { ...input, chunks }
  }
}
