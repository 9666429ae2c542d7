/** Hexadecimal and base64, alone and among words: what is bytes, and what only looks like them. */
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
const skippedIn = (text: string): unknown[] => {
  const result = parseInput(text)
  return isInputProblem(result) ? [result.problem] : result.skipped.map(({ text, why }) => [text, why])
}

describe('a text of hexadecimal', () => {
  it.each([
    ['00 15 ab', '0015ab'],
    ['  0015AB  ', '0015ab'],
    ['hex: 0015ab', '0015ab'],
    ["x'0015ab'", '0015ab'],
    ['\\x0015ab', '0015ab'],
    ['0x0015ab', '0015ab'],
    ['{00 15 ab}', '0015ab'],
    ['00 15 ab ; first', '0015ab'],
    ['00 ; 15 ; ab', '0015ab'],
    ['00 15 /* two */ ab', '0015ab'],
    ['00 15 <- two\nab ← last', '0015ab'],
    ['1: 00 15\n2: ab', '0015ab'],
    ['0\t00 15\n1\tab', '0015ab'],
    ['0 15 ab', '0015ab'],
    ['00 15 a\nb', '0015ab'],
  ])('%j has the bytes %s', (text, hex) => {
    expect(read(text)).toBe(`hex | ${hex}`)
  })

  it.each([
    ['00 15 ab ...', '3+?'],
    ['00 15 ab … (13 more bytes)', '3+13'],
    ['00 15 ab .. 13 bytes omitted', '3+13'],
    ['00 15 ab ... truncated', '3+?'],
    ['00 15 ab\n*', '3+?'],
  ])('%j was truncated', (text, hole) => {
    expect(read(text)).toBe(`hex | 0015ab ${hole}`)
  })

  it.each([
    ['0000001500120', 'odd-digits 1:13 0'],
    ['00 00 00 15 00 1', 'odd-digits 1:16 1'],
    ['00000015 0012000g 00', 'bad-character 1:17 g'],
  ])('%j has a wrong digit', (text, problem) => {
    expect(read(text)).toBe(problem)
  })

  it('names its line numbers and comments', () => {
    expect(skippedIn('1: 00 15 # size\n2: ab')).toEqual([
      ['1:', 'line-number'],
      ['# size', 'comment'],
      ['2:', 'line-number'],
    ])
  })
})

describe('hexadecimal among words', () => {
  it.each([
    ['sent 00 00 00 05 0a to it', '000000050a'],
    ['sent 000000050a0b to it', '000000050a0b'],
    ['sent 0x000000050a0b to it', '000000050a0b'],
    ['sent 00:00:00:05:0a:0b:0c to it', '000000050a0b0c'],
    ['sent 0000 0005 0a0b to it', '000000050a0b'],
    ['sent 000000050a0b... (13 more bytes) to it', '000000050a0b 6+13'],
    ['sent 000000050a0b [truncated] to it', '000000050a0b 6+?'],
    ['size: 00 00 00 05\nkey = 00 03\nversion → 00 09', '0000000500030009'],
    ['00 00 00 05   size\n00 03   key\n00 09   version', '0000000500030009'],
  ])('%j has the bytes %s', (text, bytes) => {
    expect(read(text)).toBe(`hex-in-text | ${bytes}`)
  })

  it.each([
    'group 3f2504e0-4f89-11d3-9a0c-0305e82c3301 is gone',
    'from 02:42:ac:11:00:02 at noon',
    'at 2024-01-02 03:04:05 nothing came',
    'broker 10.0.0.12 has 1234567890123 records',
    'the facade was added',
  ])('is not in ids, addresses, times and words: %j', (text) => {
    expect(read(text)).toMatch(/^no-bytes/)
  })

  it('is not a short number after a label, unless most lines have bytes', () => {
    const few = 'sent 000000050a0b\nand then\nnothing\ncame for long\nretries: 0012\nthe end'
    expect(read(few)).toBe('hex-in-text | 000000050a0b')
    expect(read('sent 000000050a0b\nand then\nretries: 0012')).toBe('hex-in-text | 000000050a0b0012')
  })

  it('is not a digest where other bytes are there', () => {
    const digest = 'd41d8cd98f00b204e9800998ecf8427e'
    expect(read(`the bytes with md5 ${digest} are 000000050a0b`)).toBe('hex-in-text | 000000050a0b')
    expect(read(`the bytes ${digest} came`)).toBe(`hex-in-text | ${digest}`)
  })

  it('can be in groups of different lengths, one for each field', () => {
    const fields = ['00000013', '0012', '0000', '00000001', '0005', '68656c6c6f']
    for (const [before, after] of [
      ['sent: ', ''],
      ['I send "', '"'],
      ['2024-05-01 12:00:01 request=', ' '],
    ])
      expect(read(`${before}${fields.join(' ')}${after}`)).toBe(`hex-in-text | ${fields.join('')}`)
  })

  it.each(['bad frame: ', 'I see "', '> got: '])('can be a dump of one row behind words: %j', (before) => {
    const row = '0000  00 00 00 0c 00 03 00 01  00 00 00 4d 00 02 77 69  .......M..wi'
    expect(read(`${before}${row}`)).toMatch(/ \| 0000000c000300010000004d00027769$/)
  })

  it('is one chunk until a frame is whole', () => {
    expect(read('first 0000000a00030009 then 000000010000 and 000000020001 at last')).toBe(
      'hex-in-text | 0000000a00030009000000010000 | 000000020001',
    )
    expect(read('first 0000000200010000 then 000400030009 at last')).toBe('hex-in-text | 0000000200010000000400030009')
  })
})

describe('base64', () => {
  const FRAME = 'AAAABgADAAn/+w=='
  const BYTES = '0000000600030009fffb'

  it.each([
    [FRAME, 'base64'],
    [FRAME.replaceAll('=', ''), 'base64'],
    [`"${FRAME}";`, 'base64'],
    [`base64: ${FRAME}`, 'base64'],
    [`data:application/octet-stream;base64,${FRAME}`, 'base64'],
    ['AAAABgADAAn_-w', 'base64url'],
    [`the frame ${FRAME} was refused`, 'base64'],
    ['the frame AAAABgADAAn_-w was refused', 'base64url'],
    ['AAAABgAD\nAAn/+w==', 'base64'],
  ])('%j has the bytes of a frame', (text, form) => {
    expect(read(text)).toBe(`${form} | ${BYTES}`)
  })

  it('can be several texts with their own padding, one after the other', () => {
    expect(read('AAAAAQ==AAE=')).toBe('base64 | 000000010001')
  })

  it.each([
    ['AAAABgADAAn/*w==', 'base64-character'],
    ['AAAABgADAAn/+', 'base64-length'],
  ])('%s is broken', (text, problem) => {
    expect(read(text)).toContain(problem)
  })

  it('has padding only where bytes end', () => {
    expect(read('AAAA=BgAD', 'base64')).toBe('base64-character 1:5 =')
    expect(read('AAA=B=AD', 'base64')).toBe('base64-character 1:6 =')
  })

  it.each(['org/apache/kafka/common/Foo1', 'KafkaConsumerThread', 'my-topic-name-2024', 'TOPIC_AUTHORIZATION_FAILED'])(
    'is not a name or a path: %s',
    (text) => {
      expect(read(text)).toMatch(/^no-bytes/)
      expect(read(`about ${text} again`)).toMatch(/^no-bytes/)
    },
  )
})

it('does not take the sizes of frames for the offsets of a dump', () => {
  const lines = [
    '00000012 0012 0000 00000007 0008 64656d6f2d617070',
    '00000010 00000007 0000 00000001 0012 0000 0004',
    '0000001a 002f 0000 00000008 0000 0000 00000001 0000 00000001 00000000',
  ]
  expect(read(lines.join('\n')).replace(/^hex|[^\da-f]/g, '')).toBe(lines.join('').replaceAll(' ', ''))
})
