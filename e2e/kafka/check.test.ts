/** `wirescope check` raises no false alarm for Apache Kafka, whatever its settings. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { processIo } from '../../cli/process/io.ts'
import { runWith } from '../../cli/testing/fake-io.ts'
import { requestOf } from '../../cli/testing/scripted-broker.ts'
import { TEST_CERTIFICATE, TEST_KEY } from '../../cli/testing/test-certificate.ts'
import { encodeRecords, utf8Encode } from '../../codec/index.ts'
import { freePorts, type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 600_000
const PASSWORD = 'only-for-this-test'
const folder = mkdtempSync(join(tmpdir(), 'wirescope-check-'))
const { chunks, create } = processIo()
let kafka: Kafka
let secure: string[]

function file(name: string, content: string) {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

const login = (username: string, password = PASSWORD) => ({
  WIRESCOPE_SASL_MECHANISM: 'PLAIN',
  WIRESCOPE_SASL_USERNAME: username,
  WIRESCOPE_SASL_PASSWORD: password,
})

/** Fails the test if any check fails or warns. */
async function check(args: string[], env = {}) {
  const world = { chunks, create, env, stopped: () => new Promise<void>(() => undefined) }
  const outcome = await runWith(['check', '--timeout', '120', ...args], '', world)
  expect(outcome.out, outcome.notes).toContain(' 0 failed, 0 warnings')
  return outcome
}
const write = (topic: string, address = kafka.addresses[0]!, more: string[] = []) =>
  check([address, '--topic', topic, '--allow-writes', ...more])

/** Node 1 leads both partitions. */
async function createTopic(name: string, configs: Record<string, string> = {}) {
  const assignments = [0, 1].map((partitionIndex) => ({ partitionIndex, brokerIds: [1, 2, 3] }))
  const entries = Object.entries(configs).map(([key, value]) => ({ name: key, value }))
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs: entries }]
  await sendFrame(kafka.addresses[0]!, requestOf('CreateTopics', 4, { timeoutMs: TIMEOUT_MS, topics }), 'CreateTopics')
  for (const address of kafka.addresses)
    await vi.waitFor(
      async () =>
        expect(
          (
            await runWith(['check', address, '--topic', name, '--only', 'topic'], '', {
              stopped: () => new Promise(() => undefined),
            })
          ).out,
        ).not.toContain('has no topic'),
      TIMEOUT_MS,
    )
}

beforeAll(async () => {
  const ports = await freePorts(3)
  kafka = await startKafka({
    brokers: 3,
    moreListeners: (index) => [`SASL_SSL://127.0.0.1:${ports[index]}`],
    settings: {
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL',
      'ssl.keystore.type': 'PEM',
      'ssl.keystore.location': file('broker.pem', `${TEST_KEY}\n${TEST_CERTIFICATE}\n`),
      'sasl.enabled.mechanisms': 'PLAIN',
      'listener.name.sasl_ssl.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_app="${PASSWORD}" user_guest="${PASSWORD}";`,
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': 'User:ANONYMOUS;User:app',
      'offsets.topic.num.partitions': 6,
      'transaction.state.log.num.partitions': 6,
      // On a busy machine, a broker must not be fenced and lose its partitions.
      'broker.session.timeout.ms': TIMEOUT_MS,
    },
  })
  secure = [`127.0.0.1:${ports[0]}`, '--ca', file('ca.pem', TEST_CERTIFICATE), '--servername', 'broker.test']
  await createTopic('plain')
}, TIMEOUT_MS)

afterAll(async () => {
  await kafka.stop()
  rmSync(folder, { recursive: true })
})

it('passes on a new topic, on each broker in turn, and read-only', { timeout: TIMEOUT_MS }, async () => {
  const outcomes = []
  for (const address of kafka.addresses) outcomes.push(await write('new', address))
  outcomes.push(await check([kafka.addresses[0]!, '--topic', 'new']))
  expect(outcomes.map(({ status }) => status)).toEqual([0, 0, 0, 0])
  // Each broker finds groups and transactional ids that it coordinates.
  expect(outcomes.slice(0, 3).map(({ out }) => out)).toEqual(Array(3).fill(expect.stringContaining(' 0 skipped')))
})

it('passes with TLS and SASL, and saves no password', { timeout: TIMEOUT_MS }, async () => {
  const saved = join(folder, 'run.pcapng')
  const { status, notes } = await check(
    [...secure, '--topic', 'plain', '--allow-writes', '--save', saved],
    login('app'),
  )
  expect([status, notes]).toEqual([0, expect.not.stringContaining('did not write')])
  expect(readFileSync(saved, 'latin1')).toMatch(/wirescope-check-/)
  expect(readFileSync(saved, 'latin1')).not.toContain(PASSWORD)
})

it.each([
  ['compacted', { 'cleanup.policy': 'compact' }, 'as a compacted topic does'],
  ['limited', { 'max.message.bytes': '10000' }, 'size limit'],
  ['stamped', { 'message.timestamp.type': 'LogAppendTime', 'compression.type': 'zstd' }, 'LogAppendTime'],
])('names the setting of the topic %s', { timeout: TIMEOUT_MS }, async (topic, configs, words) => {
  await createTopic(topic, configs)
  expect(await write(topic)).toMatchObject({ status: 0, out: expect.stringContaining(words) as string })
})

it('waits for a quota', { timeout: TIMEOUT_MS }, async () => {
  const entity = [{ entityType: 'client-id', entityName: 'wirescope' }]
  const setQuota = (remove: boolean) => {
    const entries = [{ entity, ops: [{ key: 'consumer_byte_rate', value: 51_200, remove }] }]
    return sendFrame(kafka.addresses[0]!, requestOf('AlterClientQuotas', 1, { entries }), 'AlterClientQuotas')
  }
  await setQuota(false)
  onTestFinished(async () => {
    await setQuota(true)
  })
  for (let run = 0; run < 2; run++)
    expect((await write('plain', undefined, ['--only', 'versions,large'])).status).toBe(0)
})

it('names another writer', { timeout: TIMEOUT_MS }, async () => {
  const ended = new AbortController()
  const records = await encodeRecords([
    { baseTimestamp: BigInt(Date.now()), records: [{ key: null, value: utf8Encode('other') }] },
  ])
  const request = requestOf('Produce', 9, {
    acks: 1,
    timeoutMs: TIMEOUT_MS,
    topicData: [{ name: 'plain', partitionData: [{ index: 0, records }] }],
  })
  const writing = (async () => {
    while (!ended.signal.aborted) await Promise.all([sendFrame(kafka.addresses[0]!, request, 'Produce'), sleep(20)])
  })()
  const outcome = await write('plain').finally(() => ended.abort())
  await writing
  expect(outcome).toMatchObject({ status: 0, out: expect.stringContaining('another producer writes') as string })
})

it.each([
  ['a missing topic', () => check([kafka.addresses[0]!, '--topic', 'missing']), 'has no topic "missing"'],
  ['the leader', () => write('plain', kafka.addresses[1]), 'the leader of partition 0 is 127.0.0.1:'],
  ['a missing login', () => check(secure), 'needs a login with SASL (PLAIN)'],
  ['a wrong password', () => check(secure, login('app', 'wrong')), 'SASL authentication failed'],
  ['missing TLS', () => check([secure[0]!]), 'add --tls'],
  [
    'a denied permission',
    () => check([...secure, '--topic', 'plain'], login('guest')),
    'could not be read: permission denied',
  ],
])('names %s, and does not succeed', { timeout: TIMEOUT_MS }, async (_, run, words) =>
  expect(await run()).toMatchObject({ status: 1, out: expect.stringContaining(words) as string }),
)
