/**
 * `npm run kafka` runs the real Apache Kafka until Ctrl+C: one broker, or as many as `--brokers` says.
 * `--set NAME=VALUE` changes a setting.
 */
// @ts-check
import { parseArgs } from 'node:util'
import { startKafka } from './brokers.mjs'

const USAGE = 'Usage: npm run kafka -- [--brokers COUNT] [--set NAME=VALUE]...'

const values = readOptions()
const interrupted = new Promise((resolve) => {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, resolve)
})

try {
  const brokers = Number(values.brokers)
  if (!Number.isInteger(brokers) || brokers < 1) throw new Error('--brokers takes the number of brokers, 1 or more.')
  const settings = Object.fromEntries(values.set.map((pair) => pair.split(/=(.*)/)))
  if (values.set.some((pair) => !pair.includes('='))) throw new Error('--set takes NAME=VALUE.')
  console.log('Starting Apache Kafka. Ctrl+C stops it.')
  const kafka = await startKafka({ brokers, settings, cancelled: interrupted })
  for (const folder of kafka.storage) console.log(`Log directory: ${folder}`)
  console.log(`Ready: ${kafka.addresses.join(',')}`)
  try {
    await Promise.race([interrupted, kafka.failure])
  } finally {
    await kafka.stop()
  }
  console.log('Stopped.')
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}

function readOptions() {
  try {
    return parseArgs({
      options: { brokers: { type: 'string', default: '1' }, set: { type: 'string', multiple: true, default: [] } },
    }).values
  } catch {
    console.error(USAGE)
    return process.exit(2)
  }
}
