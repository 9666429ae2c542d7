/** Compares the records of each batch with its header: their timestamps with maxTimestamp, and their offsets. */
import type { Range } from '../bytes/range.ts'
import type { Layout } from '../layout/layout.ts'
import { compressionOf } from '../records/compression/codecs.ts'
import { BATCH_HEADER, DELETE_HORIZON, LOG_APPEND_TIME, NO_TIMESTAMP } from '../records/value.ts'
import { Field } from './field.ts'
import { checkOffsetDeltas, type OffsetFault } from './offset-deltas.ts'

/** Of the batch's records; undefined if it has none, or they are not among the `decompressed` ones. */
export function latestTimestamp(batch: Field, decompressed: readonly Layout[]): number | undefined {
  const { layout, row } = batch
  const content = decompressed.find(
    ({ origin }) => origin?.layout === layout && origin.row >= row && origin.row < layout.subtreeEnd(row),
  )
  const records = (content ? new Field(content, 0) : batch).elements
  if (records.length === 0) return undefined
  const delta = records.reduce((max, record) => Math.max(max, record.get('timestampDelta').number), -Infinity)
  return batch.get('baseTimestamp').number + delta
}

/** A batch with late records, at its maxTimestamp. */
export interface LateRecords extends Range {
  readonly kind: 'late'
  readonly path: string
  readonly isUnset: boolean
  readonly latest: number
  /** In milliseconds. */
  readonly lateBy: number
}

/** A batch with a wrong offsetDelta, at that field. For compressed records, the range is that of all of them. */
export interface MisnumberedRecords extends Range {
  readonly kind: 'misnumbered'
  readonly path: string
  readonly wrong: OffsetFault
}

export type OddRecords = LateRecords | MisnumberedRecords

/** Kafka's marker, and what a field holds that nobody has assigned. */
const UNSET_TIMES: readonly number[] = [Number(NO_TIMESTAMP), 0]

/** Undefined also if the broker has set the batch's times, or it has none. */
function checkTimes(batch: Field, decompressed: readonly Layout[]): LateRecords | undefined {
  const isSetByBroker = (batch.get('attributes').number & (LOG_APPEND_TIME | DELETE_HORIZON)) !== 0
  if (isSetByBroker || batch.get('baseTimestamp').number < 0) return undefined
  const { layout, row, number: max } = batch.get('maxTimestamp')
  // Larger numbers are rounded, and are no milliseconds anyway.
  if (!Number.isSafeInteger(max)) return undefined
  const latest = latestTimestamp(batch, decompressed) ?? NaN
  if (Number.isNaN(latest) || latest <= max) return undefined
  const place = { path: layout.path(row), start: layout.start(row), end: layout.end(row) }
  return { kind: 'late', ...place, isUnset: UNSET_TIMES.includes(max), latest, lateBy: latest - max }
}

function checkOffsets({ layout, row }: Field, content: Layout | undefined): MisnumberedRecords | undefined {
  const { bytes, subject } = layout
  const [start, end] = [layout.start(row), layout.end(row)]
  const isCompressed = compressionOf(new Field(layout, row).get('attributes').number) !== 'none'
  const records = isCompressed ? content?.bytes : bytes.subarray(start + BATCH_HEADER, end)
  const wrong = records && checkOffsetDeltas(bytes, start, records, subject.schema?.name === 'ProduceRequest')
  if (!wrong) return undefined
  const path = `${layout.path(row)}.records[${wrong.record}].offsetDelta`
  const field = layout.row(path)
  const range =
    field < 0 ? { start: start + BATCH_HEADER, end } : { start: layout.start(field), end: layout.end(field) }
  return { kind: 'misnumbered', ...range, path, wrong }
}

/** The batches with a late record or a wrong offsetDelta. `decompressed` are the batches that are open. */
export function findOddRecords(layout: Layout, decompressed: readonly Layout[] = []): OddRecords[] {
  if (!layout.tape.shapes.some(({ role }) => role === 'batch')) return []
  const sound = decompressed.filter(({ tape }) => tape.problems.every(({ severity }) => severity !== 'error'))
  // By the last row of their batch, so that thousands of batches need no search.
  const contents = new Map(sound.flatMap((one) => (one.origin?.layout === layout ? [[one.origin.row, [one]]] : [])))
  const found: OddRecords[] = []
  for (let row = 0; row < layout.rowCount;) {
    const isBatch = layout.shape(row).role === 'batch'
    if (isBatch) {
      const [batch, content] = [new Field(layout, row), contents.get(layout.subtreeEnd(row) - 1) ?? []]
      for (const odd of [checkTimes(batch, content), checkOffsets(batch, content[0])]) if (odd) found.push(odd)
    }
    row = isBatch ? layout.subtreeEnd(row) : row + 1
  }
  return found
}
