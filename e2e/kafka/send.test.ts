/** `wirescope send` and the page's Send button against two real brokers, plain and with TLS and SASL. Needs the build. */
import { execFile } from 'node:child_process'
import { pbkdf2Sync } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { chromium } from '@playwright/test'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { runWith } from '../../cli/testing/fake-io.ts'
import { processIo } from '../../cli/process/io.ts'
import { requestOf } from '../../cli/testing/scripted-broker.ts'
import { TEST_CERTIFICATE, TEST_KEY } from '../../cli/testing/test-certificate.ts'
import {
  decodeFrame,
  encodeRecords,
  exampleFrame,
  getApi,
  listApis,
  partOf,
  READ_ONLY_APIS,
  type StructValue,
} from '../../codec/index.ts'
import { findBrowser } from '../support/find-browser.mjs'
import { startCli } from '../support/start-cli.ts'
import { hex, row, type } from '../support/editor.ts'
import { sendFrame } from './send-frame.ts'
import { freePorts, type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'

const TIMEOUT_MS = 600_000
/** SASLprep would change the last character, and SCRAM must escape the name. */
const [USERNAME, PASSWORD] = ['app=1,a', 'pä ss½']
const folder = mkdtempSync(join(tmpdir(), 'wirescope-send-'))
const { chunks } = processIo()
let kafka: Kafka
let plain: string[]
let secure: string[]

function file(name: string, content: string | Uint8Array) {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

const send = (request: Uint8Array, args: string[], env = {}) =>
  runWith(['send', file('request', request), '--timeout', '600', ...args], '', {
    chunks,
    env,
    stopped: () => new Promise(() => undefined),
  })
const login = (mechanism: string, password = PASSWORD, username = USERNAME) => ({
  WIRESCOPE_SASL_MECHANISM: mechanism,
  WIRESCOPE_SASL_USERNAME: username,
  WIRESCOPE_SASL_PASSWORD: password,
})
const kcat = async (...args: string[]) =>
  (await promisify(execFile)('kcat', ['-b', kafka.addresses[0]!, '-m', '120', ...args])).stdout

/** Without the code under test. */
async function sendRequest(api: string, version: number, body: StructValue = {}, broker = 0) {
  const bytes = await sendFrame(kafka.addresses[broker]!, requestOf(api, version, body), api)
  return partOf(decodeFrame(bytes, { side: 'response', apiKey: getApi(api)!.apiKey, version }), 'body') as Record<
    string,
    StructValue[]
  >
}
const topicNames = async () =>
  (await sendRequest('Metadata', 12, { topics: null })).topics!.map(({ name }) => name as string).sort()
const endOffset = (name: string) => ({ replicaId: -1, topics: [{ name, partitions: [{ timestamp: -1n }] }] })
const untilLeader = (topic: string) =>
  vi.waitFor(
    async () =>
      expect(await sendRequest('ListOffsets', 1, endOffset(topic))).toMatchObject({
        topics: [{ partitions: [{ errorCode: 0 }] }],
      }),
    TIMEOUT_MS,
  )
const newTopic = (name: string) => ({
  timeoutMs: TIMEOUT_MS,
  topics: [
    {
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [0, 1, 2].map((partitionIndex) => ({ partitionIndex, brokerIds: [1] })),
    },
  ],
})

beforeAll(async () => {
  const [port] = await freePorts(1)
  const scram = 'org.apache.kafka.common.security.scram.ScramLoginModule required;'
  kafka = await startKafka({
    brokers: 2,
    moreListeners: [`SASL_SSL://127.0.0.1:${port}`],
    settings: {
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL',
      'ssl.keystore.type': 'PEM',
      'ssl.keystore.location': file('broker.pem', `${TEST_KEY}\n${TEST_CERTIFICATE}\n`),
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
      'listener.name.sasl_ssl.plain.sasl.jaas.config':
        'org.apache.kafka.common.security.plain.PlainLoginModule required user_app="simple";',
      'listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config': scram,
      'listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config': scram,
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': `User:ANONYMOUS;User:app;User:${USERNAME}`,
      // On a busy machine, a broker must not be fenced and lose its partitions.
      'broker.session.timeout.ms': TIMEOUT_MS,
      // Expired records must go at once, not at some point of a later test.
      'log.initial.task.delay.ms': 0,
      'log.retention.check.interval.ms': 100,
    },
  })
  plain = ['--broker', kafka.addresses[0]!]
  secure = ['--broker', `127.0.0.1:${port}`, '--ca', file('ca.pem', TEST_CERTIFICATE), '--servername', 'broker.test']
  for (const [mechanism, bits] of [
    [1, 256],
    [2, 512],
  ] as const) {
    const salt = new Uint8Array(16)
    const saltedPassword = new Uint8Array(pbkdf2Sync(PASSWORD, salt, 4096, bits / 8, `sha${bits}`))
    await sendRequest('AlterUserScramCredentials', 0, {
      upsertions: [{ name: USERNAME, mechanism, iterations: 4096, salt, saltedPassword }],
    })
  }
  // The broker applies metadata in order, so once it leads this topic, it has the users too.
  await sendRequest('CreateTopics', 7, newTopic('orders'))
  await untilLeader('orders')
}, TIMEOUT_MS)

afterAll(async () => {
  await kafka.stop()
  rmSync(folder, { recursive: true })
}, TIMEOUT_MS)

it('logs in with each mechanism, and says what a listener wants', async () => {
  const notes = async (args: string[], env = {}) => (await send(requestOf('Metadata', 12), args, env)).notes
  for (const env of [login('PLAIN', 'simple', 'app'), login('SCRAM-SHA-256'), login('SCRAM-SHA-512')]) {
    expect(await notes(secure, env)).toContain('responded in')
    expect(await notes(secure, { ...env, WIRESCOPE_SASL_PASSWORD: 'wrong' })).toContain(
      'Check the username and password',
    )
  }
  expect(await notes(secure)).toContain('may require SASL')
  expect(await notes(secure.slice(0, 2))).toContain('--tls')
  expect(await notes(plain, login('SCRAM-SHA-256'))).toContain('is not a SASL listener')
})

it('explains why the broker closes the connection', async () => {
  expect((await send(requestOf('Fetch', 3), plain)).notes).toContain('it supports Fetch v4-18, not v3')
  const broken = requestOf('DescribeGroups', 0, { groups: ['a'] }).with(21, 2)
  expect((await send(broken, [...plain, '--allow-writes'])).notes).toMatch(
    /closed the connection.*Likely cause: .*Groups/,
  )
})

it.each(
  ['__consumer_offsets', '__transaction_state', '__share_group_state'].map((topic, keyType) => ({ topic, keyType })),
)('FindCoordinator creates $topic, as the manual warns', async ({ topic, keyType }) => {
  expect(await topicNames()).not.toContain(topic)
  await send(requestOf('FindCoordinator', 6, { keyType, coordinatorKeys: ['g:AQIDBAUGBwgJCgsMDQ4PEA:0'] }), plain)
  await expect.poll(topicNames).toContain(topic)
})

async function findCoordinator() {
  const find = () => sendRequest('FindCoordinator', 3, { key: 'shop' })
  await expect.poll(find).toMatchObject({ errorCode: 0 })
  return Number((await find()).nodeId)
}

it('offers the leader and the coordinator', async () => {
  const cases = [
    [requestOf('ListOffsets', 7, endOffset('orders')), 1],
    [requestOf('DescribeGroups', 5, { groups: ['shop'] }), await findCoordinator()],
  ] as const
  for (const [request, node] of cases) {
    const notesFrom = async (to: number) => (await send(request, [...plain, '--node', String(to)])).notes
    await expect.poll(() => notesFrom(3 - node)).toContain(`use --node ${node}`)
    await expect
      .poll(() => notesFrom(node))
      .toMatch(new RegExp(`^${kafka.addresses[node - 1]} responded in \\S+ m?s.$`))
  }
})

it(
  'leaves the cluster unchanged without --allow-writes, with the examples of all APIs',
  async () => {
    const coordinator = (await findCoordinator()) - 1
    const commit = { groupId: 'shop', topics: [{ name: 'orders', partitions: [{ committedOffset: 1n }] }] }
    await expect
      .poll(() => sendRequest('OffsetCommit', 8, commit, coordinator))
      .toMatchObject({ topics: [{ partitions: [{ errorCode: 0 }] }] })
    await kcat('-P', '-t', 'orders', '-p', '0', file('value', 'first'))
    await send(exampleFrame(getApi('CreateAcls')!, 'request', 3), [...plain, '--allow-writes'])
    const anyAcl = {
      resourceTypeFilter: 1,
      resourceNameFilter: null,
      patternTypeFilter: 1,
      principalFilter: null,
      hostFilter: null,
      operation: 1,
      permissionType: 1,
    }
    const acls = async () => (await sendRequest('DescribeAcls', 3, anyAcl)).resources
    await expect.poll(acls).not.toEqual([])
    const resources = [
      { resourceType: 2, resourceName: 'orders', configurationKeys: null },
      { resourceType: 4, resourceName: '1', configurationKeys: null },
    ]
    const snapshot = async () => ({
      topics: await topicNames(),
      records: await kcat('-C', '-t', 'orders', '-e', '-q'),
      groups: await sendRequest('ListGroups', 5, {}, coordinator),
      offsets: await sendRequest('OffsetFetch', 7, { groupId: 'shop', topics: null }, coordinator),
      configs: await sendRequest('DescribeConfigs', 4, { resources }),
      acls: await acls(),
    })
    const before = await snapshot()
    expect(before.records).toBe('first\n')
    const responded = new Set<string>()
    for (const api of listApis())
      for (let version = api.versions.lo; version <= api.versions.hi; version++)
        if ((await send(exampleFrame(api, 'request', version), plain)).status === 0) responded.add(api.name)
    // The example of Metadata would create the topic `payments`.
    expect([...responded].sort()).toEqual(READ_ONLY_APIS.filter((name) => name !== 'Metadata'))
    expect(await snapshot()).toEqual(before)
  },
  TIMEOUT_MS,
)

it('warns that retention deletes old records, and it does', async () => {
  await sendRequest('CreateTopics', 7, newTopic('expired'))
  await untilLeader('expired')
  const records = await encodeRecords([{ baseTimestamp: 1_000_000n, records: [{ key: null, value: null }] }])
  const topicData = [{ name: 'expired', partitionData: [{ index: 0, records }] }]
  const produce = requestOf('Produce', 9, { acks: 1, timeoutMs: TIMEOUT_MS, topicData })
  expect((await send(produce, [...plain, '--allow-writes'])).notes).toContain('retention can delete them')
  const startOffset = { replicaId: -1, topics: [{ name: 'expired', partitions: [{ timestamp: -2n }] }] }
  await expect
    .poll(() => sendRequest('ListOffsets', 1, startOffset))
    .toMatchObject({ topics: [{ partitions: [{ offset: 1n }] }] })
})

it.each([
  { topic: 'idempotent', transactionalId: null, attributes: 0, advice: 'set producerId to -1.' },
  { topic: 'transactional', transactionalId: 'shop', attributes: 0x10, advice: 'and clear the transactional flag.' },
])(
  'warns that an edited $topic batch is taken for a retry, and its advice works',
  async ({ topic, transactionalId, attributes, advice }) => {
    await sendRequest('CreateTopics', 7, newTopic(topic))
    await untilLeader(topic)
    const producer = await vi.waitFor(async () => {
      await sendRequest('FindCoordinator', 3, { key: 'shop', keyType: 1 })
      const init = { transactionalId, transactionTimeoutMs: TIMEOUT_MS }
      const results = await Promise.all([0, 1].map((broker) => sendRequest('InitProducerId', 1, init, broker)))
      const { producerId, producerEpoch } = results.find(({ errorCode }) => Number(errorCode) === 0)! as StructValue
      return { producerId: producerId as bigint, producerEpoch: producerEpoch as number }
    }, TIMEOUT_MS)
    const produce = async (text: string, changes = {}) => {
      const batch = { ...producer, attributes, baseSequence: 0, baseTimestamp: BigInt(Date.now()), ...changes }
      const records = await encodeRecords([{ ...batch, records: [{ key: null, value: Buffer.from(text) }] }])
      const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }]
      // From v12 on, Produce adds its partition to the transaction.
      const request = requestOf('Produce', 12, { transactionalId, acks: -1, timeoutMs: TIMEOUT_MS, topicData })
      return (await send(request, [...plain, '--allow-writes'])).notes
    }
    await expect.poll(() => produce('original')).toContain('may not have been stored')
    expect(await produce('edited')).toContain(advice)
    expect(await produce('anew', { producerId: -1n, attributes: 0 })).not.toContain('may not have been stored')
    expect(await kcat('-C', '-e', '-t', topic, '-X', 'isolation.level=read_uncommitted')).toBe('original\nanew\n')
  },
)

it.each(['plain', 'secure'])(
  'creates a topic, produces and fetches in the browser: %s',
  async (topic) => {
    const config = `security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=ScramLoginModule required username="${USERNAME}" password="${PASSWORD}";`
    const args = topic === 'plain' ? plain : [...secure, '--command-config', file('client.properties', config)]
    const { child, url } = await startCli(['serve', '--allow-writes', '--timeout', '600', ...args])
    onTestFinished(() => void child.kill())
    const browser = await chromium.launch({ ...(findBrowser() as { executablePath: string }), args: ['--disable-gpu'] })
    onTestFinished(() => browser.close())
    const page = await browser.newPage({ baseURL: url.origin, viewport: { width: 1440, height: 1600 } })
    page.setDefaultTimeout(120_000)
    const status = () => page.locator('.broker-status p').textContent()
    const sendByKey = async () => {
      await page.keyboard.press('ControlOrMeta+Enter')
      await expect.poll(status).toMatch(/responded|closed|Not sent/)
      expect(await status()).toMatch(/responded in \S+ m?s(: 1 created)?.$/)
      await page.getByText(/^Real · /).waitFor()
    }
    const chooseTopic = async (path: string) => {
      await row(page, 'request', path).click()
      const option = row(page, 'request', path).locator('option', { hasText: `${topic} (` })
      await row(page, 'request', path)
        .getByRole('combobox')
        .selectOption(await option.getAttribute('value'))
    }
    await page.goto(url.href)
    await expect.poll(status).toContain('This broker supports')

    await page.goto(`/#hex=${requestOf('CreateTopics', 7, newTopic('unnamed')).toString('hex')}`)
    await type(page, 'request', 'body.Topics[0].Name', topic)
    await sendByKey()
    await untilLeader(topic)

    await page.goto('/api/Produce/?v=13&values=example&tree=every')
    await page.getByRole('button', { name: 'Refresh' }).click()
    await chooseTopic('body.TopicData[0].TopicId')
    const batch = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
    await type(page, 'request', `${batch}.baseTimestamp`, String(Date.now()))
    await row(page, 'request', `${batch}.records[0].value`).locator('.row-value').click()
    await page.locator('textarea[data-editor], input[data-editor][aria-label=value]').fill('edited in the page')
    await sendByKey()

    await page.goto('/api/Fetch/?v=17&values=example')
    await chooseTopic('body.Topics[0].TopicId')
    await type(page, 'request', 'body.Topics[0].Partitions[0].FetchOffset', '0')
    await sendByKey()
    expect(Buffer.from(await hex(page, 'response'), 'hex').toString()).toContain('edited in the page')
    expect(await kcat('-C', '-t', topic, '-c', '1', '-q')).toBe('edited in the page\n')
  },
  TIMEOUT_MS,
)
