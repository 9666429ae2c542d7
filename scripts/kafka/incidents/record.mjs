/**
 * `npm run kafka:incidents [NAME...]` records incidents and healthy workloads on real brokers, in codec/testdata/incidents/.
 * A name selects the recordings that begin with it. It needs Linux, Maven, Go, Python, kcat, tcpdump and the right to capture packets.
 * `healthy-bytewax` also needs Python 3.12.
 */
import { captureToFile } from '../capture.mjs'
import { installClients, startClient } from './clients.mjs'
import { startCluster } from './cluster.mjs'
import { BROKER_FAULTS, CLIENT_FAULTS } from './faults.mjs'
import { HEALTHY } from './healthy.mjs'
import { ON_LARGE_CLUSTER } from './large.mjs'
import { ON_ONE_BROKER } from './one-broker.mjs'

/** A scene is a function that prepares the cluster, and calls `record` once. Its clients are killed afterwards. */
const SCENES = { ...HEALTHY, ...CLIENT_FAULTS, ...BROKER_FAULTS, ...ON_ONE_BROKER, ...ON_LARGE_CLUSTER }
const CLUSTERS = {
  single: { size: 1, settings: { 'auto.create.topics.enable': 'true' } },
  three: {},
  quorum: { controllers: 3 },
}

function clusterOf(name) {
  if (name in ON_ONE_BROKER) return CLUSTERS.single
  return name === 'healthy-replication' ? CLUSTERS.quorum : CLUSTERS.three
}

async function play(name, cluster) {
  const clients = []
  const start = (family, role, options) => {
    const client = startClient(family, role, { brokers: cluster.addresses('CLIENT'), ...options })
    clients.push(client)
    return client
  }
  const record = async (run, ports = cluster.ports('CLIENT')) => {
    const file = new URL(`../../../codec/testdata/incidents/${name}.pcap.gz`, import.meta.url)
    console.log(`${name}: ${await captureToFile(file, ports, run)} bytes`)
  }
  try {
    await SCENES[name]({ cluster, start, record })
  } catch (error) {
    console.error(`${name} failed: ${error.message}`)
    process.exitCode = 1
  } finally {
    await Promise.all(clients.map((client) => client.kill()))
    await cluster.reset()
  }
}

const prefixes = process.argv.length > 2 ? process.argv.slice(2) : ['']
const selected = Object.keys(SCENES).filter((name) => prefixes.some((prefix) => name.startsWith(prefix)))
if (selected.length === 0) throw new Error(`No such recording. There are: ${Object.keys(SCENES).join(', ')}.`)
installClients()
for (const options of Object.values(CLUSTERS)) {
  const names = selected.filter((name) => clusterOf(name) === options)
  if (names.length === 0) continue
  const cluster = await startCluster(options)
  try {
    for (const name of names) await play(name, cluster)
  } finally {
    await cluster.stop()
  }
}
