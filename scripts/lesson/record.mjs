/**
 * `npm run lesson:record` records the conversations of the lessons with the real Apache Kafka, into public/captures/. The
 * story is what `examples/write.mjs` and `examples/read.mjs` send; the chapters are in `sessions.mjs`.
 */
// @ts-check
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startKafka } from '../kafka/brokers.mjs'
import { createProxies } from '../kafka/proxy.mjs'
import { captureOf } from './write-capture.mjs'
import { createTopic, SESSIONS } from './sessions.mjs'

const folder = new URL('../../public/captures/', import.meta.url)
const run = promisify(execFile)

/** @param {string} script @param {string[]} options */
const example = async (script, ...options) => {
  const { stdout } = await run('node', [join(import.meta.dirname, `../../examples/${script}`), ...options])
  console.log(stdout.trimEnd())
}

const proxies = createProxies()
// The recorded frames contain the broker's address, so it gets the port that readers know.
const kafka = await startKafka({ advertise: (port, isController) => (isController ? port : proxies.open(port, 9092)) })
try {
  const [address = ''] = kafka.addresses
  mkdirSync(folder, { recursive: true })
  await createTopic(address, 'letters')
  await record('ping', async () => {
    await example('write.mjs', address, 'letters', 'ping')
    await example('read.mjs', address, 'letters')
  })
  for (const [name, session] of Object.entries(SESSIONS)) await record(name, () => session(address))
} finally {
  await kafka.stop()
  await proxies.close()
}

/** @param {string} name @param {() => Promise<void>} session */
async function record(name, session) {
  proxies.frames.splice(0)
  await session()
  const frames = proxies.frames.splice(0)
  writeFileSync(new URL(`${name}.pcap`, folder), captureOf(frames))
  console.log(`${name}: ${frames.length} frames, ${frames.reduce((sum, { bytes }) => sum + bytes.length, 0)} bytes`)
}
