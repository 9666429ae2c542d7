/** A fast path for structs that hold only numbers and arrays of numbers: most rows of a large response. */
import type { Tape } from '../layout/tape.ts'
import { DEPTH_UNIT, PARENT, SHAPE_BIT, CELLS_PER_ROW } from '../layout/tape.ts'
import type { FieldPlan } from './plan.ts'

/**
 * A field's integers: its shape, the size of the number or of an element, the shapes of count and element, the size of
 * the count.
 */
const INTS_PER_FIELD = 5

/**
 * The fields of such a struct as one table; undefined for other structs. If a field is not an array, the shape of its
 * count is -1. First comes `tagCount`: the shape of the number of tagged fields, or -1 if there is none.
 */
export function buildFlatPlan(fields: readonly FieldPlan[], tagCount: number): Int32Array | undefined {
  const steps: number[] = [tagCount]
  for (const { shape, size, element, lead, prefix } of fields) {
    if (size > 0) steps.push(shape, size, -1, -1, 0)
    else if (element && element.size > 0) steps.push(shape, element.size, lead, element.shape, prefix)
    else return undefined
  }
  return Int32Array.from(steps)
}

/**
 * Adds the rows of up to `count` such structs and returns how many it added. It stops before a struct that does not fit
 * on the tape or holds anything unusual; the decoder reads that one.
 */
export function readFlat(
  tape: Tape,
  base: number,
  shape: number,
  steps: Int32Array,
  start: number,
  limit: number,
  count: number,
): number {
  const { bytes, cells, depth } = tape
  const room = cells.length
  const tagCount = steps[0]!
  const struct = ((base + shape) << SHAPE_BIT) | (depth * DEPTH_UNIT) | PARENT
  const info = (base << SHAPE_BIT) | ((depth + 1) * DEPTH_UNIT)
  let done = 0
  // The next cell to write (each row has two cells), and the next byte to read.
  let to = tape.length * CELLS_PER_ROW
  let at = start
  structs: for (; done < count; done++) {
    const own = to
    to += CELLS_PER_ROW
    for (let i = 1; i < steps.length; i += INTS_PER_FIELD) {
      const field = info + (steps[i]! << SHAPE_BIT)
      const size = steps[i + 1]!
      const lead = steps[i + 2]!
      if (lead < 0) {
        if (at + size > limit || to >= room) break structs
        cells[to] = at
        cells[to + 1] = field
        to += CELLS_PER_ROW
        at += size
        continue
      }
      const prefix = steps[i + 4]!
      const content = at + (prefix === 0 ? 1 : prefix)
      if (content > limit) break structs
      const elements = prefix === 0 ? oneByteCount(bytes, at) : int32At(bytes, at)
      const last = to + (2 + elements) * CELLS_PER_ROW
      if (elements < 0 || content + elements * size > limit || last > room) break structs
      cells[to] = last / CELLS_PER_ROW
      cells[to + 1] = field + PARENT
      cells[to + 2] = at
      cells[to + 3] = info + DEPTH_UNIT + (lead << SHAPE_BIT)
      const element = info + DEPTH_UNIT + (steps[i + 3]! << SHAPE_BIT)
      at = content
      for (to += 2 * CELLS_PER_ROW; to < last; to += CELLS_PER_ROW) {
        cells[to] = at
        cells[to + 1] = element
        at += size
      }
    }
    if (tagCount >= 0) {
      if (at >= limit || bytes[at] !== 0 || to >= room) break
      cells[to] = at++
      cells[to + 1] = info + (tagCount << SHAPE_BIT)
      to += CELLS_PER_ROW
    }
    if (to === own + CELLS_PER_ROW) break
    cells[own] = to / CELLS_PER_ROW
    cells[own + 1] = struct
    // The new rows are valid only from here on, when the length includes them.
    tape.length = to / CELLS_PER_ROW
    tape.reach = at
  }
  return done
}

/** The unsigned varint at `at` minus one, if it has one byte; -1 if it is longer. */
const oneByteCount = (bytes: Uint8Array, at: number): number => (bytes[at]! < 0x80 ? bytes[at]! - 1 : -1)

const int32At = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
