/** Compares the timestamps of a batch's records with its maxTimestamp. */
import type { Range } from '../bytes/range.ts'
import type { Layout } from '../layout/layout.ts'
import { DELETE_HORIZON, LOG_APPEND_TIME, NO_TIMESTAMP } from '../records/value.ts'
import { Field } from './field.ts'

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
  readonly path: string
  readonly isUnset: boolean
  readonly latest: number
  /** In milliseconds. */
  readonly lateBy: number
}

/** Kafka's marker, and what a field holds that nobody has assigned. */
const UNSET_TIMES: readonly number[] = [Number(NO_TIMESTAMP), 0]

/** Undefined also if the broker has set the batch's times, or it has none. */
function checkBatch(batch: Field, decompressed: readonly Layout[]): LateRecords | undefined {
  const isSetByBroker = (batch.get('attributes').number & (LOG_APPEND_TIME | DELETE_HORIZON)) !== 0
  if (isSetByBroker || batch.get('baseTimestamp').number < 0) return undefined
  const { layout, row, number: max } = batch.get('maxTimestamp')
  // Larger numbers are rounded, and are no milliseconds anyway.
  if (!Number.isSafeInteger(max)) return undefined
  const latest = latestTimestamp(batch, decompressed) ?? NaN
  if (Number.isNaN(latest) || latest <= max) return undefined
  const place = { path: layout.path(row), start: layout.start(row), end: layout.end(row) }
  return { ...place, isUnset: UNSET_TIMES.includes(max), latest, lateBy: latest - max }
}

/** The batches with a record that is later than their maxTimestamp. `decompressed` are the batches that are open. */
export function findLateRecords(layout: Layout, decompressed: readonly Layout[] = []): LateRecords[] {
  if (!layout.tape.shapes.some(({ role }) => role === 'batch')) return []
  const sound = decompressed.filter(({ tape }) => tape.problems.every(({ severity }) => severity !== 'error'))
  // By the last row of their batch, so that thousands of batches need no search.
  const contents = new Map(sound.flatMap((one) => (one.origin?.layout === layout ? [[one.origin.row, [one]]] : [])))
  const found: LateRecords[] = []
  for (let row = 0; row < layout.rowCount;) {
    const isBatch = layout.shape(row).role === 'batch'
    const late = isBatch && checkBatch(new Field(layout, row), contents.get(layout.subtreeEnd(row) - 1) ?? [])
    if (late) found.push(late)
    row = isBatch ? layout.subtreeEnd(row) : row + 1
  }
  return found
}
