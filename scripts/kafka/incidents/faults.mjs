/** Incidents, each with one cause. codec/testdata/incidents/README.md describes each recording. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ready } from './clients.mjs'
import { PASSWORD } from './cluster.mjs'
import { feed, SINGLE, startPair } from './healthy.mjs'

/** A topic of one partition with 100 records, and one client that is recorded until `ms` after it is ready. */
const alone =
  (family, role, options, ms) =>
  async ({ cluster, start, record }) => {
    await cluster.createTopic(options.topic, SINGLE)
    await cluster.fill(options.topic, 100)
    await record(async () => {
      await start(family, role, options).ready()
      await sleep(ms)
    })
  }

/** The client does not know the broker's self-signed certificate. */
const untrusted =
  (family, settings) =>
  ({ cluster, start, record }) =>
    record(async () => {
      const options = {
        brokers: cluster.addresses('TLS'),
        client: 'checkout',
        topic: 'orders',
        'security.protocol': 'SSL',
      }
      await start(family, 'produce', { ...options, ...settings }).prints(/SSL handshake failed/)
      await sleep(300)
    }, cluster.ports('TLS'))

/** One of two members needs longer for a record than max.poll.interval.ms allows. */
const slowMember = (family, topic, settings) => async (scene) => {
  const { cluster, start, record } = scene
  await cluster.createTopic(topic)
  await feed(scene, topic, { rate: 2 })
  const options = { topic, group: `${topic}-group`, ...settings }
  await record(async () => {
    await start(family, 'consume', { ...options, client: `${topic}-1`, workMs: 0 }).ready()
    await start(family, 'consume', {
      workMs: 6500,
      ...options,
      client: `${topic}-2`,
      'max.poll.interval.ms': 6000,
    }).ready()
    await sleep(30_000)
  })
}

export const CLIENT_FAULTS = {
  'certificate-untrusted-java': untrusted('java'),
  'certificate-untrusted-java-tls12': untrusted('java', {
    'ssl.enabled.protocols': 'TLSv1.2',
    'ssl.protocol': 'TLSv1.2',
  }),
  'certificate-untrusted-kcat': ({ cluster, start, record }) =>
    record(async () => {
      start('kcat', '-L -X security.protocol=SSL', { brokers: cluster.addresses('TLS') })
      await sleep(2000)
    }, cluster.ports('TLS')),
  // librdkafka re-authenticates since 2.2.0, so this needs an older kcat.
  'sasl-session-expired': async ({ cluster, start, record }) => {
    await cluster.createTopic('alerts', SINGLE)
    await cluster.fill('alerts', 10)
    const login = `-X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=PLAIN -X sasl.username=shop -X sasl.password=${PASSWORD}`
    await record(async () => {
      start('kcat', `-C -E -t alerts -X client.id=alert-tail ${login}`, { brokers: cluster.addresses('SASL') })
      await sleep(17_000)
    }, cluster.ports('SASL'))
  },
  'never-commits': async ({ cluster, start, record }) => {
    await cluster.createTopic('receipts', SINGLE)
    await cluster.fill('receipts', 50)
    const options = { client: 'printer', topic: 'receipts', group: 'printing', 'enable.auto.commit': false }
    await record(async () => {
      for (let run = 0; run < 4; run++) {
        const consumer = start('java', 'consume', options)
        await consumer.prints(/offset 49/)
        await sleep(1000)
        await consumer.stop()
      }
    })
  },
  'offsets-skipped': async ({ cluster, start, record }) => {
    const name = 'metrics'
    await cluster.createTopic(name, SINGLE)
    await cluster.fill(name, 20)
    const options = { client: 'archiver', topic: name, group: 'archive', commit: 'batch' }
    const before = start('java', 'consume', options)
    await before.prints(/offset 19/)
    await before.stop()
    await cluster.fill(name, 130)
    const topics = [{ name, partitions: [{ partitionIndex: 0, offset: 90n }] }]
    await cluster.request('DeleteRecords', 2, { topics, timeoutMs: 30_000 })
    await record(async () => {
      const consumer = start('java', 'consume', { ...options, 'auto.offset.reset': 'latest' })
      await consumer.ready()
      await sleep(3000)
      await cluster.fill(name, 10)
      await consumer.prints(/offset 159/)
      await consumer.stop()
    })
  },
  'poll-interval-kip848': slowMember('java', 'reports', {
    'group.protocol': 'consumer',
    'max.poll.records': 1,
    workMs: 8000,
  }),
  'poll-interval-librdkafka': slowMember('librdkafka', 'exports', {
    'session.timeout.ms': 6000,
    'heartbeat.interval.ms': 1500,
  }),
  'member-crash-loop-kip848': async ({ cluster, start, record }) => {
    await cluster.createTopic('photos')
    const options = { topic: 'photos', group: 'resize', 'group.protocol': 'consumer', 'fetch.max.wait.ms': 2000 }
    await record(async () => {
      await start('java', 'consume', { ...options, client: 'resize-1' }).ready()
      for (let run = 0; run < 4; run++) {
        const member = start('java', 'consume', { ...options, client: 'resize-2' })
        await member.ready()
        await sleep(2000)
        if (run < 3) await member.kill().then(() => sleep(7000))
      }
    })
  },
  // Without the pause, each second on loopback would take 200 kB.
  'busy-polling': alone(
    'java',
    'consume',
    { client: 'ticker', topic: 'quotes', group: 'ticker', pollMs: 0, pauseMs: 5, 'fetch.max.wait.ms': 0 },
    5000,
  ),
  'consumer-lag-java': async (scene) => {
    const { cluster, start, record } = scene
    await cluster.createTopic('scans', SINGLE)
    await feed(scene, 'scans', { rate: 60 })
    const options = { client: 'scan-sink', topic: 'scans', group: 'scanning', workMs: 100, commit: 'batch' }
    await record(async () => {
      await start('java', 'consume', { ...options, 'max.partition.fetch.bytes': 1000 }).ready()
      await sleep(20_000)
    })
  },
  'poison-record-java': alone(
    'java',
    'consume',
    { client: 'payer', topic: 'payouts', group: 'paying', poison: 42, commit: 'batch' },
    12_000,
  ),
  'storm-metadata': alone('sarama', 'produce', { client: 'tracker', topic: 'tracks', rate: 60, refresh: true }, 5000),
  'storm-commits': alone(
    'java',
    'consume',
    { client: 'indexer', topic: 'pages', group: 'indexing', commit: 'poll', pollMs: 5 },
    5000,
  ),
  'storm-coordinator': alone(
    'java',
    'watch-offsets',
    { client: 'lag-monitor', topic: 'visits', group: 'visits' },
    5000,
  ),
}

/** Records a producer and a consumer from before a fault until after it. */
const during =
  (families, topic, fault, replicas) =>
  async ({ cluster, start, record }) => {
    await cluster.createTopic(topic, replicas)
    await record(async () => {
      await startPair(start, families, topic, { rate: 2 })
      await sleep(4000)
      await fault(cluster)
    })
  }

const kill = (broker) => (cluster) => cluster.signal(broker, 'SIGKILL').then(() => sleep(17_000))

/** The topic has a minimum of two, and replicas on brokers 1 and 3. Its producer has acks=1, and one consumer starts at the end. */
async function belowMinimum({ cluster, start, record }, topics, { before, meanwhile }) {
  const [topic] = topics
  await cluster.createTopic(topic, [[1, 3]], { 'min.insync.replicas': '2' })
  await cluster.fill(topic, 30)
  await before()
  const brokers = `127.0.0.1:${cluster.ports('CLIENT')[0]}`
  const consumer = (client, reset) =>
    start('java', 'consume', { brokers, client, topic: topics.join(), group: client, 'auto.offset.reset': reset })
  await record(async () => {
    await ready(
      start('java', 'produce', { brokers, client: 'gauge', topic, acks: 1 }),
      consumer('chart', 'earliest'),
      consumer('siren', 'latest'),
    )
    await meanwhile?.()
    await sleep(20_000)
  })
}

export const BROKER_FAULTS = {
  'below-minimum': (scene) => belowMinimum(scene, ['levels'], { before: () => scene.cluster.signal(3, 'SIGTERM') }),
  // Clients notice the loss of a broker only if they use it, so it leads a second topic.
  'below-minimum-outage': (scene) =>
    belowMinimum(scene, ['flows', 'valves'], {
      before: () => scene.cluster.createTopic('valves', [[3, 1, 2]]),
      meanwhile: () => sleep(3000).then(() => scene.cluster.signal(3, 'SIGKILL')),
    }),
  // Shorter than broker.session.timeout.ms, so no leader moves.
  'broker-frozen': during(['java', 'java'], 'bookings', async (cluster) => {
    await cluster.signal(2, 'SIGSTOP')
    await sleep(5000)
    await cluster.signal(2, 'SIGCONT')
    await sleep(5000)
  }),
  'broker-killed-java': during(['java', 'java'], 'rides', kill(2)),
  'broker-killed-go': during(['franz-go', 'sarama'], 'trips', kill(3)),
  // The follower is frozen too briefly to leave the ISR, so it is elected without the last records.
  'log-truncated': async ({ cluster, start, record }) => {
    await cluster.createTopic('votes', [[2, 3]])
    await record(async () => {
      await start('librdkafka', 'produce', { client: 'ballot', topic: 'votes', 'request.required.acks': 1 }).ready()
      await sleep(3000)
      await cluster.signal(3, 'SIGSTOP')
      await sleep(3000)
      await cluster.signal(2, 'SIGKILL')
      await cluster.signal(3, 'SIGCONT')
      await sleep(15_000)
    })
  },
  // The clients start when the broker is gone, so they see only the partition.
  'partition-offline': async ({ cluster, start, record }) => {
    await cluster.createTopic('coupons', [[1], [2], [3]])
    await cluster.signal(3, 'SIGTERM')
    await record(async () => {
      await ready(
        start('java', 'produce', { client: 'coupon-writer', topic: 'coupons', rate: 2 }),
        start('java', 'consume', { client: 'coupon-reader', topic: 'coupons', group: 'coupons' }),
      )
      await sleep(10_000)
    })
  },
}
