import { expect, it } from 'vitest'
import {
  decodeFrame,
  exampleFrame,
  getApi,
  getErrorGuide,
  hexEncode,
  listApis,
  listClientSettings,
  loadDescriptions,
} from '../../../codec/index.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import { findOccurrences } from '../../features/search/error-occurrences.ts'
import { loadIndex } from '../../features/search/search-index.ts'
import { searchAll } from '../../features/search/search-all.ts'
import { KIPS } from '../../features/search/kips.ts'
import { kipHref } from '../../text/kip-links.tsx'
import { describeNode } from '../../text/schema-location.ts'
import { WIRE_TYPES } from '../../text/reference/wire-types.ts'
import { decodeBytes, encodeText, readHex } from '../../features/calculator/convert.ts'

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

it.each(['1 2', '[1,2]', ' 1 , 2 '])('reads %s as an array of two elements', (text) => {
  expect(hexEncode(encodeText(typeNamed('COMPACT_ARRAY'), text))).toBe('030000000100000002')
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
  const words = await loadDescriptions()
  for (const { config, api, path } of listClientSettings()) {
    const layout = decodeFrame(exampleFrame(getApi(api)!, 'request', defaultVersion(getApi(api)!), path), {
      side: 'request',
    })
    expect.soft(describeNode(layout, layout.row(path), words), `${api} ${path}`).toContain(config)
  }
})

it.each([
  ['COMPACT_ARRAY', '[]', '01'],
  ['COMPACT_ARRAY', '[1,200]', '0300000001000000c8'],
  ['INT16', '1,000', '03e8'],
  ['COMPACT_STRING', '"a"b"', '062261226222'],
])('takes the %s %s as people write it', (name, text, hex) => {
  expect(hexEncode(encodeText(typeNamed(name), text))).toBe(hex)
})

it.each([
  ['STRING', 'null', 'cannot be null'],
  ['COMPACT_ARRAY', 'null', 'cannot be null'],
  ['compact-length', '-1', '4294967294, or null'],
  ['compact-length', '4294967295', '4294967294, or null'],
])('explains why %s cannot hold %s', (name, text, message) => {
  expect(() => encodeText(typeNamed(name), text)).toThrow(message)
})

it.each([
  ['STRING', '0001 ff', /UTF-8/],
  ['STRING', '0005 61', /^STRING declares 5 bytes but only 1 is left$/],
  ['TAG_BUFFER', '02 0500 0100', /ascending/],
  ['TAG_BUFFER', '02 0100 0100', /only once/],
])('explains why %s is not %s', (name, hex, message) => {
  expect(() => decodeBytes(typeNamed(name), readHex(hex))).toThrow(message)
})

it('lists the API in which people usually meet an error among those that return it', async () => {
  const { errors } = await loadIndex()
  for (const [code] of errors.filter(([code]) => code > 0)) {
    const { name, api } = getErrorGuide(code)!
    if (api !== undefined)
      expect
        .soft(
          findOccurrences(name).map((one) => one.api.name),
          name,
        )
        .toContain(api)
  }
})

it.each([
  ['batch.size', 'settings/#batch.size'],
  ['linger.ms', 'settings/#linger.ms'],
])('the search for %s leads to %s', async (query, entry) => {
  expect(searchAll(query, await loadIndex())[0]?.href).toBe(`reference/${entry}`)
})

it('links each listed KIP to its own wiki page, and others to the search', async () => {
  const words = await loadDescriptions()
  const hasPage = ({ kip }: { readonly kip?: number }): boolean => kip !== undefined
  for (const { kip } of [...KIPS, ...listApis().map(({ name }) => words.api(name))].filter(hasPage))
    expect.soft(kipHref(`KIP-${kip!}`)).toMatch(new RegExp(`/KIP-${kip!}[%:+].|pageId=\\d+$`))
  expect(kipHref('KIP-9999')).toMatch(/queryString=KIP-9999$/)
})
