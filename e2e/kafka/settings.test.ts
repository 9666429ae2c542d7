/** Gives the real Java client an unusual value for each config, and looks for it in the field that the catalog names. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { decodeFrame, formatValue, getApi, listClientSettings } from '../../codec/index.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'
import { javaArguments } from '../../scripts/kafka/installed.mjs'
import { createProxies } from '../../scripts/kafka/proxy.mjs'

const TIMEOUT_MS = 600_000
const VALUES: Readonly<Record<string, readonly [configured: string, onWire?: RegExp]>> = {
  'client.id': ['odd-client'],
  'transactional.id': ['odd-transaction'],
  acks: ['1'],
  'request.timeout.ms': ['61001'],
  'compression.type': ['gzip', /^(0x0*)?1$/],
  'transaction.timeout.ms': ['61002'],
  'allow.auto.create.topics': ['false'],
  'fetch.max.wait.ms': ['103'],
  'fetch.min.bytes': ['4'],
  'fetch.max.bytes': ['100005'],
  'max.partition.fetch.bytes': ['100006'],
  'isolation.level': ['read_committed', /^1$/],
  'client.rack': ['odd-rack'],
  'auto.offset.reset': ['earliest', /^-2$/],
  'group.id': ['odd-group', /^odd-group(-new)?$/],
  'session.timeout.ms': ['61007'],
  'max.poll.interval.ms': ['61008'],
  'group.instance.id': ['odd-instance'],
  'partition.assignment.strategy': ['org.apache.kafka.clients.consumer.RoundRobinAssignor', /^roundrobin$/],
  'group.remote.assignor': ['range'],
  'sasl.mechanism': ['SCRAM-SHA-512'],
}

it('finds each config of the Java client in its fields', { timeout: TIMEOUT_MS }, async () => {
  const proxies = createProxies()
  const kafka = await startKafka({ advertise: (port, isController) => (isController ? port : proxies.open(port)) })
  try {
    const configs = Object.entries(VALUES).map(([name, [value]]) => `${name}=${value}`)
    await promisify(execFile)('java', [
      ...javaArguments('Settings.java'),
      `bootstrap.servers=${kafka.addresses[0]!}`,
      ...configs,
    ])
  } finally {
    await kafka.stop()
    await proxies.close()
  }
  for (const { config, api, path } of listClientSettings()) {
    const sent = proxies.frames
      .filter(({ side, bytes }) => side === 'request' && bytes.readInt16BE(4) === getApi(api)!.apiKey)
      .map(({ bytes }) => decodeFrame(bytes, { side: 'request' }))
      .filter((layout) => layout.row(path) >= 0)
      .map((layout) => formatValue(layout, layout.row(path)).text.replaceAll('"', ''))
    const [configured, onWire = `^${configured}$`] = VALUES[config]!
    expect.soft(sent, `${api} ${path}`).toContainEqual(expect.stringMatching(onWire))
  }
})
