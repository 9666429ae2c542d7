import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parseFilter } from '../../analysis/filter/filter.ts'
import { describeCoverage, measureCoverage } from '../../conversation/coverage.ts'
import { openRecording, type Recording, saveAsCli, saveAsPage, select } from '../../testdata/saved-parts.ts'

const whole = await openRecording(readFileSync('public/captures/stories/group-eager.pcap.gz'))
const fetches = await select(whole, parseFilter('Fetch client=shipping-1'))

const textOf = (file: Uint8Array) => Buffer.from(file).toString()
const notesOf = ({ list }: Recording) => describeCoverage(measureCoverage(list))
const gapsOf = ({ list }: Recording) =>
  list.omitted.map(({ connection, ...gap }) => JSON.stringify([gap, list.connections[connection]?.names])).sort()
const partNote = (kept: number) =>
  `This is a saved part of a recording: ${whole.exchanges.length - kept} exchanges were left out.`

describe.each([
  ['the CLI', 'pcapng', saveAsCli],
  ['the CLI', 'jsonl', saveAsCli],
  ['the page', 'pcapng', saveAsPage],
  ['the page', 'jsonl', saveAsPage],
] as const)('a file of %s as %s', (_, format, save) => {
  it('says that it is a part, names no other client, and keeps its gaps when it is saved again', async () => {
    const part = await openRecording(await save(whole, format, fetches))
    expect(notesOf(part)).toEqual([partNote(fetches.size)])
    expect(textOf(part.file)).not.toContain('shipping-2')
    expect(gapsOf(part).length).toBeGreaterThan(3)
    for (const other of ['pcapng', 'jsonl'] as const) {
      const again = await openRecording(await save(part, other))
      expect([notesOf(again), gapsOf(again)]).toEqual([notesOf(part), gapsOf(part)])
    }
    expect(notesOf(await openRecording(await save(part, format, new Set([0]))))).toEqual([partNote(1)])
  })

  it('is a part if only its end is left out', async () => {
    expect(notesOf(await openRecording(await save(whole, format, new Set([0]))))).toEqual([partNote(1)])
  })

  it('has no mark if nothing is left out', async () => {
    expect(textOf(await save(whole, format, await select(whole, parseFilter('size>0B'))))).not.toContain('unseen')
  })
})

it.each([saveAsCli, saveAsPage])('keeps the start of the capture, and the time of each handshake: %#', async (save) => {
  const { list } = await openRecording(
    await save(whole, 'pcapng', await select(whole, parseFilter('client=shipping-2'))),
  )
  const listOpenings = ({ connections }: Recording['list']) =>
    connections
      .filter(({ clientId }) => clientId === 'shipping-2')
      .map(({ names, time }) => `${names.join()} ${time}`)
      .sort()
  expect(list.start).toBe(whole.list.start)
  expect(list.connections[0]!.time).toBeGreaterThan(1e6)
  expect(listOpenings(list)).toEqual(listOpenings(whole.list))
})

it('adds no line to JSON Lines', async () => {
  const lines = textOf(await saveAsCli(whole, 'jsonl', fetches))
    .trimEnd()
    .split('\n')
  expect(new Set(lines.map((line) => (JSON.parse(line) as { apiName: string }).apiName))).toEqual(new Set(['Fetch']))
  expect(await saveAsCli(whole, 'jsonl', new Set())).toHaveLength(0)
})

it.each(['{"version":2}', '{"version":1,"gaps":[{"scope":"all"}]}', '7'])(
  'counts the mark %s as unreadable',
  async (mark) => {
    const text = textOf(await saveAsCli(whole, 'jsonl', new Set([0]))).replace(/"unseen":.*/, `"unseen":${mark}}`)
    const { list } = await openRecording(Buffer.from(text))
    expect([list.length, list.caveats['unreadable-mark']]).toEqual([2, 1])
  },
)

it.skipIf(spawnSync('tshark', ['-v']).status !== 0)(
  'gives tshark comments, and only sound packets',
  { tags: 'landing' },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'wirescope-part-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, 'part.pcapng'), await saveAsCli(whole, 'pcapng', fetches))
    const show = (filter: string) =>
      spawnSync('tshark', ['-r', 'part.pcapng', '--disable-protocol', 'kafka', '-Y', filter], {
        cwd: folder,
        encoding: 'utf8',
      })
    expect(show('!tcp || tcp.analysis.flags')).toMatchObject({ status: 0, stdout: '' })
    expect(show('frame.comment contains "Wirescope unseen"').stdout).not.toBe('')
  },
)
