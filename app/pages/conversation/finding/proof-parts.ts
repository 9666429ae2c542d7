/** Chooses the parts of a frame that a step of a finding shows for the fields that it names. */
import { type FramePart, frameParts, type Layout, PARTITION_FIELDS } from '../../../../codec/index.ts'

/** How many parts are shown of a value that has fields of its own. */
const MAX_PARTS = 12
/** What is shown of a batch takes this many. */
const BATCH_PARTS = 4

/** Counts, lengths and tags say how a value is stored, not what it is. */
const FRAMING_NAMES: ReadonlySet<string> = new Set(['length', '_tags'])

export function proofParts(layout: Layout, paths: readonly string[]): FramePart[] {
  const parts = paths.flatMap((path) => partsAt(layout, path))
  return [...new Map(parts.map((part) => [part.row, part])).values()]
}

/** The number of the partition that a part is about, unless it is shown already. Its place in the array is not that number. */
export function contextParts(layout: Layout, shown: readonly FramePart[]): FramePart[] {
  const structs = new Set(shown.map(({ row }) => layout.path(row).replace(/\.[^.]*$/, '')))
  return [...structs]
    .flatMap((struct) => PARTITION_FIELDS.map((name) => layout.row(`${struct}.${name}`)))
    .filter((row) => row >= 0 && layout.isLeaf(row) && !shown.some((part) => part.row === row))
    .flatMap((row) => frameParts(layout, layout.node(row)))
}

/** If the layout lacks the path, such as inside a compressed batch, the parts of what is around it. */
function partsAt(layout: Layout, path: string): FramePart[] {
  const row = layout.row(path)
  if (row >= 0) return chooseLeaves(layout, row, MAX_PARTS).flatMap((leaf) => frameParts(layout, layout.node(leaf)))
  const outer = path.slice(0, Math.max(0, path.lastIndexOf('.')))
  return outer === '' ? frameParts(layout).slice(0, MAX_PARTS) : partsAt(layout, outer)
}

/** At most `room` rows. The elements of a list share the room, so that each shows its first fields, which name it. */
function chooseLeaves(layout: Layout, row: number, room: number): number[] {
  if (room <= 0) return []
  if (layout.isLeaf(row)) return [row]
  const all = layout.children(row)
  const isNull = (child: number): boolean => layout.isLeaf(child) && layout.value(child) === null
  const content = all.filter((child) => !FRAMING_NAMES.has(layout.shape(child).name) && !isNull(child))
  const children = listBatchFields(layout, row) ?? (content.length > 0 ? content : all)
  const isList = children.length > 0 && layout.path(children[0]!).endsWith(']')
  const least = isList && listBatchFields(layout, children[0]!) ? BATCH_PARTS : 1
  const share = isList ? Math.max(least, Math.floor(room / children.length)) : room
  const leaves: number[] = []
  for (const child of children) leaves.push(...chooseLeaves(layout, child, Math.min(share, room - leaves.length)))
  // The size of a list, or of a partition's records, tells how much is left out.
  const size = all.find((child) => layout.shape(child).name === 'length')
  const showsSize = isList && size !== undefined && !leaves.includes(size) && room === MAX_PARTS
  return showsSize ? [size, ...leaves] : leaves
}

/** A batch is recognised by its offset and first record, not by its header. Undefined for other rows. */
function listBatchFields(layout: Layout, row: number): number[] | undefined {
  if (layout.shape(row).region !== 'batch') return undefined
  const path = layout.path(row)
  const find = (...names: string[]): number[] =>
    names.map((name) => layout.row(`${path}.${name}`)).filter((one) => one >= 0)
  if (find('recordCount').length === 0) return undefined
  // A producer leaves the offset to the broker.
  const offset = path.startsWith('body.TopicData') ? [] : find('baseOffset')
  const record = find('records[0].key', 'records[0].value')
  return [...offset, ...(record.length > 0 ? find('recordCount') : find('crc', 'attributes', 'recordCount')), ...record]
}
