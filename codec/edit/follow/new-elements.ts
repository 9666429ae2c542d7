/** New elements of arrays that are like their neighbour, with a key of their own. */
import { concat, sameBytes } from '../../bytes/byte-arrays.ts'
import { encodeScalar } from '../../bytes/scalars.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { fieldFormatsAt } from '../../frame/nested-formats.ts'
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape } from '../../layout/shape.ts'
import { childRows, valueOfRow } from '../../message/value.ts'
import { schemaPathOf } from '../../nested/annotate.ts'
import { zeroOf } from '../../schema/resolve.ts'
import type { ResolvedField, ResolvedMessage, StructValue, Value } from '../../schema/types.ts'
import { fieldRow } from '../derived-fields.ts'
import { elementRows, isRecordSet, spliceEdit } from '../edit.ts'
import { FreeValues, withFreeKeys } from '../element-keys.ts'
import { encodeNewElement } from '../encode-node.ts'
import { sampleValue } from '../samples.ts'
import { formatOf } from '../versions/nested-version.ts'
import { recordsOfNewPartition, smallestLike } from './new-records.ts'

type Values = readonly (Value | undefined)[]

/** The values to insert at `index` of the array at `row`. A missing one is made, and a copy of a sibling gets its own key. */
export function continueElements(layout: Layout, row: number, index: number, values: Values): Values {
  const shape = layout.shape(row)
  if (shape.words === 'avro.map') return continueMapEntries(layout, row, values)
  const { field, element } = shape
  if (!field || !element) return values
  const rows = elementRows(layout, row)
  const siblings = rows.map((one) => valueOfRow(layout.tape, one))
  const missing = values.filter((value) => value === undefined).length
  const made =
    missing === 0
      ? []
      : makeElements(layout, row, rows[Math.max(0, Math.min(index, rows.length) - 1)], siblings, missing)
  const encode = (value: Value): Uint8Array => encodeNewElement(shape, value, layout.path(row))
  const encoded = missing === values.length ? [] : siblings.map(encode)
  const taken = [...siblings, ...made]
  let next = 0
  return values.map((value) => {
    if (value === undefined) return made[next++]
    const bytes = encode(value)
    const original = siblings[encoded.findIndex((sibling) => sameBytes(sibling, bytes))]
    if (original === undefined) return value
    const [copy] = withFreeKeys(field, original, 1, { siblings: taken, place: placeOf(layout, row) })
    taken.push(copy!)
    return copy
  })
}

const placeOf = (layout: Layout, row: number): string | undefined => schemaPathOf(layout.tape, layout.lineage(row), row)

function makeElements(
  layout: Layout,
  row: number,
  neighbour: number | undefined,
  siblings: readonly Value[],
  count: number,
): Value[] {
  const field = layout.shape(row).field!
  const place = placeOf(layout, row)
  if (neighbour !== undefined)
    return withFreeKeys(field, modelAt(layout, neighbour, true), count, { siblings, place, isToBeTyped: count === 1 })
  // The example is put in its place first, because that decides the formats inside it.
  const path = layout.path(row)
  const example = exampleElement(layout, layout.parent(row), field)
  const filled = layout.subject.read(spliceEdit(layout, { op: 'insert', path, value: example }))
  const inserted = filled.row(`${path}[0]`)
  const model = inserted < 0 ? example : modelAt(filled, inserted, false)
  return [model, ...withFreeKeys(field, model, count - 1, { siblings: [model], place })]
}

/** The first element that the example has in an array field of the struct at `parent`. */
export function exampleElement(layout: Layout, parent: number, field: ResolvedField): Value {
  const lineage = layout.lineage(parent)
  const top = lineage.findLastIndex((at) => messageOfShape(layout.shape(at)) !== undefined)
  const message = top < 0 ? undefined : messageOfShape(layout.shape(lineage[top]!))
  const around = lineage.slice(top + 1).map((at) => layout.shape(at))
  const fields = [
    ...((message && layout.shape(lineage[top]!).within) ?? []),
    ...around.flatMap((shape) => (shape.role === 'field' && shape.field ? [shape.field] : [])),
    field,
  ]
  const path = fields.map(({ name, type }) => (type.kind === 'array' ? `${name}[0]` : name)).join('.')
  let value = message && sampleValue(message.schema, message.version, 'example', `body.${path}`)
  for (const { key, type } of fields) {
    value = (value as StructValue | undefined)?.[key] as Value | undefined
    if (type.kind === 'array') value = (value as readonly Value[] | undefined)?.[0]
  }
  return value ?? zeroOf(field.type.kind === 'array' ? field.type.element : field.type)
}

/**
 * The value of a row as the model for a new one: arrays of structs keep one element, records are one new record, and a
 * nested format starts anew.
 */
function modelAt(layout: Layout, row: number, keepsVersions: boolean): Value {
  const shape = layout.shape(row)
  if (isRecordSet(shape)) return recordsOfNewPartition(layout, row)
  if (shape.code === 'bytes' || shape.code === 'compactBytes') {
    const like = keepsVersions ? messageOfShape(shape) : undefined
    const content = layout.value(row) ?? null
    return content === null ? null : (startField(layout, row, like) ?? content)
  }
  if (layout.value(row) === null) return null
  if (shape.element?.kind === 'struct')
    return elementRows(layout, row)
      .slice(0, 1)
      .map((first) => modelAt(layout, first, keepsVersions))
  if (shape.code !== 'struct') return valueOfRow(layout.tape, row)
  const rows = childRows(layout.tape, row).flatMap((child) =>
    layout.shape(child).role === 'tag' ? childRows(layout.tape, child) : child,
  )
  const fields = rows.filter((child) => layout.shape(child).role === 'field' && layout.shape(child).field)
  return Object.fromEntries(
    fields.map((child) => [layout.shape(child).field!.key, modelAt(layout, child, keepsVersions)]),
  )
}

/** The smallest value of a bytes field, if its place or its present content decides the format. */
export function startField(layout: Layout, row: number, like?: ResolvedMessage): Uint8Array | undefined {
  const format = formatOf(layout, row) ?? fieldFormatsAt(layout, row).find(({ sure }) => sure)?.format
  return smallestLike(format, like)
}

/** An entry of an Avro map is given as bytes, and begins with its key. */
function continueMapEntries(layout: Layout, row: number, values: Values): Values {
  const entries = elementRows(layout, row).map((entry) => {
    const key = fieldRow(layout, entry, 'key')
    const bytes = layout.bytes.subarray(layout.start(entry), layout.end(entry))
    return { key: layout.value(key) as string, bytes, value: layout.bytes.subarray(layout.end(key), layout.end(entry)) }
  })
  const free = new FreeValues(
    { kind: 'string' },
    entries.map(({ key }) => key),
  )
  const zero = { key: entries.at(-1)?.key ?? '', value: (layout.shape(row).newElement!() as Uint8Array).subarray(1) }
  return values.map((value) => {
    const model =
      value === undefined ? zero : entries.find(({ bytes }) => value instanceof Uint8Array && sameBytes(bytes, value))
    if (!model) return value
    const key = utf8Encode(free.after(model.key, value === undefined && values.length === 1) as string)
    return concat([encodeScalar('varint', key.length, 'key'), key, model.value])
  })
}
