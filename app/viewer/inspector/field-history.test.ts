import { expect, test } from 'vitest'
import { decodeMessage, encodeMessage, getMessage, listMessages, sampleValue } from '../../../codec/index.ts'
import { schemaLocation } from '../../text/schema-location.ts'
import { fieldHistory } from './field-history.ts'

/** What is described of a length, by the code that the bytes of the field were read with. */
const LENGTHS: Readonly<Record<string, string>> = {
  string: 'int16 length',
  bytes: 'int32 length',
  records: 'int32 length',
  array: 'int32 length',
  compactString: 'compact length',
  compactBytes: 'compact length',
  compactRecords: 'compact length',
  compactArray: 'compact length',
}

test('the description of a length agrees with its bytes, in every field of every message and version', () => {
  const wrong = new Set<string>()
  const seen = new Set<string>()
  for (const { name, validVersions } of listMessages())
    for (let version = validVersions.lo; version <= validVersions.hi; version++) {
      const message = getMessage(name)
      const bytes = encodeMessage(message, version, sampleValue(message, version, 'populated'))
      const layout = decodeMessage(message, version, bytes)
      for (let row = 0; row < layout.rowCount; row++) {
        const { field, role, code } = layout.shape(row)
        if (role !== 'field' || field === undefined) continue
        const { schema, version: own = -1, names } = schemaLocation(layout, row)
        const where = `${String(schema?.name)} v${String(own)} ${names.join('.')}`
        if (seen.has(where)) continue
        seen.add(where)
        const span = schema && fieldHistory(field.schema, schema).find(({ from, to }) => from <= own && own <= to)
        const described = /\S+ length/.exec(span?.description ?? 'no words')?.[0]
        if (described !== LENGTHS[code]) wrong.add(`${where}: ${String(described)}, not ${String(LENGTHS[code])}`)
      }
    }
  expect([...wrong]).toEqual([])
  expect(seen).toContain('RequestHeader v2 ClientId')
})
