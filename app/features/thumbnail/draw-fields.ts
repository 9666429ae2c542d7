/** Takes the fields of a thumbnail from a frame: in the build, and in the page for the example of an error code. */
import { frameParts, hexText, type Layout } from '../../../codec/index.ts'
import type { DrawnField } from './drawing.ts'

export interface FieldChoice {
  readonly path: string
  readonly look?: DrawnField['look']
  /** Content beyond this many bytes is left out. */
  readonly maxBytes?: number
  /** A shorter name. */
  readonly name?: string
  /** Shows only this one of the value's clauses, from 0: `1, gzip, create time` has three. */
  readonly clause?: number
}

/** Longer values keep only their name or their number. */
const MAX_VALUE_LETTERS = 20

export function drawFields(layout: Layout, choices: readonly FieldChoice[]): DrawnField[] {
  let previousEnd: number | undefined
  return choices.map(({ path, look, name, clause, maxBytes = Infinity }) => {
    const row = layout.row(path)
    const [part] = row < 0 ? [] : frameParts(layout, { start: layout.start(row), end: layout.end(row) })
    if (!part) throw new RangeError(`The frame has no field ${path}.`)
    const { region, start, content, end } = part
    const value = clause === undefined ? shorten(part.value) : part.value.split(', ')[clause]!
    const isAfterGap = start > (previousEnd ?? start)
    previousEnd = end
    const hexOf = (from: number, to: number): string => hexText(layout.bytes.subarray(from, to))
    const shownEnd = Math.min(end, content + maxBytes)
    const rest = shownEnd < end ? ' …' : ''
    const field = { name: name ?? part.name, region, look, isAfterGap }
    if (look !== 'blank')
      return { ...field, prefix: hexOf(start, content), hex: hexOf(content, shownEnd) + rest, value }
    const slots = hexOf(start, shownEnd).replaceAll(/\w/g, '·')
    return { ...field, prefix: '', hex: slots + rest, value: '?' }
  })
}

/** `35, UNSUPPORTED_VERSION` gives the name, and `0 (zigzag), offset 24` the number. */
function shorten(value: string): string {
  if (value.startsWith('"')) return value
  const plain = value.replaceAll(/ \(.*?\)/g, '')
  if (plain.length <= MAX_VALUE_LETTERS) return plain
  const [number = '', name = number] = plain.split(', ')
  return name.length <= MAX_VALUE_LETTERS ? name : number
}
