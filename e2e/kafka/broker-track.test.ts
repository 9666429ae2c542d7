/** The track "Write a broker" against a real one: given the topic that the stages ask for, each of its responses passes. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { findResponseMistake, readResponse } from '../../app/pages/exercises/check-response.ts'
import { sentBytes, STAGES, type Stage, TOPIC } from '../../app/pages/exercises/stages.ts'
import { decodeFrame, encodeFrame, getApi, type Value } from '../../codec/index.ts'
import { sendFrame } from './send-frame.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'

const TIMEOUT_MS = 300_000

const SETUPS = [
  { name: 'two partitions', numPartitions: 2, configs: [] },
  {
    name: 'three partitions that the broker compresses and stamps',
    numPartitions: 3,
    configs: [
      { name: 'compression.type', value: 'zstd' },
      { name: 'message.timestamp.type', value: 'LogAppendTime' },
    ],
  },
]

let kafka: Awaited<ReturnType<typeof startKafka>>
beforeAll(async () => void (kafka = await startKafka()), TIMEOUT_MS)
afterAll(() => kafka.stop())

const findStage = (name: string): Stage => STAGES.find(({ id }) => id === `broker-${name}`)!

async function findCause(stage: Stage): Promise<string | undefined> {
  const response = await sendFrame(kafka.addresses[0]!, sentBytes(stage), stage.title)
  return (await findResponseMistake(stage, readResponse(stage, response.toString('hex')).bytes))?.cause
}

async function administer(api: string, version: number, body: Value, result: string) {
  const { apiKey } = getApi(api)!
  const response = await sendFrame(kafka.addresses[0]!, encodeFrame({ side: 'request', apiKey, version, body }), api)
  const layout = decodeFrame(response, { side: 'response', apiKey, version })
  expect(layout.value(layout.row(`body.${result}[0].ErrorCode`))).toBe(0)
}

it('without the topic, only the stages that do not need it pass', async () => {
  // A new broker must first get its block of producer ids.
  await expect.poll(() => findCause(findStage('init-producer-id'))).toBeUndefined()
  const passed: number[] = []
  for (const [i, stage] of STAGES.entries()) {
    // Closing the connection is the only way to report an error to a request with Acks 0.
    if (stage.unanswered) await expect(findCause(stage)).rejects.toThrow(/closed|ECONNRESET/)
    else if ((await findCause(stage)) === undefined) passed.push(i + 1)
  }
  expect(passed).toEqual([1, 2, 3, 13])
})

it.each(SETUPS)(
  'with $name, all stages pass, also a second time',
  { timeout: TIMEOUT_MS },
  async ({ numPartitions, configs }) => {
    // The batch of the track has a fixed timestamp, which retention would soon delete.
    const topic = {
      name: TOPIC,
      numPartitions,
      replicationFactor: 1,
      configs: [...configs, { name: 'retention.ms', value: '-1' }],
    }
    await administer('CreateTopics', 7, { topics: [topic], timeoutMs: 60_000 }, 'Topics')
    await expect.poll(() => findCause(findStage('metadata'))).toBeUndefined()
    // An empty log: the broker leads the partition, but has no record yet.
    await expect.poll(() => findCause(findStage('fetch'))).toMatch(/complete batch/)
    await expect.poll(() => findCause(findStage('list-offsets'))).toMatch(/ends too early/)
    for (const stage of [...STAGES, ...STAGES]) expect(await findCause(stage), stage.title).toBeUndefined()
    await administer('DeleteTopics', 5, { topicNames: [TOPIC], timeoutMs: 60_000 }, 'Responses')
    await expect.poll(() => findCause(findStage('metadata'))).toMatch(/exists, but/)
  },
)
