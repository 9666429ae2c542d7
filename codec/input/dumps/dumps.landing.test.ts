/** Dumps as `od`, `xxd` and `hexyl` print them, with any of their options: the same bytes come back. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { CELLS, type Grouping, hexyl, od, xxd } from '../../testdata/paste/dump-writers.ts'
import { sweep } from '../../testdata/levels.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'
import type { InputForm } from '../model/parsed-input.ts'

const read = (text: string): string => {
  const result = parseInput(text)
  if (isInputProblem(result)) return result.problem
  return result.chunks
    .map(({ bytes, holes }) => [hexEncode(bytes), ...holes.map(({ at, length }) => `${at}+${length ?? '?'}`)].join(' '))
    .join(' | ')
}

/** A frame with text, numbers and a run of zero bytes, so that some rows repeat. */
const FRAME = fc
  .tuple(fc.uint8Array({ minLength: 20, maxLength: 50 }), fc.nat({ max: 90 }), fc.string({ maxLength: 30 }))
  .map(([some, zeros, text]) => {
    const rest = [...some, ...new Uint8Array(zeros), ...new TextEncoder().encode(text)]
    return Uint8Array.from([0, 0, 0, rest.length, 0, 3, 0, 9, ...rest])
  })

describe('the output of od', () => {
  it.each(Object.keys(CELLS))('-t %s has the same bytes, with addresses in any base', async (type) => {
    await fc.assert(
      fc.property(FRAME, fc.constantFrom(8, 10, 16), fc.constantFrom(8, 16, 32), (bytes, radix, size) => {
        expect(read(od(bytes, type, radix, size))).toBe(hexEncode(bytes))
      }),
      { numRuns: sweep(100) },
    )
  })
})

it('od -t o4 with a last row that alone would be a frame is read from its first row', () => {
  const bytes = new Uint8Array(40)
  bytes.set([0, 0, 0, 32, 0, 3, 0, 9])
  bytes.set([176, 0, 0, 32, 32], 35)
  expect(read(od(bytes, 'o4', 8, 16))).toBe(hexEncode(bytes))
})

describe('the output of xxd', () => {
  it.each<Grouping>([
    { unit: 1, size: 16 },
    { unit: 2, size: 8 },
    { unit: 4, size: 32 },
    { unit: 8, size: 16 },
    { unit: 16, size: 16 },
    { unit: 4, size: 16, little: true },
    { unit: 2, size: 16, little: true },
    { unit: 8, size: 16, little: true },
    { unit: 1, size: 6, binary: true },
  ])('with %j has the same bytes', async (grouping) => {
    await fc.assert(
      fc.property(FRAME, (bytes) => {
        expect(read(xxd(bytes, grouping))).toBe(hexEncode(bytes))
      }),
      { numRuns: sweep(100) },
    )
  })
})

describe('the output of hexyl', () => {
  it.each(['unicode', 'ascii', 'none'] as const)(
    'with the border "%s" has the same bytes, also in marks',
    async (border) => {
      const around = fc.constantFrom('%s', 'request: %s', 'see `%s` ok?', '"%s"', '(%s)')
      await fc.assert(
        fc.property(FRAME, around, (bytes, text) => {
          expect(read(text.replace('%s', () => hexyl(bytes, border).trimEnd()))).toBe(hexEncode(bytes))
        }),
        { numRuns: sweep(100) },
      )
    },
  )
})

describe('the output of od that does not show the bytes exactly', () => {
  const names = [
    '0000000 nul nul nul   # nul etx nul soh nul nul nul bel nul etx   a   p',
    '0000020   p nul nul nul stx nul ack   o   r   d   e   r   s nul  bs   p',
    '0000040   a   y   m   e   n   t   s',
    '0000047',
  ].join('\n')
  const numbers = [
    '0000000    6.938894e-18    2.351204e-38     9.62965e-35   2.7855102e+29',
    '0000020        1.57e-43               0               0   1.6836202e+29',
    '0000040               0               0',
    '0000047',
  ].join('\n')

  it.each([
    ['od -a', names],
    ['od -f', numbers],
  ])('gives no bytes, but the option to use: %s', (actual, text) => {
    const bare = text.replace(/^\w{7}/gm, '').trimEnd()
    for (const shown of [
      text,
      bare,
      `request: ${text}`,
      `see \`${text.trimEnd()}\` ok?`,
      `It prints:\n\n${text}\nWhy?`,
    ])
      expect(parseInput(shown)).toMatchObject({ problem: 'inexact-dump', actual, expected: 'od -t x1' })
  })

  it('does not hide the bytes in other rows', () => {
    const rows = od(BYTES, 'x1', 8, 16).split('\n')
    const second = ['        nul nul nul  si nul etx  sp', '           6.938894e-18    2.351204e-38']
    for (const row of second) expect(read([rows[0], row, rows[1], row, rows[2]].join('\n'))).toBe(hexEncode(BYTES))
  })
})

describe('characters beside the cells', () => {
  const looksLikeCells = fc
    .string({ unit: fc.constantFrom(...Array.from('0123456789abcdef  ')), minLength: 4, maxLength: 40 })
    .map((text) => new TextEncoder().encode(`a${text}.`))

  it.each<Grouping>([
    { unit: 1, size: 16 },
    { unit: 2, size: 16 },
    { unit: 2, size: 32 },
    { unit: 4, size: 16, little: true },
  ])('are not cells, even if they look like some, with %j, also in marks', async (grouping) => {
    const around = fc.constantFrom('%s', 'request: %s', '"%s"', '„%s“', "'%s'")
    await fc.assert(
      fc.property(looksLikeCells, around, (bytes, text) => {
        expect(read(text.replace('%s', () => xxd(bytes, grouping).trimEnd()))).toBe(hexEncode(bytes))
      }),
      { numRuns: sweep(1000) },
    )
  })

  it('are bytes in the output of od -c, also those that can be quotation marks', async () => {
    const marks = fc.constantFrom(...Array.from('\'"`\\\n\0 a1', (mark) => mark.charCodeAt(0)))
    const rest = fc.array(marks, { minLength: 12, maxLength: 60 })
    await fc.assert(
      fc.property(rest, fc.constantFrom(8, 16, 32), (rest, size) => {
        const bytes = Uint8Array.from([0, 0, 0, rest.length, ...rest])
        expect(read(od(bytes, 'c', 8, size))).toBe(hexEncode(bytes))
      }),
      { numRuns: sweep(1000) },
    )
  })
})

const BYTES = new TextEncoder().encode('\0\0\0\u000f\0\u0003 a frame\u0001\u0002\u0003 of 30 bytes')

describe('the form of a dump', () => {
  it.each<[InputForm, string]>([
    ['od-hex', od(BYTES, 'x1', 8, 16)],
    ['od-hex', od(BYTES, 'x1', 16, 16)],
    ['od-hex-words', od(BYTES, 'x2', 8, 16)],
    ['hexdump', od(BYTES, 'x2', 16, 16)],
    ['od-octal', od(BYTES, 'o1', 8, 16)],
    ['od-octal-words', od(BYTES, 'o2', 8, 16)],
    ['od-decimal', od(BYTES, 'u1', 8, 16)],
    ['od-characters', od(BYTES, 'c', 8, 16)],
    ['xxd', xxd(BYTES, { unit: 2, size: 16 })],
    ['xxd-little-endian', xxd(BYTES, { unit: 4, size: 16, little: true })],
    ['xxd-binary', xxd(BYTES, { unit: 1, size: 6, binary: true })],
  ])('is %s', (form, text) => {
    expect(parseInput(text)).toMatchObject({ form })
    expect(parseInput(text, { form })).toMatchObject({ form, chunks: [{ bytes: BYTES }] })
    expect(parseInput('no dump here', { form })).toMatchObject({ problem: 'not-this-form', form, token: 'no' })
  })

  it.each<[InputForm, string]>([
    ['od-octal', '000000150012'],
    ['od-decimal', '000000190016'],
  ])('that was chosen decides what its digits mean: %s', (form, hex) => {
    const result = parseInput('0000000 000 000 000 025 000 022\n0000006', { form })
    expect(isInputProblem(result) || result.chunks.map(({ bytes }) => hexEncode(bytes))).toEqual([hex])
  })
})

describe('words beside the cells', () => {
  it('are not cells where the next address shows it', () => {
    const text = '0010  00 00 00 15   be the size\n0014  00 12         a key\n0016  00 03         add a version\n0018'
    expect(read(text)).toBe('0000001500120003')
  })

  it.each([
    '100000 5 apples\n100001 6 pears\n100002 7 plums',
    '100000 12 1 apples\n100002 13 1 pears\n100004 7 2 plums',
  ])('show that a table of numbers is no dump: %j', (text) => {
    expect(read(text)).toBe('no-bytes')
  })
})
