/** A dropped folder whose files change: before they are listed, before they are searched, or later. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it, vi } from 'vitest'
import { logFiles, segmentName } from '../../../../codec/testdata/transaction-logs.ts'
import { createStandIn } from '../../unreadable-file.ts'
import { ConversationReader } from '../conversation-reader.ts'
import type { RecordsState } from '../record-list.ts'
import type { ConversationState } from '../types.ts'

const filesOf = (count: number) =>
  Object.entries(logFiles(count, [0, 1])).map(([name, bytes]) => new File([new Uint8Array(bytes)], name))

function refuse(): never {
  throw new DOMException('permission problems', 'NotReadableError')
}

/** The last segments can be streamed only so many more times. */
function change(files: File[], streams = 0): File[] {
  for (const file of files.filter(({ name }) => name.endsWith(segmentName(1)))) {
    const stream = file.stream.bind(file)
    let left = streams
    Object.assign(file, { slice: refuse, stream: () => (left-- > 0 ? stream() : refuse()) })
  }
  return files
}

async function open(files: File[]) {
  const seen = {} as { state: ConversationState; records: RecordsState; warning: string; overview: unknown }
  const reader = new ConversationReader((reply) => Object.assign(seen, reply))
  await reader.open(files, '')
  reader.records.watch(true)
  await expect.poll(() => seen.records).toMatchObject({ status: 'done' })
  return { seen, reader }
}

describe.each([1, 3, 500])('%i changed files', (count) => {
  it.each([0, 1])('are skipped after %i passes, and leave no transaction open', async (passes) => {
    const { state, records } = (await open(change(filesOf(count), passes))).seen
    expect(state.remarks).toEqual([expect.stringMatching(/has changed.*copy.*wirescope serve\. Could not read paid-0/)])
    const { skipped, truncated, corrupt } = state.coverage
    expect({ ...skipped, ...truncated, ...corrupt }).toEqual({ 'unreadable-file': count })
    expect([state.log!.hasFindings, state.log!.partitions.length, records.count]).toEqual([false, count, count])
    expect(state.log!.partitions.at(-1)).toMatchObject({ firstOpen: undefined, hasUndecided: true })
  })
})

it('keeps what it found in a file that changes later, and lists and saves the rest', async () => {
  const files = filesOf(3)
  const { seen, reader } = await open(files)
  change(files)
  await expect(reader.read(1)).rejects.toThrow('has changed')
  expect([seen.state.remarks.length, seen.state.log!.hasFindings]).toEqual([1, true])
  await expect(reader.records.export(seen.records.run, 0, 9, 'csv', true)).rejects.toThrow('Nothing was saved')
  await expect.poll(() => seen.records).toMatchObject({ status: 'done', count: 3 })
  expect((await reader.export('raw')).size).toBe(3 * files[0]!.size)
  expect(seen.warning).toContain('Only a part was saved')
})

it('gives the reason of files that never reached it', async () => {
  const names = [`paid-0/${segmentName(3)}`, `paid-0/${segmentName(3).replace('log', 'index')}`, 'a.tmp']
  const { state } = (await open([...filesOf(1), ...names.map((name) => createStandIn(name, 'gone'))])).seen
  expect([state.remarks, state.log!.hasFindings]).toEqual([[`Could not read ${names.join(', ')}: gone.`], false])
})

it('says that a file has changed which was chosen alone', async () => {
  const file = new File(filesOf(1).slice(1), segmentName(1))
  const { seen, reader } = await open([file])
  change([file])
  reader.records.restart()
  await expect.poll(() => seen.state.remarks).toEqual([expect.stringMatching(/^A browser cannot read/)])
})

it('blames no client for the frames of a capture that changed before its search', async () => {
  const bytes = gunzipSync(readFileSync('codec/testdata/captures/java-client.pcap.gz'))
  const file = new File([bytes], 'ring/a.pcap')
  vi.spyOn(file, 'stream')
    .mockReturnValueOnce(new Blob([bytes]).stream())
    .mockImplementation(refuse)
  const { seen, reader } = await open([file])
  reader.watchOverview(true)
  await expect.poll(() => seen.overview).toMatchObject({ isFinal: true })
  expect(seen.overview).toMatchObject({ findings: [] })
  expect(seen.state.coverage.skipped['unreadable-file']).toBe(1)
})
