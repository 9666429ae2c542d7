/** `frames`, `summary`, `records` and the page count the same records, for each topic, with and without `topic:`. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { runWith } from '../../../cli/testing/fake-io.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { ORDERS_ID, topicIdCaptures } from '../../../codec/testdata/topic-id-captures.ts'
import { ConversationReader } from './conversation-reader.ts'
import type { RecordsState } from './record-list.ts'
import type { ConversationState } from './types.ts'

const TESTDATA = new URL('../../../codec/testdata/', import.meta.url)
function readCapture(path: string): Uint8Array {
  const bytes = readFileSync(new URL(path, TESTDATA))
  return path.endsWith('.gz') ? gunzipSync(bytes) : bytes
}

const SUBFOLDERS = ['clients', 'consumer', 'findings', 'tls'].map((name) => `captures/${name}`)
const CAPTURES = new Map<string, () => Uint8Array>([
  ...['captures', ...SUBFOLDERS, 'incidents', 'values'].flatMap((folder) =>
    listFolder(new URL(folder, TESTDATA))
      .filter((name) => /\.pcap(ng)?(\.gz)?$/.test(name))
      .map((name) => [`${folder}/${name}`, () => readCapture(`${folder}/${name}`)] as const),
  ),
  ...Object.entries(topicIdCaptures),
])
const TOTALS: Readonly<Record<string, number>> = {
  'incidents/consumer-lag.pcap.gz': 220,
  'captures/kcat-0.9-0.10.pcap.gz': 60,
  namedLate: 2,
  namedByDeletion: 1,
}

const runOnFile = (bytes: Uint8Array, ...args: string[]) => runWith([...args, 'a.pcap'], bytes, { isFile: () => true })

const parseLines = <Line>(text: string): Line[] =>
  text.split('\n').flatMap((line) => (line ? (JSON.parse(line) as Line) : []))

function countListed(jsonl: string): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const one of parseLines<{ topic: string | null; topicId?: string; control: unknown; truncated?: true }>(jsonl)) {
    const topic = one.topic ?? one.topicId ?? ''
    if (one.control === null && !one.truncated) counts[topic] = (counts[topic] ?? 0) + 1
  }
  return counts
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
const countInLines = (text: string): number =>
  sum([...text.matchAll(/ {2}(\d+) records?\b/g)].map(([, n]) => Number(n)))

async function openPage(bytes: Uint8Array, filter: string, names = new Map<string, string>()) {
  const seen: { records?: RecordsState | null; state?: ConversationState } = {}
  const reader = new ConversationReader((reply) => Object.assign(seen, reply))
  reader.nameTopics(names)
  await reader.open([new File([new Uint8Array(bytes)], 'a.pcap')], filter)
  const settle = async () => {
    const isDone = () => seen.records?.status === 'done' && seen.state?.isFiltering === false
    await expect.poll(isDone, { interval: 5 }).toBe(true)
    return { counted: seen.records!.counted, ...seen.state! }
  }
  const settleAfter = (change: () => void) => {
    // The list can be filtered before the new listing of records has reported anything.
    seen.records = null
    change()
    return settle()
  }
  return { reader, settle, settleAfter }
}

it.each(sweep([...CAPTURES.keys()], { always: (name) => name in TOTALS || name in topicIdCaptures }))(
  '%s',
  { tags: 'landing' },
  async (name) => {
    const bytes = CAPTURES.get(name)!()
    const listed = countListed((await runOnFile(bytes, 'records', '-f', 'jsonl')).out)
    const total = sum(Object.values(listed))
    if (name in TOTALS) expect(total).toBe(TOTALS[name])
    const { topics } = JSON.parse((await runOnFile(bytes, 'summary', '-f', 'json')).out) as {
      topics: { name: string; records: number }[]
    }
    expect(Object.fromEntries(topics.filter((one) => one.records > 0).map((one) => [one.name, one.records]))).toEqual(
      listed,
    )
    expect(countInLines((await runOnFile(bytes, 'frames')).out)).toBe(total)
    const page = await openPage(bytes, '')
    expect((await page.settle()).counted).toBe(total)

    const [topic, count] = Object.entries(listed)[0] ?? []
    if (topic === undefined) return
    const filter = `topic=${topic}`
    expect(countListed((await runOnFile(bytes, 'records', '-f', 'jsonl', '--filter', filter)).out)).toEqual({
      [topic]: count,
    })
    const { out } = await runOnFile(bytes, 'frames', '--filter', filter)
    // An exchange counts the records of all its topics.
    if (Object.keys(listed).length === 1) expect(countInLines(out)).toBe(count)
    else expect(countInLines(out)).toBeGreaterThanOrEqual(count!)
    // The CLI does not wait for a response to acks=0, so one that comes all the same has its own line.
    const lines = out.split('\n').filter((line) => line !== '' && !/Produce v\d+ +– →/.test(line))
    expect(await page.settleAfter(() => page.reader.filter(filter))).toMatchObject({
      counted: count,
      matches: lines.length,
    })
  },
)

it.each(['topic:ord', 'orders', `topic:${ORDERS_ID}`, ORDERS_ID])(
  'filters again when a name comes late: %s',
  async (filter) => {
    const page = await openPage(topicIdCaptures.namedLate(), filter)
    expect(await page.settle()).toMatchObject({ counted: 2, matches: 3, searchNotes: [], unnamedTopics: [] })
  },
)

it('takes names from the user, before and after reading', async () => {
  const names = new Map([[ORDERS_ID, 'orders']])
  const before = await openPage(topicIdCaptures.neverNamed(), 'topic:orders', names)
  expect(await before.settle()).toMatchObject({ counted: 2, unnamedTopics: [] })
  const after = await openPage(topicIdCaptures.neverNamed(), 'topic:orders')
  expect(await after.settle()).toMatchObject({ counted: 1, unnamedTopics: [ORDERS_ID] })
  expect(await after.settleAfter(() => after.reader.nameTopics(names))).toMatchObject({ counted: 2, unnamedTopics: [] })
})
