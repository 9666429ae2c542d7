/** The structural edits that the site offers for a frame, and the faults that none of them may cause. For tests only. */
import { keyFieldsOf } from '../edit/element-keys.ts'
import { isRecordSet } from '../edit/edit.ts'
import {
  abortMarkerAt,
  decodeAs,
  type Edit,
  type FrameSpec,
  isValueProblem,
  type Layout,
  listFillings,
  listVersionChoices,
  openAllCompressed,
  openedAs,
  startValue,
  type Value,
} from '../index.ts'
import { childRows, valueOfRow } from '../message/value.ts'
import { recordValue } from '../records/batch-values.ts'
import { openBatches } from '../records/opened-batches.ts'

export interface OfferedEdit {
  readonly kind: string
  readonly edit: Edit
  /** The nested format that is chosen with it. */
  readonly chosen?: readonly [path: string, format: string] | undefined
}

export function readFrame(bytes: Uint8Array, spec: FrameSpec, chosen?: OfferedEdit['chosen']): Layout {
  const layout = decodeAs(bytes, spec)
  return chosen ? openedAs(layout, new Map([chosen])) : layout
}

const ELEMENTS = new Set(['element', 'batch', 'message', 'record', 'recordHeader'])

/** What Duplicate inserts. */
function copyOf(layout: Layout, row: number): Value {
  const { role } = layout.shape(row)
  if (role === 'element') return valueOfRow(layout.tape, row)
  if (role === 'record') return recordValue(layout, row) as unknown as Value
  if (role !== 'recordHeader') return layout.bytes.slice(layout.start(row), layout.end(row))
  return recordValue(layout, layout.parent(row)).headers![layout.indexOf(row)] as unknown as Value
}

function listPathOf(layout: Layout, row: number): string | undefined {
  const [shape, path] = [layout.shape(row), layout.path(row)]
  if (shape.role === 'batch' || shape.words === 'opaque.content') return `${path}.records`
  if (shape.role === 'record') return `${path}.headers`
  return isRecordSet(shape) || shape.element ? path : undefined
}

function* listEditsAt(layout: Layout, row: number): Generator<OfferedEdit> {
  const [shape, path, follow] = [layout.shape(row), layout.path(row), true]
  const list = listPathOf(layout, row)
  if (list !== undefined) {
    yield { kind: 'add', edit: { op: 'insert', path: list, follow } }
    yield { kind: 'add several', edit: { op: 'insert', path: list, values: [undefined, undefined, undefined], follow } }
  }
  for (const { name, type } of shape.struct?.tagged ?? [])
    if (type.kind === 'array' && !layout.isLeaf(row) && layout.row(`${path}.${name}`) < 0)
      yield { kind: 'add', edit: { op: 'insert', path: `${path}.${name}`, follow } }
  if (shape.role === 'tagCount' && layout.value(row) === 0)
    yield {
      kind: 'add tag',
      edit: { op: 'addTag', path: layout.path(layout.parent(row)), tag: 99, data: Uint8Array.of(1), follow },
    }
  if (ELEMENTS.has(shape.role) && (shape.role !== 'element' || shape.field)) {
    const [own, index] = [path.replace(/\[\d+\]$/, ''), layout.indexOf(row)]
    yield { kind: 'add after', edit: { op: 'insert', path: own, index: index + 1, follow } }
    yield { kind: 'duplicate', edit: { op: 'insert', path: own, index: index + 1, value: copyOf(layout, row), follow } }
    yield { kind: 'remove', edit: { op: 'remove', path, follow } }
    if (index > 0) yield { kind: 'move', edit: { op: 'move', path, to: index - 1, follow } }
  }
  if (shape.nullable === true) {
    const isNull = (layout.content(row) ?? layout.value(row)) === null
    const value = isNull ? startValue(layout, row) : undefined
    if (value) yield { kind: 'start', edit: { op: 'set', path, value, follow } }
    // A null key is a wrong value that is chosen on purpose, as a typed one is.
    if (!isNull && !isKeyField(layout, row)) yield { kind: 'null', edit: { op: 'null', path, follow } }
  }
  for (const { edit, path: at, format } of listFillings(layout, row))
    yield { kind: 'fill', edit, chosen: format === undefined ? undefined : [at, format] }
  for (const { value } of listVersionChoices(layout, row) ?? [])
    yield { kind: 'nested version', edit: { op: 'set', path, value, follow } }
  const marker = abortMarkerAt(layout, row)
  if (marker) yield { kind: 'marker', edit: marker.edit }
}

function isKeyField(layout: Layout, row: number): boolean {
  const { field } = layout.shape(row)
  return field !== undefined && keyFieldsOf(layout.shape(layout.parent(row)).struct?.fields ?? []).includes(field)
}

/** The edits of a frame and of its compressed batches. Of each list, only the first two elements are visited. */
export async function listOfferedEdits(frame: Layout): Promise<OfferedEdit[]> {
  const edits: OfferedEdit[] = []
  for (const layout of await openAllCompressed(frame)) {
    const visit = (row: number): void => {
      if (ELEMENTS.has(layout.shape(row).role) && layout.indexOf(row) > 1) return
      edits.push(...listEditsAt(layout, row))
      for (const child of childRows(layout.tape, row)) visit(child)
    }
    if (!layout.origin || layout.origin.layout.indexOf(layout.origin.layout.parent(layout.origin.row)) <= 1) visit(0)
  }
  return edits
}

function hasRepeatedKey(layout: Layout, array: number): boolean {
  const { element, name } = layout.shape(array)
  if (!element || /^(AcknowledgeTypes|AssignmentEpochs|TopologyName)$/.test(name)) return false
  const values = (valueOfRow(layout.tape, array) ?? []) as readonly Value[]
  const fields = element.kind === 'struct' ? element.struct.fields : []
  // An element whose name is null is identified by its id.
  const keys = [
    ...keyFieldsOf(fields),
    ...fields.filter((field) => /^(MemberId|GroupId)$/i.test(field.name)).slice(0, 1),
  ]
  const ids = fields.filter(
    (field) => field.name === 'TopicId' && !fields.some((one) => /^Partition(Index)?$/.test(one.name)),
  )
  const repeats = (texts: readonly string[]): boolean => new Set(texts).size < texts.length
  if (element.kind !== 'struct') return repeats(values.map(String))
  const read = (value: Value, key: string): string => String((value as Record<string, string>)[key])
  const keyTexts = values.map((value) => keys.map(({ key }) => read(value, key)).join('\0'))
  const idTexts = ids.flatMap(({ key }) => values.map((value) => read(value, key)))
  return (
    (keys.length > 0 && repeats(keyTexts.filter((text) => text !== 'null'))) ||
    repeats(idTexts.filter((id) => !/^A+$/.test(id)))
  )
}

async function findOffsetFaults(layout: Layout, set: number): Promise<string[]> {
  const batches = await openBatches(layout, set).catch(() => undefined)
  if (!batches) return ['unreadable records']
  const offsets = batches.flatMap(({ baseOffset = 0n, lastOffsetDelta = 0, records }) => {
    const own = records.map(({ offsetDelta = 0 }) => baseOffset + BigInt(offsetDelta))
    const last = baseOffset + BigInt(lastOffsetDelta)
    return own.at(-1) === last || (own.length === 1 && lastOffsetDelta === 0) ? own : [...own, last]
  })
  const faults = offsets.some((offset, i) => i > 0 && offset <= offsets[i - 1]!) ? ['overlapping offsets'] : []
  const watermark = set === 0 ? -1 : layout.row(`${layout.path(layout.parent(set))}.HighWatermark`)
  const end = watermark < 0 ? -1n : (layout.value(watermark) as bigint)
  if (end >= 0n && offsets.some((offset) => offset >= end)) faults.push('above the high watermark')
  const { side, apiKey, version = 0 } = layout.subject
  const isProduce = side === 'request' && apiKey === 0
  const hasBatches = version >= (isProduce ? 3 : 4)
  const isWrong = ({ magic = 2 }): boolean => (hasBatches ? isProduce && magic < 2 : magic > Number(version >= 2))
  if ((apiKey === 0 || apiKey === 1) && batches.some(isWrong)) faults.push('wrong magic')
  return faults
}

/** The kinds of contradiction and damage in a frame. */
export async function findFaults(frame: Layout): Promise<Set<string>> {
  const faults = new Set<string>()
  for (const layout of await openAllCompressed(frame)) {
    const problems = layout.problems.filter((one) => one.severity !== 'info' && !isValueProblem(one))
    for (const { code } of problems) faults.add(`broken: ${code}`)
    if (problems.length > 0) continue
    for (let row = 0; row < layout.rowCount; row++) {
      if (hasRepeatedKey(layout, row)) faults.add(`repeated key in ${layout.shape(row).name}`)
      if (isRecordSet(layout.shape(row))) for (const fault of await findOffsetFaults(layout, row)) faults.add(fault)
    }
  }
  return faults
}