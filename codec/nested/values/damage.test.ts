/** Values whose schema is right: the accident is named, and the schema is not blamed. */
import { expect, it } from 'vitest'
import {
  describeRow,
  hexDecode,
  hexEncode,
  loadDescriptions,
  resolveValue,
  utf8Decode,
  utf8Encode,
} from '../../index.ts'
import { layoutFault } from '../../testdata/layout-fault.ts'
import { decodeAlone, schemasOf } from '../../testdata/values.ts'

const field = (name: string, type: string) => ({ name, type })
const AVRO_SCHEMA = { type: 'record', name: 'Tide', fields: [field('gauge', 'string'), field('level', 'int')] }
const PROTO_SCHEMA = `syntax = "proto3";
message Crate { string code = 1; int32 kilos = 2; message Seal { fixed32 serial = 1; } }
message Berth { double depth = 1; }`
const schemas = await schemasOf({ '21.avsc': AVRO_SCHEMA, '22.proto': PROTO_SCHEMA })
const unbound = await schemasOf({ 'tide.avsc': AVRO_SCHEMA, 'crate.proto': PROTO_SCHEMA })
const words = await loadDescriptions()

const bytesOf = (hex: string): Uint8Array => hexDecode(hex.replaceAll(' ', ''))!
const hexOf = (text: string): string => hexEncode(utf8Encode(text))
const TIDE = `0c${hexOf('pier-7')}b821`
const CRATE = `0a06${hexOf('CR-204')}10b602`
const BERTH = '09 0000000000002540'
const TIME = '0000019b76daa800'

function codesOf(bytes: Uint8Array, given = schemas): string[] {
  const layout = decodeAlone(bytes, given)
  expect(layoutFault(layout)).toBeUndefined()
  for (let row = 0; row < layout.rowCount; row++) expect(describeRow(layout, row, words)).toBeDefined()
  return layout.problems.map(({ code }) => code)
}

const resolve = (hex: string, headers: Record<string, string> = {}) =>
  resolveValue(bytesOf(hex), {
    schemas,
    part: 'value',
    isAlone: true,
    headers: Object.entries(headers).map(([key, value]) => ({ key, value: bytesOf(value) })),
  })

const VALUES = [`0000000015 ${TIDE}`, `0000000016 00 ${CRATE}`, '0000000016 00 0a0141 1000', TIDE, CRATE]

it.each([
  ['0a', 'trailing-newline'],
  ['0d0a', 'trailing-newline'],
  ['00', 'trailing-zeros'],
  ['00'.repeat(8), 'trailing-zeros'],
  ['00'.repeat(999), 'trailing-zeros'],
  [TIME, 'window-suffix'],
  [`${TIME} 0a`, 'window-suffix'],
  [`${TIME} 00000000`, 'window-suffix'],
  [`0000019b76dab000 ${TIME}`, 'window-suffix'],
  ['000000000000ea60', 'window-suffix'],
])('names suffix %#', (suffix, code) => {
  for (const value of VALUES) {
    for (const given of [schemas, unbound]) expect(codesOf(bytesOf(value + suffix), given), value).toEqual([code])
    expect(resolve(value + suffix).text).toBe(resolve(value).text)
  }
})

it('names a suffix after JSON', () => {
  expect(codesOf(bytesOf(`0000000063 ${hexOf('{"a":1}')} 0000`))).toEqual(['trailing-zeros'])
  expect(codesOf(bytesOf(hexOf('{"a":1}') + TIME))).toEqual(['window-suffix'])
})

it.each(['02', '0441424344', '0102030405060708'])('still says that %s is left over', (rest) => {
  expect(codesOf(bytesOf(`0000000015 ${TIDE} ${rest}`))).toEqual(['bytes-left-over'])
})

it('prefers a newer version of the schema to padding', async () => {
  const newer = { ...AVRO_SCHEMA, fields: [...AVRO_SCHEMA.fields, field('count', 'int')] }
  const both = await schemasOf({ '21.avsc': AVRO_SCHEMA, '23.avsc': newer })
  expect(codesOf(bytesOf(`0000000015 ${TIDE} 00`), both)).toEqual(['bytes-left-over'])
})

it.each([
  ['a varint, which still fits', `0000000015 ${TIDE}`, ['pier-7']],
  ['Protobuf', `0000000016 00 ${CRATE}`, ['CR-204']],
  ['a length', `0000000015 8001${'61'.repeat(64)} 02`, []],
  ['the schema id', `00000000c8 ${TIDE}`, []],
])('decodes nothing after a replacement character in %s', (_, hex, strings) => {
  const bytes = utf8Encode(utf8Decode(bytesOf(hex)))
  expect(codesOf(bytes)).toEqual(['replacement-characters'])
  const layout = decodeAlone(bytes, schemas)
  const rows = Array.from({ length: layout.rowCount }, (__, row) => row).filter((row) => layout.isLeaf(row))
  const lost = bytes.indexOf(0xef)
  expect(rows.filter((row) => layout.end(row) > lost).map((row) => layout.name(row))).toEqual(['damaged'])
  expect(rows.map((row) => layout.value(row)).filter((value) => typeof value === 'string')).toEqual(strings)
  expect(resolve(hexEncode(bytes)).text).toBeUndefined()
})

it('leaves a replacement character inside a string alone', () => {
  expect(resolve('0000000015 08 41efbfbd 02')).toMatchObject({ text: '{"gauge":"A\ufffd","level":1}' })
  expect(resolve('0000000016 00 0a03efbfbd').problem).toBeUndefined()
})

it.each([
  ['message-index-missing', `0000000016 ${CRATE}`, 'Crate'],
  ['message-index-missing', `0000000016 ${BERTH}`, 'Berth'],
  ['message-index-form', `0000000016 0101 ${BERTH}`, 'Berth'],
  ['message-index-form', `0000000016 0100 ${CRATE}`, 'Crate'],
  ['message-index-form', '0000000016 020000 0d01020304', 'Crate.Seal'],
  ['message-index-form', `0000000016 01 ${BERTH}`, 'Berth'],
  ['message-index-not-skipped', `00 ${CRATE}`, 'Crate'],
  ['message-index-not-skipped', `0202 ${BERTH}`, 'Berth'],
  ['wrong-message-index', `0000000016 0208 ${BERTH}`, 'Berth'],
  ['wrong-message-index', `0000000016 00 ${BERTH}`, 'Crate'],
])('reports %s for %s', (code, hex, name) => {
  expect(codesOf(bytesOf(hex))).toEqual([code])
  expect(resolve(hex).type?.name).toBe(name)
})

it('takes the message from the header of a DynamicMessage', () => {
  const headers = {
    'apicurio.value.globalId': '0000000000000016',
    'apicurio.value.msgType': hexOf('com.google.protobuf.DynamicMessage'),
  }
  expect(resolve(BERTH, { ...headers, 'apicurio.protobuf.type': hexOf('Berth') }).text).toBe('{"depth":10.5}')
  expect(resolve(BERTH, headers).text).toBe('{"depth":10.5}')
})

it('reads JSON where the id names Avro, and warns unless a header declares it', () => {
  const value = `0000000015 ${hexOf('{"gauge":"a"}')}`
  expect(resolve(value)).toMatchObject({ format: 'json', problem: { code: 'json-encoding' } })
  expect(resolve(value, { 'apicurio.value.encoding': hexOf('JSON') }).problem).toBeUndefined()
})

it.each(['', '0000000015'])('recognises an Avro container after the prefix "%s"', (prefix) => {
  expect(codesOf(bytesOf(`${prefix} 4f626a01 0414${hexOf('avro.codec')}`))).toContain('avro-container')
})
