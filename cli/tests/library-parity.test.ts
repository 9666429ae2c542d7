/** The library's readers of captures give the objects that the CLI prints. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readExchanges, readRecords, summarise } from '../../codec/public/conversation.ts'
import { topicIdCaptures } from '../../codec/testdata/topic-id-captures.ts'
import { runWith } from '../testing/fake-io.ts'

const FILES = [
  'public/captures/transaction.pcap',
  'codec/testdata/captures/kcat-snaplen192.pcap.gz',
  'codec/testdata/captures/midstream-cut.pcap.gz',
  'codec/testdata/captures/sasl-raw-tokens.pcap.gz',
  'codec/testdata/incidents/lost-response.pcap',
  'codec/testdata/incidents/paid-0/00000000000000000000.log',
  'codec/testdata/captures/secrets/connect-configs.pcap',
  'codec/testdata/paste/tool-output/kcat.json',
]
const INPUTS = [
  ...FILES.map((file) => [file, readFileSync(file)] as const),
  ...Object.entries(topicIdCaptures).map(([name, make]) => [name, make()] as const),
]

async function* inChunks(bytes: Uint8Array) {
  for (let at = 0; at < bytes.length; at += 777) yield await Promise.resolve(bytes.subarray(at, at + 777))
}

const toLines = (text: string) => text.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as unknown]))
const sorted = (lines: unknown[]) => lines.map((line) => JSON.stringify(line)).sort()

describe.each(['a file', 'a pipe'])('as from %s', (kind) => {
  const isFile = kind === 'a file'
  const runCli = (args: string[], bytes: Uint8Array) =>
    runWith([...args, isFile ? 'input' : '-'], bytes, { isFile: () => isFile, chunks: () => inChunks(bytes) })
  const open = (bytes: Uint8Array) => (isFile ? bytes : inChunks(bytes))

  it.each(INPUTS)('%s has the same frames, records and summary', { tags: 'landing' }, async (_, bytes) => {
    const pairs = await Array.fromAsync(readExchanges(open(bytes)))
    const lines = pairs.flatMap(({ request, response }) => [request ?? [], response ?? []].flat())
    expect(lines).not.toEqual([])
    expect(sorted(lines)).toEqual(sorted(toLines((await runCli(['frames', '-f', 'jsonl'], bytes)).out)))
    for (const { request, response } of pairs) {
      expect(response?.request).toBe(request && response ? request.n : undefined)
      if (request && response) expect(response.stream).toBe(request.stream)
    }
    expect(await Array.fromAsync(readRecords(open(bytes)))).toEqual(
      toLines((await runCli(['records', '-f', 'jsonl'], bytes)).out),
    )
    expect(await summarise(open(bytes))).toStrictEqual(JSON.parse((await runCli(['summary', '-f', 'json'], bytes)).out))
  })

  it('a filter selects the same', async () => {
    const bytes = readFileSync('public/captures/samples/first-steps.pcap')
    const pairs = await Array.fromAsync(readExchanges(open(bytes), { filter: 'Produce' }))
    expect(new Set(pairs.map(({ response }) => response?.apiName))).toEqual(new Set(['Produce']))
    const { out } = await runCli(['frames', '-f', 'jsonl', '--filter', 'Produce'], bytes)
    expect(pairs.flatMap(({ request, response }) => [request, response])).toEqual(toLines(out))
    const records = await Array.fromAsync(readRecords(open(bytes), { filter: 'Fetch' }))
    expect(records).not.toEqual([])
    expect(records).toEqual(toLines((await runCli(['records', '-f', 'jsonl', '--filter', 'Fetch'], bytes)).out))
    expect((await summarise(open(bytes), { filter: 'Produce' })).apis).toMatchObject([
      { name: 'Produce', requests: pairs.length },
    ])
  })
})
