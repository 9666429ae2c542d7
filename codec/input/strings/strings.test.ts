/** Strings with escapes: each escape has the byte that its language defines, and text around strings is left out. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'
import type { InputForm } from '../model/parsed-input.ts'

const read = (text: string, form?: InputForm): string => {
  const result = parseInput(text, form === undefined ? {} : { form })
  if (isInputProblem(result)) return `${result.problem} ${result.line}:${result.column} ${result.token}`
  const chunks = result.chunks.map(({ bytes, holes }) =>
    [hexEncode(bytes), ...holes.map(({ at, length }) => `${at}+${length ?? '?'}`)].join(' '),
  )
  return [result.form, ...chunks].join(' | ')
}

describe('an escape', () => {
  it.each([
    ['\\x7f', '7f'],
    ['\\xFf', 'ff'],
    ['\\x{0f}', '0f'],
    ['\\0', '00'],
    ['\\7', '07'],
    ['\\17', '0f'],
    ['\\0177', '0f37'],
    ['\\377', 'ff'],
    ['\\400', '2030'],
    ['\\a\\b\\t\\n\\v\\f\\r\\e', '0708090a0b0c0d1b'],
    ['\\s\\d', '207f'],
    ['\\\\\\"\\\'\\/\\$\\#', '5c22272f2423'],
    ['\\u0041', '41'],
    ['\\u0080', 'c280'],
    ['\\u20ac', 'e282ac'],
    ['\\U0001f600', 'f09f9880'],
    ['\\ud83d\\ude00', 'f09f9880'],
    ['€', 'e282ac'],
    ['😀', 'f09f9880'],
    ['\\\n   a', '61'],
    ['\\\r\n\ta', '61'],
  ])('%j is the bytes %s', (escape, hex) => {
    expect(read(`"\\x01${escape}z"`)).toBe(`quoted-string | 01${hex}7a`)
  })

  it.each(['\\xzz', '\\x{fff}', '\\x{0f', '\\u12', '\\U0000', '\\u{}', '\\u{110000}', '\\q'])(
    '%s does not exist',
    (escape) => {
      expect(read(`"\\x01${escape} z"`)).toBe(`bad-escape 1:6 ${escape.slice(0, 2)}`)
    },
  )

  it('with braces is a character, as Rust prints it, and \\0 has no more digits there', () => {
    expect(read('"\\0\\u{15}\\u{e9}\\01"')).toBe('quoted-string | 0015c3a90031')
  })

  it('\\0 before a digit has no more digits in bytes that Rust prints', () => {
    expect(read('b"\\0\\07\\x0f"')).toBe('quoted-string | 0000370f')
    expect(read("b'\\0\\07\\x0f'")).toBe('quoted-string | 00070f')
  })

  it('of JSON is a byte where all characters are below 256, unless text was chosen', () => {
    expect(read('"\\u0000\\u0015\\u00ff\\n"')).toBe('json-string | 0015ff0a')
    expect(read('"\\u0000\\u0015\\u00ff\\n"', 'quoted-string')).toBe('quoted-string | 0015c3bf0a')
    expect(read('"\\x00é"')).toBe('quoted-string | 00c3a9')
    expect(read('"\\x00é"', 'json-string')).toBe('json-string | 00e9')
  })

  it('for a character that replaced lost bytes leaves a hole', () => {
    expect(read('"\\x00\\ufffda"')).toBe('quoted-string | 0061 1+?')
  })
})

describe('string literals', () => {
  it.each([
    ["b'\\x00a'", '0061'],
    ["B'\\x00a'", '0061'],
    ["rb'\\x00a'", '0061'],
    ['"\\x00a"', '0061'],
    ['`\\x00a`', '0061'],
    ["$'\\x00a'", '0061'],
    ['L"\\x00a"', '0061'],
    ['"""\\x00"a"\n"""', '002261220a'],
    ["'''\\x00'a'\n'''", '002761270a'],
    ["b'only text'", '6f6e6c792074657874'],
  ])('can have the quotes and prefixes of any language: %s', (text, hex) => {
    expect(read(text)).toBe(`quoted-string | ${hex}`)
  })

  it.each(['"\\x00a" "b"', '"\\x00a" + "b"', '"\\x00a" . "b"', '"a" + "\\x00b"', '("\\x00a" /* two */\n "b")'])(
    'are one where only an operator or a comment is between them: %s',
    (text) => {
      expect(read(text)).toMatch(/^quoted-string \| (?:006162|610062)$/)
    },
  )

  it('are several where words are between them, and others are not bytes', () => {
    const text = 'send("topic"); write("\\x00a"); don\'t write("\\x00b") # "c"'
    expect(read(text)).toBe('quoted-string | 0061 | 0062')
    const result = parseInput(text)
    expect(isInputProblem(result) || result.skipped.map(({ text, why }) => [text, why])).toEqual([
      ['send("topic"); write(', 'code'],
      ["); don't write(", 'code'],
      ['# "c"', 'comment'],
    ])
  })

  it('may be truncated at the end of the text or of a line', () => {
    expect(read('"\\x00\\x01\\x02')).toBe('quoted-string | 000102 3+?')
    expect(read('"\\x00\\x01\nnext line')).toBe('quoted-string | 0001 2+?')
  })
})

describe('escapes without quotes', () => {
  it.each([
    ['\\x00\\x15ab', '00156162'],
    ['\\000\\025ab', '00156162'],
    ['sent \\x00\\x15ab to the broker', '00156162'],
    ['first \\x00\\x15\nno bytes here\nthen \\x61\\x62', '00156162'],
  ])('are read up to the end of their word: %j', (text, hex) => {
    expect(read(text)).toBe(`escapes | ${hex}`)
  })

  it('need more than one', () => {
    expect(read('a file of C:\\x00 was lost')).toMatch(/^no-bytes/)
    expect(read('\\x15', 'escapes')).toBe('escapes | 15')
    expect(read('none', 'escapes')).toMatch(/^not-this-form/)
  })
})
