import { expect, it } from 'vitest'
import { decodeFrame, exampleFrame, getApi, hexEncode, listClientSettings, loadWords } from '../../../codec/index.ts'
import { defaultVersion } from '../../shell/route-of.ts'
import { describeNode } from '../../text/node-place.ts'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { decodeBytes, encodeText, readHex } from './convert.ts'

const typeNamed = (name: string) => WIRE_TYPES.find((wire) => wire.name === name)!

it.each([
  ['INT16', '-2', 'fffe'],
  ['UINT32', '4294967295', 'ffffffff'],
  ['FLOAT64', '0.5', '3fe0000000000000'],
  ['UNSIGNED_VARINT', '300', 'ac02'],
  ['VARINT', '-2147483648', 'ffffffff0f'],
  ['VARLONG', '9223372036854775807', 'feffffffffffffffff01'],
  ['compact-length', '127', '8001'],
  ['compact-length', 'null', '00'],
  ['UUID', 'AAAAAAAAAAAAAAAAAAAAAQ', '1'.padStart(32, '0')],
  ['STRING', 'é', '0002c3a9'],
  ['COMPACT_STRING', '', '01'],
  ['NULLABLE_STRING', 'null', 'ffff'],
  ['COMPACT_NULLABLE_STRING', '"null"', '056e756c6c'],
  ['COMPACT_ARRAY', '1, -1', '0300000001ffffffff'],
  ['TAG_BUFFER', '', '00'],
  ['TAG_BUFFER', '0=, 200=68 69', '020000c801026869'],
])('converts %s %s both ways', (name, text, hex) => {
  expect(hexEncode(encodeText(typeNamed(name), text))).toBe(hex)
  expect(decodeBytes(typeNamed(name), readHex(hex)).text).toBe(text)
})

it.each(WIRE_TYPES.filter(({ type }) => type !== undefined))(
  '$name shows each byte, and refuses one more or less',
  (wire) => {
    const bytes = encodeText(wire, wire.example!)
    const { text, groups } = decodeBytes(wire, bytes)
    expect(text).toBe(wire.example)
    expect(groups.flatMap((group) => [...group.bytes])).toEqual([...bytes])
    for (const wrong of [bytes.subarray(0, -1), Uint8Array.of(...bytes, 0)])
      expect(() => decodeBytes(wire, wrong)).toThrow(/byte|ends/)
  },
)

it('refuses what a type cannot hold', () => {
  expect(() => decodeBytes(typeNamed('VARINT'), readHex('ffffffff1f'))).toThrow('more than 32 bits')
  expect(() => decodeBytes(typeNamed('COMPACT_STRING'), readHex('00'))).toThrow('null')
  expect(() => encodeText(typeNamed('INT8'), '128')).toThrow('127')
  expect(() => encodeText(typeNamed('TAG_BUFFER'), '1=00, 1=01')).toThrow('only once')
})

it('names each client setting in the description of its field', async () => {
  const words = await loadWords()
  for (const { config, api, path } of listClientSettings()) {
    const layout = decodeFrame(exampleFrame(getApi(api)!, 'request', defaultVersion(getApi(api)!), path), {
      side: 'request',
    })
    expect.soft(describeNode(layout, layout.row(path), words), `${api} ${path}`).toContain(config)
  }
})
