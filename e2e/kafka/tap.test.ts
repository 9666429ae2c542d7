/** Real clients and the real Kafka with the tap between them. */
import { PassThrough, type Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka as KafkaJS, logLevel } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTap, type Tap } from '../../cli/tap/forward/tap.ts'
import type { TapWatcher } from '../../cli/broker/connection-watcher.ts'
import { decodeAs, encodeFrame, FrameList, getApi, partOf, specOf, type StructValue } from '../../codec/index.ts'
import { KafkaStream } from '../../codec/conversation/kafka-stream.ts'
import { sendFrame } from './send-frame.ts'
import { type Kafka, startKafka } from '../../scripts/kafka/brokers.mjs'
import { JVM_OPTIONS } from '../../scripts/kafka/installed.mjs'
import { SESSIONS, start } from '../../scripts/kafka/sessions.mjs'

/** Nothing here may fail because the machine is slow. */
const TIMEOUT_MS = 600_000

let kafka: Kafka
let tap: Tap
/** What clients have sent through the tap: `kafkajs Produce`. */
const sent = new Set<string>()
/** APIs whose responses have given a client the new leader of a partition and its address. */
const redirecting = new Set<string>()
const remarks: string[] = []

const watcher: TapWatcher = {
  connected: ({ client, broker }) => {
    const list = new FrameList()
    const connection = list.connect([client, broker])
    const stream = new KafkaStream(list, connection, (index, bytes) => {
      const name = getApi(list.apiKey(index))?.name ?? ''
      if (!list.isResponse(index)) sent.add(`${connection.clientId ?? ''} ${name}`)
      else if (name === 'Produce' || name === 'Fetch') {
        const body = partOf(decodeAs(bytes.slice(), specOf(list, index)), 'body') as StructValue | undefined
        if ((body?.nodeEndpoints as unknown[] | undefined)?.length) redirecting.add(name)
      }
    })
    stream.begin(0)
    return {
      bytes: (isResponse, data) =>
        stream.push(isResponse ? 1 : 0, data, 0, data.length, { time: 0, place: 0, mark: 0 }),
      closed: () => undefined,
    }
  },
  remark: (text) => void remarks.push(text),
}

beforeAll(async () => {
  kafka = await startKafka({
    brokers: 3,
    // Leaders change when the test says so.
    settings: { 'auto.leader.rebalance.enable': 'false' },
  })
  const brokers = kafka.addresses.map((address) => ({ host: '127.0.0.1', port: Number(address.split(':')[1]) }))
  tap = await startTap({ brokers, listen: '127.0.0.1', transparent: false }, watcher)
}, TIMEOUT_MS)
afterAll(async () => {
  await tap.close()
  await kafka.stop()
}, TIMEOUT_MS)

/** All records of a topic as lines: partition, key and value. */
const records = async (address: string, topic: string): Promise<string[]> => {
  const output = await start('kcat', ['-C', '-b', address, '-t', topic, '-e', '-q', '-f', '%p %k %s\n']).done
  return output.trim().split('\n').sort()
}

describe('through the tap', () => {
  it.each([
    ['java-group-classic', 'first', ['FindCoordinator', 'JoinGroup', 'SyncGroup', 'OffsetCommit', 'Fetch']],
    ['java-group-consumer', 'first', ['FindCoordinator', 'ConsumerGroupHeartbeat', 'OffsetCommit', 'Fetch']],
    ['java-transaction', 'payer', ['FindCoordinator', 'InitProducerId', 'Produce', 'TxnOffsetCommit', 'EndTxn']],
    ['java-share', 'worker', ['FindCoordinator', 'ShareGroupHeartbeat', 'ShareFetch', 'ShareAcknowledge']],
    ['kcat-produce', 'rdkafka', ['Produce', 'Fetch']],
    ['kcat-group', 'rdkafka', ['FindCoordinator', 'JoinGroup', 'SyncGroup']],
    ['kafkajs', 'kafkajs', ['FindCoordinator', 'Produce', 'TxnOffsetCommit', 'EndTxn', 'JoinGroup', 'Fetch']],
  ])(
    '%s does its work, and does not leave the tap',
    async (session, client, apis) => {
      await SESSIONS[session]!(tap.address)
      expect([...sent]).toEqual(expect.arrayContaining(apis.map((api) => `${client} ${api}`)))
    },
    TIMEOUT_MS,
  )
})

describe('while a broker restarts and leaders change', () => {
  const topic = 'steady'
  const ROUND_ROBIN = 'org.apache.kafka.clients.producer.RoundRobinPartitioner'
  /** The programs print warnings too. */
  const isOurs = (line: string) => /^(kafkajs|kcat|java)-\d+$/.test(line)

  /** A program of Kafka that reads or prints a line for each record. */
  function tool(name: string, options: readonly string[], input?: Readable) {
    const common = ['--bootstrap-server', tap.address, '--topic', topic]
    const program = [...JVM_OPTIONS, `org.apache.kafka.tools.${name}`]
    return start('java', [...program, ...common, ...options], input)
  }

  it(
    'the clients lose no record',
    async () => {
      const client = new KafkaJS({ clientId: 'steady', brokers: [tap.address], logLevel: logLevel.NOTHING })
      const retry = { retries: 1000, maxRetryTime: 1000 }
      const admin = client.admin()
      await admin.connect()
      const topics = [{ topic, numPartitions: 3, replicationFactor: 3 }]
      await admin.createTopics({ topics, waitForLeaders: false })
      // The brokers learn of the topic a little later than the controller.
      const isKnown = () =>
        admin.fetchTopicMetadata({ topics: [topic] }).then(
          () => true,
          () => false,
        )
      await expect.poll(isKnown, { timeout: TIMEOUT_MS }).toBe(true)
      await admin.disconnect()

      const read: Record<string, () => Iterable<string>> = {}
      const consumer = client.consumer({ groupId: 'steady-kafkajs', retry })
      await consumer.connect()
      await consumer.subscribe({ topic, fromBeginning: true })
      const values = new Set<string>()
      await consumer.run({ eachMessage: ({ message }) => Promise.resolve(void values.add(String(message.value))) })
      read.kafkajs = () => values
      const earliest = ['-X', 'auto.offset.reset=earliest', '-u', '-q']
      const readers = {
        kcat: start('kcat', ['-b', tap.address, ...earliest, '-G', 'steady-kcat', topic]),
        java: tool('consumer.ConsoleConsumer', ['--from-beginning']),
      }
      for (const [name, program] of Object.entries(readers)) read[name] = () => program.output().split('\n')

      const producer = client.producer({ idempotent: true, maxInFlightRequests: 1, retry })
      await producer.connect()
      const inputs = { kcat: new PassThrough(), java: new PassThrough() }
      const writers = [
        start('kcat', ['-P', '-b', tap.address, '-t', topic, '-X', 'enable.idempotence=true'], inputs.kcat),
        // It writes to all partitions in turn, so it soon notices a new leader.
        tool('ConsoleProducer', ['--command-property', `partitioner.class=${ROUND_ROBIN}`], inputs.java),
      ]
      const written: string[] = []
      const enough = new AbortController()
      const writing = (async () => {
        while (!enough.signal.aborted) {
          // Without a pause, three brokers and six clients would take the CPU from the broker that restarts.
          await sleep(50)
          const [own, ...others] = ['kafkajs', 'kcat', 'java'].map((name) => `${name}-${String(written.length)}`)
          written.push(own!, ...others)
          for (const [i, input] of Object.values(inputs).entries()) input.write(`${others[i]!}\n`)
          // Without a partition, kafkajs chooses a new one when it retries a record. The record is then stored twice,
          // and the broker mistakes the next one for a duplicate.
          await producer.send({ topic, messages: [{ value: own!, partition: written.length % 3 }] })
        }
      })()

      await expect.poll(readers.java.output, { timeout: TIMEOUT_MS }).not.toBe('')
      await kafka.restart(1)
      // A client that requests Metadata at the right moment does not use the old leader. Then the next change counts.
      const redirectingAfterChange = async () => {
        await changeLeaders()
        return [...redirecting].sort()
      }
      await expect.poll(redirectingAfterChange, { timeout: TIMEOUT_MS, interval: 1000 }).toEqual(['Fetch', 'Produce'])

      enough.abort()
      await writing
      for (const input of Object.values(inputs)) input.end()
      await Promise.all(writers.map(({ done }) => done))
      await producer.disconnect()
      const all = written.toSorted()
      const stored = await records(kafka.addresses[0]!, topic)
      expect(stored.map((line) => line.split(' ').at(-1)).sort()).toEqual(all)
      expect(await records(tap.address, topic)).toEqual(stored)
      for (const [name, lines] of Object.entries(read))
        await expect
          .poll(() => [...new Set(lines())].filter(isOurs).sort(), { timeout: TIMEOUT_MS, message: name })
          .toEqual(all)
      await consumer.disconnect()
      for (const { stop, done } of Object.values(readers)) {
        stop()
        await done.catch(() => undefined)
      }
      expect(remarks.filter((remark) => !remark.startsWith('Cannot connect to '))).toEqual([])
    },
    TIMEOUT_MS,
  )

  let changes = 0
  /** Makes another replica the leader of each partition, if it has all records. */
  async function changeLeaders(): Promise<void> {
    changes++
    const partitions = [0, 1, 2].map((partitionIndex) => ({
      partitionIndex,
      replicas: [0, 1, 2].map((i) => 1 + ((changes + partitionIndex + i) % 3)),
    }))
    await sendRequest('AlterPartitionReassignments', 0, { timeoutMs: 60_000, topics: [{ name: topic, partitions }] })
    const topicPartitions = [{ topic, partitions: [0, 1, 2] }]
    await sendRequest('ElectLeaders', 2, { electionType: 0, topicPartitions, timeoutMs: 60_000 })
  }

  async function sendRequest(api: string, version: number, body: StructValue): Promise<void> {
    const { apiKey } = getApi(api)!
    const header = { correlationId: 1, clientId: 'test' }
    await sendFrame(kafka.addresses[0]!, encodeFrame({ side: 'request', apiKey, version, header, body }), api)
  }
})
