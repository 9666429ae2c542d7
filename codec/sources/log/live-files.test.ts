/** Which files of a broker are read, and the notes about the others. */
import { expect, it } from 'vitest'
import { FrameList } from '../../conversation/frame-list.ts'
import { readRecords } from '../../public/read-capture.ts'
import { batchOf } from '../../testdata/scene-steps.ts'
import { chunksOf } from '../../testdata/traffic/found-frames.ts'
import { selectLiveFiles } from './live-files.ts'

const ID = 'ab'.repeat(16)
const expand = (name: string) => name.replace('ID', ID).replace(/(?<=^|[/\\])\d+/, (offset) => offset.padStart(20, '0'))
/** It ends before offset 6. */
const BATCH = await batchOf(6)

async function select(names: string, contents: Record<string, string> = {}) {
  const inputs = names.split(' ').map((short) => ({ short, name: expand(short) }))
  const [list, notes] = [new FrameList(), [] as string[]]
  const kept = await selectLiveFiles(inputs, {
    list,
    onRemark: (note) => notes.push(note),
    open: ({ short }) => chunksOf(short in contents ? new TextEncoder().encode(contents[short]) : BATCH, 50),
  })
  expect(list.skipped['retired-file'] ?? 0).toBe(inputs.length - kept.length)
  return { kept: kept.map(({ short }) => short).join(' '), notes: notes.join('\n') }
}

it.each([
  ['a-0/0.log a-0/0.log.deleted a-0/0.index.deleted a-0/0.index', 'a-0/0.log a-0/0.index'],
  ['a-0/0.log.deleted a-0/6.log', 'a-0/6.log'],
  ['0.log 0.log.cleaned x.pcap', '0.log x.pcap'],
  ['a-0/0.log.gz a-0/0.log.deleted.gz', 'a-0/0.log.gz'],
  ['C:\\a-0\\0.log C:\\a-0\\0.log.deleted', 'C:\\a-0\\0.log'],
  ['a-0/0.log a-0/0.log.swap a-0/5.log a-0/5.index a-0/6.log', 'a-0/0.log.swap a-0/6.log'],
  ['a-0/0.log.deleted a-0/0.log.swap', 'a-0/0.log.swap'],
  ['a-0/0.log a-0/0.log.cleaned a-0/3.log.swap', 'a-0/0.log'],
  ['a-0/0.log a-0/0.index.cleaned a-0/0.log.swap', 'a-0/0.log'],
  ['a-0/0.log a-0/0.log.swap a-0/6.log a-0/6.log.cleaned', 'a-0/0.log.swap a-0/6.log'],
  ['a-0/0.log a-0.ID-delete/0.log a-0.ID-stray/0.log a-0.ID-stray/partition.metadata', 'a-0/0.log'],
  ['x/a-0.ID-future/0.log y/a-0/0.log', 'y/a-0/0.log'],
  ['a-0.ID-delete/0.log a-0.ID-delete/0.log.deleted', 'a-0.ID-delete/0.log'],
])('of %s, reads %s', async (names, kept) => {
  expect(await select(names)).toEqual({ kept, notes: expect.stringMatching(/^Left out .* open it alone\./) as string })
})

it('lets an empty swap replace only the segment of its name', async () => {
  expect((await select('0.log 0.log.swap 1.log', { '0.log.swap': '' })).kept).toBe('0.log.swap 1.log')
})

it.each([
  'a-0/0.log.deleted',
  'a-0/0.log.deleted a-0/0.log.cleaned a-0/0.index a-1/0.log',
  'a-0.ID-delete/0.log a-0/partition.metadata b-0/0.log',
  'x/0.log.deleted y/0.log',
])('reads all of %s, which may be the last copy', async (names) => {
  expect(await select(names)).toEqual({
    kept: names,
    notes: expect.stringMatching(/^[^\n]*last copy[^\n]*$/) as string,
  })
})

it.each([
  'a-0/0.log ./a-0/6.log a-0/6.snapshot a-1/0.log',
  'to-delete-0/0.log',
  'a-0/0.log.swap',
  'app.log app.log.deleted',
])('says nothing about %s', async (names) => expect(await select(names)).toEqual({ kept: names, notes: '' }))

it('has one short note for 500 partitions', async () => {
  const { notes } = await select(Array.from({ length: 500 }, (_, i) => `a-${i}/0.log a-${i}/0.log.deleted`).join(' '))
  expect(notes).toMatch(/^.{0,300} and 495 more\..{0,60}$/)
})

it.each([
  ['x/a-0/0.log', true],
  ['a-0/0.log', true],
  ['x/a-0/3.log', false],
  ['x/a-0/0.log.deleted x/a-0/3.log', false],
  ['x/a-1/0.log', false],
  ['x/a-0/3.log y/a-0/0.log', false],
  ['x/a-0.ID-delete/0.log', false],
])('notes a start at offset 3 for %s: %s', async (names, isNoted) => {
  const checkpoint = 'x/log-start-offset-checkpoint'
  for (const text of ['0\n1\na 0 3\n', '0\r\n1\r\na 0 3\r\n', '0\n1\na 0 3']) {
    const { notes } = await select(`${names} ${checkpoint}`, { [checkpoint]: text })
    expect(notes.includes('a-0 starts at offset 3.')).toBe(isNoted)
  }
})

it('notes a retired segment in the library too', async () => {
  const records = readRecords({ name: expand('a-0/0.log.deleted'), chunks: BATCH })
  const offsets = []
  for await (const { offset } of records) offsets.push(offset)
  expect([offsets.length, records.notes]).toEqual([6, [expect.stringContaining('last copy')]])
})
