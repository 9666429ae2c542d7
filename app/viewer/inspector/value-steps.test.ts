/** What the inspector says of Avro and Protobuf rows. */
import { expect, it } from 'vitest'
import { hexDecode } from '../../../codec/index.ts'
import { decodeAlone, schemasOf } from '../../../codec/testdata/values.ts'
import { derivation } from './derivation.ts'

const schemas = await schemasOf({
  '1.avsc': { type: 'array', items: ['null', 'int'] },
  '2.proto': 'syntax = "proto3"; message M { sfixed32 a = 3; }',
})
const AVRO = '00000000010104020500'
const PROTOBUF = '0000000002001dfeffffff'

it.each([
  [AVRO, 'value.count', -1, /Block count negative.*1 item/],
  [AVRO, 'value.size', 2, /Block size.*2 bytes/],
  [AVRO, 'value[0].branch', 1, /Union index 1 selects int/],
  [AVRO, 'value[0].value', -3, /Zigzag/],
  [PROTOBUF, 'a.tag', 29, /wire type/i],
  [PROTOBUF, 'a.value', -2, /little-endian/i],
])('explains in %s the row %s', (hex, path, value, text) => {
  const layout = decodeAlone(hexDecode(hex)!, schemas)
  const { steps, result } = derivation(layout, layout.row(`payload.${path}`))
  expect(result).toBe(value)
  expect(steps.map((step) => `${step.about} ${step.text}`).join(' ')).toMatch(text)
})
