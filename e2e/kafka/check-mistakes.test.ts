/** `wirescope check` and one broker with Kafka's default settings: it passes, and each planted mistake is named. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { runWith } from '../../cli/testing/fake-io.ts'
import { requestOf } from '../../cli/testing/scripted-broker.ts'
import { API, loadCodecs, type StructValue } from '../../codec/index.ts'
import { frameValue } from '../../codec/public/codec.ts'
import { findStructs, PLANTED_MISTAKES, type PlantedMistake } from '../../codec/testdata/broker-mistakes.ts'
import { FIELD_MISTAKES } from '../../codec/testdata/field-mistakes.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { startMistakenProxy } from './mistaken-proxy.ts'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 600_000
/** These show only when something does not happen within the timeout. */
const WAITING_IDS = ['consumer-join', 'consumer-rebalance', 'group-leave', 'transaction-offsets']
let kafka: Kafka

beforeAll(async () => {
  await loadCodecs()
  kafka = await startKafka({
    settings: {
      'group.initial.rebalance.delay.ms': 3000,
      'offsets.topic.num.partitions': 50,
      'transaction.state.log.num.partitions': 50,
      'broker.session.timeout.ms': TIMEOUT_MS,
    },
  })
}, TIMEOUT_MS)
afterAll(() => kafka.stop())

interface Result {
  readonly id: string
  readonly status: string
  readonly message: string
}

async function check(
  address: string,
  topic: string,
  more: string[] = [],
  stopped = new Promise<void>(() => undefined),
) {
  const args = ['check', address, '--topic', topic, '--allow-writes', '-f', 'json', '--timeout', '120', ...more]
  const { status, out, notes } = await runWith(args, '', { stopped: () => stopped })
  return { status, notes, checks: (JSON.parse(out) as { checks: Result[] }).checks }
}

async function plant(mistake: Pick<PlantedMistake, 'requests' | 'responses'>): Promise<string> {
  const { address, stop } = await startMistakenProxy(Number(kafka.addresses[0]!.split(':')[1]), mistake)
  onTestFinished(stop)
  return address
}

async function ask(api: string, apiKey: number, version: number, body: StructValue) {
  const response = await sendFrame(kafka.addresses[0]!, requestOf(api, version, body), api)
  return frameValue(response, { side: 'response', apiKey, version }).body
}

it('passes twice in a row, and creates only its topic', { timeout: TIMEOUT_MS }, async () => {
  for (const others of [[], [{ id: 'empty-log', status: 'skipped', message: 'the log has records' }]]) {
    const { status, checks } = await check(kafka.addresses[0]!, 'scratch')
    expect([status, checks.filter((one) => one.status !== 'passed')]).toEqual([0, others])
  }
  const topics = findStructs(await ask('Metadata', API.Metadata, 4, { topics: null }), 'isInternal')
  expect(topics.filter(({ isInternal }) => isInternal === false).map(({ name }) => name)).toEqual(['scratch'])
})

it.each([
  ['group-join', 'JoinGroup'],
  ['group-rebalance', 'Heartbeat'],
  ['consumer-rebalance', 'ConsumerGroupHeartbeat'],
  ['transaction', 'AddPartitionsToTxn'],
])('leaves no member and no open transaction if %s is stopped at %s', { timeout: TIMEOUT_MS }, async (id, api) => {
  const { promise, resolve } = Promise.withResolvers<undefined>()
  // The first member sends heartbeats all along; error 27 shows that a second one waits.
  const address = await plant({
    responses: { [api]: ({ errorCode }) => (api !== 'Heartbeat' || errorCode === 27) && resolve(undefined) },
  })
  expect((await check(address, 'scratch', ['--only', id], promise)).notes).toContain('interrupted')
  const groups = findStructs(await ask('ListGroups', 16, 4, {}), 'groupState')
  expect(new Set(groups.map(({ groupState }) => groupState))).toEqual(new Set(['Empty']))
  expect(await ask('ListTransactions', 66, 0, { stateFilters: ['Ongoing'] })).toMatchObject({ transactionStates: [] })
})

it('names each wrong field that is no check’s subject', { timeout: TIMEOUT_MS }, async () => {
  const { status, checks } = await check(await plant(FIELD_MISTAKES), 'fields')
  const lines = checks.find(({ id }) => id === 'consistency')!.message.split('\n')
  const isNamed = ([api, words]: readonly [string, string]) =>
    lines.some((line) => line.includes(`Sent ${api} v`) && line.includes(words))
  expect([status, FIELD_MISTAKES.findings.filter((finding) => !isNamed(finding))]).toEqual([0, []])
})

it.each(PLANTED_MISTAKES)('$id names its mistake: $words', { timeout: TIMEOUT_MS }, async (mistake) => {
  const { id, words, isWarning, only = id } = mistake
  const topic = `${id}-${PLANTED_MISTAKES.indexOf(mistake)}`
  // The topic must exist before CreateTopics gets a mistake.
  await check(kafka.addresses[0]!, topic, ['--only', 'topic'])
  const { checks } = await check(await plant(mistake), topic, [
    '--only',
    only,
    ...(WAITING_IDS.includes(id) ? ['--timeout', '10'] : []),
  ])
  expect(checks.filter(({ status }) => status === 'failed' || status === 'warning')).toMatchObject([
    { id, status: isWarning === true ? 'warning' : 'failed', message: expect.stringContaining(words) as string },
  ])
})
