/** Infers the internal topic of records from their keys and values, for record sets that have no frame to name it. */
import { Tape } from '../layout/tape.ts'
import type { RecordFormats } from './field-formats.ts'
import { KNOWN_TOPICS, recordFormats } from './field-formats.ts'
import { contentOffset } from './row-helpers.ts'
import type { NestedFormat } from './nested-format.ts'
import { isControl } from './batch-topic.ts'

let formats: readonly (readonly [string, RecordFormats])[] | undefined

/** Made at the first call, because it reads the record types. */
const allFormats = () =>
  (formats ??= KNOWN_TOPICS.flatMap((topic) => {
    const found = recordFormats(topic)
    return found ? [[topic, found] as const] : []
  }))

/** A topic that the records may belong to. */
export interface InferredTopic {
  readonly name: string
  /** Whether the evidence is strong enough to open the records. */
  readonly sure: boolean
}

/** The evidence for one topic so far. */
interface Evidence {
  readonly topic: string
  readonly format: RecordFormats
  /** How many values can be read to their end. */
  values: number
  /** Whether a single key or value has settled it. */
  conclusive: boolean
}

/**
 * The topic whose formats fit all keys from row `first` up to row `last` to their last byte, and the values too, apart
 * from damaged ones; undefined if none does, or several. Other records usually end the search at the first one.
 */
export function inferTopic(tape: Tape, first: number, last: number): InferredTopic | undefined {
  let fitting = allFormats().map(([topic, format]): Evidence => ({ topic, format, values: 0, conclusive: false }))
  let records = 0
  let key = -1
  for (let row = first; row < last && fitting.length > 0; row++) {
    const { role, words } = tape.shape(row)
    if (role === 'batch' && isControl(tape, row)) row = tape.subtreeEnd(row) - 1
    else if (words === 'record.key' || words === 'message.key') key = row
    else if (words === 'record.value' || words === 'message.value') {
      const of = key
      fitting = fitting.filter((evidence) => fitsRecord(tape, evidence, of, row))
      records++
    }
  }
  const maxValues = Math.max(...fitting.map(({ values }) => values))
  const best = fitting.filter(({ format, values }) => values === maxValues && (format.key !== undefined || values > 0))
  const [found] = best
  if (!found || best.length > 1 || records === 0) return undefined
  return { name: found.topic, sure: found.conclusive || maxValues > (found.format.key ? 0 : 1) }
}

/** A record without a value deletes its key. Records without keys always have a value. */
function fitsRecord(tape: Tape, evidence: Evidence, key: number, value: number): boolean {
  const { format } = evidence
  const at = contentOffset(tape, key)
  const hasValue = contentOffset(tape, value) >= 0
  if (format.key) {
    if (at < 0 || !fits(tape, format.key, key)) return false
    evidence.conclusive ||= isConclusive(tape, key) && hasSeveralFields(tape, format.key, key)
  } else if (at >= 0 || !hasValue) return false
  if (!hasValue) return true
  const valueFormat = format.value(format.key ? ((tape.bytes[at]! << 24) >> 16) | tape.bytes[at + 1]! : -1)
  if (!fits(tape, valueFormat, value)) return valueFormat?.fits(contentIn(tape, value)) === true
  evidence.values++
  evidence.conclusive ||= !format.key && isConclusive(tape, value)
  return true
}

/** In fewer bytes any number can look like a record. Zero bytes are no evidence. */
const MIN_NONZERO_BYTES = 10

const isConclusive = (tape: Tape, row: number): boolean =>
  contentIn(tape, row).reduce((count, byte) => count + Number(byte !== 0), 0) >= MIN_NONZERO_BYTES

/** Whether a key has more than a type and one string, which keys of other topics can begin with too. */
function hasSeveralFields(tape: Tape, format: NestedFormat, row: number): boolean {
  const bytes = contentIn(tape, row)
  const scratch = new Tape(bytes)
  scratch.open(0, 0)
  return (format.read(scratch, 0, bytes.length, 'record', new Map()).struct?.fields.length ?? 0) > 1
}

const contentIn = (tape: Tape, row: number): Uint8Array => tape.bytes.subarray(contentOffset(tape, row), tape.end(row))

/** Whether the content of a row can be read in this format to its end, without anything unusual. */
function fits(tape: Tape, format: NestedFormat | undefined, row: number): boolean {
  const bytes = contentIn(tape, row)
  if (!format?.fits(bytes)) return false
  const scratch = new Tape(bytes)
  scratch.open(0, 0)
  format.read(scratch, 0, bytes.length, 'record', new Map())
  tape.extraSteps += scratch.length
  return scratch.problems.length === 0
}
