/** A frame as the fields that a text or a picture shows: few enough to read, each with its bytes and its value. */
import type { Range } from '../../bytes/range.ts'
import type { Layout } from '../../layout/layout.ts'
import { isIndexed } from '../../layout/path.ts'
import { contentStart } from '../../layout/read-value.ts'
import type { Region } from '../../layout/shape.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { labelValue } from '../row/labels.ts'
import { explainValue } from '../row/explain-value.ts'

/** A field with bytes, or several elements of a long list. */
export interface FramePart extends Range {
  readonly row: number
  readonly path: string
  readonly name: string
  readonly region: Region
  /** Where its content begins, behind the bytes of its length. Counts and lengths have no content. */
  readonly content: number
  readonly value: string
  /** Bytes that could not be read. */
  readonly isUnread?: boolean
  /** The row of the element around it, if its list has several with fields of their own. */
  readonly element?: number
}

/** Elements of a list that are shown; the rest is one part. */
const MAX_ELEMENTS = 3
/** Longer meanings are left out, apart from the name that they begin with. */
const MAX_MEANING_LENGTH = 30
const NAME = /^[A-Z_]{3,}/
const DATE = /^(\d{4}-\d\d-\d\d)T(.*)Z$/

/**
 * The parts of a frame that have bytes in a range, in order, with only these bytes. Long lists are shortened unless the
 * range begins inside them.
 */
export function frameParts(
  layout: Layout,
  range: Range = { start: 0, end: layout.bytes.length },
  showSecrets = false,
): FramePart[] {
  const { start, end } = range
  const parts: FramePart[] = []
  const isInside = (row: number): boolean =>
    layout.end(row) > start && layout.start(row) < end && layout.end(row) > layout.start(row)

  const collect = (row: number, element?: number): void => {
    if (!isInside(row)) return
    if (layout.isLeaf(row)) {
      parts.push(inElement(partOf(layout, row, showSecrets), element))
      return
    }
    const children = layout.children(row).filter(isInside)
    const first = children.findIndex((child) => isIndexed(layout.shape(child)) && layout.shape(child).role !== 'tag')
    const isLong = first >= 0 && children.length - first > MAX_ELEMENTS + 1
    const shown = isLong ? first + MAX_ELEMENTS : children.length
    const hasFields = (child: number): boolean => isIndexed(layout.shape(child)) && !layout.isLeaf(child)
    const areSeveral = children.filter(hasFields).length > 1
    const elementOf = (child: number): number | undefined => (areSeveral && hasFields(child) ? child : element)
    for (const child of children.slice(0, shown)) collect(child, elementOf(child))
    const [next, last] = [children[shown], children.at(-1)]
    if (next !== undefined && last !== undefined)
      parts.push(inElement(restOf(layout, row, next, last, children.length - shown), elementOf(next)))
  }
  if (layout.rowCount > 0) collect(0)
  return parts.map((part) => within(part, range))
}

/** The bytes of a part that are in a range. Its value is the whole one, and says so if some of its bytes are missing. */
function within(part: FramePart, range: Range): FramePart {
  const { start, content, end, value } = part
  if (start >= range.start && end <= range.end) return part
  const isWhole = range.start <= (content < end ? content : start) && end <= range.end
  return {
    ...part,
    start: Math.max(start, range.start),
    content: Math.min(Math.max(content, range.start), range.end),
    end: Math.min(end, range.end),
    value: isWhole || value === '' ? value : `part of ${value}`,
  }
}

const inElement = (part: FramePart, element: number | undefined): FramePart =>
  element === undefined ? part : { ...part, element }

function restOf(layout: Layout, list: number, first: number, last: number, count: number): FramePart {
  const [start, end] = [layout.start(first), layout.end(last)]
  const { region } = layout.shape(first)
  const isWhole = layout.isWhole(list)
  const value = formatQuantity(end - start, 'byte') + (isWhole ? '' : ', truncated')
  return {
    row: first,
    path: layout.path(list),
    name: isWhole ? `${String(count)} more` : 'more',
    region,
    start,
    content: start,
    end,
    value,
  }
}

function partOf(layout: Layout, row: number, showSecrets: boolean): FramePart {
  const shape = layout.shape(row)
  const [start, end] = [layout.start(row), layout.end(row)]
  const from = contentStart(shape, layout.bytes, start)
  const isEmpty = isLengthOfEmpty(layout, row)
  return {
    row,
    path: layout.path(row),
    name: nameOf(layout, isEmpty ? row + 1 : row),
    region: shape.region,
    start,
    // A length that means null has no content.
    content: MEASURES.has(shape.role) || from < 0 ? end : from,
    end,
    value: isEmpty ? 'empty' : valueOf(layout, row, showSecrets),
    ...(shape.role === 'undecoded' && { isUnread: true }),
  }
}

/** An empty key or value has no bytes. Its length stands for it, as that of a null does. */
function isLengthOfEmpty(layout: Layout, row: number): boolean {
  const { role, name } = layout.shape(row)
  const next = row + 1
  const isLength = role === 'prefix' && next < layout.rowCount && name === `${layout.shape(next).name}Length`
  return isLength && layout.value(row) === 0
}

const COUNTS = new Set<string>(['count', 'compactCount'])
const MEASURES = new Set<string>([...COUNTS, 'measure', 'compactMeasure', 'tagCount', 'prefix'])

/** The count of a list has the name of the list, and so have elements that are numbers. */
function nameOf(layout: Layout, row: number): string {
  const { role, label, name } = layout.shape(row).startOf ?? layout.shape(row)
  if (role === 'tagCount') return 'tags'
  if (name === 'length') return layout.name(layout.parent(row))
  if (role === 'element') return `${layout.name(layout.parent(row))}[${String(layout.indexOf(row))}]`
  return label ?? layout.name(row)
}

function valueOf(layout: Layout, row: number, showSecrets: boolean): string {
  const label = labelValue(layout, row, showSecrets)
  const text = label.encoding === undefined ? label.text : `${label.text} (${label.encoding})`
  const meaning = explainValue(layout, row)?.name ?? ''
  const date = DATE.exec(meaning)
  // A timestamp delta holds only a difference, so a date alone would contradict its bytes.
  if (date) return label.encoding === undefined ? `${date[1]!} ${date[2]!}` : `${text}, ${date[2]!}`
  const shortMeaning = meaning.length > MAX_MEANING_LENGTH ? (NAME.exec(meaning)?.[0] ?? '') : meaning
  return shortMeaning === '' || text.includes(shortMeaning) ? text : `${text}, ${shortMeaning}`
}
