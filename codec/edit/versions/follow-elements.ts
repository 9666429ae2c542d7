/** Keeps the origins of the last version step up to date while its frame is edited. */
import type { Layout } from '../../layout/layout.ts'
import { isBroken } from '../../layout/problem.ts'
import type { NodeShape } from '../../layout/shape.ts'
import { type Edit, elementRows } from '../edit.ts'
import { listFields } from './carry-over.ts'
import type { VersionStep } from './change-version.ts'
import { type Address, listNew, NEW, type Origins, toOrigins, toSources } from './origins.ts'

/** What became of the origins at an address of the frame before the change. */
type Change = readonly [Address, (origins: Exclude<Origins, 'unknown'>) => Origins | undefined]

/**
 * The steps after their frame has changed from `before` to `after`; the same array if no element has moved. Without
 * `edit`, the change was made in the bytes.
 */
export function followElements(
  steps: readonly VersionStep[],
  before: Layout,
  after: Layout,
  edit?: Edit,
): readonly VersionStep[] {
  const last = steps.at(-1)
  if (!last || last.to.isComplete === true || (edit && setsScalar(edit))) return steps
  const change = edit && followEdit(before, after, edit)
  const origins = (change ? [change] : followBytes(before, after)).reduce(applyChange, last.origins)
  if (origins === last.origins) return steps
  return steps.with(-1, { from: last.from, to: last.to, ...(origins && { origins }) })
}

/** Such an edit moves nothing, not even in a count. If that stays different, the merge finds another length. */
function setsScalar(edit: Edit): boolean {
  if (edit.op !== 'set') return false
  // Bytes that were not decoded can hold elements.
  if (edit.value instanceof Uint8Array) return !edit.path.endsWith('undecoded')
  return typeof edit.value !== 'object'
}

function applyChange(origins: Origins | undefined, [[next, ...rest], change]: Change): Origins | undefined {
  if (origins === 'unknown') return origins
  if (next === undefined) return change(origins ?? {})
  const sources = origins?.rows && toSources(origins.rows, 0)
  const key = sources ? (sources.indexes[next as number] ?? NEW) : next
  if (key === NEW) return origins
  const part = applyChange(origins?.parts?.[key], [rest, change])
  return part === origins?.parts?.[key] ? origins : toOrigins(sources, { ...origins?.parts, [key]: part })
}

const giveUp = (address: Address): Change => [address, () => 'unknown']

const isArray = ({ code }: NodeShape): boolean => code === 'array' || code === 'compactArray'

/** Undefined unless the row is a struct or an array of the body itself, outside records and nested formats. */
function addressOf(layout: Layout, row: number): Address | undefined {
  const [, body, ...inner] = row < 0 ? [] : layout.lineage(row)
  if (body === undefined || layout.shape(body).name !== 'body') return undefined
  const address: (string | number)[] = []
  for (const at of inner) {
    const shape = layout.shape(at)
    if (shape.role === 'tag' && at !== row) continue
    if (shape.code !== 'struct' && !isArray(shape)) return undefined
    address.push(shape.role === 'element' ? layout.indexOf(at) : shape.field!.key)
  }
  return address
}

function followEdit(before: Layout, after: Layout, edit: Edit): Change | undefined {
  if (edit.op === 'addTag') return undefined
  const element = edit.op === 'move' || edit.op === 'remove' ? /^(.*)\[(\d+)\]$/.exec(edit.path) : null
  const [path, index] = [element?.[1] ?? edit.path, Number(element?.[2])]
  const row = before.row(path)
  // A tagged field has no row while it has its default.
  const [layout, found] = row < 0 ? [after, after.row(path)] : [before, row]
  const address = addressOf(layout, found)
  if (!address) return undefined
  if (!isArray(layout.shape(found))) return giveUp(address)
  const length = row < 0 ? 0 : elementRows(before, row).length

  const rearrange = (old: readonly number[]): readonly number[] | undefined => {
    if (edit.op === 'move') return old.toSpliced(index, 1).toSpliced(edit.to, 0, old[index]!)
    if (edit.op === 'insert') {
      const at = Math.max(0, edit.index ?? length)
      return old.slice(0, at).concat(listNew(edit.values?.length ?? 1), old.slice(at))
    }
    if (element) return old.toSpliced(index, 1)
    const added = edit.op === 'set' && Array.isArray(edit.value) ? edit.value.length : 0
    return length === 0 || added === 0 ? listNew(added) : undefined
  }
  return [
    address,
    ({ rows, parts }) => {
      const sources = toSources(rows, length)
      const indexes = sources.indexes.length === length ? rearrange(sources.indexes) : undefined
      return indexes ? toOrigins({ ...sources, indexes }, parts) : 'unknown'
    },
  ]
}

/**
 * Overwritten bytes stay in their rows. Around inserted or deleted ones, an array keeps its rows only if it has as many
 * as before, and has grown by just those bytes.
 */
function followBytes(before: Layout, after: Layout): Change[] {
  const [old, now] = [before.bytes, after.bytes]
  const growth = now.length - old.length
  if (growth === 0) return []
  let [start, end] = [before.subject.hasSize === true ? 4 : 0, old.length]
  while (start < end && old[start] === now[start]) start++
  while (end > start && end + growth > start && old[end - 1] === now[end + growth - 1]) end--

  const changes: Change[] = []
  const visitStruct = (row: number, other: number, address: Address): void => {
    const readEnd = before.children(row).find((child) => before.shape(child).role === 'undecoded')
    const isPastStop = end > (readEnd === undefined ? before.end(row) : before.start(readEnd))
    for (const { key, type, tag } of listFields(before.shape(row).struct!)) {
      if (type.kind !== 'array' && type.kind !== 'struct') continue
      const [field, inner] = [findField(before, row, key), [...address, key]]
      if (field < 0) {
        if (tag < 0 && isPastStop && before.value(row) !== null) changes.push(giveUp(inner))
      } else if (isTouched(field) || (isPastStop && hasError(before, field)))
        (type.kind === 'array' ? visitArray : visitStruct)(field, findField(after, other, key), inner)
    }
  }
  const visitArray = (row: number, other: number, address: Address): void => {
    const [rows, others] = [elementRows(before, row), other < 0 ? [] : elementRows(after, other)]
    if (other < 0 || rows.length !== others.length || after.end(other) !== before.end(row) + growth)
      changes.push(giveUp(address))
    else
      for (const [i, element] of rows.entries())
        if (isTouched(element) && before.shape(element).code === 'struct')
          visitStruct(element, others[i]!, [...address, i])
  }
  const isTouched = (row: number): boolean => start < before.end(row) && end > before.start(row)

  const body = before.row('body')
  if (body < 0 || !before.shape(body).struct) return [giveUp([])]
  visitStruct(body, after.row('body'), [])
  return changes
}

/** The row of a struct's field, tagged or not; -1 if it or the struct has none. */
function findField(layout: Layout, struct: number, key: string): number {
  const rows = struct < 0 ? [] : layout.children(struct)
  const fields = rows.flatMap((row) => (layout.shape(row).role === 'tag' ? layout.children(row) : row))
  return fields.find((row) => layout.shape(row).field?.key === key) ?? -1
}

/** Such an array may go on in the bytes that were not read. */
function hasError(layout: Layout, row: number): boolean {
  const own = layout.path(row)
  return layout.problems.some(({ path, severity }) => isBroken(severity) && path.startsWith(own))
}
