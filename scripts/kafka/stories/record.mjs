/**
 * `npm run kafka:stories [NAME...]` records the stories with real Kafka and its Java clients, in public/captures/stories/.
 * A name selects the recordings that begin with it. It needs Linux, tcpdump and the right to capture packets.
 * Scenes.java lists the scenes, which say what the clients do.
 */
// @ts-check
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { delimiter, join } from 'node:path'
import { createInterface } from 'node:readline'
import { listFolder } from '../../../cli/process/folders.ts'
import { freePorts, startKafka } from '../brokers.mjs'
import { captureToFile } from '../capture.mjs'
import { CACHE, JVM_OPTIONS, LIBRARIES } from '../installed.mjs'
import { createProxies } from '../proxy.mjs'

const HERE = import.meta.dirname
const CLASSES = join(CACHE, 'story-classes')
const CLASS_PATH = [join(LIBRARIES, '*'), CLASSES].join(delimiter)
const PRODUCE = 0

/**
 * Listeners decide what a capture contains. Brokers talk to each other on PLAINTEXT, only clients use CLIENT, and SETUP is never
 * captured. PROXY is a proxy in front of PLAINTEXT, and nothing listens on UNUSED. The clients of a scene use the
 * first of its listeners.
 * @typedef {{ brokers: number, controllers?: number, dedicated?: boolean, hasProxy?: boolean, settings?: object, scenes: Record<string, string[]> }} Cluster
 * @type {Cluster[]}
 */
const CLUSTERS = [
  {
    brokers: 3,
    scenes: {
      'group-eager': ['CLIENT'],
      'group-cooperative': ['CLIENT'],
      'group-kip848': ['CLIENT'],
      transaction: ['PLAINTEXT'],
      'share-group': ['PLAINTEXT'],
      replication: ['PLAINTEXT'],
      'leader-change': ['CLIENT'],
      lag: ['CLIENT'],
      'evicted-poll': ['CLIENT'],
      'evicted-session': ['CLIENT'],
    },
  },
  {
    brokers: 3,
    // The default, which the story names.
    settings: { 'broker.session.timeout.ms': 9000 },
    scenes: { 'crash-acks-1': ['PLAINTEXT'], 'crash-acks-all': ['PLAINTEXT'] },
  },
  {
    brokers: 1,
    hasProxy: true,
    scenes: {
      'retry-idempotent': ['PROXY', 'PLAINTEXT', 'CLIENT'],
      'retry-duplicate': ['PROXY', 'PLAINTEXT', 'CLIENT'],
      'sasl-plain': ['SASL'],
      'sasl-scram': ['SASL'],
      compaction: ['CLIENT'],
      batching: ['CLIENT'],
      bootstrap: ['CLIENT', 'UNUSED'],
    },
  },
  { brokers: 1, controllers: 3, dedicated: true, scenes: { kraft: ['PLAINTEXT', 'CONTROLLER'] } },
]

const MORE_LISTENERS = ['CLIENT', 'SETUP', 'SASL']
const SETTINGS = {
  'listener.security.protocol.map':
    'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,CLIENT:PLAINTEXT,SETUP:PLAINTEXT,SASL:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256',
  'listener.name.sasl.plain.sasl.jaas.config':
    'org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="throwaway";',
  'listener.name.sasl.scram-sha-256.sasl.jaas.config':
    'org.apache.kafka.common.security.scram.ScramLoginModule required;',
  'listener.name.sasl.connections.max.reauth.ms': 3_600_000,
  'auto.create.topics.enable': 'false',
  'auto.leader.rebalance.enable': 'false',
  // Shorter than the defaults, to keep the recordings short.
  'group.consumer.min.heartbeat.interval.ms': 1000,
  'group.consumer.heartbeat.interval.ms': 1000,
  'group.share.min.heartbeat.interval.ms': 1000,
  'group.share.heartbeat.interval.ms': 1000,
  'log.cleaner.backoff.ms': 500,
  'log.cleaner.dedupe.buffer.size': 4_000_000,
  // Responses that are ready together then leave together.
  'num.network.threads': 1,
  // An idle controller would write a NoOpRecord twice a second.
  'metadata.max.idle.interval.ms': 0,
  // Longer than the defaults, so that a busy machine causes no election.
  'controller.quorum.fetch.timeout.ms': 6000,
  'controller.quorum.election.timeout.ms': 4000,
  'controller.quorum.request.timeout.ms': 6000,
  'broker.session.timeout.ms': 30_000,
}

/**
 * Starts a cluster, plays the scenes in one JVM, and follows its cues. @param {Cluster} cluster @param {string[]} names
 */
async function play({ scenes, hasProxy, settings, ...size }, names) {
  const proxies = createProxies()
  /** @type {Record<string, number[]>} */
  const ports = { PLAINTEXT: [], CONTROLLER: [], PROXY: [] }
  const free = await freePorts(MORE_LISTENERS.length * size.brokers + 1)
  for (const name of MORE_LISTENERS) ports[name] = free.splice(0, size.brokers)
  ports['UNUSED'] = free
  const firstBroker = size.dedicated ? (size.controllers ?? 1) : 0
  const addressesOf = (/** @type {string} */ name) => (ports[name] ?? []).map((port) => `127.0.0.1:${port}`)
  const kafka = await startKafka({
    ...size,
    advertise: async (port, isController) => {
      ports[isController ? 'CONTROLLER' : 'PLAINTEXT']?.push(port)
      if (isController || !hasProxy) return port
      const proxy = await proxies.open(port)
      ports['PROXY']?.push(proxy)
      return proxy
    },
    moreListeners: (i) =>
      i < firstBroker ? [] : MORE_LISTENERS.map((name) => `${name}://${addressesOf(name)[i - firstBroker]}`),
    settings: { ...SETTINGS, ...settings },
    javaOptions: ['-Xmx320m'],
  })

  const properties = Object.keys(ports).map((name) => `-Dlistener.${name}=${addressesOf(name)[0]}`)
  const log = `-Dlog4j2.configurationFile=${join(HERE, '../log4j2.properties')}`
  const pairs = names.map((name) => `${name}=${scenes[name]?.[0]}`)
  const java = spawn('java', [...JVM_OPTIONS, log, ...properties, '-cp', CLASS_PATH, 'Scenes', ...pairs], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const closed = once(java, 'close')
  const lines = createInterface({ input: java.stdout })[Symbol.asyncIterator]()

  /** Each cue of Stage.java waits for an empty line. Returns true at the cue `stop`, and false when the JVM has ended. @returns {Promise<boolean>} */
  async function followCues() {
    for (let line = await lines.next(); !line.done; line = await lines.next()) {
      const [prefix, cue, argument = '', signal] = line.value.split(' ')
      if (prefix !== 'cue') {
        console.log(`  ${line.value}`)
        continue
      }
      if (cue === 'stop') return true
      if (cue === 'record') await record(argument)
      if (cue === 'lose-produce-response') proxies.loseNextResponse(PRODUCE)
      if (cue === 'signal') await kafka.signal(Number(argument) - 1, /** @type {NodeJS.Signals} */ (signal))
      if (cue === 'restart') await restart(Number(argument) - 1)
      if (cue === 'advertise') await advertiseToClients(argument)
      java.stdin.write('\n')
    }
    return false
  }

  /** @param {number} index @param {Record<string, string>} [changes] of its settings */
  const restart = (index, changes) =>
    kafka.restart(index, { settings: changes, probePort: ports['SETUP']?.[index - firstBroker] })

  /** Restarts the only broker, whose listener CLIENT then advertises the address of this name. @param {string} name */
  async function advertiseToClients(name) {
    const others = ['CONTROLLER', 'SETUP', 'SASL'].map((other) => `${other}://${addressesOf(other)[0]}`)
    const listeners = [`PLAINTEXT://${kafka.addresses[0]}`, `CLIENT://${addressesOf(name)[0]}`, ...others]
    await kafka.signal(0, 'SIGTERM')
    await restart(0, { 'advertised.listeners': listeners.join() })
  }

  /** @param {string} name */
  async function record(name) {
    const file = new URL(`../../../public/captures/stories/${name}.pcap.gz`, import.meta.url)
    const captured = (scenes[name] ?? []).flatMap((listener) => ports[listener] ?? [])
    const bytes = await captureToFile(file, captured, async () => {
      java.stdin.write('\n')
      if (!(await followCues())) throw new Error(`The scene ${name} failed.`)
    })
    console.log(`${name}: ${bytes} bytes`)
  }

  try {
    await followCues()
    if ((await closed)[0] !== 0) throw new Error('The clients failed.')
  } finally {
    java.kill('SIGKILL')
    await kafka.stop()
    await proxies.close()
  }
}

const prefixes = process.argv.length > 2 ? process.argv.slice(2) : ['']
const all = CLUSTERS.flatMap(({ scenes }) => Object.keys(scenes))
const unknown = prefixes.find((prefix) => !all.some((name) => name.startsWith(prefix)))
if (unknown !== undefined) throw new Error(`There is no recording "${unknown}". There are: ${all.join(', ')}.`)
const sources = listFolder(HERE).filter((name) => name.endsWith('.java'))
execFileSync('javac', ['-proc:none', '-cp', CLASS_PATH, '-d', CLASSES, ...sources], {
  cwd: HERE,
  stdio: 'inherit',
})
for (const cluster of CLUSTERS) {
  const names = Object.keys(cluster.scenes).filter((name) => prefixes.some((prefix) => name.startsWith(prefix)))
  if (names.length > 0) await play(cluster, names)
}
