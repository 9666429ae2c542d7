/** The pickers that find and name a frame's topics and partitions. */
import { sumOf } from '../../bytes/lists.ts'
import { formatCount, formatSize } from '../../bytes/quantities.ts'
import { findTopicRow } from '../../edit/find-element-key.ts'
import { PARTITION_FIELDS } from '../../schema/identifying-fields.ts'
import { formatAssignment } from '../model/members.ts'
import { type LabelPart, labelText } from './diagram.ts'
import {
  childNamed,
  childrenOf,
  find,
  findRows,
  formatRow,
  isArray,
  join,
  list,
  MAX_ITEMS,
  MAX_NUMBERS,
  pickAll,
  type PickContext,
  type Picker,
  shorten,
  text,
  valueAt,
  wholeElementsOf,
} from './picks.ts'

function topicIn(context: PickContext, struct: number): string {
  const row = findTopicRow(context.layout, struct)
  return row === undefined ? '' : formatRow(context, row)!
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

/** A part of a message can begin below its topic. */
const lacksTopic = ({ layout }: PickContext, topic: string): boolean => topic === '' && layout.subject.kind === 'part'

function toPartition(context: PickContext, row: number, topic: string): NamedPartition {
  const index = Number(context.layout.value(indexRowIn(context, row)))
  return { row, topic, index, name: lacksTopic(context, topic) ? `partition ${index}` : `${topic}-${index}` }
}

/** The struct that has the array of this element. */
const ownerOf = ({ layout }: PickContext, element: number): number => layout.lineage(element).at(-3)!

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
const namePartition = (context: PickContext, partition: NamedPartition): LabelPart =>
  text(shorten(partition.name), context.layout.path(indexRowIn(context, partition.row)))

/** After several partitions, `100 records` would read as their total. */
function withEach(part: LabelPart, i: number, parts: readonly LabelPart[]): LabelPart {
  const isCountedNoun = /^\d+$/.test(parts[i - 1]?.text ?? '') && /^ [a-z].*[a-z]$/.test(part.text)
  return isCountedNoun ? text(`${part.text} each`) : part
}

const sizeOf = ({ layout }: PickContext, row: number): number => layout.end(row) - layout.start(row)

/** Among too many partitions to name, the one that takes most of the frame. */
const findLargest = (context: PickContext, all: readonly NamedPartition[]): NamedPartition | undefined =>
  all.length > MAX_NUMBERS ? all.find(({ row }) => sizeOf(context, row) > sizeOf(context, 0) / 2) : undefined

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
    const largest = findLargest(context, chosen)
    if (largest) {
      const { row } = largest
      const label = [namePartition(context, largest), text(` (${formatSize(sizeOf(context, row))})`)]
      return [
        ...withLabel(label, pickAll(picks, { ...context, row })),
        text(`; ${formatCount(chosen.length - 1, 'more partition')}`),
      ]
    }
    const [first] = chosen
    const areAlike = picked.every(
      (parts, i) => chosen[i]!.topic === first!.topic && textOf(parts) === textOf(picked[0]!),
    )
    if (first && chosen.length > 1 && chosen.length <= MAX_NUMBERS && areAlike) {
      const numbers = chosen.map(({ index }) => index).sort((a, b) => a - b)
      const { path } = namePartition(context, first)
      const owner = lacksTopic(context, first.topic) ? 'partitions' : shorten(first.topic)
      return withLabel([text(`${owner} [${numbers.join(', ')}]`, path)], picked[0]!.map(withEach))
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

const PARTITION_LIST = /^Partition(s|Indexes)$/

/** `51 partitions of 8 topics: `, if a label cannot name all topics. */
function countAssigned(context: PickContext, structs: readonly number[]): LabelPart[] {
  const { layout } = context
  if (structs.length <= MAX_ITEMS || findTopicRow(layout, structs[0]!) === undefined) return []
  const arrays = structs.map((struct) => childNamed(context, struct, PARTITION_LIST)).filter((row) => row >= 0)
  const count = sumOf(arrays, (array) => childrenOf(context, array, 'element').length)
  return [text(`${formatCount(count, 'partition')} of ${formatCount(structs.length, 'topic')}: `)]
}

/** `orders [0, 1]`, from an array of topics that each have an array of partitions. An empty one is `[]`. */
export const assignment =
  (names: string, before = '', showsEmpty = true): Picker =>
  (context) => {
    const { layout } = context
    const row = find(context, names)
    if (row < 0 || layout.value(row) === null || (layout.value(row) === 0 && !showsEmpty)) return []
    const structs = wholeElementsOf(context, row)
    const isWhole = layout.isWhole(row)
    if (!isWhole && structs.length === 0) return []
    const items = structs.map((struct) => {
      const array = childNamed(context, struct, PARTITION_LIST)
      const numbers = array < 0 ? [] : childrenOf(context, array, 'element').map((one) => Number(layout.value(one)))
      const sorted = numbers.sort((a, b) => a - b)
      const ranges =
        sorted.length > MAX_NUMBERS ? formatAssignment([{ topic: '', partitions: sorted }]).slice(2) : sorted.join(', ')
      const subtopology = childNamed(context, struct, /^SubtopologyId$/)
      const topic = subtopology < 0 ? topicIn(context, struct) : formatRow(context, subtopology)!
      const path = layout.path(subtopology < 0 ? (findTopicRow(layout, struct) ?? struct) : subtopology)
      return [text(`${shorten(topic)} `, path), valueAt(context, array < 0 ? struct : array, `[${ranges}]`)]
    })
    return [
      ...(before === '' ? [] : [text(`${before} `)]),
      ...(isWhole ? countAssigned(context, structs) : []),
      ...(items.length === 0 ? [valueAt(context, row, '[]')] : list(items, items.length, ', ')),
    ]
  }
