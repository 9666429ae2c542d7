/**
 * Indexes a capture of 500 MB with 1.7 million frames in this process, and summarises it with the CLI. Where tshark is installed, also compares it with
 * `wirescope frames`: both as whole commands, on the same capture of 100 MB.
 */
import { mkdtempSync, openSync, readSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { FrameList, readConversation } from '../build.mjs'
import { meanUsage, compareWithTshark } from '../commands.mjs'
import { cpuTime, meetOtherBuild } from '../measure.mjs'
import { writeCapture } from '../write-capture.mjs'

const MEGABYTES = 500
const COMPARED_MEGABYTES = 100
const CHUNK = 1 << 20

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const whole = join(folder, 'whole.pcap')
    writeCapture(whole, MEGABYTES * 1e6)
    const found = await index(whole)
    const compared = join(folder, 'compared.pcap')
    writeCapture(compared, COMPARED_MEGABYTES * 1e6)
    const what = `index a capture of ${MEGABYTES} MB`
    return [
      { what: `${what}: all frames`, value: found.seconds, clock: found.clock, unit: 's', maxRatio: 1 },
      { what: `${what}: first frame`, value: found.first, unit: 'ms', goal: 100 },
      { what: `${what}: memory per frame`, value: found.columns / found.frames, unit: 'bytes', maxRatio: 1 },
      { what: `${what}: other memory`, value: found.others, unit: 'MB', goal: 100 },
      ...summarise(whole),
      ...compareWithTshark(compared, {
        input: `${COMPARED_MEGABYTES} MB`,
        maxRatio: 1,
        tsharkOptions: ['-d', 'tcp.port==9092,kafka'],
      }),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Measures `wirescope summary` as a whole process. */
function summarise(file) {
  const { seconds, megabytes } = meanUsage(['summary', file])
  const what = `wirescope summary, ${MEGABYTES} MB`
  return [
    { what, value: seconds, unit: 's', maxRatio: 1 },
    { what: `${what}: peak memory`, value: megabytes, unit: 'MB', maxRatio: 1 },
  ]
}

async function index(name) {
  const input = openSync(name, 'r')
  const buffer = new Uint8Array(CHUNK)
  const list = new FrameList()
  let first
  async function* chunks() {
    for (let read = readSync(input, buffer); read > 0; read = readSync(input, buffer)) {
      yield buffer.subarray(0, read)
      if (list.length > 0) first ??= performance.now() - started
    }
  }
  meetOtherBuild()
  const before = process.cpuUsage()
  const started = performance.now()
  await readConversation({ name, chunks: chunks() }, list)
  const [seconds, clock] = [cpuTime(before) / 1000, (performance.now() - started) / 1000]
  const memory = process.memoryUsage()
  return { frames: list.length, seconds, clock, first, columns: memory.arrayBuffers, others: memory.heapUsed / 1e6 }
}
