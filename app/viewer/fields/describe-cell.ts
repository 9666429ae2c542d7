/** What a cell of the Fields view says: its name, value and brackets, and what can be done with it. */
import {
  contentStart,
  getApi,
  hasRightCrc,
  isMissingRow,
  labelValue,
  NULL_LENGTH,
  explainValue,
  structureName,
  type Layout,
  type Range,
  type Region,
} from '../../../codec/index.ts'
import { contains, partOfContent } from '../copy/frame-part.ts'
import { editorOf, type RowEditor } from '../editors/edit-kind.ts'
import { listPath } from '../tree/growth.ts'
import { elementsWithSiblings, namingRows, rangeOf, type Line } from './field-lines.ts'

export interface Cell extends Range, RowEditor {
  readonly layout: Layout
  readonly row: number
  readonly path: string
  readonly name: string
  /** Where its content starts, after the bytes of its length. */
  readonly content: number
  readonly value: string
  /** The meaning or encoding of the value. */
  readonly note: string
  /** For a count: the path of its list. */
  readonly list: string | null
  /** Whether it is a count of tagged fields to which one can be added. */
  readonly takesTags: boolean
  /** Whether it stands for several fields or a part of one, in an excerpt. */
  readonly isSummary: boolean
}

export interface Bracket {
  readonly row: number
  readonly name: string
  readonly region: Region
}

/** A value's meaning that is longer than this is shown only in the inspector. */
const MAX_NOTE_LENGTH = 30
const DATE = /^(\d{4}-\d\d-\d\d)T(.*)Z$/
const COUNTS = new Set(['count', 'compactCount'])
const LENGTHS = new Set([...COUNTS, 'measure', 'compactMeasure', 'tagCount', 'prefix'])

/** The name of a row's cell. Elements and lengths are named after their array. */
function nameOf(layout: Layout, row: number): string {
  if (row === 0 && layout.origin) return 'decompressed'
  const { name } = layout.shape(row)
  if (name !== 'length' || row === 0) return structureName(layout, row)
  const parent = layout.parent(row)
  return layout.shape(parent).role === 'record' ? name : nameOf(layout, parent)
}

function nameCell({ layout, parts, marked, isFigure }: Line, row: number): string {
  const name = nameOf(layout, row)
  if (isFigure) {
    // A figure has no bracket around the fields of a record's key or value.
    const outer = layout.shape(layout.parent(row)).name
    return outer === 'key' || outer === 'value' ? `${outer}: ${name}` : name
  }
  const followsItsArray = layout.shape(row).role === 'element' && parts?.has(row - 1) === true
  return marked && followsItsArray ? `[${layout.indexOf(row)}]` : name
}

function describeValue(line: Line, row: number, path: string, showsSecrets: boolean): [value: string, note: string] {
  const { layout } = line
  const { role, secret } = layout.shape(row)
  const { text, encoding } = labelValue(layout, row, showsSecrets)
  if (isMissingRow(layout, row)) return ['missing', '']
  if (secret === true && !showsSecrets) return [text, '']
  if (line.isFigure && role === 'opaque') return [text, '']
  if (role === 'nullContent') return [text, NULL_LENGTH]
  if (role === 'tagCount' && text === '0') return ['none', '']
  if (path === 'header.apiKey') return [[text, getApi(Number(text))?.name].filter(Boolean).join(', '), '']
  if (line.isFigure && path.endsWith('.offsetDelta')) return [text, explainValue(layout, row)?.name ?? '']
  if (encoding === 'zigzag') {
    // Note all lengths alike: notes on only some would misalign the records of a frame.
    const isNoted = role === 'measure' || role === 'prefix' || (line.parts !== undefined && text !== '0')
    return [text.replace(/ bytes?$/, ''), isNoted ? '(zigzag)' : '']
  }
  if (encoding !== undefined) return [text, text === 'null' ? '' : '(N+1)']
  if (role === 'checksum') return [hasRightCrc(layout, row) === true ? 'matches' : text, '']
  const meaning = explainValue(layout, row)?.name ?? ''
  const date = DATE.exec(meaning)
  if (date) return [`${date[1]!} ${date[2]!}`, '']
  const constant = /^[A-Z_]{3,}/.exec(meaning)?.[0] ?? ''
  const hasRoom = line.isFigure ? constant === '' : line.marked?.has(row) === true
  const note = meaning.length > MAX_NOTE_LENGTH * (hasRoom ? 2 : 1) ? constant : meaning
  return [text, text.includes(note) ? '' : note.replace(', create time', '')]
}

export function describeCell(line: Line, row: number, showsSecrets = false): Cell {
  const { layout } = line
  const shape = layout.shape(row)
  const path = layout.path(row)
  const { start, end } = rangeOf(line, row)
  const part = line.parts?.get(row)
  const base = { layout, row, path, start, end }
  if (part && (start !== layout.start(row) || end !== layout.end(row) || !layout.isLeaf(row)))
    return {
      ...base,
      name: part.name,
      content: part.content,
      value: part.value,
      note: '',
      ...editorOf(layout, row, path, { secretsShown: showsSecrets, isReadOnly: true }),
      list: null,
      takesTags: false,
      isSummary: true,
    }
  const from = contentStart(shape, layout.bytes, start)
  const [value, note] = describeValue(line, row, path, showsSecrets)
  return {
    ...base,
    name: nameCell(line, row),
    content: LENGTHS.has(shape.role) || from < 0 ? end : from,
    value,
    note,
    ...editorOf(layout, row, path, { secretsShown: showsSecrets }),
    list: COUNTS.has(shape.role) && !line.isFigure ? listOf(layout, row) : null,
    takesTags: shape.role === 'tagCount' && !line.isFigure,
    isSummary: false,
  }
}

/** The array that a row counts, if it can be null. It has no cell of its own; -1 for other rows. */
export function nullableArrayOf(layout: Layout, row: number): number {
  const { role } = layout.shape(row)
  const array = role === 'count' || role === 'compactCount' ? layout.parent(row) : -1
  return array >= 0 && layout.shape(array).nullable === true ? array : -1
}

function listOf(layout: Layout, count: number): string | null {
  const parent = layout.parent(count)
  return listPath(layout.shape(parent), layout.path(parent))
}

/**
 * Whether a bracket is drawn around a row's children. Arrays have none: their count comes first, and their elements
 * have brackets.
 */
function hasBracket(layout: Layout, row: number): boolean {
  const { role, name, code } = layout.shape(row)
  if (role === 'root') return layout.origin !== undefined
  return !(role === 'group' && name === '') && !/(?:array|records)$/i.test(code)
}

/** The brackets around a row, from the outermost. */
export const bracketsAround = (layout: Layout, row: number): number[] =>
  layout
    .lineage(row)
    .slice(0, -1)
    .filter((outer) => hasBracket(layout, outer))

/** The brackets that open before a cell, and those that close after it. */
export function bracketsOf(
  { layout, row, start, end, isSummary }: Cell,
  line?: Line,
): { opens: Bracket[]; closes: Bracket[] } {
  const describe = (outer: number): Bracket => ({
    row: outer,
    name: nameOf(layout, outer) + (line?.isFigure && layout.origin ? ', decompressed' : ''),
    region: layout.shape(outer).region,
  })
  if (line && (line.marked || line.isFigure)) {
    // Among scattered fields, a bracket spans those that are shown.
    const shown = line.isFigure ? line.rows : [...line.parts!.keys()]
    const findOuter = line.isFigure ? elementsWithSiblings : namingRows
    const notAround = (other: number | undefined): Bracket[] =>
      findOuter(layout, row)
        .filter((outer) => other === undefined || !findOuter(layout, other).includes(outer))
        .map(describe)
    return {
      opens: notAround(shown.findLast((one) => one < row)),
      closes: notAround(shown.find((one) => one > row)).reverse(),
    }
  }
  const range = line?.range
  const around = bracketsAround(layout, row).filter((outer) => !range || contains(range, partOfContent(layout, outer)))
  // The first cell can follow the length of a nested structure, which is not shown.
  const isFirst = (outer: number): boolean =>
    row - outer === layout.depth(row) - layout.depth(outer) || (start === range?.start && layout.start(outer) < start)
  const isLast = (outer: number): boolean =>
    isSummary ? layout.end(outer) <= end : layout.subtreeEnd(outer) === layout.subtreeEnd(row)
  return { opens: around.filter(isFirst).map(describe), closes: around.filter(isLast).map(describe).reverse() }
}
