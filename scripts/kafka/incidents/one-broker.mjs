/** Scenes that need only one broker: incidents, each with a healthy look-alike, and the workloads of frameworks. */
import { setTimeout as sleep } from 'node:timers/promises'
import { installBytewax } from './clients.mjs'
import { feed } from './healthy.mjs'

const partitions = (count) => Array.from({ length: count }, () => [1])

/** A static member, and a second consumer with its instance id. */
const sameInstance =
  (topic, isReplacement) =>
  async ({ cluster, start, record }) => {
    await cluster.createTopic(topic, partitions(1))
    const member = (client) =>
      start('librdkafka', 'consume', { client, topic, group: topic, 'group.instance.id': 'pod-0' })
    await record(async () => {
      const first = member('blue')
      await first.ready()
      if (isReplacement) await first.stop()
      await member('green').ready()
      await sleep(4000)
    })
  }

/** A consumer with a backlog commits the end of the log. */
const commitEnd =
  (topic, commit) =>
  async ({ cluster, start, record }) => {
    await cluster.createTopic(topic, partitions(1))
    await cluster.fill(topic, 60)
    const options = { client: 'loader', topic, group: topic, commit, workMs: 30, 'max.partition.fetch.bytes': 250 }
    await record(async () => {
      const consumer = start('java', 'consume', options)
      await consumer.prints(/offset 9/)
      await sleep(2500)
      await cluster.fill(topic, 10)
      await consumer.prints(/offset 69/)
    })
  }

/** A producer writes to a topic that does not exist yet. Then a consumer reads `topic`. */
const autoCreate =
  (written, topic) =>
  async ({ cluster, start, record }) => {
    if (topic !== written) await cluster.createTopic(topic, partitions(1))
    await record(async () => {
      await start('librdkafka', 'produce', { client: 'shop', topic: written, rate: 1 }).ready()
      await start('librdkafka', 'consume', { client: 'packer', topic, group: topic }).ready()
      await sleep(3000)
    })
  }

/** Under a cooperative assignor, the second member begins without a partition. */
const twoMembers =
  (topic, count) =>
  async ({ cluster, start, record }) => {
    await cluster.createTopic(topic, partitions(count))
    const options = { topic, group: topic, 'partition.assignment.strategy': 'cooperative-sticky' }
    await record(async () => {
      await start('librdkafka', 'consume', { ...options, client: 'worker-1' }).ready()
      start('librdkafka', 'consume', { ...options, client: 'worker-2' })
      await sleep(20_000)
    })
  }

/** Records `run` beside a producer whose requests are quick. */
const besideProducer = (topic, configs, run) => async (scene) => {
  const { cluster, start, record } = scene
  await cluster.createTopic(topic, partitions(1), configs)
  await cluster.createTopic(`${topic}-status`, partitions(1))
  await record(async () => {
    await start('librdkafka', 'produce', { client: 'status', topic: `${topic}-status` }).ready()
    await run(start, topic)
  })
}

/** From the start of each instance, and long enough for a stall to show. */
const framework =
  (name, instances, launch = (start, options) => start('python', name, options).ready()) =>
  async (scene) => {
    const { cluster, start, record } = scene
    const options = { topic: `${name}-in`, output: `${name}-out`, group: `${name}-app` }
    for (const topic of [options.topic, options.output]) await cluster.createTopic(topic, partitions(2))
    await feed(scene, options.topic, { rate: 2 })
    await record(async () => {
      for (let i = 0; i < instances; i++) await launch(start, options, i)
      await sleep(20_000)
    })
  }

export const ON_ONE_BROKER = {
  'instance-fenced': sameInstance('stamps', false),
  'healthy-static-restart': sameInstance('labels', true),
  'early-commit': commitEnd('imports', 'end'),
  'healthy-skip-backlog': commitEnd('positions', 'skip'),
  'topic-created': autoCreate('parcles', 'parcels'),
  'healthy-auto-create': autoCreate('letters', 'letters'),
  'no-partitions': twoMembers('chores', 1),
  'healthy-scale-out': twoMembers('tasks', 2),
  'slow-request': besideProducer(
    'genomes',
    { 'compression.type': 'gzip', 'compression.gzip.level': '9', 'max.message.bytes': '9000000' },
    (start, topic) => {
      const settings = { 'compression.type': 'zstd', 'message.max.bytes': 9e6 }
      return start('librdkafka', 'produce', { client: 'sequencer', topic, bases: 4e6, ...settings }).stop()
    },
  ),
  'healthy-long-poll': besideProducer('alarms', {}, async (start, topic) => {
    await start('librdkafka', 'consume', { client: 'pager', topic, group: topic, 'fetch.wait.max.ms': 4000 }).ready()
    await sleep(6000)
  }),
  'healthy-faust': framework('faust', 2),
  'healthy-faststream': framework('faststream', 1),
  'healthy-bytewax': (scene) => {
    installBytewax()
    return framework('bytewax', 1, (start, options) => start('bytewax', 'bytewax', options).ready())(scene)
  },
  'healthy-copier': framework('copier', 2, (start, { topic, output, group }, i) => {
    const route = `--input-topic ${topic} --input-partition 0 --output-topic ${output} --consumer-group ${group}`
    const mode = `--transactional-id copier-${i} --group-mode --use-group-metadata`
    return start('tool', `TransactionalMessageCopier ${route} ${mode}`).prints(/"consumed":[1-9]/)
  }),
}
