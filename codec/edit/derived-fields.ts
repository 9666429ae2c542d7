/**
 * The fields of a batch header that are derived from its records: last offset delta and max timestamp. An edit updates
 * them only if they were correct before, so that a deliberately wrong value stays.
 */
import type { Layout } from '../layout/layout.ts'
import { decodeRecordSet } from '../records/record-set.ts'
import { LOG_OVERHEAD } from '../records/value.ts'

export interface DerivedFields {
  /** Offset after the CRC: a change from here on changes the CRC. */
  readonly crcEnd: number
  readonly derivesLastOffset: boolean
  readonly derivesMaxTimestamp: boolean
}

/** Rows of the records of a batch. */
export const recordRows = (layout: Layout, batch: number): number[] =>
  layout.children(batch).filter((row) => layout.shape(row).role === 'record')

/** The row of a field by its name, directly below `row`, or -1. */
export const fieldRow = (layout: Layout, row: number, name: string): number =>
  layout.children(row).find((child) => layout.shape(child).name === name) ?? -1

const valueIn = (layout: Layout, row: number, name: string): unknown => {
  const child = fieldRow(layout, row, name)
  return child < 0 ? undefined : layout.value(child)
}

/** Undefined for a batch that is truncated, because its CRC cannot be known. */
export function findDerivedFields(layout: Layout, batch: number): DerivedFields | undefined {
  const length = valueIn(layout, batch, 'batchLength')
  const crc = fieldRow(layout, batch, 'crc')
  if (crc < 0 || length !== layout.end(batch) - layout.start(batch) - LOG_OVERHEAD) return undefined
  const derived = derive(layout, batch)
  return {
    crcEnd: layout.end(crc),
    derivesLastOffset: derived !== undefined && valueIn(layout, batch, 'lastOffsetDelta') === derived.lastOffsetDelta,
    derivesMaxTimestamp: derived !== undefined && valueIn(layout, batch, 'maxTimestamp') === derived.maxTimestamp,
  }
}

/** Last offset delta and max timestamp from the records; undefined where no record can be read. */
function derive(layout: Layout, batch: number): { lastOffsetDelta: number; maxTimestamp: bigint } | undefined {
  const base = valueIn(layout, batch, 'baseTimestamp')
  if (typeof base !== 'bigint') return undefined
  let lastOffsetDelta = 0
  let largest = 0n
  let first = true
  for (const record of recordRows(layout, batch)) {
    const offsetDelta = valueIn(layout, record, 'offsetDelta')
    const timestampDelta = valueIn(layout, record, 'timestampDelta')
    if (typeof offsetDelta !== 'number' || typeof timestampDelta !== 'bigint') return undefined
    lastOffsetDelta = offsetDelta
    if (first || timestampDelta > largest) largest = timestampDelta
    first = false
  }
  return { lastOffsetDelta, maxTimestamp: base + largest }
}

/** Updates the header fields of the batch at `[start, end)` that agreed with its records before. */
export function updateDerivedFields(bytes: Uint8Array, start: number, end: number, fields: DerivedFields): void {
  if (!fields.derivesLastOffset && !fields.derivesMaxTimestamp) return
  const layout = decodeRecordSet(bytes.subarray(start, end))
  const derived = derive(layout, 1)
  if (!derived) return
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  if (fields.derivesLastOffset) view.setInt32(start + 23, derived.lastOffsetDelta)
  if (fields.derivesMaxTimestamp) view.setBigInt64(start + 35, derived.maxTimestamp)
}
