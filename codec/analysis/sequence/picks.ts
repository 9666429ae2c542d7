/**
 * Pickers: small functions that each extract a part of an arrow's label from a frame, and that can be combined.
 * `api-fields.ts` says which ones each API uses.
 */
import { ZERO_UUID } from '../../bytes/uuid.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import type { Layout } from '../../layout/layout.ts'
import { MASK } from '../../layout/secrets.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { PARTITION_FIELDS, TOPIC_NAME_FIELDS } from '../../schema/identifying-fields.ts'
import { formatAssignment } from '../model/members.ts'
import { type LabelPart, labelText, shortenMiddle } from './diagram.ts'

/** A struct of a frame, and what the conversation knows. */
export interface PickContext {
  readonly layout: Layout
  readonly row: number
  readonly topicName: (id: string) => string
  /** Ranks a partition such as `orders-2`: higher ones are shown first. */
  readonly rank: (partition: string) => number
  /** The one partition that the label of the request has named already. */
  readonly known?: string | undefined
  /** Whether the frame is from a log that omits its records. */
  readonly lacksRecords?: boolean
  /** Whether the mere size of an array is not worth showing, because the frame's tree is in view. */
  readonly skipsCounts?: boolean
}

/** Returns no parts if the frame lacks the field, or its value is not worth showing. */
export type Picker = (context: PickContext) => LabelPart[]

const MAX_LETTERS = 40
const MAX_ITEMS = 3
const MAX_NUMBERS = 8

export const text = (content: string, path?: string): LabelPart => ({
  kind: 'text',
  text: content,
  ...(path && { path }),
})

const shorten = (content: string): string => visibleText(shortenMiddle(content, MAX_LETTERS))

const valueAt = ({ layout }: PickContext, row: number, content: string): LabelPart => ({
  kind: 'value',
  text: layout.shape(row).secret === true ? MASK : shorten(content),
  path: layout.path(row),
})

export const join = (items: readonly (readonly LabelPart[])[], separator = ', '): LabelPart[] =>
  items.filter(({ length }) => length > 0).flatMap((parts, i) => (i === 0 ? parts : [text(separator), ...parts]))

/** The rows below a struct that pass the test, apart from those inside them and inside batches. */
function findRows({ layout, row: top }: PickContext, test: (row: number) => boolean, limit = Infinity): number[] {
  const rows: number[] = []
  for (let row = top + 1, end = layout.subtreeEnd(top); row < end && rows.length < limit;) {
    const isFound = test(row)
    if (isFound) rows.push(row)
    row = isFound || layout.shape(row).role === 'batch' ? layout.subtreeEnd(row) : row + 1
  }
  return rows
}

/** `names` are alternatives: `ProducerEpoch|V3AndBelowProducerEpoch`. */
function findNamed(context: PickContext, names: string, limit?: number): number[] {
  const wanted = names.split('|')
  const { layout } = context
  return findRows(
    context,
    (row) => layout.shape(row).role === 'field' && wanted.includes(layout.shape(row).name),
    limit,
  )
}

const find = (context: PickContext, names: string): number => findNamed(context, names, 1)[0] ?? -1

const childrenOf = ({ layout }: PickContext, row: number, role: string): number[] =>
  layout.children(row).filter((child) => layout.shape(child).role === role)

const childNamed = ({ layout }: PickContext, row: number, names: RegExp): number =>
  layout.children(row).find((child) => names.test(layout.shape(child).name)) ?? -1

const isArray = ({ layout }: PickContext, row: number): boolean => /array$/i.test(layout.shape(row).code)

/** The value of a row as text; null for a null field. */
function formatRow(context: PickContext, row: number, table?: string): string | null {
  const value = context.layout.value(row)
  if (value === null) return null
  if (isArray(context, row)) {
    const items = childrenOf(context, row, 'element')
    const shown = items.slice(0, MAX_NUMBERS).map((item) => formatRow(context, item, table))
    const list = [...shown, ...(items.length > MAX_NUMBERS ? ['…'] : [])].join(', ')
    return typeof context.layout.value(items[0] ?? row) === 'string' || table !== undefined ? list : `[${list}]`
  }
  if (context.layout.shape(row).secret === true) return MASK
  if (typeof value === 'object' || value === undefined) return null
  if (context.layout.shape(row).code === 'uuid') return context.topicName(String(value))
  return (table !== undefined && MEANINGS.table(table)?.values[String(value)]?.name) || String(value) || '""'
}

/** A string or an id, which links to its row. */
export const nameAt = (context: PickContext, row: number): LabelPart => valueAt(context, row, formatRow(context, row)!)

interface FieldOptions {
  /** The text before the value; by default the name of the field. */
  readonly as?: string
  /** Values that are not shown. */
  readonly unless?: readonly (string | number)[]
  /** The catalog table with the names of its values. */
  readonly table?: string
}

/** `BaseOffset 17`. */
export const field =
  (names: string, { as, unless = [], table }: FieldOptions = {}): Picker =>
  (context) => {
    const row = find(context, names)
    const content = row < 0 ? null : formatRow(context, row, table)
    if (content === null || unless.map(String).includes(content)) return []
    const name = as ?? context.layout.shape(row).name
    return [...(name === '' ? [] : [text(`${name} `)]), valueAt(context, row, content)]
  }

/** Shows a field's value without the field's name, and nothing if it is empty. */
export const name = (names: string): Picker => field(names, { as: '', unless: ['""', ''] })

/** A boolean as a word. */
export const flag =
  (names: string, ifTrue = names, ifFalse = ''): Picker =>
  (context) => {
    const row = find(context, names)
    const content = row < 0 ? '' : context.layout.value(row) === true ? ifTrue : ifFalse
    return content === '' ? [] : [valueAt(context, row, content)]
  }

const counted = (context: PickContext, row: number, number: number, noun: string): LabelPart[] => [
  valueAt(context, row, String(number)),
  text(` ${noun}${number === 1 ? '' : 's'}`),
]

/** `2 members`; nothing for an empty array. */
export const countOf =
  (names: string, noun: string): Picker =>
  (context) => {
    const row = find(context, names)
    const length = row < 0 ? 0 : Number(context.layout.value(row))
    return length > 0 ? counted(context, row, length, noun) : []
  }

const pickAll = (picks: readonly Picker[], context: PickContext, separator?: string): LabelPart[] =>
  join(
    picks.map((pick) => pick(context)),
    separator,
  )

/** Joins the results of the pickers with spaces instead of commas. */
export const spaced =
  (...picks: readonly Picker[]): Picker =>
  (context) =>
    pickAll(picks, context, ' ')

/** Applies the pickers only if a field's value passes the test. */
export const when =
  (names: string, test: (value: unknown, context: PickContext) => boolean, ...picks: readonly Picker[]): Picker =>
  (context) => {
    const row = find(context, names)
    return row >= 0 && test(context.layout.value(row), context) ? pickAll(picks, context) : []
  }

export const fieldValue = (context: PickContext, names: string): unknown => {
  const row = find(context, names)
  return row < 0 ? undefined : context.layout.value(row)
}

/** A fixed text that links to a field, if that field exists. */
export const fixedText =
  (names: string, sentence: string): Picker =>
  (context) => {
    const row = find(context, names)
    return row < 0 ? [] : [text(sentence, context.layout.path(row))]
  }

function list(items: readonly LabelPart[][], total: number, separator = '; '): LabelPart[] {
  const shown = items.filter(({ length }) => length > 0).slice(0, MAX_ITEMS)
  return [...join(shown, separator), ...(shown.length > 0 && total > MAX_ITEMS ? [text(` +${total - MAX_ITEMS}`)] : [])]
}

/** Applies the pickers to the first elements of an array, or to a struct. */
export const each =
  (names: string, ...picks: readonly Picker[]): Picker =>
  (context) => {
    const row = find(context, names)
    const rows = row < 0 ? [] : isArray(context, row) ? childrenOf(context, row, 'element') : [row]
    const items = rows.slice(0, MAX_ITEMS).map((one) => pickAll(picks, { ...context, row: one }))
    return list(items, rows.length, items.every(({ length }) => length <= 2) ? ', ' : '; ')
  }

const TOPIC_NAME = new RegExp(`^(${TOPIC_NAME_FIELDS.join('|')})$`)

/** The row of a struct's topic name, or else of its topic id; -1 if it has neither. */
export function topicRowIn(context: PickContext, struct: number): number {
  const row = childNamed(context, struct, TOPIC_NAME)
  const value = row < 0 ? null : context.layout.value(row)
  if (typeof value === 'string' && value !== '') return row
  const id = childNamed(context, struct, /^TopicId$/)
  return id >= 0 && context.layout.value(id) !== ZERO_UUID ? id : row
}

function topicIn(context: PickContext, struct: number): string {
  const row = topicRowIn(context, struct)
  const hasText = row >= 0 && typeof context.layout.value(row) === 'string' && context.layout.value(row) !== ''
  return hasText ? formatRow(context, row)! : ''
}

export interface NamedPartition {
  readonly row: number
  readonly topic: string
  readonly index: number
  readonly name: string
}

/** The row of an element's partition index; -1 if it is no partition. */
function indexRowIn(context: PickContext, row: number): number {
  const { layout } = context
  if (layout.shape(row).role !== 'element') return -1
  const end = layout.subtreeEnd(row)
  for (let child = row + 1; child < end; child = layout.subtreeEnd(child))
    if (PARTITION_FIELDS.includes(layout.shape(child).name)) return typeof layout.value(child) === 'number' ? child : -1
  return -1
}

function toPartition(context: PickContext, row: number, topic: string): NamedPartition {
  const index = Number(context.layout.value(indexRowIn(context, row)))
  return { row, topic, index, name: `${topic}-${index}` }
}

/** The struct that has the array of this element. */
const ownerOf = ({ layout }: PickContext, element: number): number => layout.lineage(element).at(-3)!

/** A partition names its topic itself in old versions of the controller's APIs. */
export const partitionAt = (context: PickContext, row: number): NamedPartition | undefined =>
  indexRowIn(context, row) < 0
    ? undefined
    : toPartition(context, row, topicIn(context, row) || topicIn(context, ownerOf(context, row)))

export function partitionsIn(context: PickContext): NamedPartition[] {
  let [topic, topicEnd] = ['', -1]
  return findRows(context, (row) => indexRowIn(context, row) >= 0).map((row) => {
    if (row >= topicEnd) {
      const struct = ownerOf(context, row)
      topic = topicIn(context, struct)
      topicEnd = context.layout.subtreeEnd(struct)
    }
    return toPartition(context, row, topic)
  })
}

/** `orders-2`, which links to the partition's index. */
export const namePartition = (context: PickContext, partition: NamedPartition): LabelPart =>
  text(shorten(partition.name), context.layout.path(indexRowIn(context, partition.row)))

/** `orders-2, 1 record` or `orders [0, 1] at 5`: applies the pickers to the partitions with the highest rank. */
export const partitions =
  (...picks: readonly Picker[]): Picker =>
  (context) => {
    const all = partitionsIn(context)
    const ranks = all.map((one) => context.rank(one.name))
    const best = ranks.reduce((max, rank) => Math.max(max, rank), 0)
    const chosen = all.filter((_, i) => ranks[i] === best)
    const picked = chosen.slice(0, MAX_NUMBERS).map(({ row }) => pickAll(picks, { ...context, row }))
    const withLabel = (label: LabelPart[], parts: LabelPart[]): LabelPart[] =>
      join([label, parts], parts[0]?.text === 'at ' ? ' ' : ', ')
    const [first] = chosen
    const areAlike = picked.every(
      (parts, i) => chosen[i]!.topic === first!.topic && textOf(parts) === textOf(picked[0]!),
    )
    if (first && chosen.length > 1 && chosen.length <= MAX_NUMBERS && areAlike) {
      const numbers = chosen.map(({ index }) => index).sort((a, b) => a - b)
      const { path } = namePartition(context, first)
      return withLabel([text(`${shorten(first.topic)} [${numbers.join(', ')}]`, path)], picked[0]!)
    }
    const items = chosen
      .slice(0, MAX_ITEMS)
      .map((one, i) =>
        withLabel(one.name === context.known && chosen.length === 1 ? [] : [namePartition(context, one)], picked[i]!),
      )
    return list(items, chosen.length)
  }

/** `orders-2, LeaderId 1`: the plain values among these fields. Error codes have a part of their own. */
export const fieldsAt =
  (paths: readonly string[]): Picker =>
  (context) => {
    const { layout } = context
    const rows = [...new Set(paths)]
      .filter((path) => /^body\.(?!.*ErrorCode$)/.test(path))
      .map((path) => layout.row(path))
      .filter((row) => row >= 0 && !isArray(context, row) && formatRow(context, row) !== null)
    const all = rows.length > 0 ? partitionsIn(context) : []
    const items = rows.slice(0, MAX_ITEMS).map((row, i) => {
      const only = i === 0 && all.length === 1 ? all[0] : undefined
      const partition = all.find((one) => one.row < row && row < layout.subtreeEnd(one.row)) ?? only
      const before = partition ? `${shorten(partition.name)}, ` : ''
      return [text(`${before}${layout.shape(row).name} `), valueAt(context, row, formatRow(context, row)!)]
    })
    return join(items, '; ')
  }

const textOf = (parts: LabelPart[]): string => labelText({ frame: -1, parts })

/** `orders [0, 1]`, from an array of topics that each have an array of partitions. An empty one is `[]`. */
export const assignment =
  (names: string, before = '', showsEmpty = true): Picker =>
  (context) => {
    const { layout } = context
    const row = find(context, names)
    if (row < 0 || layout.value(row) === null || (layout.value(row) === 0 && !showsEmpty)) return []
    const items = childrenOf(context, row, 'element').map((struct) => {
      const array = childNamed(context, struct, /^Partition(s|Indexes)$/)
      const numbers = array < 0 ? [] : childrenOf(context, array, 'element').map((one) => Number(layout.value(one)))
      const sorted = numbers.sort((a, b) => a - b)
      const ranges =
        sorted.length > MAX_NUMBERS ? formatAssignment([{ topic: '', partitions: sorted }]).slice(2) : sorted.join(', ')
      const subtopology = childNamed(context, struct, /^SubtopologyId$/)
      const topic = subtopology < 0 ? topicIn(context, struct) : formatRow(context, subtopology)!
      const path = layout.path(subtopology < 0 ? Math.max(topicRowIn(context, struct), 0) : subtopology)
      return [text(`${shorten(topic)} `, path), valueAt(context, array < 0 ? struct : array, `[${ranges}]`)]
    })
    return [
      ...(before === '' ? [] : [text(`${before} `)]),
      ...(items.length === 0 ? [valueAt(context, row, '[]')] : list(items, items.length, ', ')),
    ]
  }

/** `offsets 0-2`, from FirstOffset and LastOffset. */
export const offsets: Picker = (context) => {
  const [first, last] = [find(context, 'FirstOffset'), find(context, 'LastOffset')]
  if (first < 0 || last < 0) return []
  const [from, to] = [formatRow(context, first)!, formatRow(context, last)!]
  return from === to
    ? [valueAt(context, first, from)]
    : [valueAt(context, first, from), text('-'), valueAt(context, last, to)]
}

/** Applies the pickers to a partition's first batch, whose fields `findRows` otherwise skips. */
export const batch =
  (...picks: readonly Picker[]): Picker =>
  (context) => {
    const [row] = findRows(context, (one) => context.layout.shape(one).role === 'batch', 1)
    return row === undefined ? [] : pickAll(picks, { ...context, row })
  }

const cursor = new BatchCursor()
/** An internal record is shown by its type, except that of a transaction, which is shown by its state. */
const RECORD_STATES = field('TransactionStatus', { as: '', table: 'transaction-states' })

/** `2 records`, `commit marker`, or what the records of Kafka's own topics are. */
export const records: Picker = (context) => {
  const { layout } = context
  const row = find(context, 'Records')
  const bytes = row < 0 ? undefined : layout.content(row)
  if (!bytes || bytes.length === 0) return []
  if (context.lacksRecords) return []
  let number = 0
  for (cursor.open(bytes, 0, bytes.length); cursor.next();)
    if (!cursor.isControl && !(cursor.isTruncated && cursor.start > 0)) number += cursor.count
  const kinds = new Map<string, LabelPart[]>()
  let described = 0
  for (let at = row; at < layout.subtreeEnd(row); at++) {
    const { carries, name: part } = layout.shape(at)
    const parts = carries === undefined ? [] : describeRecord({ ...context, row: at }, carries, part)
    if (parts.length > 0 && !parts[0]!.text.endsWith('marker')) described++
    if (parts.length > 0 && !kinds.has(parts[0]!.text)) kinds.set(parts[0]!.text, parts)
  }
  const [first] = findRows({ ...context, row }, (one) => layout.shape(one).role === 'batch', 1)
  const countRow = first === undefined ? -1 : childNamed(context, first, /^recordCount$/)
  const total =
    number > described || kinds.size === 0 ? counted(context, countRow < 0 ? row : countRow, number, 'record') : []
  return join([total, list([...kinds.values()], kinds.size, ', ')])
}

function describeRecord(context: PickContext, format: string, part: string): LabelPart[] {
  const type = find(context, 'Type')
  if (part === 'key' && /^Control/.test(format) && type >= 0) {
    const marker = ['abort', 'commit'][Number(context.layout.value(type))]
    return marker === undefined ? [] : [valueAt(context, type, `${marker} marker`)]
  }
  const kind = /^(\w+(?:Record|Value|Message)) v\d+$/.exec(format)?.[1]
  if (part !== 'value' || kind === undefined) return []
  const state = RECORD_STATES(context)
  return state.length > 0 ? state : [valueAt(context, context.row, kind)]
}

const NAMING_TYPES = ['topicName', 'groupId', 'transactionalId', 'brokerId', 'producerId']

/** For other APIs: the names that the schema marks, or else the size of the first array. */
export const byDefault: Picker = (context) => {
  const { layout } = context
  const isName = (row: number): boolean => {
    const { role, field: own, name: fieldName } = layout.shape(row)
    return (
      role === 'field' &&
      (NAMING_TYPES.includes(own?.schema.entityType ?? '') || /^(Resource|Group)Name$/.test(fieldName))
    )
  }
  const all = findRows(context, isName).filter((row) => ![null, '""', '', '[]'].includes(formatRow(context, row)))
  const rows = all.filter((row) => layout.shape(row).name === layout.shape(all[0]!).name)
  const items = rows.slice(0, MAX_ITEMS).map((row) => {
    const isNumber = !/Name$|^(topicName|groupId|transactionalId)$/.test(
      layout.shape(row).field?.schema.entityType ?? layout.shape(row).name,
    )
    return [...(isNumber ? [text(`${layout.shape(row).name} `)] : []), valueAt(context, row, formatRow(context, row)!)]
  })
  return items.length > 0 ? list(items, rows.length, ', ') : firstCount(context)
}

/** `3 Groups`. */
export const firstCount: Picker = (context) => {
  if (context.skipsCounts) return []
  const [row] = findRows(context, (one) => isArray(context, one) && Number(context.layout.value(one)) > 0, 1)
  return row === undefined
    ? []
    : [text(`${context.layout.shape(row).name} `), valueAt(context, row, `×${Number(context.layout.value(row))}`)]
}
