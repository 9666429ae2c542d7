import { describe, expect, it } from 'vitest'
import { hexEncode, parseInput, type ParsedInput } from '../../../codec/index.ts'
import { findBytes } from './search-bytes.ts'

const HEX = '00000010001200000000000100066d792d617070'

const DUMPS = {
  'hexdump -C': `00000000  00 00 00 10 00 12 00 00  00 00 00 01 00 06 6d 79  |..............my|
00000010  2d 61 70 70                                       |-app|
00000014`,
  xxd: `00000000: 0000 0010 0012 0000 0000 0001 0006 6d79  ..............my
00000010: 2d61 7070                                -app`,
  od: `0000000 00 00 00 10 00 12 00 00 00 00 00 01 00 06 6d 79
0000020 2d 61 70 70
0000024`,
  Wireshark: `0000   00 00 00 10 00 12 00 00 00 00 00 01 00 06 6d 79   ..............my
0010   2d 61 70 70                                       -app`,
  'grouped hex': '00000010 0012 0000\n00000001 0006 6d792d61 7070',
}

describe.each(Object.entries(DUMPS))('%s', (_, dump) => {
  it.each([
    ['with its lines', dump],
    ['on one line', dump.replaceAll('\n', ' ')],
  ])('is handed to Decode whole, %s', (__, typed) => {
    const [match] = findBytes(typed)
    expect(match).toMatchObject({ name: 'Decode 20 bytes', href: 'decode/' })
    expect((parseInput(match!.input!) as ParsedInput).chunks.map(({ bytes }) => hexEncode(bytes))).toEqual([HEX])
  })
})

it.each([
  '00 12 00 03',
  '[0, 18, 0, 3]',
  '[]byte{0x00, 0x12, 0, 3}',
  'new byte[]{0, 18, -1, 3}',
  String.raw`b'\x00\x12\x00\x03'`,
  '<Buffer 00 12 00 03>',
  'ABIAAw==',
  '0x00, 0x12, // apiKey\n0x00, 0x03, // apiVersion',
])('offers the four bytes of %s', (typed) => {
  expect(findBytes(typed)).toMatchObject([{ name: 'Decode 4 bytes', input: typed }])
})

it.each([
  '',
  '0x00, 0x12, 0x00',
  'Metadata',
  'Base64Input',
  '"MaxWaitMs"',
  '127.0.0.1',
  'errors 25, 27, 22, 16',
  'Invalid receive (size = 369296129 larger than 104857600)',
])('offers nothing for “%s”', (typed) => {
  expect(findBytes(typed)).toEqual([])
})

it('hands a long text over without reading it', () => {
  const typed = '00 '.repeat(30_000)
  expect(findBytes(typed)).toMatchObject([{ name: 'Decode this text', input: typed }])
})
