/** The model of recorded traffic says what Kafka's admin client says. It does not see that client's own frames. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaStream } from '../../codec/conversation/kafka-stream.ts'
import { ConversationAnalysis, finalStrip, FrameList, stateAfter } from '../../codec/index.ts'
import { cellsText } from '../../codec/testdata/state-text.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { javaArguments } from '../../scripts/kafka/installed.mjs'
import { createProxies } from '../../scripts/kafka/proxy.mjs'
import { start } from '../../scripts/kafka/sessions.mjs'

const TIMEOUT_MS = 600_000

const proxies = createProxies()
const advertised: string[] = []
let kafka: Kafka
beforeAll(async () => {
  kafka = await startKafka({
    brokers: 2,
    advertise: async (port, isController) => {
      if (isController) return port
      const own = await proxies.open(port)
      advertised.push(`127.0.0.1:${own}`)
      return own
    },
    settings: {
      'auto.leader.rebalance.enable': 'false',
      'group.consumer.heartbeat.interval.ms': 500,
      'group.consumer.min.heartbeat.interval.ms': 500,
    },
  })
}, TIMEOUT_MS)
afterAll(async () => {
  await kafka.stop()
  await proxies.close()
}, TIMEOUT_MS)

function analyse(frames: typeof proxies.frames): ConversationAnalysis {
  const list = Object.assign(new FrameList(), { start: frames[0]!.time * 1000 })
  const analysis = new ConversationAnalysis(list)
  const streams = new Map<number, KafkaStream | null>()
  for (const { connection, port, side, bytes, time } of frames) {
    if (!streams.has(connection) && bytes.toString('utf8', 14, 14 + bytes.readInt16BE(12)) === 'admin')
      streams.set(connection, null)
    if (!streams.has(connection)) {
      const names = [`127.0.0.2:${connection}`, `127.0.0.1:${port}`] as const
      const stream = new KafkaStream(list, list.connect(names), (index, frame) => analysis.search(index, frame, []))
      stream.begin(0)
      streams.set(connection, stream)
    }
    const packet = { time: time * 1000 - list.start, place: 0, mark: 0 }
    streams.get(connection)?.push(side === 'response' ? 1 : 0, bytes, 0, bytes.length, packet)
  }
  return analysis
}

function* listFacts({ notes: { model } }: ConversationAnalysis): Generator<string> {
  for (let partition = 0; partition < 4; partition++) {
    const { name, leader, highWatermark, lastStableOffset, consumers } = finalStrip(model, {
      topic: 'orders',
      partition,
    })!
    yield `leader ${name} ${leader?.value}`
    yield `high-watermark ${name} ${highWatermark?.value}`
    yield `last-stable-offset ${name} ${lastStableOffset?.value}`
    for (const { group, committed } of consumers) if (committed) yield `committed ${group} ${name} ${committed.value}`
  }
  for (const name of ['classic', 'consumer', 'till']) {
    const [section] = stateAfter(model, [], {
      followed: { kind: name === 'till' ? 'transaction' : 'group', name },
    }).sections
    if (section?.kind === 'producer')
      yield `transaction ${name} ${section.state?.value} ${section.producerId?.value} ${section.epoch?.value}`
    if (section?.kind !== 'group') continue
    yield `group ${name} ${section.state?.value}`
    for (const { id, assignment } of section.members)
      for (const { topic, partitions } of assignment?.value ?? [])
        for (const partition of partitions) yield `owner ${name} ${topic}-${partition} ${id}`
  }
}

it(
  'ends with the leaders, offsets, assignments and transaction of the admin client',
  { timeout: TIMEOUT_MS },
  async () => {
    const output = await start('java', [...javaArguments('Workload.java'), advertised.join()]).done
    const reported = [...output.matchAll(/^fact (.*)/gm)].map(([, fact]) => fact!).sort()
    expect(reported).toEqual(
      expect.arrayContaining(['leader orders-0 2', 'last-stable-offset orders-3 5', 'committed copier orders-0 1']),
    )
    const analysis = analyse(proxies.frames)
    expect([...listFacts(analysis)].sort()).toEqual(reported)
    const cells = (partition: number): string =>
      cellsText(finalStrip(analysis.notes.model, { topic: 'orders', partition })!.cells).replace(/\d+ data, /g, '')
    expect([1, 2, 3].map(cells)).toEqual([
      '3 committed, 4 committed, 5 commit',
      '4 aborted, 5 aborted, 6 abort',
      '5 open, 6 open',
    ])
  },
)
