/**
 * Splits a frame into the lines of the Fields view. A line only lists rows, so that this pass stays cheap for 10,000 records;
 * names and values are computed for the lines in view.
 */
import { formatQuantity, type FramePart, type Layout, type Range } from '../../../codec/index.ts'
import type { DocumentState } from '../../document/byte-document.ts'
import { rowEditKind } from '../editors/edit-kind.ts'

export interface Line {
  readonly layout: Layout
  /** The layout row of each cell. */
  readonly rows: readonly number[]
  /** In an excerpt: the shown parts, by row. */
  readonly parts?: ReadonlyMap<number, FramePart> | undefined
  /** In an embed: the bytes that all its lines show. Only the structures within them have brackets. */
  readonly range?: Range
  /** In an excerpt of scattered fields: the rows to outline. */
  readonly marked?: ReadonlySet<number> | undefined
  /** A figure of the course shows one idea: it cannot grow, and names no problems. */
  readonly isFigure?: boolean
}

export interface Position {
  readonly line: number
  readonly index: number
}

/** An element with fewer rows than this does not start a new line. */
const MIN_ELEMENT_ROWS = 8
/** A line with this many cells ends at the next element. With twice as many, it ends at once. */
const MAX_CELLS = 60
const RECORDS = new Set(['record', 'message'])
const ELEMENTS = new Set(['element', 'batch'])

/** Whether the row has rows below it, but is typed as bytes, like a record's value. While it is selected, it is one cell. */
export const isEditedWhole = (layout: Layout, row: number): boolean =>
  row >= 0 && !layout.isLeaf(row) && rowEditKind(layout, row) === 'bytes'

function splitLines(layout: Layout, selected: string | undefined, parts?: Line['parts']): Line[] {
  const selectedRow = selected === undefined ? -1 : layout.row(selected)
  const lines: Line[] = []
  let rows: number[] = []
  const endLine = (): void => {
    if (rows.length > 0) lines.push({ layout, rows, parts })
    rows = []
  }
  /** For each depth: the row that follows the last element seen at that depth. */
  const previous: number[] = []
  let recordEnd = 0
  for (let row = 0; row < layout.rowCount;) {
    const shape = layout.shape(row)
    const end = layout.subtreeEnd(row)
    if (RECORDS.has(shape.role)) {
      endLine()
      recordEnd = end
    } else if (ELEMENTS.has(shape.role)) {
      const depth = layout.depth(row)
      const hasSibling = previous[depth] === row || (end < layout.rowCount && layout.depth(end) === depth)
      previous[depth] = end
      const isLarge = end - row >= MIN_ELEMENT_ROWS && row >= recordEnd
      if ((isLarge && hasSibling) || rows.length >= MAX_CELLS) endLine()
    } else if (rows.length >= 2 * MAX_CELLS) endLine()
    const isWhole = row === selectedRow && isEditedWhole(layout, row)
    if (end > row + 1 && !isWhole && !parts?.has(row)) {
      row++
      continue
    }
    const isEmpty = layout.start(row) === layout.end(row)
    const isShown = !parts || parts.has(row) || ((isEmpty || isWhole) && parts.has(row - 1))
    if (isShown && (!isEmpty || shape.code !== 'none')) rows.push(row)
    // Decompressed records follow their compressed bytes.
    if (shape.role === 'opaque') endLine()
    row = end
  }
  endLine()
  return lines
}

/** Inserts the lines of decompressed content after the line with its compressed bytes. */
export function withOpened(
  lines: Line[],
  { layout, opened }: Pick<DocumentState, 'layout' | 'opened'>,
  split: (content: Layout) => Line[],
): Line[] {
  if (opened.length === 0) return lines
  const contents = new Map(opened.map((one) => [layout.row(one.path), one.layout]))
  return lines.flatMap((line) => [
    line,
    ...line.rows.flatMap((row) => {
      const content = contents.get(row)
      return content ? split(content) : []
    }),
  ])
}

/** The lines of a whole frame, including its decompressed records. */
export const frameLines = (state: Pick<DocumentState, 'layout' | 'opened'>, selected?: string): Line[] =>
  withOpened(splitLines(state.layout, selected), state, (content) => splitLines(content, selected))

/** Merges adjacent parts into one. */
export function foldParts(parts: readonly FramePart[], name: string): FramePart {
  const [first, { end }] = [parts[0]!, parts.at(-1)!]
  return { ...first, name, content: first.start, end, value: formatQuantity(end - first.start, 'byte') }
}

/** The lines that show only the given parts of a frame. */
export const excerptLines = (layout: Layout, parts: readonly FramePart[], selected?: string): Line[] =>
  splitLines(layout, selected, new Map(parts.map((part) => [part.row, part])))

/** Struct names that are too generic to help identify a field. */
const PLAIN_STRUCTS = /^(?:Topics?|Partitions?|Responses?|Groups|body|header)(?:Data|Responses)?$/

/** The enclosing elements of lists that have several. */
export function elementsWithSiblings(layout: Layout, row: number): number[] {
  const roleOf = (one: number): string => layout.shape(one).role
  return layout
    .lineage(row)
    .slice(1, -1)
    .filter(
      (outer) =>
        (ELEMENTS.has(roleOf(outer)) || RECORDS.has(roleOf(outer))) &&
        layout.children(layout.parent(outer)).some((other) => other !== outer && roleOf(other) === roleOf(outer)),
    )
}

/** The enclosing rows that identify a field: elements of lists that have several, or else the field's struct. */
export function namingRows(layout: Layout, row: number): number[] {
  const roleOf = (one: number): string => layout.shape(one).role
  const around = layout.lineage(row).slice(1, -1)
  const elements = elementsWithSiblings(layout, row)
  const struct = around.findLast((outer) => !/array$/i.test(layout.shape(outer).code))
  if (elements.length > 0 || struct === undefined || !['element', 'field'].includes(roleOf(struct))) return elements
  const named = roleOf(struct) === 'element' ? layout.parent(struct) : struct
  return PLAIN_STRUCTS.test(layout.shape(named).name) ? [] : [struct]
}

/** The lines for fields from all over a frame: one line for each run of fields in the same bracket. */
export function scatteredLines(layout: Layout, parts: readonly FramePart[], marked: ReadonlySet<number>): Line[] {
  const all = excerptLines(layout, parts)
  const lines: (Line & { readonly rows: number[]; readonly outer: number | undefined })[] = []
  for (const row of all.flatMap(({ rows }) => rows)) {
    const outer = namingRows(layout, row).at(-1)
    const last = lines.at(-1)
    if (last && last.outer === outer) last.rows.push(row)
    else lines.push({ layout, rows: [row], parts: all[0]!.parts, marked, outer })
  }
  return lines
}

/** The bytes that a cell stands for. */
export const rangeOf = ({ layout, parts }: Line, row: number): Range =>
  parts?.get(row) ?? { start: layout.start(row), end: layout.end(row) }

/** Finds the cell of a path. A row without a cell of its own gets the cell with its first byte. */
export function locateCell(lines: readonly Line[], path: string | undefined): Position | undefined {
  if (path === undefined) return undefined
  const layout = [...new Set(lines.map((line) => line.layout))].find((one) => one.row(path) >= 0)
  if (!layout) return undefined
  const row = layout.row(path)
  const offset = layout.start(row)
  let covering: Position | undefined
  for (const [at, line] of lines.entries()) {
    if (line.layout !== layout || rangeOf(line, line.rows.at(-1)!).end < offset) continue
    if (layout.start(line.rows[0]!) > offset) break
    if (line.rows.includes(row)) return { line: at, index: line.rows.indexOf(row) }
    const index = line.rows.findIndex((one) => layout.start(one) <= offset && offset < rangeOf(line, one).end)
    if (index >= 0) covering ??= { line: at, index }
  }
  return covering
}

/** The next cell, or with -1 the one before. */
export function neighbour(lines: readonly Line[], { line, index }: Position, by: 1 | -1): Position | undefined {
  if (lines[line]?.rows[index + by] !== undefined) return { line, index: index + by }
  const next = lines[line + by]
  return next && { line: line + by, index: by === 1 ? 0 : next.rows.length - 1 }
}

export const countCells = (lines: readonly Line[]): number => lines.reduce((sum, { rows }) => sum + rows.length, 0)
