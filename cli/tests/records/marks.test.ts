/** A filter sees what a record's row shows. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { encodeRecords, utf8Encode } from '../../../codec/index.ts'
import { listRecordings } from '../../../codec/testdata/recordings.ts'
import { Scene, toCapture } from '../../../codec/testdata/scene.ts'
import { fetch, onTopic, times } from '../../../codec/testdata/scene-steps.ts'
import { readExchanges } from '../../../codec/public/read-capture.ts'
import { runWith } from '../../testing/fake-io.ts'
import { sweep } from '../../../codec/testdata/levels.ts'

const linesOf = async (input: Uint8Array, ...args: string[]): Promise<string[]> =>
  (await runWith(args, input)).out.split('\n').slice(0, -1)

/** The marks follow the value and the headers. */
const shows = (line: string, mark: string): boolean =>
  /(?: \[[^\]]*\])*$/.exec(line.slice(-200))![0].includes(`[${mark}]`)

describe.each(sweep(listRecordings(), { quick: 3, landing: Infinity }))('%s', (path) => {
  it('has exactly the rows with a mark selected by it, and the others by its negation', async () => {
    const input = readFileSync(path)
    const all = await linesOf(input, 'records')
    for (const mark of ['aborted', 'committed', 'tombstone']) {
      expect(await linesOf(input, 'records', `--filter=${mark}`)).toEqual(all.filter((line) => shows(line, mark)))
      expect(await linesOf(input, 'records', `--filter=-is:${mark}`)).toEqual(all.filter((line) => !shows(line, mark)))
    }
  })
})

it('selects the exchanges that have such a record, in a file and in a pipe', { tags: 'landing' }, async () => {
  const input = readFileSync('codec/testdata/captures/transactions/timeout.pcap.gz')
  const placesOf = (lines: string[]): string[] =>
    lines.map((line) => JSON.parse(line) as { stream: number; n: number }).map(({ stream, n }) => `${stream} ${n}`)
  const withRecords = new Set(placesOf(await linesOf(input, 'records', '-f', 'jsonl', '--filter', 'aborted')))
  expect(withRecords.size).toBe(4)
  for (const isFile of [true, false]) {
    const args = ['frames', 'a.pcap', '-f', 'jsonl', '--filter', 'is:aborted']
    const { out } = await runWith(args, input, { isFile: () => isFile })
    const places = placesOf(out.trim().split('\n'))
    expect(places).toHaveLength(8)
    expect(places).toEqual(expect.arrayContaining([...withRecords]))
  }
})

it.each([
  ['EndTxn commit', 'Committed=true'],
  ['EndTxn abort', 'Committed=false'],
  ['EndTxn aborted', 'Committed=false'],
  ['EndTxn is:aborted', 'Committed=false'],
  ['EndTxn Committed', 'Committed=true -error'],
  ['EndTxn -committed', 'EndTxn (error || Committed=false)'],
])(
  'selects the same exchanges by %s as by %s, in the CLI and the library',
  { tags: 'landing' },
  async (filter, byField) => {
    const input = readFileSync('public/captures/stories/transaction.pcap.gz')
    const expected = await linesOf(input, 'frames', '--filter', byField)
    expect(expected).not.toEqual([])
    expect(await linesOf(input, 'frames', '--filter', filter)).toEqual(expected)
    expect(await Array.fromAsync(readExchanges(input, { filter }))).toHaveLength(expected.length)
  },
)

it.each(['aborted', 'committed', 'tombstone'])(
  'searches the content for %s only in quotes or with a key',
  { tags: 'landing' },
  async (word) => {
    const segment = await encodeRecords([{ records: [{ key: null, value: utf8Encode(`was ${word}`) }] }])
    expect(await linesOf(segment, 'records', '--filter', word)).toEqual([])
    for (const filter of [`"${word}"`, `value:${word}`])
      expect(await linesOf(segment, 'records', '--filter', filter)).toHaveLength(1)
  },
)

it.each([1, 3, 500])('finds the last of %i groups in __consumer_offsets', { tags: 'landing' }, async (count) => {
  const keyOf = (group: string): Uint8Array =>
    Uint8Array.of(0, 1, 0, group.length, ...utf8Encode(group), 0, 1, 0x61, 0, 0, 0, 0)
  const records = await encodeRecords([{ records: times(count).map((i) => ({ key: keyOf(`g${i}x`), value: null })) }])
  const scene = new Scene()
  for (const topic of ['__consumer_offsets', 'other']) fetch(onTopic(scene.connect(), topic), 0, 0, count, { records })
  const capture = toCapture(scene)
  for (const filter of [`group:G${count - 1}X`, `group=g${count - 1}x`]) {
    expect(await linesOf(capture, 'records', '--filter', filter)).toEqual([expect.stringContaining(`"g${count - 1}x"`)])
    expect(await linesOf(capture, 'frames', '--filter', filter)).toEqual([
      expect.stringContaining('__consumer_offsets'),
    ])
  }
  expect(await linesOf(capture, 'records', '--filter', 'group!=g0x')).toHaveLength(2 * count - 1)
  expect(await linesOf(capture, 'records', '--filter', 'group=a')).toEqual([])
  expect(await linesOf(capture, 'frames', '--filter', 'group=g0')).toEqual([])
})
