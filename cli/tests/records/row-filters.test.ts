/** A term that is copied from a record's row selects exactly the rows that show that value. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { completeFilter, encodeRecords, narrowFilter, utf8Encode } from '../../../codec/index.ts'
import { readRecords } from '../../../codec/public/read-capture.ts'
import { listRecordings } from '../../../codec/testdata/recordings.ts'
import { ODD_PARTS, segmentOf } from '../../../codec/testdata/odd-parts.ts'
import { Scene, toCapture } from '../../../codec/testdata/scene.ts'
import { fetch, produce, produced, times } from '../../../codec/testdata/scene-steps.ts'
import { runWith } from '../../testing/fake-io.ts'

async function linesOf(input: Uint8Array | string, filter = '', command = 'records'): Promise<string[]> {
  const { out, status, notes } = await runWith([command, `--filter=${filter}`], input)
  expect(status, notes).not.toBe(2)
  return out.split('\n').slice(0, -1)
}

const VALUE = String.raw`"(?:\\.|[^"\\])*"|[^ "[{]+|[[{](?:"(?:\\.|[^"\\])*"|[^"])*?[\]}]`
const NOTE = String.raw`(?: \([\w., -]+\))?`
const ROW = new RegExp(
  String.raw`^(?:.*?\[(?<partition>\S+)\] )?offset=(?<offset>\S+) \S+ key=(?<key>${VALUE})${NOTE} value=(?<value>${VALUE})${NOTE}(?: headers=\{.*\})?(?: \[[a-z][^\]"]*\])*$`,
  'i',
)
const termsOf = (line: string): Record<string, string | undefined> => ROW.exec(line)!.groups!

/** Checks the terms of some rows, with `=` and `!=`. */
async function expectLaw(
  input: Uint8Array,
  pick: (lines: string[]) => string[],
  operators = ['=', '!='],
): Promise<void> {
  const all = await linesOf(input)
  const rows = all.map(termsOf)
  const terms = new Map(pick(all).flatMap((line) => Object.entries(termsOf(line)).map((term) => [term.join(), term])))
  const isComparable = (shown: string | undefined): boolean =>
    shown !== undefined && shown !== '?' && !/[•*]{8}/.test(shown)
  for (const [name, shown] of terms.values())
    for (const operator of isComparable(shown) ? operators : []) {
      const expected = all.filter(
        (_, i) => isComparable(rows[i]![name]) && (rows[i]![name] === shown) === (operator === '='),
      )
      expect(await linesOf(input, `${name}${operator}${shown!}`), `${name}${operator}${shown!}`).toEqual(expected)
    }
}

describe('a term from a row', () => {
  it('selects its rows among odd keys and values', async () => {
    await expectLaw(await segmentOf(ODD_PARTS), (lines) => lines)
  })

  it.each([1, 3, 500])('selects its rows among %i random records', async (count) => {
    const text = fc.oneof(fc.string({ unit: 'binary' }), fc.string(), fc.json()).map(utf8Encode)
    const part = fc.oneof(text, fc.uint8Array(), fc.constantFrom(...ODD_PARTS))
    await fc.assert(
      fc.property(fc.array(part, { minLength: count, maxLength: count }), async (parts) =>
        expectLaw(await segmentOf(parts), (lines) => lines.slice(0, 2)),
      ),
      { numRuns: count > 3 ? 1 : 8 },
    )
  })

  it.each(listRecordings())('selects its rows in %s', { tags: 'landing' }, async (path) => {
    await expectLaw(readFileSync(path), (lines) => lines.slice(lines.length >> 1).slice(0, 1), ['='])
  })

  it('can be combined with others, in parentheses and with the note on its schema', async () => {
    const segment = await segmentOf(['{"a": ")|| "}', 'x"||y', 'z'].map(utf8Encode))
    const either = String.raw`key={"a": ")|| "} || key="x\"||y"`
    expect(await linesOf(segment, `(${either})`)).toHaveLength(2)
    expect(await linesOf(segment, narrowFilter(either, 'offset>0'))).toHaveLength(1)
    expect(await linesOf(segment, 'key=z (avro, schema id 11) offset=2')).toHaveLength(1)
    expect(await linesOf(segment, 'key=z (offset=1 || offset=0)')).toEqual([])
  })
})

it('ends a key with an open bracket at the next term', async () => {
  const records = ['[a', '[a', 'b'].map((key) => ({ key: utf8Encode(key), value: null }))
  const { out } = await runWith(['records', '--filter', 'key=[a offset=1'], await encodeRecords([{ records }]))
  expect(out.trimEnd().split('\n')).toEqual([expect.stringContaining('offset=1')])
})

it('reads a word as text, and hex as the bytes of any key', async () => {
  const segment = await segmentOf([...['key0', 'key01', 'null', '0x00ff'].map(utf8Encode), null, Uint8Array.of(0, 255)])
  const offsetsOf = async (filter: string) =>
    (await linesOf(segment, filter)).map((line) => termsOf(line).offset).join()
  expect(await offsetsOf('key=key0')).toBe('0')
  expect(await offsetsOf('key == 0x6B657930')).toBe('0')
  expect(await offsetsOf('key=null')).toBe('4')
  expect(await offsetsOf('key="null"')).toBe('2')
  expect(await offsetsOf('key=0x00ff')).toBe('5')
  expect(await offsetsOf('offset>1 offset<=3')).toBe('2,3')
  expect(await offsetsOf('key=')).toBe('0,1,2,3,4,5')
  expect((await runWith(['records', '--filter', 'offset=1..3'], segment)).notes).toContain('offset:10..20')
  const keys = []
  for await (const { key } of readRecords(segment, { filter: 'key="key01"' })) keys.push(key)
  expect(keys).toEqual(['key01'])
})

it('matches no secret, unknown offset or unprinted key, even with !=', async () => {
  const secret =
    '{"topic":"a","partition":0,"offset":0,"ts":1,"key":"k","payload":"{\\"password\\":\\"Tr0ub4dor\\"}"}\n'
  const [line] = await linesOf(secret)
  for (const filter of ['value={"password":"Tr0ub4dor"}', `value=${termsOf(line!).value!}`, 'value!=x', 'value!=null'])
    expect(await linesOf(secret, filter)).toEqual([])
  expect(await linesOf(secret, 'key=k')).toHaveLength(1)
  const scene = new Scene()
  scene.connect().send(0, 'Produce v9', produce(await segmentOf([null])))
  for (const filter of ['offset=0', 'offset!=0', 'offset<9'])
    expect(await linesOf(toCapture(scene), filter)).toEqual([])
  const withoutKey = 'Partition:0\tOffset:1\tpaid\nPartition:0\tOffset:2\tlate\n'
  expect(await linesOf(withoutKey, 'value=paid')).toHaveLength(1)
  for (const filter of ['key=null', 'key!=null', 'key=?']) expect(await linesOf(withoutKey, filter)).toEqual([])
})

it('finds protocol fields too among exchanges, and only those with a capital', async () => {
  const scene = new Scene()
  const link = scene.connect()
  const records = await encodeRecords([{ records: times(2).map(() => ({ key: utf8Encode('g'), value: null })) }])
  link.call(0, 'Produce v9', produce(records), produced(5))
  link.call(1, 'FindCoordinator v3', { key: 'g' })
  fetch(
    link,
    2,
    9,
    9,
    { partitionIndex: 1, records },
    { topics: [{ topic: 'a', partitions: [{ partition: 0 }, { partition: 1 }] }] },
  )
  const capture = toCapture(scene)
  const apisOf = async (filter: string, command: string) =>
    (await linesOf(capture, filter, command)).map((line) => /Produce|Fetch|FindCoordinator/.exec(line)![0]).join()
  expect(await apisOf('partition=0', 'frames')).toBe('Produce,Fetch')
  expect(await apisOf('partition=0', 'records')).toBe('Produce,Produce')
  expect(await apisOf('Partition=0', 'frames')).toBe('Fetch')
  expect(await apisOf('Partitions.partition=0', 'records')).toBe('Fetch,Fetch')
  expect(await apisOf('key=g', 'frames')).toBe('Produce,FindCoordinator,Fetch')
  expect(await apisOf('Key=g', 'frames')).toBe('FindCoordinator')
})

it('suggests the terms of a row before the fields', () => {
  expect(
    completeFilter('offs', {})
      .map(({ text }) => text)
      .slice(0, 2),
  ).toEqual(['offset:', 'offset='])
  expect(
    completeFilter('valu', {})
      .filter(({ kind }) => kind === 'field')
      .map(({ text }) => text),
  ).not.toContain('value=')
})
