/** Buffers as Node prints them, and request logs of brokers, inside any other text. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'
import type { InputForm, ParsedInput } from '../model/parsed-input.ts'

const parsed = (text: string): ParsedInput => {
  const result = parseInput(text)
  if (isInputProblem(result)) throw new Error(result.problem)
  return result
}
const read = (text: string, form?: InputForm): string => {
  const result = parseInput(text, form === undefined ? {} : { form })
  if (isInputProblem(result)) return `${result.problem} ${result.line}:${result.column} ${result.token}`
  const chunks = result.chunks.map(({ bytes, holes }) =>
    [hexEncode(bytes), ...holes.map(({ at, length }) => `${at}+${length ?? '?'}`)].join(' '),
  )
  return [result.form, ...chunks].join(' | ')
}

describe('a Buffer as Node prints it', () => {
  it.each([
    ['<Buffer 00 15 ff>', '0015ff'],
    ['<SlowBuffer 00 15 ff>', '0015ff'],
    ['<Buffer 00 15\n  ff>', '0015ff'],
    ['{ key: <Buffer 6b>, value: <Buffer 00 15 ff> }', '6b | 0015ff'],
    ['<Buffer 00 15 ff ... >', '0015ff 3+?'],
    ['<Buffer 00 15 ff ... 179 more bytes>', '0015ff 3+179'],
    ['<Buffer 00 15 ff … 1 more byte>', '0015ff 3+1'],
    ['a <Buffer> and <Buffer 00 15 f> are not, <Buffer 07 08> is', '0708'],
  ])('%s has the bytes %s', (text, bytes) => {
    expect(read(text)).toBe(`node-buffer | ${bytes}`)
  })
})

describe('a Buffer as JSON', () => {
  it.each([
    ['{"type":"Buffer","data":[0,21,255]}', '0015ff'],
    ['{ "type": "Buffer", "data": [ 0, 21, 255 ] }', '0015ff'],
    ["{ type: 'Buffer', data: [ 0, 21, 255 ] }", '0015ff'],
    ['"{\\"type\\":\\"Buffer\\",\\"data\\":[0,21,255]}"', '0015ff'],
    ['{"key":{"type":"Buffer","data":[107]},"value":{"type":"Buffer","data":[0,21,255]}}', '6b | 0015ff'],
    ['{"type":"Buffer","data":[0,21,255,... 9 more items]}', '0015ff 3+9'],
    ['{"type":"Buffer","data":[0,21,25', '001519 3+?'],
    ['{"0":0,"1":21,"2":255}', '0015ff'],
    ['{ "0": 0, "1": 21, "2": 255 }', '0015ff'],
    ['{"value":"{\\"0\\":0,\\"1\\":21,\\"2\\":255}"}', '0015ff'],
  ])('%s has the bytes %s', (text, bytes) => {
    expect(read(text)).toBe(`node-buffer-json | ${bytes}`)
  })

  it.each(['{"0":0,"2":21}', '{"0":0,"1":256}', '{"0":7}', '{"0":0,"1":21,"name":255}'])(
    'is not an object with other keys or values: %s',
    (text) => {
      expect(read(text, 'node-buffer-json')).toMatch(/^not-this-form/)
    },
  )

  it('points at a value that is not a byte', () => {
    expect(read('{"type":"Buffer","data":[0,256]}')).toBe('value-over-255 1:28 256')
  })

  it('names what is around it as code', () => {
    const { skipped } = parsed('sent {"type":"Buffer","data":[0,21]} to broker 3')
    expect(skipped.map(({ text, why }) => [text, why])).toEqual([
      ['sent {', 'code'],
      ['} to broker 3', 'code'],
    ])
  })
})

describe('a request log', () => {
  const entry = (key: number, more = ''): string =>
    `{"requestHeader":{"requestApiKey":${key}},"request":{"n":${key}}${more}}`

  it('has one document for each entry, with its line, and the words around them are prose', () => {
    const text = `[10:00] DEBUG ${entry(1)} (logger)\n{"requestHeader":\n\n${entry(3, ',"response":{"text":"}\\"{"}')} (end)`
    const { documents, document, skipped } = parsed(text)
    expect(documents).toEqual([
      { requestHeader: { requestApiKey: 1 }, request: { n: 1 }, line: 1, extent: { start: 14, end: 69 } },
      {
        requestHeader: { requestApiKey: 3 },
        request: { n: 3 },
        response: { text: '}"{' },
        line: 4,
        extent: { start: 98, end: 180 },
      },
    ])
    expect(document).toBe(documents![0])
    expect(skipped.map(({ text, why }) => [text.trim(), why])).toEqual([
      ['[10:00] DEBUG', 'prose'],
      ['(logger)\n{"requestHeader":', 'prose'],
      ['(end)', 'prose'],
    ])
  })

  it('can have other keys before the header, with objects in them', () => {
    const { document } = parsed(
      'x {"isForwarded":false,"client":{"id":{}},"requestHeader":{"a":1},"request":null,"response":null}',
    )
    expect(document).toEqual({ requestHeader: { a: 1 }, request: null, line: 1, extent: { start: 2, end: 97 } })
  })

  it.each(['{"requestHeader":null}', '{"requestHeader":{"a":1}', '{"requestHeader":{a}}', '["requestHeader"]'])(
    'is not %s',
    (text) => {
      expect(read(text, 'request-log')).toMatch(/^not-this-form/)
    },
  )
})
