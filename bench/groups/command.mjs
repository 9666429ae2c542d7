/** `wirescope decode` of a Produce request with many small records: the whole command, from its start to its end. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CLI, encodeFrame, encodeRecords } from '../build.mjs'
import { meetOtherBuild } from '../measure.mjs'

/** Makes the process print its CPU time when it exits. */
const REPORT = 'data:text/javascript,process.on("exit",()=>process.stderr.write(JSON.stringify(process.cpuUsage())))'
const ROUNDS = 7
/** The large request takes ten times as long as the others. */
const LARGE_ROUNDS = 2
const RECORDS = 40_000

async function produceRequest(count) {
  const text = (word) => new TextEncoder().encode(word)
  const record = (_, i) => ({ offsetDelta: i, key: text(`k${i % 100}`), value: text(`value ${i % 1000}`) })
  const records = await encodeRecords([{ records: Array.from({ length: count }, record) }])
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
  const body = { transactionalId: null, acks: 1, timeoutMs: 1000, topicData }
  return encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
}

/** CPU time and wall time of one run of the CLI, in seconds. */
function run(args) {
  meetOtherBuild()
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, ['--import', REPORT, CLI, ...args], {
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(`wirescope ${args.join(' ')}: ${stderr}`)
  const { user, system } = JSON.parse(stderr)
  return { cpu: (user + system) / 1e6, wall: (performance.now() - start) / 1000 }
}

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const tasks = [{ args: ['--version'], rounds: ROUNDS }]
    for (const [count, rounds] of [
      [RECORDS, ROUNDS],
      [10 * RECORDS, LARGE_ROUNDS],
    ]) {
      const file = join(folder, `${count}.bin`)
      writeFileSync(file, await produceRequest(count))
      tasks.push({ args: ['decode', file], rounds })
    }
    const times = tasks.map(() => [])
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, { args, rounds }] of tasks.entries()) if (round < rounds) times[i].push(run(args))
    const [start, one, ten] = times.map((all) => ({
      value: all.map(({ cpu }) => cpu).sort((a, b) => a - b)[Math.floor(all.length / 4)],
      clock: Math.min(...all.map(({ wall }) => wall)),
    }))
    const growth = { value: ten.value / one.value, clock: ten.clock / one.clock }
    return [
      { what: 'wirescope decode, 40,000 small records', ...one, unit: 's', maxRatio: 1 },
      {
        what: 'wirescope decode, 400,000 small records',
        against: 'a tenth of them',
        ...growth,
        unit: 'times as long',
        goal: 11,
      },
      { what: 'wirescope --version: the start alone', ...start, unit: 's', maxRatio: 1 },
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}
