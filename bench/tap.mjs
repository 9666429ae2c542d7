/**
 * `npm run bench:tap`: what the tap costs. The measure is CPU time, because other programs share the machine.
 * With `-- --frames N`, N frames pass through one tap, and its memory is printed along the way.
 */
// @ts-check
import { fork, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { build } from 'tsdown'
import { encodeFrame, getApi } from '../lib/index.js'
import { startKafka } from '../scripts/kafka/brokers.mjs'
import { kafkaProblem, LIBRARIES } from '../scripts/kafka/installed.mjs'

/** @typedef {{ seconds: number, memory: number }} Usage */

const { values } = parseArgs({ options: { frames: { type: 'string' } } })
await build({
  ...{ config: false, entry: { tap: 'cli/tap/forward/tap.ts' }, outDir: '.cache/bench', platform: 'node', dts: false },
  ...{ fixedExtension: false, logLevel: 'warn', deps: { alwaysBundle: [/^pako$/], onlyBundle: ['pako'] } },
})
if (values.frames === undefined) await compare()
else await soak(Number(values.frames))

/** @param {string} brokers @param {boolean} [isTransparent] */
async function startTap(brokers, isTransparent = false) {
  const child = fork(fileURLToPath(new URL('tap-child.mjs', import.meta.url)), [
    brokers,
    isTransparent ? 'transparent' : '',
  ])
  const [address] = await once(child, 'message')
  return {
    address: String(address),
    /** @returns {Promise<Usage>} */
    usage: async () => {
      child.send('usage')
      return (await once(child, 'message'))[0]
    },
    stop: () => child.kill(),
  }
}

/** A broker that sends this response to each request, with the id of the request. @param {Uint8Array} response */
async function startBroker(response) {
  const server = createServer({ noDelay: true }, (socket) => {
    eachFrame(socket, (frame) => {
      const head = Buffer.from(response.subarray(0, 8))
      head.writeInt32BE(frame.readInt32BE(8), 4)
      socket.cork()
      socket.write(head)
      socket.write(response.subarray(8))
      socket.uncork()
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
  return { address: `127.0.0.1:${port}`, stop: () => server.close() }
}

/**
 * Calls `onFrame` with the first 12 bytes of each frame, and skips the rest.
 * @param {import('node:net').Socket} socket @param {(start: Buffer) => void} onFrame
 */
function eachFrame(socket, onFrame) {
  let rest = Buffer.alloc(0)
  let left = 0
  socket
    .on('error', () => undefined)
    .on('data', (data) => {
      let at = Math.min(left, data.length)
      left -= at
      if (at === data.length) return
      const bytes = rest.length > 0 ? Buffer.concat([rest, data]) : data
      while (bytes.length - at >= 12) {
        const end = at + 4 + bytes.readInt32BE(at)
        onFrame(bytes.subarray(at, at + 12))
        left = Math.max(0, end - bytes.length)
        at = Math.min(end, bytes.length)
      }
      rest = bytes.subarray(at)
    })
}

/**
 * Sends requests, with `waiting` of them on the way at a time, until `count` have a response. Returns the milliseconds of each.
 * @param {string} address @param {Uint8Array} request @param {number} count @param {number} waiting @param {(responses: number) => void} [onResponse]
 */
async function exchange(address, request, count, waiting, onResponse = () => undefined) {
  const socket = connect({ host: '127.0.0.1', port: Number(address.split(':')[1]), noDelay: true })
  await once(socket, 'connect')
  /** @type {number[]} */
  const times = []
  const started = new Float64Array(waiting)
  let sent = 0
  const send = () => {
    const head = Buffer.from(request.subarray(0, 12))
    head.writeInt32BE(sent, 8)
    started[sent % waiting] = performance.now()
    sent++
    socket.cork()
    socket.write(head)
    socket.write(request.subarray(12))
    socket.uncork()
  }
  await new Promise((resolve) => {
    let responses = 0
    eachFrame(socket, () => {
      if (waiting === 1) times.push(performance.now() - (started[responses % waiting] ?? 0))
      responses++
      onResponse(responses)
      if (sent < count) send()
      if (responses === count) resolve(undefined)
    })
    for (let i = 0; i < Math.min(waiting, count); i++) send()
  })
  socket.destroy()
  return times.sort((a, b) => a - b)
}

/** @param {string} name @param {'request' | 'response'} side @param {object} body */
function frameOf(name, side, body) {
  const { apiKey, versions } = /** @type {import('../lib/index.js').ApiInfo} */ (getApi(name))
  const header = { correlationId: 0, ...(side === 'request' && { clientId: 'bench' }) }
  return encodeFrame({ side, apiKey, version: versions.hi, header, body: /** @type {any} */ (body) })
}

/** @param {number} size of the records */
function fetchOf(size) {
  const partitions = [{ partitionIndex: 0, errorCode: 0, highWatermark: 0n, records: new Uint8Array(size) }]
  return {
    request: frameOf('Fetch', 'request', {}),
    response: frameOf('Fetch', 'response', { responses: [{ partitions }] }),
  }
}

/** @param {number} size of the records */
function produceOf(size) {
  const topicData = [{ partitionData: [{ index: 0, records: new Uint8Array(size) }] }]
  const request = frameOf('Produce', 'request', { acks: -1, timeoutMs: 0, topicData })
  return { request, response: frameOf('Produce', 'response', { responses: [{ partitionResponses: [] }] }) }
}

async function compare() {
  console.log('Bytes that the tap forwards in a second of CPU time (aim 200 MB)')
  for (const [name, { request, response }, total] of /** @type {const} */ ([
    ['Fetch, 50 MB', fetchOf(50e6), 3e8],
    ['Fetch, 1 MB', fetchOf(1e6), 3e8],
    ['Fetch, 16 kB', fetchOf(16e3), 3e8],
    ['Produce, 1 MB', produceOf(1e6), 3e8],
    ['Produce, 16 kB', produceOf(16e3), 3e8],
  ]))
    for (const isTransparent of [false, true]) {
      const broker = await startBroker(response)
      const tap = await startTap(broker.address, isTransparent)
      const size = request.length + response.length
      await exchange(tap.address, request, Math.ceil(total / 10 / size), 4)
      const before = await tap.usage()
      const count = Math.ceil(total / size)
      await exchange(tap.address, request, count, 4)
      const { seconds } = await tap.usage()
      const rate = (count * size) / (seconds - before.seconds) / 1e6
      console.log(`  ${name.padEnd(16)}${rate.toFixed(0).padStart(6)} MB${isTransparent ? ', transparent' : ''}`)
      tap.stop()
      broker.stop()
    }

  const { request, response } = produceOf(100)
  const broker = await startBroker(response)
  const tap = await startTap(broker.address)
  console.log('Milliseconds from a small request to its response')
  for (const [name, address] of /** @type {const} */ ([
    ['warm-up', tap.address],
    ['without the tap', broker.address],
    ['with the tap', tap.address],
  ])) {
    const times = await exchange(address, request, 20_000, 1)
    const at = (/** @type {number} */ part) => (times[Math.floor(times.length * part)] ?? 0).toFixed(3)
    if (name !== 'warm-up') console.log(`  ${name.padEnd(16)} p50 ${at(0.5)}, p99 ${at(0.99)}`)
  }
  tap.stop()
  broker.stop()
  const problem = kafkaProblem()
  if (problem === undefined) await compareKafka()
  else console.log(problem)
}

/** Runs Kafka's own performance tools, alternately with and without the tap. */
async function compareKafka() {
  const kafka = await startKafka()
  const broker = kafka.addresses[0] ?? ''
  const tap = await startTap(broker)
  try {
    /** @param {string} name @param {string[]} options */
    const run = (name, options) => {
      const { stdout, stderr } = spawnSync(
        'java',
        ['-cp', join(LIBRARIES, '*'), `org.apache.kafka.tools.${name}`, '--topic', 'bench', ...options],
        { encoding: 'utf8' },
      )
      const rate =
        /\(([\d.]+) MB\/sec\)[^\n]*\n?$/.exec(stdout.trim())?.[1] ?? stdout.trim().split('\n').at(-1)?.split(', ')[3]
      if (!(Number(rate) > 0)) throw new Error(`${name} failed:\n${stdout}${stderr}`)
      return Number(rate)
    }
    const count = '500000'
    const tools = {
      Producer: (/** @type {string} */ address) =>
        run('ProducerPerformance', [
          ...['--num-records', count, '--record-size', '1000', '--throughput', '-1'],
          ...['--producer-props', `bootstrap.servers=${address}`],
        ]),
      Consumer: (/** @type {string} */ address) =>
        run('ConsumerPerformance', ['--bootstrap-server', address, '--num-records', count]),
    }
    console.log("Kafka's performance tools, with one broker on this machine")
    for (const [name, tool] of Object.entries(tools)) {
      const best = { with: 0, without: 0 }
      for (let round = 0; round < 3; round++) {
        best.without = Math.max(best.without, tool(broker))
        best.with = Math.max(best.with, tool(tap.address))
      }
      const ratio = ((100 * best.with) / best.without).toFixed(0)
      console.log(
        `  ${name.padEnd(16)} ${best.without.toFixed(0)} MB/s, with the tap ${best.with.toFixed(0)} MB/s: ${ratio}%`,
      )
    }
  } finally {
    tap.stop()
    await kafka.stop()
  }
}

/** @param {number} frames requests and responses */
async function soak(frames) {
  const { request, response } = produceOf(100)
  const broker = await startBroker(response)
  const tap = await startTap(broker.address)
  const count = Math.ceil(frames / 2)
  const step = Math.ceil(count / 10)
  const started = performance.now()
  const print = async (/** @type {number} */ responses) => {
    const { memory, seconds } = await tap.usage()
    const passed = ((performance.now() - started) / 1000).toFixed(0)
    console.log(
      `${2 * responses} frames after ${passed} s: ${(memory / 1e6).toFixed(0)} MB, ${seconds.toFixed(0)} s of CPU time`,
    )
  }
  await exchange(tap.address, request, count, 100, (responses) => void (responses % step === 0 && print(responses)))
  tap.stop()
  broker.stop()
}
