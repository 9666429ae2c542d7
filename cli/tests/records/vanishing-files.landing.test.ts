/** The commands on a folder whose files go while it is read. */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Summary } from '../../../codec/index.ts'
import { logFiles, segmentName, SEGMENTS } from '../../../codec/testdata/transaction-logs.ts'
import { FileError } from '../../process/command.ts'
import type { Io } from '../../process/io.ts'
import { runWith } from '../../testing/fake-io.ts'
import { folderWith, REAL_FILES } from '../../testing/temporary-folder.ts'

type Files = Parameters<typeof folderWith>[0]

/** What ends with `ending` is still listed, but has gone. */
function runWithout(ending: string, files: Files, ...args: string[]) {
  const listed = new Map<string, readonly string[] | undefined>()
  const filesIn: Io['filesIn'] = async (name) => {
    if (!listed.has(name)) listed.set(name, await REAL_FILES.filesIn(name))
    for (const path of listed.get(name) ?? [])
      if (path.endsWith(join(ending))) rmSync(path, { recursive: true, force: true })
    return listed.get(name)
  }
  return runWith([...args, folderWith(files)], '', { ...REAL_FILES, filesIn })
}

const listOpen = ({ out }: { out: string }) =>
  (JSON.parse(out) as Summary).findings.map(({ message }) => /offset \d of [^,]+/.exec(message)![0])
const openWithout = async (ending: string, files: Files) =>
  listOpen(await runWithout(ending, files, 'summary', '-f', 'json'))

describe.each([1, 3, 500])('with %i segments gone', (count) => {
  it.each(['records', 'frames'])('%s names and counts them, and reads the rest', async (command) => {
    const { status, out, notes } = await runWithout(segmentName(0), logFiles(count, [0, 1]), command)
    expect([status, out.trim().split('\n').length]).toEqual([0, 2 * count])
    expect(notes.split('\n')).toEqual([
      expect.stringMatching(/^Could not read .*paid-0.0{20}\.log.*: there is no such file\.$/),
      expect.stringMatching(`^Skipped: ${count} files? could not be read`),
    ])
    expect(notes.includes('and 495 more')).toBe(count === 500)
  })

  it('no transaction is open whose marker can be in them', async () => {
    const { status, out } = await runWithout(segmentName(1), logFiles(count, [0, 1]), 'summary', '-f', 'json')
    expect([status, JSON.parse(out)]).toMatchObject([
      0,
      { findings: [], coverage: { batches: count, skipped: { 'unreadable-file': count } } },
    ])
  })
})

it.each([
  segmentName(0),
  segmentName(1),
  `paid-0/${segmentName(3).replace('log', 'index')}`,
  `paid-0/${segmentName(2)}.swap`,
  `other-0/${segmentName(9)}`,
  `z/paid-0/${segmentName(9)}`,
  'log-start-offset-checkpoint',
  'replication-offset-checkpoint.tmp',
  'deleted-0',
])('still finds an open transaction without %s', async (name) => {
  const files = { ...logFiles(1), ...(!name.startsWith('0') && { [name]: '' }) }
  const outcome = await runWithout(name, files, 'summary', '-f', 'json')
  expect([outcome.status, listOpen(outcome)]).toEqual([0, ['offset 4 of paid-0']])
  expect(outcome.notes).toMatch(/^Could not read /m)
})

it('does not join a transaction with one after the gap', async () => {
  const later = SEGMENTS[3].subarray(-SEGMENTS[0].length)
  expect(await openWithout(segmentName(1), { ...logFiles(1, [0, 1]), [`paid-0/${segmentName(4)}`]: later })).toEqual([
    'offset 4 of paid-0',
  ])
})

it('knows the gap among segments without their folder', async () => {
  expect(await openWithout(segmentName(1), { [segmentName(0)]: SEGMENTS[0], [segmentName(1)]: '' })).toEqual([])
})

it.each([
  [1, ['offset=0', 'offset=3', 'offset=4']],
  [0, ['offset=1', 'offset=2', 'aborted', 'offset=3', 'offset=4']],
])('marks a record as aborted only by its own marker, without segment %i', async (offset, marks) => {
  const { out } = await runWithout(segmentName(offset), logFiles(1), 'records')
  expect(out.match(/offset=\d|aborted/g)).toEqual(marks)
})

it('keeps the start of a segment that fails later', async () => {
  async function* chunks(name = '') {
    yield readFileSync(name)
    await Promise.reject(new FileError(name, 'stale file handle'))
  }
  const { status, out } = await runWith(['summary', folderWith(logFiles(1, [1])), '-f', 'json'], '', {
    ...REAL_FILES,
    chunks,
  })
  expect([status, JSON.parse(out)]).toMatchObject([0, { findings: [], coverage: { batches: 2 } }])
})

it('skips a capture too, also in the look-ahead', async () => {
  const files = { 'a.pcap': '', 'b.pcap.gz': readFileSync('codec/testdata/captures/java-client.pcap.gz') }
  const { status, notes } = await runWithout('a.pcap', files, 'frames', '-f', 'jsonl')
  expect([status, notes]).toEqual([0, expect.stringContaining('a.pcap: there is no such file.')])
})

it('fails if nothing is left, or if the user named the file', async () => {
  expect((await runWithout('.log', logFiles(1), 'records')).status).toBe(1)
  const folder = folderWith(logFiles(1))
  expect((await runWith(['records', folder, join(folder, 'paid-0', segmentName(9))], '', REAL_FILES)).status).toBe(2)
})
