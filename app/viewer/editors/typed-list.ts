/** Several numbers that are typed into one element of an array, and take its place. */
import { type Edit, encodeNode, type Layout, type Value } from '../../../codec/index.ts'
import { splitElementPath } from './edit-commands.ts'
import { isNumeric } from './parse-text.ts'

/** A number, and a separator or more after it. */
const SEVERAL_NUMBERS = /^\W*\d[\w.]*(?:\s*[,\]]|\s+\S)/

export function isTypedList(layout: Layout, row: number, text: string): boolean {
  const shape = row < 0 ? undefined : layout.shape(row)
  return shape?.role === 'element' && isNumeric(shape.code) && SEVERAL_NUMBERS.test(text)
}

/** The value of the edited element itself. */
export const firstOf = (typed: Value): Value => (Array.isArray(typed) ? (typed[0] as Value) : typed)

/** What the element is set to, and the edit that inserts the other numbers after it. */
export function spreadList(layout: Layout, row: number, typed: Value): { value: Value; also?: Edit[] } {
  if (!Array.isArray(typed) || typed.length === 1) return { value: firstOf(typed) }
  const [value, ...others] = typed as [Value, ...Value[]]
  const { element, joinElements } = layout.shape(layout.parent(row))
  // Protobuf's packed numbers have no count, so one row encodes them all.
  if (!element && !joinElements) return { value: typed }
  const path = layout.path(row)
  const { list, index } = splitElementPath(path)!
  // Avro's arrays take their elements as bytes.
  const values = element ? others : others.map((other) => encodeNode(layout, row, other, path))
  return { value, also: [{ op: 'insert', path: list, index: index + 1, values }] }
}
