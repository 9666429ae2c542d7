/** Plain is exact: a text of nothing but hex or base64 gives all its bytes in the order written, sound or broken. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { base64Encode, base64UrlEncode } from '../../bytes/base64.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { listApis } from '../../catalog/apis.ts'
import { encodeRecords } from '../../records/record-set.ts'
import { anyOf, RECORDED, type RecordedFrame, STATES } from '../../testdata/paste/recorded.ts'
import { sweep } from '../../testdata/levels.ts'
import { guessLink } from '../proof/dumped-packet.ts'
import { type InputForm, isInputProblem, parseInput } from '../parse-input.ts'

function read(text: string, form?: InputForm): string {
  const input = parseInput(text, { form })
  return isInputProblem(input) ? input.problem : input.chunks.map(({ bytes }) => hexEncode(bytes)).join('|')
}

const pieces = (text: string, width: number): string[] => text.match(new RegExp(`.{1,${width}}`, 'g')) ?? []

const inRows = (groups: readonly string[], perRow: number, separator = ' '): string[] =>
  Array.from({ length: Math.ceil(groups.length / perRow) }, (_, row) =>
    groups.slice(row * perRow, (row + 1) * perRow).join(separator),
  )

const LINE_BREAK = anyOf(['\n', '\r\n'])

const HEX_WRITER = fc
  .tuple(
    anyOf([1, 2, 4, 8, 30]),
    anyOf([2, 4, 8, 16, 1000]),
    anyOf([' ', ' ', '  ', '-', ', ']),
    LINE_BREAK,
    fc.boolean(),
  )
  .map(([groupBytes, perRow, separator, lineBreak, isUpperCase]) => (bytes: Uint8Array) => {
    const groups = pieces(hexEncode(bytes), 2 * groupBytes)
    const text = inRows(groups, perRow, groupBytes > 8 ? ' ' : separator).join(lineBreak)
    return isUpperCase ? text.toUpperCase() : text
  })

const BASE64_WRITER = fc.tuple(anyOf([base64Encode, base64UrlEncode]), anyOf([20, 64, 76, 100_000]), LINE_BREAK).map(
  ([encode, width, lineBreak]) =>
    (bytes: Uint8Array) =>
      pieces(encode(bytes), width).join(lineBreak),
)

/** Shorter bytes are read as a number or a word as well. */
const MIN_BYTES = 8

const FRAME = fc
  .tuple(anyOf(RECORDED), anyOf(Object.values(STATES)))
  .map(([frame, damage]) => ({ frame, bytes: damage(frame) }))
  .filter(({ bytes }) => bytes.length >= MIN_BYTES)

/** The fields of a frame, of which the first or the last can be missing. */
function fieldsOf({ bytes: whole, ends }: RecordedFrame, bytes: Uint8Array): string[] {
  const shift = hexEncode(whole).endsWith(hexEncode(bytes)) ? whole.length - bytes.length : 0
  const cuts = [0, ...ends.map((end) => end - shift).filter((end) => end > 0 && end < bytes.length)]
  return cuts.map((start, i) => hexEncode(bytes.subarray(start, cuts[i + 1])))
}

/** A known gap: nearly all zeros, in base64 that is valid hex too. */
const isAlsoHex = (text: string): boolean => /^[\da-f\s]+$/i.test(text)

describe('a recorded frame, sound or broken', () => {
  it('comes back from hex in any groups and rows', async () => {
    const property = fc.property(FRAME, HEX_WRITER, ({ bytes }, write) => {
      expect(read(write(bytes)), write(bytes)).toBe(hexEncode(bytes))
    })
    await fc.assert(property, { numRuns: sweep(4000) })
  })

  it('comes back from hex with a group for each field', async () => {
    const property = fc.property(FRAME, anyOf([1, 2, 3, 4, 6, 1000]), ({ frame, bytes }, perRow) => {
      const text = inRows(fieldsOf(frame, bytes), perRow).join('\n')
      expect(read(text), text).toBe(hexEncode(bytes))
    })
    await fc.assert(property, { numRuns: sweep(4000) })
  })

  it('comes back from base64', async () => {
    const property = fc.property(FRAME, BASE64_WRITER, ({ bytes }, write) => {
      fc.pre(!isAlsoHex(write(bytes)))
      expect(read(write(bytes)), write(bytes)).toBe(hexEncode(bytes))
    })
    await fc.assert(property, { numRuns: sweep(4000) })
  })

  it('keeps the marks inside base64 behind a label or a time', () => {
    const withMarks = RECORDED.map(STATES['without its last byte']).filter((bytes) =>
      base64Encode(bytes).includes('//'),
    )
    expect(withMarks.length).toBeGreaterThan(20)
    for (const bytes of withMarks)
      for (const label of [
        'payload: ',
        'payload=',
        'key=',
        'request=',
        'rawData=',
        '<- ',
        'tcp://kafka:9092 got ',
        '2026-03-02 10:15:10 INFO ',
        'The frame:\n',
      ])
        for (const encode of [base64Encode, base64UrlEncode])
          expect(read(label + encode(bytes)), label + encode(bytes)).toBe(hexEncode(bytes))
  })
})

describe('any bytes rich in 00 and ff', () => {
  const BYTES = fc
    .array(fc.oneof(fc.constant(0), fc.constant(0xff), fc.nat(0xff)), { minLength: 1, maxLength: 120, size: 'max' })
    .map((values) => Uint8Array.from(values))
    // The headers of a packet are evidence, and are removed in any form.
    .filter((bytes) => guessLink(bytes) === undefined)

  it.each([
    ['hex', HEX_WRITER],
    ['base64', BASE64_WRITER],
  ] as const)('come back from %s if that form is chosen', async (form, writer) => {
    const property = fc.property(BYTES, writer, (bytes, write) => {
      expect(read(write(bytes), form), write(bytes)).toBe(hexEncode(bytes))
    })
    await fc.assert(property, { numRuns: sweep(4000) })
  })
})

it('takes no groups of letters for a comment, although the rest would be an IPv6 header', () => {
  const rows = ['6000, ffaa, a0ff, 0000, 00ff, ffff, 00ff, 0000', '00ff, 0000, ff00, 0000, 0000, ffff, 0000, 0000']
  const text = [...rows, '0000, 0000, ffff, 00ff, 0000, ff00, ff00, ff00', '00ff, 0000, 00ff'].join('\n')
  for (const form of ['hex', undefined] as const) expect(read(text, form)).toBe(text.replace(/\W/g, ''))
})

it('keeps the marks in base64 of over 512 KiB', () => {
  const bytes = Uint8Array.from({ length: 420_000 }, (_, i) => (i % 19 < 9 ? 0xff : i % 19 < 15 ? 0 : i % 251))
  expect(read(pieces(base64Encode(bytes), 76).join('\n')) === hexEncode(bytes)).toBe(true)
})

it.each([
  [
    'fields whose last row begins with zeros',
    '00000010 00000007 00 00000000\n0000 00',
    '00000010000000070000000000000000',
  ],
  [
    'a body whose end looks like a request header',
    '020b 746f 2d63 6c61 7373 6963 0000 0002 0001 0101 0000 0075 2300 00',
    '020b746f2d636c6173736963000000020001010100000075230000',
  ],
  ['a little-endian size in words', '0c000000 00000007 00000000 00000000', '0c000000000000070000000000000000'],
  ['a byte across a line break', '00 00 00 0b 00 00 0\n0 07 00 00 00 00 00 00', '0000000b00000007000000000000'],
  ['base64 of zeros without a small letter', 'AAAAAAAAAAEAAAAB', '000000000000000100000001'],
  ['short rows behind an arrow', '<- 00 00 00 0e\n00 00 00 07\n00 00 00 00\n00 00', '0000000e00000007000000000000'],
  [
    'a short last row of base64 behind a label',
    'got: AAAAHAAAAAgAAAAAAABg\nEHVua25vd24gZg',
    '0000001c000000080000000000006010756e6b6e6f776e2066',
  ],
])('reads %s exactly', (_, text, hex) => expect(read(text)).toBe(hex))

it.each([
  ['addresses that rise', '000000 00 00 00 09\n000004 00 00 00 07\n000008 00 1b', '0000000900000007001b'],
  ['a closing address', '000000 00 00 00 07 00 00 00 00 00 1b\n00000a', '0000000700000000001b'],
  ['one row of octal words', '000000 000000 003400 000000 015400 000000\n00000a', '000000070000001b0000'],
  [
    'octal words that are a request header in hex',
    ' 000000 010000 000000 012000 000000 000000 000000 000000\n 000000 000000',
    '0000001000000014000000000000000000000000',
  ],
  [
    'decimal words with even numbers of digits',
    '000000   648521645211779072\n000008   144115188075855872\n000010 10016005571271983104\n000018           1006632960\n00001c',
    '00000014000300090000000000000002000000000000008b0000003c',
  ],
  ['one row behind an address', '00000000  00 00 00 07 00 00 00 1b', '000000070000001b'],
  ['little-endian words with a right size', ' 08000000 07000000 1b000000', '00000008000000070000001b'],
  ['the columns of tshark', '12\t9092\t0000000700000000001b', '0000000700000000001b'],
  ['columns with spaces', '12 9092 0000000600000007001b', '0000000600000007001b'],
  ['a time', '10:15:10 00 00 00 07 00 00 00 00 00 1b', '0000000700000000001b'],
  ['decimal numbers', '0 0 0 19 0 18 0 0 0 0 0 1', '000000130012000000000001'],
  ['binary numbers', '0b00000000, 0b00000111, 0b00000000, 0b00000001', '00070001'],
  ['a filling of hex', 'AAAAAAAAAAAAAAAA', 'aaaaaaaaaaaaaaaa'],
  ['a typing error in hex', '12345678abcdefO012345678', 'bad-character'],
])('leaves %s alone', (_, text, result) => expect(read(text)).toBe(result))

it('takes no name before an equals sign for base64, although that would be its padding', () => {
  const value = 'AAEAAAAAAAAAYwABbQAAAWfBdn0sAAABZ8ac2Sw='
  for (const name of ['key', 'value', 'buffer', 'payload', 'message'])
    for (const form of ['base64', undefined] as const) expect(read(`${name}=${value}`, form), name).toBe(read(value))
})

it('takes the last number of a label for no byte of a batch', async () => {
  const batch = await encodeRecords([{ records: [{ key: utf8Encode('a00-'), value: Uint8Array.of(0) }] }])
  expect(read(`Kafka 3.6.1\n${hexEncode(batch, ' ')}`)).toBe(hexEncode(batch))
})

it.each(['Connected to port 9092\n', 'partition 12\n', 'offset 1234 ', 'from node 01\n'])(
  'takes the end of the label %j for no bytes of a value or a truncated frame',
  (label) => {
    for (const hex of ['00000000070a68656c6c6f0a776f726c64', '0000001900000002000000000000000100076b6166'])
      expect(read(label + hex)).toBe(hex)
  },
)

it.each(['Thanks', 'null', 'EOF', '38'])('takes the line %j below labelled base64 for no bytes', (line) => {
  for (const base64 of ['AAAAAAcKaGVsbG8Kd29ybGQ=', 'AAAADgAAAA4AAAAAAAA=', 'AAAABwAAAAAAAAABAAdrYWZrYWpzAAAA'])
    expect(read(`payload: ${base64}\n${line}`)).toBe(read(base64))
})

it('keeps two requests in base64 without padding apart', () => {
  const lines = [
    'AAkABwAAAAcAB3Jka2Fma2EADWtjYXQtcmVhZGVycwILdG8tY2xhc3NpYwMAAAAAAAAAAQABAA',
    'ABYAAQAAAAIAB2thZmthanP__wAA6mA',
  ]
  expect(read(lines.join('\n\n'))).toBe(lines.map((line) => read(line)).join('|'))
})

it('reads two broken frames that are dumped with ten bytes in a row', () => {
  const hex = '0000001c004a000100000029000b61646d696e2d61646d696e000100'
  const rows = inRows(pieces(hex, 2), 10).map((row, i) => `00${i}0 ${row}`)
  expect(read([...rows, ...rows].join('\n'))).toBe(`${hex}|${hex}`)
})

it('skips the address of one long row of od, but no size of zero', () => {
  const hex = '00030004000000020007' + '72646b61666b61' + '0000000100046b636174'
  const row = pieces(hex, 2).join(' ')
  for (const label of ['', 'I get this:\n', 'data: ']) expect(read(`${label}000000 ${row}`), label).toBe(hex)
  expect(read(`00000000 ${row}`)).toBe(`00000000${hex}`)
})

it('takes no name for base64', () => {
  for (const { name } of listApis())
    for (const word of [name, `${name}Request`, `${name}Response`]) expect(read(word), word).toBe('no-bytes')
})
