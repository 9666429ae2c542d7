/** Changes which records a batch has, and in which order. */
import { concat } from '../bytes/byte-arrays.ts'
import { EncodeError } from '../bytes/encode-error.ts'
import { unzigzag32, uvarintAt, varintEnd, varintSize } from '../bytes/varint.ts'
import { Writer } from '../bytes/writer.ts'
import type { Layout } from '../layout/layout.ts'
import { fieldRow, recordRows } from './derived-fields.ts'
import { writeCount } from './enclosing-lengths.ts'
import type { Patches } from './patches.ts'

/**
 * Inserts, removes or moves the records of a batch. `order` lists the old indexes in their new order; -1 stands for
 * `added[0]`, -2 for `added[1]`. Offset deltas that were 0, 1, 2 stay consecutive; with `follow`, those with gaps stay
 * ascending. Throws EncodeError if the batch has no record count.
 */
export function arrangeRecords(
  layout: Layout,
  batch: number,
  order: readonly number[],
  added: readonly Uint8Array[],
  patches: Patches,
  follow = false,
): void {
  const rows = recordRows(layout, batch)
  const count = fieldRow(layout, batch, 'recordCount')
  if (count < 0) throw new EncodeError(layout.path(batch), 'a complete batch header', 'a truncated one')
  const start = layout.end(count)
  const end = rows.length > 0 ? layout.end(rows.at(-1)!) : start
  const deltas = rows.map((row) => Number(layout.value(fieldRow(layout, row, 'offsetDelta'))))
  const counting = deltas.every((delta, i) => delta === i)
  const isAscending = deltas.every((delta, i) => i === 0 || delta > deltas[i - 1]!)
  const ascending = follow && isAscending ? ascendingDeltas(order, deltas) : undefined
  const parts = order.map((index, position) => {
    const bytes =
      index < 0 ? added[-1 - index]! : layout.bytes.slice(layout.start(rows[index]!), layout.end(rows[index]!))
    if (ascending) return ascending[position] === deltas[index] ? bytes : withOffsetDelta(bytes, ascending[position]!)
    if (counting && index !== position) return withOffsetDelta(bytes, position)
    return index < 0 ? withOffsetDelta(bytes, (deltas.at(-1) ?? -1) - index) : bytes
  })
  let unchanged = 0
  while (unchanged < order.length && order[unchanged] === unchanged) unchanged++
  const from = unchanged === 0 ? start : layout.end(rows[unchanged - 1]!)
  patches.add(from, end, concat(parts.slice(unchanged)))
  if (order.length !== rows.length)
    patches.add(
      layout.start(count),
      layout.end(count),
      writeCount(layout, count, Number(layout.value(count)) + order.length - rows.length),
    )
  if (ascending) raiseLastOffsetDelta(layout, batch, deltas.at(-1) ?? 0, ascending.at(-1) ?? 0, patches)
}

/** The old deltas in their old order. A new record gets the next one, and pushes later ones up as far as needed. */
function ascendingDeltas(order: readonly number[], deltas: readonly number[]): number[] {
  let [last, next] = [-1, 0]
  return order.map((index) => (last = index < 0 ? last + 1 : Math.max(last + 1, deltas[next++]!)))
}

/** After compaction it lies beyond the last record, so it is not derived. New records can still pass it. */
function raiseLastOffsetDelta(layout: Layout, batch: number, before: number, after: number, patches: Patches): void {
  const row = fieldRow(layout, batch, 'lastOffsetDelta')
  const stated = Number(layout.value(row))
  if (stated > before && stated < after) patches.add(layout.start(row), layout.end(row), writeCount(layout, row, after))
}

/** The record with another offset delta, and with its new length. */
function withOffsetDelta(record: Uint8Array, delta: number): Uint8Array {
  const lengthEnd = varintEnd(record, 0, record.length, 5)
  const deltaStart = varintEnd(record, lengthEnd + 1, record.length, 10)
  const deltaEnd = varintEnd(record, deltaStart, record.length, 5)
  const length = unzigzag32(uvarintAt(record, 0))
  const writer = new Writer(record.length + 8)
  writer.varint(length - (deltaEnd - deltaStart) + varintSize(delta))
  writer.raw(record.subarray(lengthEnd, deltaStart))
  writer.varint(delta)
  writer.raw(record.subarray(deltaEnd))
  return writer.finish()
}
