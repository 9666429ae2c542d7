/**
 * `npm run kafka:record` records fixtures for the codec's tests: what real clients and the real broker send to each
 * other, and what the Java client writes into its log at the same time. codec/testdata/README.md describes both files.
 */
// @ts-check
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { startKafka } from './brokers.mjs'
import { createProxies } from './proxy.mjs'
import { java, SESSIONS } from './sessions.mjs'

/** @typedef {{ capture: string, stream: number, n: number, side: 'request' | 'response', apiKey: number, version: number, hex: string }} Frame */

const proxies = createProxies()
/** The requests by connection and correlation id. @type {Map<string, { apiKey: number, version: number }>} */
const requests = new Map()
/** @type {Frame[]} */
const frames = []
/** @type {object[]} */
const log = []
/** @type {object[]} */
const segments = []

const one = await startKafka({ advertise: (port, isController) => (isController ? port : proxies.open(port)) })
try {
  for (const [name, session] of Object.entries(SESSIONS)) await record(name, session, one)
  for (const topic of ['__cluster_metadata', '__consumer_offsets', '__transaction_state', '__share_group_state']) {
    const file = join(one.storage[0] ?? '', `${topic}-0`, '00000000000000000000.log')
    segments.push({ topic, hex: readFileSync(file, 'hex') })
  }
} finally {
  await one.stop()
}
// What brokers send to each other and to the controller, from their start on.
proxies.frames.splice(0)
const three = await startKafka({ brokers: 3, advertise: (port) => proxies.open(port) })
await record('brokers', java('replicas'), three).finally(three.stop)
await proxies.close()

write('frames/capture-kafka', frames)
write('files/capture-segments', segments)
write('logs/java-log', log)

/** @param {string} name @param {import('./sessions.mjs').Session} session @param {import('./brokers.mjs').Kafka} kafka */
async function record(name, session, kafka) {
  const output = await session(kafka.addresses[0] ?? '')
  const recorded = drainFrames(name)
  console.log(`${name}: ${recorded.length} frames`)
  frames.push(...recorded)
  if (name.startsWith('java-')) log.push(...linesWithBytes(String(output), recorded))
}

/** The frames since the last call, each response with the API and version of its request. @param {string} capture @returns {Frame[]} */
function drainFrames(capture) {
  return proxies.frames.splice(0).map(({ connection, side, bytes }, n) => {
    const exchange = `${connection} ${bytes.readInt32BE(side === 'request' ? 8 : 4)}`
    if (side === 'request') requests.set(exchange, { apiKey: bytes.readInt16BE(4), version: bytes.readInt16BE(6) })
    const request = requests.get(exchange)
    if (request === undefined) throw new Error(`${capture}: a response without a request: ${bytes.toString('hex')}`)
    return { capture, stream: connection, n, side, ...request, hex: bytes.toString('hex') }
  })
}

/**
 * The lines about requests and responses, each with the frame that it describes. Only the first ApiVersions is kept,
 * because each connection begins with the same one.
 * @param {string} output @param {Frame[]} recorded
 */
function linesWithBytes(output, recorded) {
  const frameOf = new Map()
  /** @type {Map<string, string>} */
  const clients = new Map()
  for (const frame of recorded) {
    const bytes = Buffer.from(frame.hex, 'hex')
    const correlationId = bytes.readInt32BE(frame.side === 'request' ? 8 : 4)
    const exchange = `${frame.stream} ${correlationId}`
    if (frame.side === 'request') clients.set(exchange, bytes.toString('utf8', 14, 14 + bytes.readInt16BE(12)))
    frameOf.set(`${frame.side} ${clients.get(exchange)} ${correlationId}`, frame)
  }
  return output.split('\n').flatMap((line) => {
    const match =
      /(Sending|Received) (\w+) re.*? with header RequestHeader\(.*?, clientId=(.*?), correlationId=(\d+)/.exec(line)
    if (match === null) return []
    const [, verb, api, clientId, correlationId] = match
    if (api === 'API_VERSIONS' && correlationId !== '0') return []
    const frame = frameOf.get(`${verb === 'Sending' ? 'request' : 'response'} ${clientId} ${correlationId}`)
    if (frame === undefined) throw new Error(`No bytes for the line ${line}`)
    const { side, apiKey, version, hex } = frame
    return [{ line, side, apiKey, version, hex }]
  })
}

/** @param {string} name @param {object[]} entries */
function write(name, entries) {
  const compressed = gzipSync(entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''), { level: 9 })
  writeFileSync(join(import.meta.dirname, `../../codec/testdata/${name}.jsonl.gz`), compressed)
  console.log(`${name}: ${entries.length} lines, ${compressed.length} bytes`)
}
