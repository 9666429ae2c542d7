/** A dump of kafka-dump-log and its segments have the same marks. */
import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { readRecords } from '../../../codec/public/read-capture.ts'
import { times } from '../../../codec/testdata/scene-steps.ts'
import { runWith } from '../../testing/fake-io.ts'

const FOLDER = 'codec/testdata/files/restarts'
const DUMP = readFileSync(`${FOLDER}/dump.txt`, 'utf8')
const SEGMENT = Buffer.concat([0, 1].map((i) => readFileSync(`${FOLDER}/pay-0/0000000000000000000${i}.log`)))

const rowsOf = async (input: string | Uint8Array, filter = '', name = '-'): Promise<string[]> =>
  (await runWith(['records', name, `--filter=${filter}`], input)).out.match(/offset=.*/g) ?? []
const marksOf = (rows: string[]): string[] => rows.map((row) => /(?: \[[^\]]*\])*$/.exec(row)![0].trim())

it.each([
  ['', 24],
  ['aborted', 6],
  ['committed', 6],
  ['is:marker', 12],
  ['is:open', 0],
])('has the rows of its segments for the filter "%s"', async (filter, count) => {
  const rows = await rowsOf(DUMP, filter)
  expect(rows).toHaveLength(count)
  expect(rows).toEqual(await rowsOf(SEGMENT, filter))
})

it('decides nothing without the marker, or across lines that were removed', async () => {
  const lines = DUMP.split('\n')
  const without = (pattern: RegExp): string => lines.filter((line) => !pattern.test(line)).join('\n')
  const cut = DUMP.slice(0, DUMP.indexOf('baseOffset: 3 '))
  expect(marksOf(await rowsOf(cut))).toEqual(['[aborted]', '[control: abort]', '[end not seen]'])
  expect(await rowsOf(cut, 'is:open')).toEqual([expect.stringContaining('offset=2 ')])
  expect(marksOf(await rowsOf(without(/^\| offset: 3 /), 'offset=2'))).toEqual(['[end not seen]'])
  expect(await rowsOf(without(/^\| offset: 3 /), 'is:open')).toEqual([])
})

const batch = (offset: number, index: number, producer: number, rest: string): string =>
  `baseOffset: ${offset} lastOffset: ${offset} count: 1 producerId: ${producer} isTransactional: true position: ${70 * index} CreateTime: 1 size: 70 magic: 2 isvalid: true\n` +
  `| offset: ${offset} CreateTime: 1 keySize: ${rest}\n`
const DATA = '-1 valueSize: 4 sequence: 0 headerKeys: [] payload: paid'
const marker = (type: string): string =>
  `4 valueSize: 6 sequence: -1 headerKeys: [] endTxnMarker: ${type} coordinatorEpoch: 0`

it('takes a gap between neighbouring batches for compaction, and any other for missing lines', async () => {
  expect(marksOf(await rowsOf(batch(0, 0, 7, DATA) + batch(9, 1, 7, marker('ABORT'))))[0]).toBe('[aborted]')
  expect(marksOf(await rowsOf(batch(0, 0, 7, DATA) + batch(9, 2, 7, marker('ABORT'))))[0]).toBe('[end not seen]')
  expect(marksOf(await rowsOf(batch(0, 0, 7, DATA) + batch(1, 1, 8, marker('ABORT'))))[0]).toBe('[end not seen]')
})

it('keeps the dumps of two partitions apart', async () => {
  const [first, second] = ['a-0', 'a-1'].map(
    (folder) => `Dumping ${folder}/00000000000000000000.log\n${batch(0, 0, 7, DATA)}`,
  )
  const text = `${first!}${second!}${batch(1, 1, 7, marker('COMMIT'))}`
  expect(marksOf(await rowsOf(text))).toEqual(['[end not seen]', '[committed]', '[control: commit]'])
  expect(await rowsOf(text, 'log:a-1')).toHaveLength(2)
})

it.each([1, 3, 6000])('has the outcomes of %i transactions, however its text is split', async (count) => {
  const isAborted = (i: number): boolean => i % 3 === 0
  const transactions = times(count).map(
    (i) => batch(2 * i, 2 * i, 7, DATA) + batch(2 * i + 1, 2 * i + 1, 7, marker(isAborted(i) ? 'ABORT' : 'COMMIT')),
  )
  const text = Buffer.from(`Dumping a-0/00000000000000000000.log\n${transactions.join('')}`)
  const chunks = times(Math.ceil(text.length / 9999)).map((i) => text.subarray(9999 * i, 9999 * (i + 1)))
  for (const input of [text, Readable.from(chunks)]) {
    const outcomes = []
    for await (const { control, transaction } of readRecords(input)) if (control === null) outcomes.push(transaction)
    expect(outcomes).toEqual(times(count).map((i) => (isAborted(i) ? 'aborted' : 'committed')))
  }
})

it('has a wrong CRC where the tool found one', async () => {
  const { out, status } = await runWith(['records'], batch(0, 0, 7, DATA).replace('isvalid: true', 'isvalid: false'))
  expect([out, status]).toEqual([expect.stringContaining('[wrong CRC]'), 1])
})

it('has the control records of the metadata log, which are no error', async () => {
  const name = '00000000000000000000-0000000000.checkpoint'
  const dump = readFileSync(`${FOLDER}/snapshot-dump.txt`, 'utf8')
  const marks = marksOf(await rowsOf(dump))
  expect(marks[0]).toBe('[control: snapshot-header] [snapshot]')
  expect(marks).toEqual(marksOf(await rowsOf(readFileSync(`${FOLDER}/${name}`), '', name)))
  const election = '4 valueSize: 19 sequence: -1 headerKeys: [] LeaderChange: {"version":0,"leaderId":1}'
  const { out, status } = await runWith(['records'], batch(0, 0, -1, election))
  expect([out, status]).toEqual([expect.stringContaining('"leaderId":1} [control: leader-change]'), 0])
})
