/** The commands on a copy of a running broker's log directory. */
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { encodeRecords, type Summary } from '../../../codec/index.ts'
import { batchOf } from '../../../codec/testdata/scene-steps.ts'
import { runWith } from '../../testing/fake-io.ts'
import { folderWith, REAL_FILES } from '../../testing/temporary-folder.ts'

const ZERO = '0'.repeat(20)
/** Offset 0 is committed, 2 aborted, and 4 open. */
const PAID = readFileSync(`codec/testdata/files/paid-0/${ZERO}.log`)
/** Without the marker of offset 2. */
const BEHIND = PAID.subarray(0, 223)

const run = (...args: string[]) => runWith(args, '', REAL_FILES)
const summaryOf = async (folder: string) => JSON.parse((await run('summary', folder, '-f', 'json')).out) as Summary

it('counts only live records, and says so once', async () => {
  const folder = folderWith({ [`paid-0/${ZERO}.log`]: BEHIND, [`paid-0/${ZERO}.log.deleted`]: PAID })
  const { out, notes, status } = await run('records', folder)
  expect([status, out.match(/offset=\d|aborted/g), notes.match(/Left out/g)]).toEqual([
    0,
    ['offset=0', 'offset=1', 'offset=2'],
    ['Left out'],
  ])
  expect((await summaryOf(folder)).coverage).toMatchObject({ batches: 3, skipped: { 'retired-file': 1 } })
})

it.each([
  ['a/var/lib/kafka/data/paid-0', 'b/var/lib/kafka/data/paid-0', 'paid-0 in b'],
  ['paid-0', 'paid-0 (1)', 'paid-0 (1)'],
  [`paid-0.${'a'.repeat(32)}-delete`, `paid-0.${'b'.repeat(32)}-stray`, `paid-0.${'b'.repeat(32)}-stray`],
])('keeps the markers of %s and %s apart', async (first, second, name) => {
  const folder = folderWith({ [`${first}/${ZERO}.log`]: PAID, [`${second}/${ZERO}.log`]: BEHIND })
  const { out, notes } = await run('records', folder, '--filter', 'topic=paid partition:0 offset:2')
  expect(
    out
      .trim()
      .split('\n')
      .map((line) => line.endsWith('[aborted]')),
  ).toEqual([true, false])
  expect(out.trim().split('\n')[1]).toContain(`[${name}]`)
  expect(notes).toContain('1 partition has several folders')
  const { findings, partitions } = await summaryOf(folder)
  expect(findings.map(({ message }) => /offset \d of [^,]+/.exec(message)![0]).sort()).toEqual([
    `offset 2 of ${name}`,
    'offset 4 of paid-0',
  ])
  expect(partitions).toMatchObject([{ topic: 'paid', logEndOffset: 5 }])
})

it('reads a linked folder once, and is not misled by folders without segments', async () => {
  const folder = folderWith({
    'a/paid-0/partition.metadata': 'version: 0',
    'a/model/last-checkpoint/weights': '',
    [`b/paid-0/${ZERO}.log`]: PAID,
  })
  symlinkSync(folder, join(folder, 'current'), 'junction')
  const { coverage, findings } = await summaryOf(folder)
  expect(coverage.batches).toBe(5)
  expect(findings[0]!.message).toContain('offset 4 of paid-0,')
})

it('ends a partition where its longest replica ends', async () => {
  const folder = folderWith({ [`a/paid-0/${ZERO}.log`]: BEHIND, [`b/paid-0/${ZERO}.log`]: PAID })
  expect((await summaryOf(folder)).partitions).toMatchObject([{ logEndOffset: 5 }])
})

it('marks the records of a snapshot, and does not take their numbers for offsets of the log', async () => {
  const snapshot = `__cluster_metadata-0/${ZERO}-0000000000.checkpoint`
  const folder = folderWith({ [snapshot]: await batchOf(3), [`__cluster_metadata-0/${ZERO}.log`]: await batchOf(2) })
  const marksOf = async (...args: string[]) =>
    (await run('records', ...args)).out
      .trim()
      .split('\n')
      .map((line) => /\[snapshot\]|"snapshot":true/.test(line))
  for (const format of ['text', 'jsonl'])
    expect(await marksOf(folder, '-f', format)).toEqual([true, true, true, false, false])
  expect(await marksOf(folder, '--filter', 'offset:1')).toEqual([false])
  expect(await marksOf(join(folder, snapshot), '--filter', 'offset:1')).toEqual([true])
  expect((await summaryOf(folder)).partitions).toMatchObject([{ records: 2, logEndOffset: 2 }])
})

it('reads an index only where its entries are shown', async () => {
  const folder = folderWith({
    [`paid-0/${ZERO}.log`]: PAID,
    [`paid-0/${ZERO}.index`]: new Uint8Array(800).fill(1, 3, 4),
  })
  async function* chunks(name: string | undefined) {
    expect(name).not.toMatch(/index$/)
    yield* REAL_FILES.chunks(name)
  }
  for (const command of ['records', 'summary', 'frames'])
    expect((await runWith([command, folder], '', { ...REAL_FILES, chunks })).status).toBe(0)
  expect((await run('frames', folder)).out).toMatch(/offset index +800 B/)
  expect((await run('frames', folder, '-f', 'jsonl')).out).toContain(`"00000001${'00'.repeat(796)}"`)
})

function tarOf(content: Uint8Array, magic: string): Buffer {
  const header = Buffer.alloc(512)
  header.write(`paid-0/${ZERO}.log`)
  header.write(['0000644', '0000000', '0000000', '00000000600', '15000000000', '011610', ' '].join('\0'), 100)
  header.write(magic, 257)
  return Buffer.concat([header, content, Buffer.alloc(1024)])
}
const TAR = tarOf(PAID, 'ustar  ')
const ARCHIVES = {
  'logs.tgz': gzipSync(TAR),
  'oldest.bin': tarOf(PAID, ''),
  [`${ZERO}.log`]: TAR,
  'stored.bin': Buffer.concat([Buffer.from('PK\x03\x04'), Buffer.alloc(40), PAID]),
}

it.each(['decode', 'frames', 'records', 'summary', 'versions', 'serve', 'encode', 'picture'])(
  '%s says to extract an archive',
  async (command) => {
    const folder = folderWith(ARCHIVES)
    for (const name of Object.keys(ARCHIVES))
      expect(await run(command, join(folder, name)), name).toMatchObject({
        status: 1,
        notes: expect.stringContaining('archive. Extract it first.') as string,
      })
  },
)

it('names an archive in a folder, and reads one that is a value', async () => {
  const batch = await encodeRecords([{ records: [{ key: null, value: new Uint8Array(TAR) }] }])
  const { status, out, notes } = await run('records', folderWith({ 'old.tar': TAR, [`a-0/${ZERO}.log`]: batch }))
  expect([status, out.match(/offset=\d/g)]).toEqual([0, ['offset=0']])
  expect(notes).toContain('old.tar: The file is a tar archive. Extract it first.')
})

it.each([1, 3, 500])('names the folder of each record, if a partition has %i', { tags: 'landing' }, async (count) => {
  const brokers = Array.from({ length: count }, (_, i) => `b${i}`)
  const replicas = Object.fromEntries(brokers.map((name) => [`${name}/paid-0/${ZERO}.log`, PAID]))
  const { out } = await run(
    'records',
    folderWith({ ...replicas, [`b0/paid-1/${ZERO}.log`]: PAID }),
    '--filter',
    'offset:0',
  )
  expect(out.match(/\[paid.*?\]/g)).toEqual(count === 1 ? null : brokers.map((name) => `[paid-0 in ${name}]`))
})
