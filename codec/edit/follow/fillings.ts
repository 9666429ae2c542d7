/** The values that a bytes field, or a record's key and value, can be started with: "Fill with". */
import { concat } from '../../bytes/byte-arrays.ts'
import { EncodeError } from '../../bytes/encode-error.ts'
import { encodeScalar } from '../../bytes/scalars.ts'
import { uuidBytes } from '../../bytes/uuid.ts'
import { fieldFormatsAt, formatNamed } from '../../frame/nested-formats.ts'
import { findTopic } from '../../frame/open-values.ts'
import type { Layout } from '../../layout/layout.ts'
import { BYTES_CODES, messageOfShape } from '../../layout/shape.ts'
import { recordFormatsAt } from '../../nested/batch-topic.ts'
import { keyTypeOf, type RecordFormats } from '../../nested/field-formats.ts'
import type { Instance, NestedFormat } from '../../nested/nested-format.ts'
import { describeType, resolveValue } from '../../nested/values/resolve.ts'
import {
  NO_SCHEMAS,
  type RecordPart,
  type Schemas,
  type ValueSchema,
  type ValueType,
} from '../../nested/values/types.ts'
import { messageValue, recordValue } from '../../records/batch-values.ts'
import { encodePlainMessages } from '../../records/encode-message.ts'
import type { ResolvedMessage, Value } from '../../schema/types.ts'
import { fieldRow } from '../derived-fields.ts'
import { type Edit, isRecordSet } from '../edit.ts'
import { startField } from './new-elements.ts'
import { newBatch, newContent, structureIn, valueForKey } from './new-records.ts'

export interface Filling {
  readonly label: string
  readonly edit: Edit
  /** The row that shows the new value. */
  readonly path: string
  /** The nested format to choose for `path`; undefined if its place decides it. */
  readonly format: string | undefined
}

const partOf = (layout: Layout, row: number): RecordPart | undefined =>
  /^(?:record|message)\.(key|value)$/.exec(layout.shape(row).words ?? '')?.[1] as RecordPart | undefined

/** What a row starts with when it stops being null: a batch for records, the smallest value of the format that belongs there. */
export function startValue(layout: Layout, row: number): Uint8Array | undefined {
  const shape = layout.shape(row)
  if (isRecordSet(shape)) return newBatch(layout, row, 0)
  const part = partOf(layout, row)
  if (!part) return BYTES_CODES.has(shape.code) ? startField(layout, row, findModel(layout, row)) : undefined
  const record = layout.parent(row)
  const formats = recordFormatsAt(layout, row)
  const key = layout.content(fieldRow(layout, record, 'key')) ?? null
  const bytes =
    formats && part === 'value'
      ? valueForKey(formats, key, findModel(layout, row))
      : newContent(layout, record, previousSibling(layout, record))[part]
  return bytes === null || bytes.length === 0 ? undefined : bytes
}

function previousSibling(layout: Layout, row: number): number {
  const { role } = layout.shape(row)
  if (row === 0) return -1
  return layout.children(layout.parent(row)).findLast((one) => one < row && layout.shape(one).role === role) ?? -1
}

/** The structure whose version a new value at a row gets: its own, or that of the same field in the element before. */
function findModel(layout: Layout, row: number): ResolvedMessage | undefined {
  const previous = previousSibling(layout, layout.parent(row))
  const twin = previous < 0 ? -1 : fieldRow(layout, previous, layout.shape(row).name)
  return messageOfShape(layout.shape(row)) ?? (twin < 0 ? undefined : messageOfShape(layout.shape(twin)))
}

/** The few values that belong at a bytes field, a key, a value, a record or a message; none for other rows. */
export function listFillings(layout: Layout, row: number, schemas: Schemas = NO_SCHEMAS): readonly Filling[] {
  const { role, code } = layout.shape(row)
  if (role === 'record' || role === 'message') {
    const value = fieldRow(layout, row, 'value')
    return value >= 0 && partOf(layout, value) ? listRecordFillings(layout, value, schemas, true) : []
  }
  if (!BYTES_CODES.has(code) || (role !== 'field' && role !== 'nullContent')) return []
  const chosenName = layout.subject.formats?.get(layout.path(row))
  const chosen = chosenName === undefined ? undefined : formatNamed(chosenName)
  const placed = partOf(layout, row)
    ? listRecordFillings(layout, row, schemas, false)
    : fieldFormatsAt(layout, row).flatMap(({ format, isOnlyOffered }) => fillingsOf(layout, row, format, isOnlyOffered))
  const own = chosen ? fillingsOf(layout, row, chosen, true) : []
  return [...own.filter(({ label }) => !placed.some((one) => one.label === label)), ...placed]
}

function fill(layout: Layout, row: number, { label, bytes }: Instance, format?: string): Filling {
  const path = layout.path(row)
  return { label, edit: { op: 'set', path, value: bytes, follow: true }, path, format }
}

function fillingsOf(layout: Layout, row: number, format: NestedFormat, isChosen = false): Filling[] {
  const { region } = layout.shape(row)
  const isInMessage = region === 'request' || region === 'response'
  return (format.instances?.(findModel(layout, row)) ?? [])
    .filter(({ side }) => side === undefined || !isInMessage || side === region)
    .map((instance) => fill(layout, row, instance, isChosen ? format.name : undefined))
}

/** Offered where the topic has only an id, or is not given at all. */
const COMMON_RECORDS = ['OffsetCommit', 'GroupMetadata', 'TransactionLog']

function listRecordFillings(layout: Layout, row: number, schemas: Schemas, isWholeRecord: boolean): Filling[] {
  const part = partOf(layout, row)!
  const formats = recordFormatsAt(layout, row)
  const internal = formats ? listInternalFillings(layout, row, formats, isWholeRecord) : []
  if (formats && formats.isGuess !== true) return internal
  const topic = findTopic(layout, row)
  const isUnnamed = topic === undefined || uuidBytes(topic) !== null
  const suffix = part === 'key' ? 'Key' : 'Value'
  const common = isUnnamed && !isWholeRecord ? COMMON_RECORDS.map((name) => formatNamed(name + suffix)!) : []
  return [
    ...internal,
    ...listSchemaInstances(schemas, part, topic).map((instance) => fill(layout, row, instance)),
    ...common.flatMap((format) => fillingsOf(layout, row, format, true)),
  ]
}

/** The key decides the format of the value, so both are filled, unless a value is wanted for a key that is there. */
function listInternalFillings(layout: Layout, row: number, formats: RecordFormats, isWholeRecord: boolean): Filling[] {
  const record = layout.parent(row)
  const key = layout.content(fieldRow(layout, record, 'key')) ?? null
  const valueFormat = formats.value(keyTypeOf(formats, key), key)
  const isValue = partOf(layout, row) === 'value'
  if (!formats.key) return isValue && valueFormat ? fillingsOf(layout, row, valueFormat) : []
  const hasKey = structureIn(layout, record, 'key') !== undefined
  if (isValue && !isWholeRecord && hasKey && valueFormat) return fillingsOf(layout, row, valueFormat)
  const valueRow = fieldRow(layout, record, 'value')
  if (
    valueRow < 0 ||
    (layout.shape(layout.subtreeEnd(record) - 1).role === 'undecoded' &&
      layout.parent(layout.subtreeEnd(record) - 1) === record)
  )
    return []
  const like = findModel(layout, valueRow)
  return listKeys(formats.key).map(({ label, bytes }) => {
    const value = withContent(layout, record, bytes, valueForKey(formats, bytes, like))
    const edit: Edit = { op: 'set', path: layout.path(record), value, follow: true }
    return { label, edit, path: layout.path(row), format: undefined }
  })
}

/** A control key is its version and its type. */
const MARKER_KEYS: readonly Instance[] = [
  { label: 'Abort marker', bytes: Uint8Array.of(0, 0, 0, 0) },
  { label: 'Commit marker', bytes: Uint8Array.of(0, 0, 0, 1) },
]

function listKeys(format: NestedFormat): readonly Instance[] {
  if (format.name === 'ControlRecordTypeSchema') return MARKER_KEYS
  return (format.instances?.() ?? []).map(({ label, bytes }) => ({ label: `${label} and its value`, bytes }))
}

/** The value of a record, or the bytes of a message, with another key and value. */
function withContent(layout: Layout, record: number, key: Uint8Array, value: Uint8Array): Value {
  if (layout.shape(record).role === 'record') return { ...recordValue(layout, record), key, value } as unknown as Value
  return encodePlainMessages({ ...messageValue(layout, record), records: [{ key, value }] })
}

/** More entries than this would not be a menu of a few. */
const MAX_SCHEMA_FILLINGS = 12

/** Values of the loaded schemas that are read back as that schema, the topic's own first. */
function listSchemaInstances(schemas: Schemas, part: RecordPart, topic: string | undefined): Instance[] {
  const instances = new Map<string, Instance>()
  for (const { type, id, index } of proposeValues(schemas, `${part}:${topic ?? ''}`)) {
    const bytes = encodeValue(type, id, index)
    const read = bytes && resolveValue(bytes, { schemas, part, topic })
    if (!read || read.type?.name !== type.name || read.text === undefined || read.problem?.severity === 'warning')
      continue
    if (read.framing?.id !== id) continue
    const label = `${describeType(type)}, ${id === undefined ? 'no prefix' : `schema id ${String(id)}`}`
    if (!instances.has(label)) instances.set(label, { label, bytes })
    if (instances.size === MAX_SCHEMA_FILLINGS) break
  }
  return [...instances.values()]
}

interface ProposedValue {
  readonly type: ValueType
  /** The id in Confluent's prefix; undefined for a value without one. */
  readonly id: number | undefined
  /** The position of a Protobuf message in its file. */
  readonly index: number
}

function* proposeValues({ bound, unbound }: Schemas, topicTarget: string): Generator<ProposedValue> {
  const withIds = [...bound].flatMap(([target, schema]) => {
    const id = /^id:(\d{1,9})(?:@(?!global$)|$)/.exec(target)?.[1]
    return id === undefined ? [] : [{ schema, id: Number(id) }]
  })
  let freeId = 1
  while (withIds.some(({ id }) => id === freeId)) freeId++
  const own = bound.get(topicTarget)
  const ownId = withIds.find(({ schema }) => schema.file === own?.file)?.id ?? freeId
  const candidates = [
    ...(own ? [ownId, undefined].map((id) => ({ schema: own, id })) : []),
    ...withIds,
    ...unbound.flatMap((schema) => [freeId, undefined].map((id) => ({ schema, id }))),
  ]
  for (const { schema, id } of candidates)
    for (const [index, type] of listTypes(schema, id !== undefined).entries()) yield { type, id, index }
}

/** An Avro schema, or the top-level messages of a .proto file. */
function listTypes(schema: ValueSchema, isConfluent: boolean): ValueType[] {
  if (schema.kind !== 'protobuf') return schema.select({ isConfluent }).slice(0, 1)
  return Array.from({ length: MAX_SCHEMA_FILLINGS }, (_, index) => schema.select({ indexes: [index] })).flat()
}

/** Undefined for a type without such a value. */
function encodeValue({ kind, encodeZero }: ValueType, id: number | undefined, index: number): Uint8Array | undefined {
  const varint = (value: number): Uint8Array => encodeScalar('varint', value, 'index')
  // The indexes [0] are written as a count of 0.
  const indexes = index === 0 ? [varint(0)] : [varint(1), varint(index)]
  const prefix =
    id === undefined ? [] : [Uint8Array.of(0), encodeScalar('int32', id, 'id'), ...(kind === 'protobuf' ? indexes : [])]
  try {
    return encodeZero && concat([...prefix, encodeZero()])
  } catch (error) {
    if (error instanceof EncodeError) return undefined
    throw error
  }
}
