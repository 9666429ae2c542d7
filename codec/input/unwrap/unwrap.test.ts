import { describe, expect, it } from 'vitest'
import { parseTopicDescriptions } from '../../analysis/facts/topic-index.ts'
import { utf8Decode, utf8Encode } from '../../bytes/utf8.ts'
import { describeReading } from '../format-input.ts'
import { readLineTime } from '../logs/line-context.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'
import { SourceText } from '../model/source-text.ts'
import { WRAPPERS } from '../../testdata/paste/wrappers.ts'
import { WRITERS } from '../../testdata/paste/writers.ts'
import { readUnwrapped, unwrapText } from './unwrap.ts'

const VALUES = ['\\x00\\x00\\x00\\x00\\x07\\x0Ckettle\\xF4&', '\\x00\\x00\\x00\\x00\\x07\\x06mug\\x94\\x0A']

function records(text: string): (string | null)[][] {
  const input = parseInput(text)
  if (isInputProblem(input)) throw new Error(input.problem)
  const printed = input.chunks.flatMap(({ printed }) => (printed?.part === 'value' ? [printed.record] : []))
  return printed.map(({ key, value }) => [key && utf8Decode(key), value!.join()])
}

it.each([
  ['4:00000000: 0000 0030\n5-00000010: 6c6c', '00000000: 0000 0030\n00000010: 6c6c'],
  ['12:0000000400000007\n40:0000000400000008', '0000000400000007\n0000000400000008'],
  ['a.log:8:one\na.log-9-two\na.log:2:three\na.log-3-four', 'one\ntwo\nthree\nfour'],
  ['a.log:9:one\n--\nb.log-2-two\nb.log:3:three', 'one\n--\ntwo\nthree'],
  ['a.log:10:15:10 one\na.log:11:15:10 two', 'one\ntwo'],
  ['a.log:2026-03-02 10:15:10 one\na.log-2026-03-02 10:15:11 two', 'one\ntwo'],
  ['a.log.2026-03-02-10:7:one\na.log.2026-03-02-10-8-two', 'one\ntwo'],
  ['a.log:12:34:ab\na.log:11:00:cd', '12:34:ab\n11:00:cd'],
])('removes what grep has added to %j', (text, content) => {
  expect(unwrapText(text).text).toBe(content)
})

it.each([
  ['keys', '1:{"total":3}\n2:{"total":4}'],
  ['addresses', '0:00000030 000c0001\n8:00000000 00096269'],
])('keeps %s that look like line numbers', (_, text) => {
  expect(unwrapText(text).text).toBe(text)
})

describe.each(Object.entries(WRAPPERS))('in %s', (_, wrap) => {
  const event = { topic: 'orders', partition: 0, offset: 4, timestampType: 'CREATE_TIME', timestamp: 1, key: 'azA=' }
  it.each([
    ['labels', VALUES.map((value, i) => `Partition:0\tOffset:${i}\tk${i}\t${value}`).join('\n')],
    ['keys', VALUES.map((value, i) => `k${i}\t${value}`).join('\n')],
    ['values', VALUES.join('\n')],
    [
      'pretty JSON',
      JSON.stringify({ eventSource: 'aws:kafka', records: { 'orders-0': [{ ...event, value: 'AAAAAAc=' }] } }, null, 2),
    ],
  ])('records with %s stay the same', (_, text) => {
    expect(records(text).length).toBeGreaterThan(0)
    expect(records(wrap(text))).toEqual(records(text))
  })

  it('topics are named', () => {
    const names = parseTopicDescriptions(wrap('Topic: orders\tTopicId: AAECAwQFBgcICQoLDA0ODw\tPartitionCount: 1'))
    expect([...names.values()]).toEqual(['orders'])
  })
})

it.each([
  '2026-03-02T10:15:10Z\t\\x00\\x01\n2026-03-02T10:15:11Z\t\\x00\\x02',
  '2026-03-02 10:15:10 | {"a":1}\n2026-03-02 10:15:11 | {"a":2}',
  'order-1 | {"a":1}\norder-2 | {"a":2}',
  'Offset:1\tfirst line\n2026-03-02 10:15:10 INFO second line\n$ ls -l\n```\n> third\n> line\n```',
  '10:15:10.123456 write(3, "\\0\\0", 2) = 2',
  '10:15:10.123456 IP 10.0.0.1.40000 > 10.0.0.2.9092: Flags [S], length 0',
])('leaves what may be a key, a value or the time of a tool: %j', (text) => {
  expect(unwrapText(text).text).toBe(text)
})

it.each([
  '[2026-03-02 10:15:01,120] WARN [Consumer clientId=c] Error while fetching metadata (org.apache.kafka.clients.NetworkClient)',
  'Here is what I get:',
])('does not take %j for a value', (line) => {
  expect(records([line, line, ...VALUES, line].join('\n'))).toEqual(records(VALUES.join('\n')))
})

it('says that it removed a prefix, which can hold any text', () => {
  const input = parseInput(VALUES.map((value) => `app-1  | k\t${value}`).join('\n'))
  expect(isInputProblem(input) || describeReading(input)).toEqual(['Line prefixes were removed.'])
})

it('keeps the time of each line, and the position of each character', () => {
  const text = 'app-1  | 2026-03-02T11:15:10.123456789+01:00 one\nMar  2 00:00:01 host app[1]: two\nthree'
  let times: (number | undefined)[] = []
  readUnwrapped(new SourceText(text), (source) => {
    times = ['one', 'two', 'three'].map((word) => readLineTime(source, source.text.indexOf(word)))
    return undefined
  })
  expect(times).toEqual([
    Date.UTC(2026, 2, 2, 10, 15, 10) * 1000 + 123_456,
    Date.UTC(1970, 2, 2, 0, 0, 1) * 1000,
    undefined,
  ])
  const { text: unwrapped, original } = unwrapText(text)
  expect(original(unwrapped.indexOf('two'))).toBe(text.indexOf('two'))
})

it('reads a frame of 250,000 bytes from the message of a JSON log', { tags: 'landing' }, () => {
  const escapes = `\\x00\\x03\\xd0\\x8c${'\\x00\\x9f'.repeat(124_998)}`
  const input = parseInput(JSON.stringify({ level: 'debug', msg: `sent b'${escapes}'` }))
  expect(isInputProblem(input) || input.chunks.map(({ bytes }) => bytes.length)).toEqual([250_000])
})

describe.each(['xxd', 'hexdump -C', 'wireshark'])('dumps of %s', (form) => {
  const frames = ['a', 'b'].map((letter) =>
    Uint8Array.of(0, 0, 0, 71, 0, 0, 0, 41, ...utf8Encode(`${letter}-0123456789 `.repeat(6).slice(0, 67))),
  )
  const rowsOf = (bytes: Uint8Array): string[] => WRITERS[form]!(bytes).trimEnd().split('\n')
  const chunksIn = (lines: readonly string[]) => {
    const input = parseInput(lines.join('\n'))
    return isInputProblem(input) ? input : input.chunks.map(({ bytes }) => bytes)
  }

  it.each([1, 2, 3])('stay apart if two containers take turns after %i rows', (turn) => {
    const lines = frames
      .flatMap((bytes, i) => rowsOf(bytes).map((row, at) => ({ text: `app-${i + 1}  | ${row}`, at })))
      .sort((a, b) => Math.floor(a.at / turn) - Math.floor(b.at / turn))
    expect(chunksIn(lines.map(({ text }) => text))).toEqual(frames)
  })

  it('stay whole if each row has another process id', () => {
    const lines = frames.flatMap(rowsOf).map((row, i) => `Mar 02 10:00:00 host1 logger[${800 + i}]: ${row}`)
    expect(chunksIn(lines)).toEqual(frames)
  })
})
