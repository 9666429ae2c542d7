/** Brokers whose clients have listeners of their own, so that a capture can leave replication out. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { encodeRecords } from 'wirescope'
import { openConnection } from '../../../examples/connection.mjs'
import { freePorts, startKafka } from '../brokers.mjs'
import { CACHE } from '../installed.mjs'

export const PASSWORD = 'throwaway'
const LISTENERS = ['CLIENT', 'SASL', 'TLS']

/** Partition 0 is led by broker 1, partition 1 by broker 2, partition 2 by broker 3. */
export const SPREAD = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
]

const SETTINGS = {
  'listener.security.protocol.map':
    'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,CLIENT:PLAINTEXT,SASL:SASL_PLAINTEXT,TLS:SSL',
  'sasl.enabled.mechanisms': 'PLAIN',
  'listener.name.sasl.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_shop="${PASSWORD}";`,
  'listener.name.sasl.connections.max.reauth.ms': 5000,
  'ssl.keystore.password': PASSWORD,
  'auto.create.topics.enable': 'false',
  'auto.leader.rebalance.enable': 'false',
  'log.cleaner.enable': 'false',
  // Shorter than the defaults, to keep the recordings short.
  'group.consumer.min.heartbeat.interval.ms': 1500,
  'group.consumer.heartbeat.interval.ms': 1500,
  'group.consumer.min.session.timeout.ms': 8000,
  'group.consumer.session.timeout.ms': 8000,
  'group.share.min.heartbeat.interval.ms': 1500,
  'group.share.heartbeat.interval.ms': 1500,
  // Longer than the defaults, so that a busy machine causes no election.
  'controller.quorum.fetch.timeout.ms': 8000,
  'controller.quorum.election.timeout.ms': 4000,
  'controller.quorum.request.timeout.ms': 8000,
}

/** Brokers are numbered from 1, as in the recordings. */
export async function startCluster({ size = 3, controllers = 1, settings = {} }) {
  const brokers = Array.from({ length: size }, (_, i) => i + 1)
  const folder = mkdtempSync(join(CACHE, 'keys-'))
  const keystore = join(folder, 'keystore.p12')
  const certificate = '-genkeypair -keyalg EC -dname CN=localhost -ext san=ip:127.0.0.1 -validity 3650'.split(' ')
  execFileSync('keytool', [...certificate, '-keystore', keystore, '-storepass', PASSWORD], { stdio: 'ignore' })
  const free = await freePorts(LISTENERS.length * size)
  const ports = { INTERNAL: [], ...Object.fromEntries(LISTENERS.map((name) => [name, free.splice(0, size)])) }
  const kafka = await startKafka({
    brokers: size,
    controllers,
    advertise: (port) => (ports.INTERNAL.push(port), port),
    moreListeners: (index) => LISTENERS.map((name) => `${name}://127.0.0.1:${ports[name][index]}`),
    settings: { ...SETTINGS, ...settings, 'default.replication.factor': size, 'ssl.keystore.location': keystore },
    javaOptions: ['-Xmx320m'],
  })
  const down = new Set()
  const topics = []

  /** One request on the internal listener, which most captures leave out. */
  const request = async (api, version, body, broker = 1) => {
    const connection = await openConnection(kafka.addresses[broker - 1], 'setup')
    return connection.request(api, version, body).finally(() => connection.close())
  }
  const untilInSync = async () => {
    const isInSync = ({ errorCode, isrNodes, replicaNodes }) =>
      errorCode === 0 && isrNodes.length === replicaNodes.length
    for (const broker of brokers)
      while (
        !(await request('Metadata', 9, { topics: null }, broker)).topics.every((t) => t.partitions.every(isInSync))
      )
        await sleep(300)
  }
  const restart = async (broker) => {
    await kafka.restart(broker - 1)
    down.delete(broker)
  }

  // A cluster in use has its internal topics. Key types: group, transaction.
  for (const keyType of [0, 1]) await request('FindCoordinator', 3, { key: 'setup', keyType }).catch(() => {})
  return {
    request,
    restart,
    untilInSync,
    ports: (listener) => ports[listener],
    addresses: (listener) => ports[listener].map((port) => `127.0.0.1:${port}`).join(),
    signal: (broker, name) => {
      if (name === 'SIGKILL' || name === 'SIGTERM') down.add(broker)
      return kafka.signal(broker - 1, name)
    },
    /** @param {string} name @param {number[][]} replicas of each partition, the leader first */
    createTopic: async (name, replicas = SPREAD, own = {}) => {
      const configs = Object.entries(own).map(([key, value]) => ({ name: key, value }))
      const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }))
      const topic = { name, numPartitions: -1, replicationFactor: -1, assignments, configs }
      await request('CreateTopics', 7, { topics: [topic], timeoutMs: 30_000 })
      topics.push(name)
      await sleep(1500)
    },
    /** Stores batches of ten records in partition 0, which broker 1 must lead. */
    fill: async (name, count) => {
      for (let first = 0; first < count; first += 10) {
        const batch = Array.from({ length: 10 }, (_, i) => ({ key: null, value: Buffer.from(`item-${first + i}`) }))
        const records = await encodeRecords([{ baseTimestamp: BigInt(Date.now()), records: batch }])
        const topicData = [{ name, partitionData: [{ index: 0, records }] }]
        await request('Produce', 9, { acks: -1, timeoutMs: 30_000, topicData })
      }
    },
    /** Undoes what a scene did. */
    reset: async () => {
      if (topics.length > 0) await request('DeleteTopics', 5, { topicNames: topics.splice(0), timeoutMs: 30_000 })
      for (const broker of down) await restart(broker)
      await untilInSync()
    },
    stop: async () => {
      await kafka.stop()
      rmSync(folder, { recursive: true })
    },
  }
}
