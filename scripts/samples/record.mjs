/**
 * `npm run samples:record` records conversations of real clients with the real Apache Kafka, packet by packet: the samples of
 * the front page and fixtures for tests. `sessions.mjs` says what the clients do. It needs tcpdump, kcat, the right to capture
 * packets, and ports 9092 to 9094.
 */
// @ts-check
import { writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { startKafka } from '../kafka/brokers.mjs'
import { capture } from '../kafka/capture.mjs'
import { createProxies } from '../kafka/proxy.mjs'
import { start } from '../kafka/sessions.mjs'
import { SESSIONS } from './sessions.mjs'

const wanted = process.argv.slice(2)
for (const [file, session] of Object.entries(SESSIONS))
  if (wanted.length === 0 || wanted.some((part) => file.includes(part))) await record(file, session)

/** @param {string} file @param {import('./sessions.mjs').Session} session */
async function record(file, { brokers, settings, topics, before, run }) {
  const proxies = createProxies()
  let port = 9092
  const kafka = await startKafka({
    brokers,
    // Replicas would add the traffic between brokers to the recording.
    settings: {
      'offsets.topic.replication.factor': 1,
      'transaction.state.log.replication.factor': 1,
      'num.partitions': brokers ?? 1,
      ...settings,
    },
    // The brokers are at free ports; proxies give them ports that are the same each time.
    advertise: (own, isController) => (isController ? own : proxies.open(own, port++)),
  })
  try {
    // A Metadata request creates the topic, and a moment later it has partitions.
    const describe = (/** @type {string} */ topic) => start('kcat', ['-L', '-b', '127.0.0.1:9092', '-t', topic]).done
    for (const topic of [...topics, '__consumer_offsets', '__transaction_state'])
      while (!/ with [1-9]/.test(await describe(topic))) await sleep(100)
    await before?.()
    const packets = await capture('tcp portrange 9092-9094', run)
    const bytes = file.endsWith('.gz') ? gzipSync(packets, { level: 9 }) : packets
    writeFileSync(join(import.meta.dirname, `../../${file}`), bytes)
    console.log(`${file}: ${bytes.length} bytes`)
  } finally {
    await kafka.stop()
    await proxies.close()
  }
}
