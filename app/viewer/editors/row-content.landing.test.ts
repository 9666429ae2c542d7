import { expect, it } from 'vitest'
import {
  applyEdit,
  decodeMessage,
  encodeMessage,
  getMessage,
  listMessages,
  resolveMessage,
  sampleValue,
  type Layout,
  type ResolvedStruct,
  type ResolvedType,
  type Value,
} from '../../../codec/index.ts'
import { duplicateElement, siblingPath } from './edit-commands.ts'

const UNKNOWN = [
  { tag: 1000, data: Uint8Array.of(1, 2, 3) },
  { tag: 70000, data: new Uint8Array(0) },
]

/** The value with two tagged fields that no schema knows in each struct that can have them. */
function withUnknownTags(type: ResolvedType, value: Value): Value {
  if (type.kind === 'array' && Array.isArray(value))
    return value.map((element: Value) => withUnknownTags(type.element, element))
  return type.kind === 'struct' && value !== null ? structWithUnknownTags(type.struct, value) : value
}

function structWithUnknownTags(struct: ResolvedStruct, value: Value): Value {
  const values = Object.entries(value as Record<string, Value>).map(([key, inner]) => {
    const field = [...struct.fields, ...struct.tagged].find((one) => one.key === key)!
    return [key, withUnknownTags(field.type, inner)] as const
  })
  return { ...Object.fromEntries(values), ...(struct.flexible && { _unknownTaggedFields: UNKNOWN }) }
}

const bytesAt = (layout: Layout, path: string): string => {
  const row = layout.row(path)
  return layout.bytes.slice(layout.start(row), layout.end(row)).join(' ')
}

it('a duplicated element has the same bytes, in every message, unknown tagged fields included', async () => {
  let count = 0
  for (const { name, validVersions } of listMessages()) {
    const schema = getMessage(name)
    const version = validVersions.hi
    const value = structWithUnknownTags(resolveMessage(schema, version), sampleValue(schema, version, 'populated'))
    const layout = decodeMessage(schema, version, encodeMessage(schema, version, value))
    for (let row = 0; row < layout.rowCount; row++) {
      if (layout.shape(row).role !== 'element') continue
      const path = layout.path(row)
      const after = decodeMessage(schema, version, await applyEdit(layout, duplicateElement(layout, row, path)!))
      const index = Number(/(\d+)\]$/.exec(path)![1])
      expect(after.problems, `${name} ${path}`).toEqual(layout.problems)
      expect(bytesAt(after, siblingPath(path, index + 1)), `${name} ${path}`).toBe(bytesAt(layout, path))
      count++
    }
  }
  expect(count).toBeGreaterThan(500)
})
