/** Workloads in which nothing is wrong. codec/testdata/incidents/README.md describes each recording. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ready } from './clients.mjs'
import { PASSWORD, SPREAD } from './cluster.mjs'

/** One partition, led by broker 1. */
export const SINGLE = SPREAD.slice(0, 1)

/** A producer on the SASL listener, which the capture leaves out. */
export const feed = ({ cluster, start }, topic, options) =>
  start('franz-go', 'produce', {
    brokers: cluster.addresses('SASL'),
    password: PASSWORD,
    client: 'feed',
    topic,
    ...options,
  }).ready()

/** Starts a producer and a consumer of a topic, and waits until both are ready. */
export async function startPair(start, [producer, consumer], topic, options) {
  const clients = [
    start(producer, 'produce', { client: `${topic}-writer`, topic, ...options }),
    start(consumer, 'consume', { client: `${topic}-reader`, topic, group: `${topic}-group`, ...options }),
  ]
  await ready(...clients)
  return clients
}

const restart =
  (families, topic, broker) =>
  async ({ cluster, start, record }) => {
    await cluster.createTopic(topic)
    await record(async () => {
      await startPair(start, families, topic, { rate: 2 })
      await sleep(3000)
      await cluster.signal(broker, 'SIGTERM')
      await cluster.restart(broker)
      await sleep(4000)
    })
  }

/** Replaces two members one after the other: each stops cleanly, then its successor starts. */
const deployment = (family, topic, settings) => async (scene) => {
  const { cluster, start, record } = scene
  await cluster.createTopic(topic)
  await feed(scene, topic, { rate: 2 })
  const member = (n) =>
    start(family, 'consume', { client: `${topic}-${n}`, topic, group: `${topic}-group`, ...settings })
  await record(async () => {
    const old = [member(1), member(2)]
    await ready(...old)
    for (const [i, client] of old.entries()) {
      await sleep(2000)
      await client.stop()
      await member(3 + i).ready()
    }
    await sleep(3000)
  })
}

export const HEALTHY = {
  'healthy-steady-producer': async ({ cluster, start, record }) => {
    await cluster.createTopic('readings')
    await record(async () => {
      const producer = start('java', 'produce', { client: 'sensor', topic: 'readings', rate: 16 })
      await producer.ready()
      await sleep(10_000)
      await producer.stop()
    })
  },
  'healthy-transactions': async ({ cluster, start, record }) => {
    const topic = 'transfers'
    await cluster.createTopic(topic, SINGLE)
    await record(async () => {
      await start('java', 'consume', {
        client: 'auditor',
        topic,
        group: 'audit',
        'isolation.level': 'read_committed',
      }).ready()
      await start('java', 'produce', {
        client: 'teller',
        topic,
        transactionMs: 3000,
        'transactional.id': 'teller-tx',
      }).ready()
      await sleep(13_500)
    })
  },
  'healthy-streams-eos': async (scene) => {
    const { cluster, start, record } = scene
    for (const topic of ['words', 'counts']) await cluster.createTopic(topic, SPREAD.slice(0, 2))
    await feed(scene, 'words', { rate: 2 })
    await record(async () => {
      const options = { client: 'wordcount', group: 'wordcount', topic: 'words', output: 'counts' }
      const streams = start('java', 'streams', { ...options, 'processing.guarantee': 'exactly_once_v2' })
      await streams.ready()
      await sleep(6000)
      await streams.stop()
    })
  },
  'healthy-backlog': async (scene) => {
    const { cluster, start, record } = scene
    await cluster.createTopic('mails', SINGLE)
    await cluster.fill('mails', 600)
    await feed(scene, 'mails')
    await record(async () => {
      const options = { client: 'mailer', topic: 'mails', group: 'mailing', workMs: 20, commit: 'batch' }
      await start('java', 'consume', { ...options, 'max.partition.fetch.bytes': 800 }).prints(/offset 660/)
    })
  },
  'healthy-no-group': async (scene) => {
    const { cluster, start, record } = scene
    await cluster.createTopic('prices')
    await feed(scene, 'prices')
    await record(async () => {
      start('kcat', '-C -t prices -o beginning -X client.id=price-tail')
      await start('kafka-python', 'consume', { client: 'price-cache', topic: 'prices' }).ready()
      await sleep(10_000)
    })
  },
  'healthy-share-group': async (scene) => {
    const { cluster, start, record } = scene
    await cluster.createTopic('jobs', SINGLE)
    await feed(scene, 'jobs')
    await record(async () => {
      const workers = [1, 2].map((n) =>
        start('java', 'share', { client: `worker-${n}`, topic: 'jobs', group: 'workers' }),
      )
      await ready(...workers)
      await sleep(6000)
      await Promise.all(workers.map((worker) => worker.stop()))
    })
  },
  'healthy-reauthentication': async ({ cluster, start, record }) => {
    await cluster.createTopic('logins', SINGLE)
    const options = { brokers: cluster.addresses('SASL'), topic: 'logins', rate: 2 }
    const sasl = { ...options, 'security.protocol': 'SASL_PLAINTEXT', 'sasl.mechanism': 'PLAIN' }
    const jaas = `org.apache.kafka.common.security.plain.PlainLoginModule required username="shop" password="${PASSWORD}";`
    await record(async () => {
      await ready(
        start('java', 'consume', { ...sasl, client: 'login-reader', group: 'logins', 'sasl.jaas.config': jaas }),
        start('librdkafka', 'produce', {
          ...sasl,
          client: 'login-web',
          'sasl.username': 'shop',
          'sasl.password': PASSWORD,
        }),
        start('franz-go', 'produce', { ...options, client: 'login-app', password: PASSWORD }),
      )
      await sleep(12_000)
    }, cluster.ports('SASL'))
  },
  'healthy-admin-tools': async ({ start, record }) => {
    await record(async () => {
      await start('tool', 'TopicCommand --create --topic drafts --partitions 3').done()
      await start('tool', 'TopicCommand --describe --topic drafts').done()
      await start('tool', 'GetOffsetShell --topic drafts').done()
      await start('tool', 'consumer.group.ConsumerGroupCommand --describe --all-groups').done()
      await start('kcat', '-L').done()
      await start('tool', 'TopicCommand --delete --topic drafts').done()
    })
  },
  'healthy-midstream': async ({ cluster, start, record }) => {
    const pairs = { carts: ['java', 'franz-go'], views: ['kafkajs', 'sarama'], likes: ['kafka-python', 'kafkajs'] }
    for (const topic of Object.keys(pairs)) await cluster.createTopic(topic, SPREAD.slice(0, 2))
    await Promise.all(Object.entries(pairs).map(([topic, families]) => startPair(start, families, topic, { rate: 2 })))
    await sleep(2000)
    await record(() => sleep(10_000))
  },
  'healthy-deployment-classic': deployment('java', 'billing', { 'heartbeat.interval.ms': 1500 }),
  'healthy-deployment-kip848': deployment('java', 'shipping', { 'group.protocol': 'consumer' }),
  'healthy-deployment-sarama': deployment('sarama', 'search'),
  'healthy-leader-election': async ({ cluster, start, record }) => {
    await cluster.createTopic('bids')
    // The same replicas in another order: each partition prefers another leader than it has.
    const partitions = SPREAD.map((_, partitionIndex) => ({
      partitionIndex,
      replicas: SPREAD[(partitionIndex + 1) % 3],
    }))
    await cluster.request('AlterPartitionReassignments', 0, {
      timeoutMs: 30_000,
      topics: [{ name: 'bids', partitions }],
    })
    await record(async () => {
      await startPair(start, ['java', 'java'], 'bids')
      await ready(
        ...['librdkafka', 'kafkajs'].map((family, i) =>
          start(family, 'produce', { client: `bidder-${i + 1}`, topic: 'bids', rate: 2 }),
        ),
      )
      await start('tool', 'LeaderElectionCommand --election-type preferred --all-topic-partitions').done()
      await sleep(5000)
    })
  },
  'healthy-restart-java': restart(['java', 'java'], 'orders', 3),
  'healthy-restart-go': restart(['franz-go', 'sarama'], 'tickets', 2),
  'healthy-restart-librdkafka': restart(['librdkafka', 'librdkafka'], 'parcels', 3),
  'healthy-replication': async ({ cluster, start, record }) => {
    await record(async () => {
      await cluster.createTopic('stock')
      await start('librdkafka', 'produce', { client: 'stock-writer', topic: 'stock', rate: 2 }).ready()
      await sleep(6000)
    }, [...cluster.ports('INTERNAL'), ...cluster.ports('CLIENT')])
  },
}
