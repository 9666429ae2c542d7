/**
 * `npm run kafka:findings [NAME...]` provokes findings on two real brokers and records each in codec/testdata/captures/findings/.
 * It needs kcat, tcpdump and the right to capture packets. `npm run samples:record` records the findings of consumers.
 */
import { execFile, execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { crc32, gzipSync } from 'node:zlib'
import { Kafka as KafkaJS, logLevel, Partitioners } from 'kafkajs'
import { encodeFrame, encodeRecords } from 'wirescope'
import { openConnection } from '../../examples/connection.mjs'
import { freePorts, startKafka } from './brokers.mjs'
import { capture } from './capture.mjs'

const folder = mkdtempSync(join(tmpdir(), 'wirescope-findings-'))
const keystore = join(folder, 'keystore.p12')
const PASSWORD = 'throwaway'
execFileSync('keytool', [
  '-genkeypair',
  '-keyalg',
  'EC',
  '-dname',
  'CN=localhost',
  '-keystore',
  keystore,
  '-storepass',
  PASSWORD,
])
const [sasl, tls] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`)
const kafka = await startKafka({
  brokers: 2,
  moreListeners: [`SASL_PLAINTEXT://${sasl}`, `SSL://${tls}`],
  settings: {
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,SSL:SSL',
    'sasl.enabled.mechanisms': 'PLAIN',
    'listener.name.sasl_plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_shop="${PASSWORD}";`,
    'ssl.keystore.location': keystore,
    'ssl.keystore.password': PASSWORD,
    'socket.request.max.bytes': 50_000,
    // Replication would be recorded too.
    'offsets.topic.replication.factor': 1,
  },
})
const [plain, second] = kafka.addresses

/** Runs kcat, which is mostly meant to fail. @param {string} broker @param {string} options @param {string} [input] */
const kcat = (broker, options, input = '') =>
  new Promise((resolve) =>
    execFile(
      'kcat',
      ['-b', broker, '-X', 'client.id=shop', ...options.split(' ')],
      { timeout: 30_000 },
      resolve,
    ).stdin.end(input),
  )

/** @param {string} password @param {string} [mechanism] */
const login = (password, mechanism = 'PLAIN') =>
  `-L -t orders -m 2 -X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=${mechanism} -X sasl.username=shop -X sasl.password=${password}`

/**
 * Sends requests that no real client would send.
 * @param {string} address
 * @param {(broker: Awaited<ReturnType<typeof openConnection>>) => Promise<unknown>} run
 */
async function scripted(address, run) {
  const broker = await openConnection(address, 'shop')
  await broker.request('ApiVersions', 0, {})
  await broker.request('Metadata', 9, { topics: [{ name: 'orders' }] })
  await run(broker).catch((error) => console.log(`  ${error.message}`))
  broker.close()
}

/** A request with a record of the current time for each delta. @param {string} name */
async function produce(name, offsetDeltas = [0]) {
  const records = await encodeRecords([
    {
      baseTimestamp: BigInt(Date.now()),
      lastOffsetDelta: offsetDeltas.length - 1,
      records: offsetDeltas.map((offsetDelta) => ({ offsetDelta, key: null, value: Buffer.from('tea') })),
    },
  ])
  return { acks: -1, timeoutMs: 5000, topicData: [{ name, partitionData: [{ index: 0, records }] }] }
}

/** @param {number} times @param {() => Promise<unknown>} run */
async function repeat(times, run) {
  for (let i = 0; i < times; i++) await run()
}

/** Waits for each record before it sends the next. @param {number} count @param {{ key?: string, idempotent?: boolean }} [options] */
async function sendWithKafkaJS(count, { key, idempotent } = {}) {
  const client = new KafkaJS({ clientId: 'shop', brokers: [plain], logLevel: logLevel.NOTHING })
  const producer = client.producer({ idempotent, createPartitioner: Partitioners.DefaultPartitioner })
  await producer.connect()
  await repeat(count, () => producer.send({ topic: key ? 'carts' : 'orders', messages: [{ key, value: 'tea' }] }))
  await producer.disconnect()
}

/** Each key is the code of a finding, optionally followed by a dot and a variant. */
const RECORDINGS = {
  'sasl-required': () => kcat(sasl, '-L -m 1'),
  'sasl-failed': () => kcat(sasl, login('wrong')),
  'sasl-failed.mechanism': () => kcat(sasl, login(PASSWORD, 'SCRAM-SHA-256')),
  'sasl-not-enabled': () => kcat(plain, login(PASSWORD)),
  'tls-required': () => kcat(tls, '-L -m 3'),
  'tls-to-plaintext': () => kcat(plain, '-L -m 1 -X security.protocol=SSL'),
  'unsupported-version': () => scripted(plain, (broker) => broker.request('Fetch', 3, {})),
  'acks0-connection-closed': () =>
    scripted(plain, async (broker) => broker.request('Produce', 9, { ...(await produce('compacted')), acks: 0 })),
  'closed-by-broker': () => kcat(plain, '-P -t orders -X retries=0', `${'x'.repeat(60_000)}\n`),
  'stale-leader': () => scripted(second, async (broker) => broker.request('Produce', 9, await produce('orders'))),
  'wrong-offset-deltas': () =>
    scripted(plain, async (broker) => broker.request('Produce', 9, await produce('orders', [0, 0, 0]))),
  'wrong-crc': () =>
    scripted(plain, async (broker) => {
      const body = await produce('orders')
      const batch = Buffer.from(body.topicData[0].partitionData[0].records)
      batch.writeUInt32BE(crc32(batch.subarray(21)), 17)
      body.topicData[0].partitionData[0].records = batch
      await repeat(3, () => broker.request('Produce', 9, body))
    }),
  'error-response': () => kcat(plain, '-P -t compacted', 'tea\n'),
  'malformed-frame': () =>
    scripted(plain, (broker) => {
      const header = { correlationId: 3, clientId: 'shop' }
      const frame = encodeFrame({
        side: 'request',
        apiKey: 3,
        version: 1,
        header,
        body: { topics: [{ name: 'orders' }] },
      })
      // The length of the name.
      frame[frame.length - 7] = 60
      return broker.send(frame)
    }),
  throttled: () => kcat(plain, '-P -t orders -X client.id=bulk', `${'x'.repeat(12_000)}\n`),
  retries: () =>
    scripted(plain, (broker) =>
      repeat(6, async () => broker.request('Produce', 9, await sleep(20).then(() => produce('missing')))),
    ),
  'small-batches': () => sendWithKafkaJS(60),
  'producer-churn': () => repeat(12, () => sendWithKafkaJS(1, { idempotent: true })),
  'key-in-two-partitions': async () => {
    await kcat(plain, '-P -t carts -K: -z lz4 -X client.id=import', `TT0124:${'tea'.repeat(99)}\n`)
    await sendWithKafkaJS(1, { key: 'TT0124' })
  },
  // A new topic, the first group, two listeners, and a consumer that comes back.
  healthy: async () => {
    await kcat(sasl, login(PASSWORD))
    await kcat(plain, '-P -t fresh -z zstd -X enable.idempotence=true', 'tea\n'.repeat(50))
    await repeat(3, () => kcat(plain, '-e -X auto.offset.reset=earliest -G shipping fresh'))
  },
}

/** All partitions are on the first broker. @param {string} name @param {number} partitions @param {object[]} [configs] */
const topic = (name, partitions, configs = []) => ({
  ...{ name, configs, numPartitions: -1, replicationFactor: -1 },
  assignments: Array.from({ length: partitions }, (_, partitionIndex) => ({ partitionIndex, brokerIds: [1] })),
})

try {
  const admin = await openConnection(plain, 'admin')
  const topics = [
    topic('orders', 1),
    topic('carts', 15),
    topic('compacted', 1, [{ name: 'cleanup.policy', value: 'compact' }]),
  ]
  await admin.request('CreateTopics', 7, { topics, timeoutMs: 30_000 })
  const quota = {
    entity: [{ entityType: 'client-id', entityName: 'bulk' }],
    ops: [{ key: 'producer_byte_rate', value: 1000 }],
  }
  await admin.request('AlterClientQuotas', 1, { entries: [quota] })
  admin.close()
  await sendWithKafkaJS(1, { idempotent: true })
  const ports = [plain, second, sasl, tls].map((address) => `tcp port ${address.split(':')[1]}`).join(' or ')
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(RECORDINGS)) {
    const bytes = gzipSync(await capture(ports, RECORDINGS[name]), { level: 9 })
    writeFileSync(new URL(`../../codec/testdata/captures/findings/${name}.pcap.gz`, import.meta.url), bytes)
    console.log(`${name}: ${bytes.length} bytes`)
  }
} finally {
  await kafka.stop()
  rmSync(folder, { recursive: true })
}
