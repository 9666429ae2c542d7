/** Fetch responses of 1, 10 and 100 MB: how soon the first rows are there, and how the work grows. */
import { encodeFrame, encodeRecords } from '../build.mjs'
import { decodeFrame, withRecords } from '../internals.mjs'
import { measure } from '../measure.mjs'

const MEGABYTES = [1, 10, 100]
const CONTEXT = { side: 'response', apiKey: 1, version: 11 }

/** A response of about `size` bytes, in batches of `count` records of 100 bytes. */
async function fetchResponse(size, count) {
  const value = new Uint8Array(90).fill(0x61)
  const batch = await encodeRecords([
    { records: Array.from({ length: count }, (_, i) => ({ offsetDelta: i, key: null, value })) },
  ])
  const records = new Uint8Array(Math.round(size / batch.length) * batch.length)
  for (let at = 0; at < records.length; at += batch.length) records.set(batch, at)
  const partition = { partitionIndex: 0, errorCode: 0, highWatermark: 0n, records }
  const body = {
    throttleTimeMs: 0,
    errorCode: 0,
    sessionId: 0,
    responses: [{ topic: 'orders', partitions: [partition] }],
  }
  return encodeFrame({ ...CONTEXT, body })
}

const TASKS = [
  { name: 'decode all rows', run: (bytes) => withRecords(decodeFrame(bytes, CONTEXT)) },
  { name: 'decode, and check all problems', run: (bytes) => decodeFrame(bytes, CONTEXT).problems },
]

const MEMORY_RUNS = 5

/** The bytes by which heap and buffers grow while the first rows of a frame are decoded. */
function measureMemory(frame) {
  const before = process.memoryUsage()
  const layout = decodeFrame(frame, CONTEXT)
  const after = process.memoryUsage()
  if (layout.rowCount < 100) throw new Error('there are no rows')
  return after.arrayBuffers - before.arrayBuffers + Math.max(0, after.heapUsed - before.heapUsed)
}

export async function rows() {
  const found = []
  for (const count of [100, 10_000]) {
    const batching = `batches of ${count.toLocaleString('en')}`
    const frames = []
    for (const size of MEGABYTES) frames.push(await fetchResponse(size * 1e6, count))
    const [large] = frames.slice(-1)
    const first = (await measure([{ name: 'first', run: () => decodeFrame(large, CONTEXT) }])).get('first')
    // A garbage collection during a run lowers its figure, even below zero, so the largest of several counts.
    const memory = Math.max(...Array.from({ length: MEMORY_RUNS }, () => measureMemory(large)))
    const what = `first rows of 100 MB, ${batching}`
    found.push({ what, value: first.cpu, clock: first.wall, unit: 'ms', goal: 10 })
    found.push({ what, value: memory / 1e6, unit: 'MB of memory', goal: 10 })
    for (const { name, run } of TASKS) found.push(...(await growth(`${name}, ${batching}`, frames, run)))
  }
  return found
}

/** The time for the largest frame, and the largest ratio between the times for two sizes of which one is ten times the other. */
async function growth(what, frames, run) {
  const times = await measure(
    frames.map((bytes, i) => ({ name: String(i), run: () => run(bytes) })),
    8,
  )
  const steps = (key) => frames.slice(1).map((_, i) => times.get(String(i + 1))[key] / times.get(String(i))[key])
  const against = 'a tenth of the bytes, up to 100 MB'
  const { cpu, wall } = times.get(String(frames.length - 1))
  return [
    { what: `${what}: 100 MB`, value: cpu, clock: wall, unit: 'ms', maxRatio: 1 },
    { what, against, value: Math.max(...steps('cpu')), clock: Math.max(...steps('wall')), unit: 'times as long' },
  ]
}
