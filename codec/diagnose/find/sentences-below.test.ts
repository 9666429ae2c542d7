/** A decimal number below bytes is a byte only if it is written as one. */
import { describe, expect, it } from 'vitest'
import { hexDecode, hexEncode, isInputProblem } from '../../index.ts'
import { sweep } from '../../testdata/levels.ts'
import { recogniseInput } from './find-frames.ts'

function read(text: string): string {
  const input = recogniseInput(text, undefined)
  return isInputProblem(input) ? input.problem : input.chunks.map(({ bytes }) => hexEncode(bytes)).join('')
}

const SOUND = '00000021001400030000002300086b696c6e2d636c6900000001000574696c657300007530'
const TRUNCATED = SOUND.slice(0, -2)

const inRows = (width: number, write: (row: Uint8Array) => string) => (hex: string) =>
  Array.from(hex.matchAll(new RegExp(`.{1,${2 * width}}`, 'g')), ([row]) => write(hexDecode(row)!)).join('\n')
const spaced = inRows(16, (row) => hexEncode(row, ' '))

const NOTATIONS = {
  spaced,
  plain: inRows(30, hexEncode),
  'one line': inRows(100, (row) => hexEncode(row, ' ')),
  comments: inRows(8, (row) => `${hexEncode(row, ' ')}  # row`),
  list: inRows(10, (row) => `0x${hexEncode(row, ' ').replaceAll(' ', ', 0x')},`),
  strings: inRows(16, (row) => `b"${hexEncode(row).replace(/../g, String.raw`\x$&`)}"`),
}

const SENTENCES = [
  '36 bytes written',
  '[36 bytes]',
  '- 36 bytes in "request.bin"',
  '36 of 64 were read',
  '136 байт отправлено',
  '9092 is the port',
  '30 seconds later it closes',
  '50% of them fail',
  'Correlation id: 1870000042',
  'size: 36\nport: 9092',
  '36 bytes sent\n12 partitions\n10 retries',
]

describe.each(Object.entries(NOTATIONS))('below bytes (%s)', { tags: 'landing' }, (_, write) => {
  it.each(SENTENCES)('%j has none', (sentence) => {
    for (const hex of sweep([TRUNCATED, SOUND, SOUND.slice(8), SOUND.slice(0, -10)])) {
      expect(read(`${write(hex)}\n${sentence}`)).toBe(hex)
      expect(read(`The handler gets:\n${write(hex)}\n\n${sentence}\n`.replaceAll('\n', '\r\n'))).toBe(hex)
    }
  })
})

it.each(['35 (UNSUPPORTED_VERSION) is returned', '36 != 37', '36: too short'])(
  '%j follows the last row',
  (sentence) => {
    expect(read(`${spaced(TRUNCATED)}\n${sentence}`)).toBe(TRUNCATED)
  },
)

it.each([1, 3, 500])('reads %i frames that each have a count below', { tags: 'landing' }, (count) => {
  expect(read(`${spaced(TRUNCATED)}\n36 bytes written\n`.repeat(count))).toBe(TRUNCATED.repeat(count))
})

it('lists the sentence as it was pasted', () => {
  expect(recogniseInput(`${spaced(TRUNCATED)}\n36-byte frame`, undefined)).toMatchObject({
    skipped: [{ text: expect.stringContaining('36-byte frame') as string }],
  })
})

describe('a number stays a byte', () => {
  const fields = ['00 00 00 21', '00 14', '00 03', '00 00 00 23', SOUND.slice(24, -8), '00 00 75', '30']
  it.each([
    ['alone on its line', `${spaced(TRUNCATED)}\n30\nand then it stops`],
    ['before a comment', `${spaced(TRUNCATED)}\n30 # the last one`],
    ['below full rows that lack it', `${inRows(12, (row) => hexEncode(row, ' '))(SOUND)} is the end`],
    ['before a full stop, below such rows', `${inRows(12, (row) => hexEncode(row, ' '))(SOUND)}. Any ideas?`],
    ['before the name of its field', `${spaced(TRUNCATED)}\n30 low byte of timeout`],
    ['with two bytes of that field', `${SOUND.slice(0, -4)}\n7530 timeout`],
    ['below fields with such notes', fields.map((field) => `${field} my note`).join('\n')],
    ['below fields with labels', fields.map((field) => `next: ${field}`).join('\n')],
    ['in a decimal list', `[${hexDecode(TRUNCATED)!.join(', ')},\n48, the last one\n]`],
  ])('%s', (_, text) => {
    expect(read(text)).toBe(SOUND)
  })

  it.each([
    ['among other fields', '00 00 00 0a\n00 12\n00 00\n12345678 my id\nff ff'],
    ['as the int32 that a frame lacks', '00000016 00140003 00000023 00046b696c6e\n00000000\n12345678 timeout'],
    ['below one full row', '0000001d00140001000000010003636c690000000100066f7264657273000075\n30 is the dump'],
    ['as a name behind its length', '00000028 000a0000 00000024 00046b696c6e\n0003\n706974 group'],
  ])('%s', (_, text) => {
    expect(read(text)).toBe(text.replace(/ [g-z].*|\s/g, ''))
  })
})
