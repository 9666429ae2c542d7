/** Topic ids in the CLI: names from later frames, from any message, and from the user. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { captureOf, ORDERS_ID, ORDERS_UUID, produce, topicIdCaptures } from '../../codec/testdata/topic-id-captures.ts'
import { runWith } from '../testing/fake-io.ts'

function runOn(capture: Uint8Array, args: readonly string[], description = '') {
  const reads: string[] = []
  async function* chunks(name = ''): AsyncGenerator<Uint8Array> {
    reads.push(name)
    const bytes = new Uint8Array(name === 'topics.txt' ? Buffer.from(description) : capture)
    for (let at = 0; at < bytes.length; at += 200) yield await Promise.resolve(bytes.slice(at, at + 200))
  }
  return runWith([...args, 'a.pcap'], '', { chunks, isFile: () => true }).then((outcome) => ({ ...outcome, reads }))
}

const count = (text: string, part: string): number => text.split(part).length - 1

it('reads a file again only if a topic id has no name', async () => {
  const late = await runOn(topicIdCaptures.namedLate(), ['frames', '--filter', 'Produce topic:orders'])
  expect([count(late.out, 'orders  1 record'), late.notes]).toEqual([2, ''])
  const early = await runOn(topicIdCaptures.namedByDeletion(), ['frames', '--filter', 'Produce topic:orders'])
  expect([count(early.out, 'orders  1 record'), early.notes]).toEqual([1, ''])
  expect(late.reads.length).toBe(early.reads.length + 1)
})

it.each(['jsonl', 'pcapng'])('saves the frames before the name as %s', async (format) => {
  const saved = await runOn(topicIdCaptures.namedLate(), ['frames', '--filter', 'topic:orders', '-f', format])
  expect(count((await runOn(saved.bytes, ['records'])).out, 'orders[0]')).toBe(2)
})

it('says that a pipe has named an id too late', async () => {
  const { out, notes } = await runWith(['frames', '--filter', 'Produce topic:orders'], topicIdCaptures.namedLate())
  expect(count(out, 'Produce')).toBe(1)
  expect(notes).toContain(`Topic ids without a name: ${ORDERS_ID}`)
})

it('learns a name that follows its id', async () => {
  const assignment = { topicPartitions: [{ topicId: ORDERS_ID, topicName: 'orders' }] }
  const capture = captureOf([
    ['ConsumerGroupDescribe', 0, {}, { groups: [{ members: [{ assignment }] }] }],
    produce({ topicId: ORDERS_ID }),
  ])
  expect((await runOn(capture, ['records'])).out).toContain('orders[0]')
})

it('does not take a subscribed topic for the name of an assigned id', async () => {
  const heartbeat = { subscribedTopicNames: ['payments'], topicPartitions: [{ topicId: ORDERS_ID }] }
  const capture = captureOf([['ConsumerGroupHeartbeat', 0, heartbeat, {}], produce({ topicId: ORDERS_ID })])
  expect((await runOn(capture, ['records'])).out).toContain(`${ORDERS_ID}[0]`)
})

const DESCRIPTION = `Topic: orders\tTopicId: ${ORDERS_ID}\tPartitionCount: 1\r\n\tTopic: orders\tPartition: 0\tLeader: 1\r\n`

it.each([
  ['--topic-name', `${ORDERS_ID}=orders`],
  ['--topic-name', `${ORDERS_ID}===orders`],
  ['--topic-name', `${ORDERS_UUID}=orders`],
  ['--topic-names', 'topics.txt'],
])('makes one topic of an id and its name with %s %s', async (...option) => {
  const run = async (...args: string[]) =>
    (await runOn(topicIdCaptures.neverNamed(), [...args, ...option], DESCRIPTION)).out
  expect(count(await run('frames', '--filter', 'topic=orders'), 'orders  1 record')).toBe(2)
  expect(count(await run('records', '--filter', `topic:${ORDERS_UUID}`), 'orders[0]')).toBe(2)
  expect(JSON.parse(await run('summary', '-f', 'json'))).toMatchObject({
    topics: [{ name: 'orders', records: 2 }],
    partitions: [{ topic: 'orders', partition: 0, records: 2 }],
  })
})

it.each([
  ['--topic-name', 'orders', 'needs ID=NAME'],
  ['--topic-name', `orders=${ORDERS_ID}`, 'needs ID=NAME'],
  ['--topic-name', `${ORDERS_ID}=a b`, 'is no topic name'],
  ['--topic-names', 'topics.txt', 'kafka-topics.sh --describe'],
])('refuses %s %s', async (option, value, message) => {
  const { status, notes } = await runOn(topicIdCaptures.neverNamed(), ['frames', option, value], 'orders\n')
  expect([status, notes]).toEqual([2, expect.stringContaining(message)])
})

it('prefers the name in a frame, and says so', async () => {
  const { out, notes } = await runOn(topicIdCaptures.namedByDeletion(), ['records', '--topic-name', `${ORDERS_ID}=odd`])
  expect([out, notes]).toEqual([expect.stringContaining('orders[0]'), expect.stringContaining('"orders", not "odd"')])
})

const incident = (name: string) =>
  readFileSync(new URL(`../../codec/testdata/incidents/${name}.pcap.gz`, import.meta.url))

it.each([
  ['duplicates', 'text', '[unknown: REQUEST_TIMED_OUT]', 3],
  ['duplicates', 'csv', 'unknown: REQUEST_TIMED_OUT', 3],
  ['duplicates', 'jsonl', '"outcome":"unknown"', 3],
  ['consumer-lag', 'text', '[truncated batch]', 55],
  ['consumer-lag', 'csv', 'truncated batch', 55],
  ['consumer-lag', 'jsonl', '"truncated":true', 55],
])('marks the records of %s in %s', async (name, format, mark, times) => {
  const { out } = await runWith(['records', '-f', format], incident(name))
  expect([count(out, mark), count(out, 'rejected')]).toEqual([times, 0])
})
