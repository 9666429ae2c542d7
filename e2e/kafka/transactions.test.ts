/** What the outcomes of transactions rest on: how InitProducerId raises the epoch, what an admin's abort does, and who gets a list of aborted transactions. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { decodeAs, encodeFrame, encodeRecords, ERROR, getApi, type Value, valueOf } from '../../codec/index.ts'
import { readRecords } from '../../codec/public/read-capture.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { sendFrame } from './send-frame.ts'

const TIMEOUT_MS = 300_000
const TOPIC = 'pay'
const TRANSACTION_COORDINATOR_FENCED = 52

type Body = Record<string, Value>
interface Answer {
  readonly errorCode: number
  readonly producerId: bigint
  readonly producerEpoch: number
  readonly host: string
  readonly port: number
}

let kafka: Kafka
/** The frames of `call`, as hex. */
let traffic: string[] = []

async function call<Result = Answer>(address: string, api: string, body: Body): Promise<Result> {
  const [name, version] = api.split(' v')
  const message = { apiKey: getApi(name!)!.apiKey, version: Number(version) }
  const request = encodeFrame({ ...message, side: 'request', header: { correlationId: traffic.length }, body })
  const response = await sendFrame(address, request, api)
  traffic.push(...[request, response].map((frame) => Buffer.from(frame).toString('hex')))
  const layout = decodeAs(new Uint8Array(response), { ...message, side: 'response', format: 'size+header+body' })
  return (valueOf(layout) as unknown as { body: Result }).body
}

/** What Wirescope says of the last record in `traffic`. */
async function readOutcome(): Promise<string | undefined> {
  return (await Array.fromAsync(readRecords(Buffer.from(traffic.join('\n'))))).at(-1)?.transaction
}

/** Repeats a request until it succeeds. */
async function retry<Result extends Pick<Answer, 'errorCode'>>(send: () => Promise<Result>) {
  const errors: number[] = []
  for (;;) {
    const result = await send()
    if (result.errorCode === 0) return { ...result, errors }
    if (errors.push(result.errorCode) > 300) throw new Error(`The broker keeps responding with ${result.errorCode}.`)
    await sleep(200)
  }
}

beforeAll(async () => {
  kafka = await startKafka({ brokers: 2 })
  const topic = { name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments: [{ brokerIds: [1, 2] }] }
  await call(kafka.addresses[0]!, 'CreateTopics v5', { timeoutMs: 60_000, topics: [topic] })
}, TIMEOUT_MS)
afterAll(() => kafka.stop(), TIMEOUT_MS)

/** Writes one record in a transaction. From Produce v12 on, each transaction has its own epoch. */
async function begin(transactionalId: string, version: number) {
  const leader = kafka.addresses[0]!
  const { host, port } = await retry(() => call(leader, 'FindCoordinator v3', { key: transactionalId, keyType: 1 }))
  const coordinator = `${host}:${port}`
  const init = (more: Body = {}) =>
    retry(() => call(coordinator, 'InitProducerId v5', { transactionalId, transactionTimeoutMs: 300_000, ...more }))
  const { producerId, producerEpoch } = await init()
  const producer = { producerId, producerEpoch }
  if (version < 12)
    await retry(async () => {
      type Added = { resultsByTopicV3AndBelow: [{ resultsByPartition: [{ partitionErrorCode: number }] }] }
      const added = await call<Added>(coordinator, 'AddPartitionsToTxn v3', {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: [{ name: TOPIC, partitions: [0] }],
      })
      return { errorCode: added.resultsByTopicV3AndBelow[0].resultsByPartition[0].partitionErrorCode }
    })
  const batch = { ...producer, baseSequence: 0, attributes: 0x10, records: [{ key: null, value: Uint8Array.of(1) }] }
  const topicData = [{ name: TOPIC, partitionData: [{ records: await encodeRecords([batch]) }] }]
  const { baseOffset } = await retry(async () => {
    type Produced = { responses: [{ partitionResponses: [Answer & { baseOffset: bigint }] }] }
    const body = { transactionalId, acks: -1, timeoutMs: 60_000, topicData }
    return (await call<Produced>(leader, `Produce v${version}`, body)).responses[0].partitionResponses[0]
  })
  const end = { transactionalId, ...producer, committed: true }
  return {
    producer,
    baseOffset,
    init,
    commit: () => retry(() => call(coordinator, version < 12 ? 'EndTxn v3' : 'EndTxn v5', end)),
  }
}

it.each([
  [9, 'restarted', 2],
  [12, 'restarted', 2],
  [9, 'running', 1],
  [12, 'running', 1],
])(
  'after Produce v%i, a %s producer has to wait for the abort, and its epoch rises by %i',
  { timeout: TIMEOUT_MS },
  async (version, kind, rise) => {
    const { producer, init } = await begin(`${kind}-${version}`, version)
    const { producerEpoch, errors } = await init(kind === 'running' ? producer : {})
    expect(producerEpoch - producer.producerEpoch).toBe(rise)
    expect(errors).toContain(ERROR.CONCURRENT_TRANSACTIONS)
  },
)

it.each([
  [9, 1],
  [12, 2],
])(
  'after Produce v%i, a commit and a restart raise the epoch by %i',
  { timeout: TIMEOUT_MS },
  async (version, rise) => {
    const { producer, init, commit } = await begin(`committed-${version}`, version)
    await commit()
    expect((await init()).producerEpoch - producer.producerEpoch).toBe(rise)
  },
)

it.each([
  [9, 'accepted'],
  [12, 'accepted'],
  [9, 'refused'],
  [12, 'refused'],
])(
  "after Produce v%i, a commit succeeds despite an admin's abort, which counts only if it is not refused: %s",
  { timeout: TIMEOUT_MS },
  async (version, kind) => {
    const leader = kafka.addresses[0]!
    const id = `admin-${kind}-${version}`
    // Its marker tells the leader the coordinator's epoch. An abort with a lower one is then refused.
    await (await begin(id, version)).commit()
    traffic = []
    const { producer, baseOffset, commit } = await begin(id, version)
    const topics = [{ name: TOPIC, partitionIndexes: [0] }]
    const markers = [{ ...producer, transactionResult: false, topics, coordinatorEpoch: kind === 'refused' ? -1 : 0 }]
    type Written = { markers: [{ topics: [{ partitions: [Answer] }] }] }
    const { errorCode } = (await call<Written>(leader, 'WriteTxnMarkers v1', { markers })).markers[0].topics[0]
      .partitions[0]
    expect(errorCode).toBe(kind === 'refused' ? TRANSACTION_COORDINATOR_FENCED : 0)
    expect(await readOutcome()).toBe(kind === 'refused' ? 'unknown' : 'aborted')
    await commit()
    expect(await readOutcome()).toBe(kind === 'refused' ? 'committed' : 'unknown')
    async function fetchPartition() {
      type Partition = { highWatermark: bigint; lastStableOffset: bigint; abortedTransactions: Answer[] }
      const wanted = [
        { topic: TOPIC, partitions: [{ fetchOffset: baseOffset, currentLeaderEpoch: 0, partitionMaxBytes: 1e6 }] },
      ]
      const body = { replicaId: -1, isolationLevel: 1, topics: wanted }
      return (await call<{ responses: [{ partitions: [Partition] }] }>(leader, 'Fetch v12', body)).responses[0]
        .partitions[0]
    }
    const isStable = async () => fetchPartition().then((one) => one.lastStableOffset === one.highWatermark)
    await expect.poll(isStable, { timeout: TIMEOUT_MS }).toBe(true)
    const { abortedTransactions } = await fetchPartition()
    expect(abortedTransactions.some(({ producerId }) => producerId === producer.producerId)).toBe(kind === 'accepted')
  },
)

it('lists aborted transactions for consumers, and not for a replica', { timeout: TIMEOUT_MS }, async () => {
  await (await begin('aborted', 12)).init()
  async function fetchList(replicaId: number) {
    type Fetched = { responses: [{ partitions: [{ errorCode: number; abortedTransactions: unknown[] | null }] }] }
    const topics = [{ topic: TOPIC, partitions: [{ currentLeaderEpoch: 0, partitionMaxBytes: 1e6 }] }]
    const fetched = await call<Fetched>(kafka.addresses[0]!, 'Fetch v12', { replicaId, isolationLevel: 1, topics })
    const [{ errorCode, abortedTransactions }] = fetched.responses[0].partitions
    expect(errorCode).toBe(0)
    return abortedTransactions
  }
  for (const consumer of [-1, -2]) expect((await fetchList(consumer))!.length).toBeGreaterThan(0)
  expect(await fetchList(2)).toBeNull()
})
