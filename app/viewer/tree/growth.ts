/** The lists in a tree: what can be added to a row, under which path, and how their elements are named and counted. */
import { formatQuantity, type Layout, magicAt, type NodeShape } from '../../../codec/index.ts'
import { type Addition, countOf, splitElementPath } from '../editors/edit-commands.ts'
import { isArray, isHeaderCount, isRecords } from './compact-rules.ts'
import type { FlatTree } from './flat-tree.ts'

/** The noun in `Add partition`, guessed from the field's name: `TopicData` is topic, `ReplicaNodes` replica node. */
export function elementNoun(fieldName: string): string {
  const words = fieldName.replace(/(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ').split(' ')
  if (words.length > 1 && /^(Data|Collection|List|Set)$/.test(words.at(-1) ?? '')) words.pop()
  const last = words.pop() ?? ''
  return [...words, singular(last)].map((word) => (/^[A-Z]{2,}s?$/.test(word) ? word : word.toLowerCase())).join(' ')
}

function singular(word: string): string {
  if (/ies$/.test(word)) return word.replace(/ies$/, 'y')
  if (/(ss|sh|ch|x)es$/.test(word)) return word.slice(0, -2)
  if (/(ss|us|is|as)$/.test(word) && word !== 'Replicas') return word
  return word.replace(/s$/, '')
}

function plural(noun: string): string {
  if (/data$/.test(noun)) return noun
  return /(s|sh|ch|x)$/.test(noun) ? `${noun}es` : `${noun.replace(/(?<![aeiou])y$/, 'ie')}s`
}

/** A list that can grow. */
export interface GrowingList {
  readonly path: string
  /** What it consists of: `partition`, `record`. */
  readonly noun: string
}

/** The roles of rows that stand for undecoded elements. Nothing can be added to a list that ends in one. */
const UNREAD = new Set<string>(['undecoded', 'opaqueMessage'])

/** Whether a records field continues with messages of magic 0 or 1. If it has no entry, the API's version decides. */
function isMessageSet(layout: Layout, row: number): boolean {
  const { role } = layout.shape(layout.children(row).at(-1) ?? row)
  return role === 'message' || (role !== 'batch' && magicAt(layout, row) < 2)
}

const CONTROL_FLAG = 0x20

const isControlBatch = (layout: Layout, batch: number): boolean =>
  layout
    .children(batch)
    .some((row) => layout.shape(row).words === 'batch.attributes' && (Number(layout.value(row)) & CONTROL_FLAG) !== 0)

/**
 * The list that adding to this row makes longer. In the compact tree, a records field adds to its last batch. After a
 * control batch, which holds no data, the record comes in a new batch.
 */
export function listOf(flat: FlatTree, entry: number): GrowingList | undefined {
  if (flat.absent(entry)) return undefined
  const [layout, row, path] = [flat.layoutOf(entry), flat.row(entry), flat.path(entry)]
  const shape = layout.shape(row)
  if (!layout.isWhole(row) || UNREAD.has(layout.shape(layout.subtreeEnd(row) - 1).role)) return undefined
  if (isRecords(shape) && isMessageSet(layout, row)) return { path: `${path}.message`, noun: 'message' }
  const last = flat.isCompact && isRecords(shape) ? layout.children(row).at(-1) : undefined
  if (last !== undefined && layout.shape(last).role === 'batch')
    return { path: isControlBatch(layout, last) ? `${path}.batch` : `${layout.path(last)}.records`, noun: 'record' }
  const list = listPath(shape, path)
  return list === null ? undefined : { path: list, noun: addedNoun(shape) }
}

export interface Several extends Addition {
  /** `Add several topics`. */
  readonly label: string
}

/** What "Add several…" adds at a row: copies of a record or message, and otherwise elements of the row's list. */
export function severalOf(flat: FlatTree, entry: number): Several | undefined {
  const { role } = flat.shape(entry)
  const element = role === 'record' || role === 'message' ? splitElementPath(flat.path(entry)) : null
  if (element) return { list: element.list, original: flat.row(entry), label: `Add several copies of this ${role}` }
  const list = listOf(flat, entry)
  // Each new entry of a record set is a batch, whatever one of them is called.
  const noun = list?.path.endsWith('.batch') ? 'batch' : list?.noun
  return list && { list: list.path, label: `Add several ${plural(noun!)}` }
}

/** The list that Remove all empties at a row; undefined if there is nothing to remove. */
export function removableList(flat: FlatTree, entry: number): string | undefined {
  const [layout, row] = [flat.layoutOf(entry), flat.row(entry)]
  const shape = layout.shape(row)
  // A record's headers have a row of their own.
  const list = flat.absent(entry) || shape.role === 'record' ? null : listPath(shape, flat.path(entry))
  if (list === null || shape.role === 'root') return undefined
  if (isRecords(shape)) return layout.children(row).length > 1 ? list : undefined
  if (isArray(shape)) return Number(layout.value(row)) > 0 ? list : undefined
  return listOf(flat, entry) && countOf(layout, list) > 0 ? list : undefined
}

/** The path of the list that a row of this shape holds or counts; null if there is none. */
export function listPath(shape: NodeShape, path: string): string | null {
  if (shape.role === 'batch' || shape.words === 'opaque.content') return `${path}.records`
  if (shape.role === 'record') return `${path}.headers`
  if (isHeaderCount(shape)) return path.replace(/headerCount$/, 'headers')
  if (isRecords(shape)) return `${path}.batch`
  return isArray(shape) ? path : null
}

/** The noun for the elements of the list that `listPath` names, such as `record`. */
function addedNoun(shape: NodeShape): string {
  if (shape.role === 'batch' || shape.words === 'opaque.content') return 'record'
  if (shape.role === 'record' || isHeaderCount(shape)) return 'header'
  return isRecords(shape) ? 'batch' : elementNoun(shape.name)
}

/**
 * Counts the records that a records field's batches declare: `3 records`, `12 records in 4 batches`. Undefined for
 * older formats, which declare none.
 */
export function formatRecordCount(layout: Layout, row: number): string | undefined {
  let [records, batches] = [0, 0]
  for (const batch of layout.children(row).slice(1)) {
    const count = layout.children(batch).find((child) => layout.shape(child).words === 'batch.recordCount')
    if (count === undefined) return undefined
    records += Number(layout.value(count))
    batches++
  }
  return formatQuantity(records, 'record') + (batches > 1 ? ` in ${batches} batches` : '')
}
