/** Opens the record set from standard input in a separate process, and prints time and memory as JSON. */
import { decodeRecords, openCompressed } from './build.mjs'
import { cpuTime } from './measure.mjs'

const [mode] = process.argv.slice(2)
const chunks = []
for await (const chunk of process.stdin) chunks.push(chunk)
const bytes = new Uint8Array(Buffer.concat(chunks))

const times = mode === 'corrupt' ? await openDamaged(bytes) : await open(bytes)
console.log(JSON.stringify({ ...times, peak: process.resourceUsage().maxRSS }))

/** Milliseconds until the rows and problems of the first batch are complete. */
async function open(input) {
  const [before, start] = [process.cpuUsage(), performance.now()]
  const layout = decodeRecords(input)
  const row = Array.from({ length: layout.rowCount }, (_, i) => i).find((i) => layout.shape(i).role === 'opaque')
  // A changed bit can be the one that says that the batch is compressed.
  const found = row === undefined ? layout : await openCompressed(layout, row)
  if (found.problems.length === 0 && found.rowCount === 0) throw new Error('nothing was opened')
  return { cpu: cpuTime(before), wall: performance.now() - start }
}

/** Inverts one bit at a time, at a hundred offsets in the compressed part. Returns the slowest result. */
async function openDamaged(input) {
  const COUNT = 100
  let slowest = { cpu: 0, wall: 0 }
  for (let i = 0; i < COUNT; i++) {
    const damaged = input.slice()
    damaged[61 + Math.floor((i * (input.length - 61)) / COUNT)] ^= 1 << (i & 7)
    const times = await open(damaged)
    if (times.cpu > slowest.cpu) slowest = times
  }
  return slowest
}
