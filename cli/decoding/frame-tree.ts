/** Prints a decoded frame as an indented tree. */
import type { Layout, Descriptions } from '../../codec/index.ts'
import { describeRow, hexDigits, lengthText, shownValue, typeText } from '../../codec/index.ts'
import type { Paint } from '../process/colours.ts'

/** One line for each row: name, type, value, [offset, size], and the description if `descriptions` is given. */
export function* treeLines(
  layout: Layout,
  paint: Paint,
  showSecrets: boolean,
  descriptions?: Descriptions,
): Iterable<string> {
  if (layout.rowCount === 0) return
  // A frame can have millions of rows, and the time grows with the number of strings that are joined.
  const root = new Indent('', '')
  const open = [{ end: layout.rowCount, indent: root }]
  for (let row = 0; row < layout.rowCount; row++) {
    while (open[open.length - 1]!.end <= row) open.pop()
    const { end: last, indent } = open[open.length - 1]!
    yield indent.label(layout, row, paint) + rowText(layout, row, paint, showSecrets, descriptions)
    const end = layout.subtreeEnd(row)
    if (end > row + 1) open.push({ end, indent: indent.below(row === 0 ? '' : end < last ? '|   ' : '    ') })
  }
}

/** What is drawn before the rows of one level. It caches the start of their lines, which is the same in each element of an array. */
class Indent {
  readonly #below = new Map<string, Indent>()
  readonly #labels = new Map<object, { readonly name: string; readonly text: string }>()

  constructor(
    readonly treeLines: string,
    readonly branch = '+-- ',
  ) {}

  below(line: string): Indent {
    let indent = this.#below.get(line)
    if (!indent) this.#below.set(line, (indent = new Indent(this.treeLines + line)))
    return indent
  }

  /** The start of a row's line: the tree lines, then its name and type. */
  label(layout: Layout, row: number, paint: Paint): string {
    const shape = layout.shape(row)
    const name = layout.name(row)
    const cached = this.#labels.get(shape)
    if (cached?.name === name) return cached.text
    const text = [
      paint('dim', this.treeLines + this.branch),
      spaced(paint(shape.region, name)),
      spaced(typeText(layout, row)),
    ].join('')
    this.#labels.set(shape, { name, text })
    return text
  }
}

function rowText(
  layout: Layout,
  row: number,
  paint: Paint,
  showSecrets: boolean,
  descriptions: Descriptions | undefined,
): string {
  const value = shownValue(layout, row, showSecrets)
  const length = lengthText(layout, row)
  const start = layout.start(row)
  const about =
    descriptions && layout.shape(row).role !== 'element' ? (describeRow(layout, row, descriptions) ?? '') : ''
  let text = value === '' ? '' : `= ${value} `
  if (length !== undefined) text += spaced(paint('dim', `(${length})`))
  text += paint('dim', `[0x${hexDigits(start)}, ${layout.end(row) - start}B]`)
  return about === '' ? text : `${text} ${paint('dim', about)}`
}

const spaced = (text: string): string => (text === '' ? '' : `${text} `)
