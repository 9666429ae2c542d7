/** A running broker's log directory has the records that a consumer gets, in the CLI and on the site. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { ConversationReader } from '../../app/workers/conversation/conversation-reader.ts'
import type { ConversationState } from '../../app/workers/conversation/types.ts'
import { listFolder } from '../../cli/process/folders.ts'
import type { Io } from '../../cli/process/io.ts'
import { runWith } from '../../cli/testing/fake-io.ts'
import { requestOf } from '../../cli/testing/scripted-broker.ts'
import { folderWith, REAL_FILES } from '../../cli/testing/temporary-folder.ts'
import type { StructValue, Summary } from '../../codec/index.ts'
import type { RecordLine } from '../../codec/output/writers/line-types.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { start } from '../../scripts/kafka/sessions.mjs'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 600_000
const CHECKPOINT = 'log-start-offset-checkpoint'

let kafka: Kafka
beforeAll(async () => {
  kafka = await startKafka({
    settings: {
      'auto.create.topics.enable': 'false',
      'log.cleaner.enable': 'true',
      'log.cleaner.backoff.ms': 100,
      'log.retention.check.interval.ms': 1000,
      'log.initial.task.delay.ms': 100,
      'log.flush.start.offset.checkpoint.interval.ms': 100,
      'log.segment.delete.delay.ms': 3_600_000,
    },
  })
}, TIMEOUT_MS)
afterAll(() => kafka.stop(), TIMEOUT_MS)

const inLogDirectory = (...parts: string[]) => join(kafka.storage[0]!, ...parts)
const send = (api: string, version: number, body: StructValue) =>
  sendFrame(kafka.addresses[0]!, requestOf(api, version, { ...body, timeoutMs: TIMEOUT_MS }), api)
const kcat = (topic: string, args: string, input?: string | PassThrough) =>
  start('kcat', ['-b', kafka.addresses[0]!, '-t', topic, ...args.split(' ')], input)
const consume = async (topic: string, isolation = 'read_committed') =>
  (await kcat(topic, `-C -eq -X isolation.level=${isolation} -f %o=%s\\n`).done).match(/^\d+=.*/gm) ?? []

async function createTopic(name: string, settings: Record<string, string> = {}): Promise<void> {
  const configs = Object.entries(settings).map(([key, value]) => ({ name: key, value }))
  await send('CreateTopics', 7, { topics: [{ name, numPartitions: 1, replicationFactor: 1, configs }] })
  await expect.poll(() => existsSync(inLogDirectory(`${name}-0`))).toBe(true)
}

/** Reads a copy of the topic's folders and the checkpoint. */
async function readCopy(topic: string) {
  const folders = listFolder(inLogDirectory()).filter((name) => name.startsWith(topic))
  const names = [
    CHECKPOINT,
    ...folders.flatMap((folder) => listFolder(inLogDirectory(folder)).map((file) => `${folder}/${file}`)),
  ]
  const files = names
    .filter((name) => !name.endsWith('.tmp'))
    .map((name) => [name, readFileSync(inLogDirectory(name))] as const)
  const { out, notes, status } = await runWith(
    ['records', folderWith(Object.fromEntries(files)), '-f', 'jsonl'],
    '',
    REAL_FILES,
  )
  expect(status).toBe(0)
  const lines = out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as RecordLine)
  const records = lines
    .filter(({ aborted, control }) => !aborted && control === null)
    .map(({ offset, value }) => `${offset!}=${value as string}`)

  const site = {} as { state: ConversationState }
  await new ConversationReader((reply) => Object.assign(site, reply)).open(
    files.map(([name, bytes]) => new File([bytes], `logs/${name}`)),
    '',
  )
  await expect
    .poll(() => site.state.log?.partitions)
    .toMatchObject([{ name: `${topic}-0`, records: records.length, readable: (await consume(topic)).length }])
  expect(site.state.remarks).toEqual(notes.split('\n').filter((note) => !note.startsWith('Skipped')))
  return { records, notes }
}

it('agrees after compaction', { timeout: TIMEOUT_MS }, async () => {
  await createTopic('prices', { 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' })
  // Each batch starts a segment. The cleaner then has one closed segment, and cleans once.
  await kcat('prices', '-P -K: -X linger.ms=60000 -X batch.num.messages=3', 'pear:1\nplum:2\npear:3\n').done
  await kcat('prices', '-P -K:', 'fig:4\n').done
  await expect.poll(() => readFileSync(inLogDirectory('cleaner-offset-checkpoint'), 'utf8')).toContain('prices 0 3')
  const { records, notes } = await readCopy('prices')
  expect(records).toEqual(['1=2', '2=3', '3=4'])
  expect(records).toEqual(await consume('prices'))
  expect(notes).toMatch(/^Left out .*\.log\.deleted/)
})

it('agrees from the noted start after DeleteRecords', { timeout: TIMEOUT_MS }, async () => {
  await createTopic('visits')
  await kcat('visits', '-P', 'a\nb\nc\nd\ne\n').done
  await send('DeleteRecords', 2, { topics: [{ name: 'visits', partitions: [{ partitionIndex: 0, offset: 3n }] }] })
  await expect.poll(() => readFileSync(inLogDirectory(CHECKPOINT), 'utf8')).toContain('visits 0 3')
  const { records, notes } = await readCopy('visits')
  expect(notes).toContain('visits-0 starts at offset 3.')
  expect([records.length, records.slice(3)]).toEqual([5, await consume('visits')])
})

it('agrees after a topic was created again', { timeout: TIMEOUT_MS }, async () => {
  const produce = (input: string | PassThrough) => kcat('orders', '-P -X transactional.id=shop', input)
  await createTopic('orders')
  // kcat reads its input in blocks, and aborts its transaction when it is stopped.
  const input = new PassThrough()
  const aborting = produce(input)
  input.write(`old\n${'x'.repeat(1 << 14)}`)
  await expect.poll(() => consume('orders', 'read_uncommitted')).toEqual(['0=old'])
  aborting.stop()
  input.end()
  await aborting.done.catch(() => undefined)
  await produce('later\n').done
  await expect.poll(() => consume('orders')).toEqual([expect.stringMatching(/=later$/)])

  await send('DeleteTopics', 5, { topicNames: ['orders'] })
  await expect.poll(() => existsSync(inLogDirectory('orders-0'))).toBe(false)
  await createTopic('orders')
  await produce('n1\nn2\nn3\n').done
  await expect.poll(() => consume('orders')).toEqual(['0=n1', '1=n2', '2=n3'])
  const { records, notes } = await readCopy('orders')
  expect(records).toEqual(await consume('orders'))
  expect(notes).toMatch(/^Left out .*orders-0\.\w+-delete/)
})

it('reads the directory itself, while a producer writes and retention deletes', { timeout: TIMEOUT_MS }, async () => {
  await createTopic('clicks', { 'retention.ms': '2000', 'segment.ms': '500' })
  await createTopic('zones')
  await kcat('zones', '-P', 'north\n').done
  const input = new PassThrough()
  const producer = kcat('clicks', '-P', input)
  const timer = setInterval(() => input.write(`${'click'.repeat(250)}\n`), 100)
  /** Lets retention win the race for the first segment that the command has listed. */
  function run(...args: string[]) {
    let expired: string | undefined
    const chunks: Io['chunks'] = async function* (name = '', mayReuse) {
      if (/clicks-0.\d+\.log$/.test(name)) expired ??= name
      if (name === expired) await expect.poll(() => existsSync(name)).toBe(false)
      yield* REAL_FILES.chunks(name, mayReuse)
    }
    return runWith([...args, inLogDirectory()], '', { ...REAL_FILES, chunks })
  }
  try {
    const [records, summary] = [await run('records'), await run('summary', '-f', 'json')]
    for (const { status, notes } of [records, summary]) {
      expect(notes).toMatch(/^Could not read .*clicks-0.\d+\.log.*: there is no such file/m)
      // A read can catch the broker inside a write.
      expect(status).toBe(notes.includes('it ends inside the batch') ? 1 : 0)
    }
    expect(records.out).toMatch(/^zones\[0\].*north/m)
    const { coverage, findings, partitions } = JSON.parse(summary.out) as Summary
    expect(coverage.skipped['unreadable-file']).toBeGreaterThan(0)
    expect([findings, partitions.at(-1)]).toMatchObject([[], { topic: 'zones', records: 1 }])
  } finally {
    clearInterval(timer)
    input.end()
    await producer.done
  }
})
