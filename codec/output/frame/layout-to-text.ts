/**
 * A layout as a tree in plain text: name, type, value, [offset, size], and each row's description if descriptions are
 * given.
 */
import { hexDigits } from '../../bytes/hex.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { Descriptions } from '../../catalog/descriptions.ts'
import type { Layout } from '../../layout/layout.ts'
import { formatProblem } from '../../layout/format-problem.ts'
import { fieldPathOf } from '../row/field-path.ts'
import { lengthText, typeText, valueText } from '../row/value-text.ts'

/** One line for each row from `top` on, then one for each problem. `words` supplies the descriptions. */
export function layoutToText(layout: Layout, words?: Descriptions, top = 0): string {
  const lines: string[] = []
  const walk = (row: number, own: string, below: string): void => {
    lines.push(own + rowText(layout, row, words))
    const children = [...layout.children(row)]
    children.forEach((child, i) => {
      walk(child, `${below}+-- `, below + (i < children.length - 1 ? '|   ' : '    '))
    })
  }
  if (layout.rowCount > 0) walk(top, '', '')
  const isInside = (offset: number): boolean => offset >= layout.start(top) && offset <= layout.end(top)
  for (const problem of layout.problems.filter(({ start }) => top === 0 || isInside(start)))
    lines.push(`${problem.severity}: ${formatProblem(problem)}`)
  return lines.join('\n')
}

function rowText(layout: Layout, row: number, words: Descriptions | undefined): string {
  const shape = layout.shape(row)
  const value = valueText(layout, row)
  const length = lengthText(layout, row)
  const parts = [
    layout.name(row),
    typeText(layout, row),
    ...(value === ''
      ? []
      : shape.code === 'none' || (shape.role === 'group' && shape.name === 'body')
        ? []
        : [`= ${value}`]),
    ...(length === undefined ? [] : [`(${length})`]),
    `[0x${hexDigits(layout.start(row))}, ${layout.end(row) - layout.start(row)}B]`,
    // The name of an element already says this in each line.
    words && shape.role !== 'element' ? (describeRow(layout, row, words) ?? '') : '',
  ]
  return visibleText(parts.filter((part) => part !== '').join(' '))
}

/**
 * The description of a row: of its field, or of its part of the format. Undefined for a field without a description.
 */
export function describeRow(layout: Layout, row: number, words: Descriptions): string | undefined {
  const shape = layout.shape(row)
  if (shape.about !== undefined) return visibleText(shape.about.replace(/\s+/g, ' '))
  if (shape.words !== undefined) return words.node(shape.words)
  if (shape.role === 'element') return words.node('array.element')
  if (!shape.field || shape.role !== 'field') return undefined
  const path = fieldPathOf(layout, row)
  // A structure that is not a message of the catalog has its own descriptions.
  return (path && words.field(path.message, path.names)) ?? shape.field.schema.about
}
