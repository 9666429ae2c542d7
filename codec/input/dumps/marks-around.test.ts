/** Dumps with marks or labels directly around them: the first and the last row keep all their bytes. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { sweep } from '../../testdata/levels.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'

const hex = (byte: number): string => byte.toString(16).padStart(2, '0')
const address = (at: number, radix: number, width: number): string => at.toString(radix).padStart(width, '0')
const cells = (row: Uint8Array, write: (byte: number) => string, joint = ' '): string =>
  Array.from(row, write).join(joint)

/** One row of a dump without characters. */
type WriteRow = (at: number, row: Uint8Array) => string

const ROWS: Record<string, WriteRow> = {
  'hexdump -C': (at, row) => `${address(at, 16, 8)}  ${cells(row, hex)}`,
  xxd: (at, row) => `${address(at, 16, 8)}: ${cells(row, hex).replace(/(..) (..)/g, '$1$2')}`,
  Wireshark: (at, row) => `${address(at, 16, 4)}   ${cells(row, hex)}`,
  'od -t x1': (at, row) => `${address(at, 8, 7)} ${cells(row, hex)}`,
  'od -t u1': (at, row) => address(at, 8, 7) + cells(row, (byte) => String(byte).padStart(4), ''),
  'od -t d1': (at, row) => address(at, 8, 7) + cells(row, (byte) => String((byte << 24) >> 24).padStart(5), ''),
  tcpdump: (at, row) => `0x${address(at, 16, 4)}:  ${cells(row, hex)}`,
  'gdb x/8xb': (at, row) => `0x${address(0x7ffe0000 + at, 16, 8)}:\t${cells(row, (byte) => `0x${hex(byte)}`, '\t')}`,
  'gdb x/8xb with symbols': (at, row) =>
    `0x${address(0x55550000 + at, 16, 8)} <buffer+${at}>:\t${cells(row, (byte) => `0x${hex(byte)}`, '\t')}`,
}

const AROUND = [
  '`%s`',
  '"%s"',
  '“%s”',
  '(%s)',
  '<pre>%s</pre>',
  '%s.',
  '%s;',
  'see `%s`, is it sound?',
  'request: %s',
  'payload="%s"',
]

/** A ListGroups request whose client id makes it as long as needed. */
function frame(length: number): Uint8Array {
  const id = new TextEncoder().encode('orders-reader-of-the-eu-and-the-us'.slice(0, length - 14))
  return Uint8Array.from([0, 0, 0, length - 4, 0, 16, 0, 0, 0, 0, 0, 200, 0, id.length, ...id])
}

const read = (text: string): string => {
  const result = parseInput(text)
  return isInputProblem(result) ? result.problem : result.chunks.map(({ bytes }) => hexEncode(bytes)).join(' | ')
}

describe('a dump with marks around it', () => {
  it.each(Object.entries(ROWS))('has all its bytes: %s', (name, write) => {
    const size = name.startsWith('gdb') ? 8 : 16
    for (const length of sweep(Array.from({ length: 31 }, (_, i) => 17 + i))) {
      const bytes = frame(length)
      const rows = Array.from({ length: Math.ceil(length / size) }, (_, i) =>
        write(i * size, bytes.subarray(i * size, (i + 1) * size)),
      )
      for (const around of AROUND) {
        const text = around.replace('%s', () => rows.join('\n'))
        expect(read(text), text).toBe(hexEncode(bytes))
      }
    }
  })

  it.each(['`', '"', '”', ')', '.'])('has the last byte of its only row before %j', (mark) => {
    expect(read(`0000  00 00 00 12 00 03 00 01 00 00 00 4d${mark}`)).toBe('00000012000300010000004d')
  })
})
