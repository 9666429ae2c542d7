/**
 * Pickers: small functions that each extract a part of an arrow's label from a frame, and that can be combined.
 * `api-fields.ts` says which ones each API uses.
 */
import { visibleText } from '../../bytes/visible-text.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import type { Layout } from '../../layout/layout.ts'
import { MASK } from '../../layout/secrets.ts'
import { BatchCursor, CONTROL } from '../../records/batch-header.ts'
import { compressionOf } from '../../records/compression/codecs.ts'
import { type LabelPart, shortenMiddle } from './diagram.ts'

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
  /** Whether the label is above the frame's tree. It has more room than on an arrow, and needs no sizes of arrays. */
  readonly isAboveTree?: boolean
}

/** Returns no parts if the frame lacks the field, or its value is not worth showing. */
export type Picker = (context: PickContext) => LabelPart[]

const MAX_LETTERS = 40
export const MAX_ITEMS = 3
export const MAX_NUMBERS = 8

export const text = (content: string, path?: string): LabelPart => ({
  kind: 'text',
  text: content,
  ...(path && { path }),
})

export const shorten = (content: string): string => visibleText(shortenMiddle(content, MAX_LETTERS))

export const valueAt = ({ layout }: PickContext, row: number, content: string): LabelPart => ({
  kind: 'value',
  text: layout.shape(row).secret === true ? MASK : shorten(content),
  path: layout.path(row),
})

export const join = (items: readonly (readonly LabelPart[])[], separator = ', '): LabelPart[] =>
  items.filter(({ length }) => length > 0).flatMap((parts, i) => (i === 0 ? parts : [text(separator), ...parts]))

/** The rows below a struct that pass the test, apart from those inside them and inside batches. */
export function findRows(
  { layout, row: top }: PickContext,
  test: (row: number) => boolean,
  limit = Infinity,
): number[] {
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

export const find = (context: PickContext, names: string): number => findNamed(context, names, 1)[0] ?? -1

export const childrenOf = ({ layout }: PickContext, row: number, role: string): number[] =>
  layout.children(row).filter((child) => layout.shape(child).role === role)

export const wholeElementsOf = (context: PickContext, array: number): number[] =>
  childrenOf(context, array, 'element').filter((row) => context.layout.isWhole(row))

export const childNamed = ({ layout }: PickContext, row: number, names: RegExp): number =>
  layout.children(row).find((child) => names.test(layout.shape(child).name)) ?? -1

export const isArray = ({ layout }: PickContext, row: number): boolean => /array$/i.test(layout.shape(row).code)

/** The value of a row as text; null for a null field. */
export function formatRow(context: PickContext, row: number, table?: string): string | null {
  const value = context.layout.value(row)
  if (value === null) return null
  if (isArray(context, row)) {
    const items = wholeElementsOf(context, row)
    const isWhole = context.layout.isWhole(row)
    if (!isWhole && items.length === 0) return null
    const shown = items.slice(0, MAX_NUMBERS).map((item) => formatRow(context, item, table))
    const list = [...shown, ...(items.length > MAX_NUMBERS || !isWhole ? ['…'] : [])].join(', ')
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

export const pickAll = (picks: readonly Picker[], context: PickContext, separator?: string): LabelPart[] =>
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

export function list(items: readonly LabelPart[][], total: number, separator = '; '): LabelPart[] {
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
  const isMinimum = total.length > 0 && !layout.isWhole(row)
  if (isMinimum && number === 0) return []
  return join([isMinimum ? [text('at least '), ...total] : total, list([...kinds.values()], kinds.size, ', ')])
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

export const aboveTree =
  (pick: Picker): Picker =>
  (context) =>
    context.isAboveTree ? pick(context) : []

/** `zstd`, or `gzip, uncompressed`: each codec once, linked to its first batch. Nothing if no batch is compressed. */
export const codecs: Picker = (context) => {
  const { layout } = context
  const firstRows = new Map<string, number>()
  for (const row of findRows(context, (one) => ['batch', 'message'].includes(layout.shape(one).role))) {
    const attributes = childNamed(context, row, /^attributes$/)
    const value = attributes < 0 ? undefined : layout.value(attributes)
    if (typeof value !== 'number') continue
    // Brokers never compress a marker, so it says nothing about the producer.
    const isMarker = layout.shape(row).role === 'batch' && (value & CONTROL) !== 0
    const codec = compressionOf(value)
    if (!isMarker && !firstRows.has(codec)) firstRows.set(codec, attributes)
  }
  if (firstRows.size === 1 && firstRows.has('none')) return []
  return join([...firstRows].map(([codec, row]) => [valueAt(context, row, codec === 'none' ? 'uncompressed' : codec)]))
}

/** The names of SCRAM and PLAIN. OAUTHBEARER has at most the last one, because its subject is inside the secret token. */
const USER_ROWS = ['sasl.username', 'sasl.authenticationId', 'sasl.authorizationId']

/** `user alice`, from a SASL message. */
export const loginUser: Picker = (context) => {
  const { layout } = context
  const [row] = USER_ROWS.flatMap((words) =>
    findRows(context, (one) => layout.shape(one).words === words && layout.value(one) !== '', 1),
  )
  return row === undefined ? [] : [text('user '), nameAt(context, row)]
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
  if (context.isAboveTree) return []
  const [row] = findRows(context, (one) => isArray(context, one) && Number(context.layout.value(one)) > 0, 1)
  return row === undefined
    ? []
    : [text(`${context.layout.shape(row).name} `), valueAt(context, row, `×${Number(context.layout.value(row))}`)]
}
