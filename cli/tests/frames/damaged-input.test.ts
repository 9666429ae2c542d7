import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { describe, expect, it, vi } from 'vitest'
import { hexEncode } from '../../../codec/index.ts'
import { pcapFile, pcapngSection } from '../../../codec/testdata/traffic/files.ts'
import { chunksOf } from '../../../codec/testdata/traffic/found-frames.ts'
import { exchanges, heartbeat, scripted, toPackets } from '../../../codec/testdata/traffic/scripted.ts'
import { runWith } from '../../testing/fake-io.ts'
import { markIdle } from '../../../codec/index.ts'

const packets = toPackets(scripted(exchanges(1, 2)))
const pcap = pcapFile(packets)
const lines = (await runWith(['frames', '-f', 'jsonl'], pcap)).out.trim().split('\n')
const logLine = readFileSync('codec/testdata/files/request-log-line.txt', 'utf8').trim()

describe.each(['frames', 'decode'])('%s', (command) => {
  it.each([
    ['without its end', lines[0]!, lines[1]!.slice(0, -30)],
    ['with only its start', lines[0]!, lines[1]!.slice(0, 5)],
    ['without its start', lines[0]!, lines[1]!.slice(40)],
    ['with invalid hex', lines[0]!, lines[1]!.replace('"hex":"0', '"hex":"x')],
    ['of a request log', logLine, logLine.slice(0, -30)],
  ])('names a damaged line %s', async (_, whole, damaged) => {
    const { status, notes } = await runWith([command], [whole, damaged, whole].join('\n'))
    expect(notes).toContain('Line 2 is truncated or malformed')
    expect(status).toBe(1)
  })

  it('skips the lines of other programs', async () => {
    expect((await runWith([command], ['started', '{"level":"info"}', ...lines].join('\n'))).status).toBe(0)
  })

  it.each([
    ['JSON Lines', lines.join('\n')],
    ['a request log', logLine],
    ['hex', [heartbeat('request', 1), heartbeat('response', 1)].map((bytes) => hexEncode(bytes)).join('\n')],
  ])('prints %s while a pipe is idle', async (_, text) => {
    const write = vi.fn<(text: string | Uint8Array) => Promise<void>>(() => Promise.resolve())
    const writes: number[] = []
    async function* chunks(): AsyncGenerator<Uint8Array> {
      for (let i = 0; i < 2; i++) {
        yield* chunksOf(Buffer.from(`${text}\n`), 100)
        yield new Uint8Array(0)
        writes.push(write.mock.calls.length)
      }
    }
    expect((await runWith([command], '', { chunks, write })).status).toBe(0)
    expect(writes[0]).toBeGreaterThan(0)
    expect(writes[1]).toBeGreaterThan(writes[0]!)
    // Only decode's list of the text around a log's JSON waits for the end.
    const last = command === 'decode' && text === logLine ? [[expect.stringMatching(/^\nSkipped text:/)]] : []
    expect(write.mock.calls.slice(writes[1])).toEqual(last)
  })
})

it.each([
  ['pcap in a packet', pcap.subarray(0, -3)],
  ['pcap in a packet header', pcap.subarray(0, pcapFile(packets.slice(0, 4)).length + 7)],
  ['pcap in its file header', pcap.subarray(0, 10)],
  ['pcapng in a block', pcapngSection(packets).subarray(0, -3)],
  ['pcapng in a block header', pcapngSection(packets).subarray(0, pcapngSection(packets.slice(0, 4)).length + 7)],
  ['gzip', gzipSync(pcap).subarray(0, -4)],
])('says that input is truncated: %s', async (_, bytes) => {
  const { status, notes } = await runWith(['frames'], bytes)
  expect(notes).toContain('is truncated')
  expect(status).toBe(1)
})

it('names the empty and the unreadable among rotated files', async () => {
  const files = {
    a: pcapFile(packets.slice(0, 3)),
    b: new Uint8Array(0),
    c: pcapFile(packets.slice(3)),
    d: pcap.subarray(0, 10),
  }
  const chunks = (name?: string) => chunksOf(files[name as 'a'], 999)
  expect(await runWith(['frames', 'a', 'b', 'c'], '', { chunks })).toMatchObject({
    status: 0,
    out: (await runWith(['frames'], pcap)).out,
    notes: 'b is empty.\nSkipped: 1 empty file.',
  })
  expect((await runWith(['frames', 'a', 'd'], '', { chunks })).notes).toContain('d: The capture is truncated')
})

it('marks a trickling pipe as idle, which changes nothing for gzip', async () => {
  vi.useFakeTimers()
  async function* trickle(): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunksOf(gzipSync(pcap), 20)) {
      yield chunk.slice()
      await new Promise((resolve) => setTimeout(resolve, 200))
    }
  }
  const marked: Uint8Array[] = []
  const read = async (): Promise<void> => {
    for await (const chunk of markIdle(trickle())) marked.push(new Uint8Array(chunk))
  }
  await Promise.all([read(), vi.runAllTimersAsync()]).finally(() => vi.useRealTimers())
  expect(marked.slice(0, 4).map(({ length }) => length)).toEqual([20, 20, 20, 0])
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield* await Promise.resolve(marked)
  }
  expect(await runWith(['frames'], '', { chunks })).toEqual(await runWith(['frames'], pcap))
})
