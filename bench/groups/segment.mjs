/** `wirescope records` on a segment of 100 MB, beside Kafka's DumpLogSegments: whole processes, each printing every record. */
import { spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CLI, encodeRecords } from '../build.mjs'
import { meetOtherBuild } from '../measure.mjs'
import { dumpLogSegments } from '../log-directory.mjs'

const REPORT_MEMORY = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))'
const SEGMENT_BYTES = 100e6
/** About 16 kB, the producer's default batch.size. */
const BATCH_RECORDS = 100
const ROUNDS = 3

/** Returns the number of records. */
async function writeSegment(file) {
  let count = 0
  for (let size = 0; size < SEGMENT_BYTES; count += BATCH_RECORDS) {
    const records = Array.from({ length: BATCH_RECORDS }, (_, i) => {
      const id = count + i
      const order = {
        id,
        email: `buyer${id % 9973}@shop.example`,
        state: 'PAID',
        lines: [{ item: 'kettle', count: id % 7 }],
        total: id / 100,
      }
      return { timestampDelta: BigInt(i), key: Buffer.from(`order-${id}`), value: Buffer.from(JSON.stringify(order)) }
    })
    const batch = await encodeRecords([
      { baseOffset: BigInt(count), baseTimestamp: BigInt(1_772_366_400_000 + count), records },
    ])
    appendFileSync(file, batch)
    size += batch.length
  }
  return count
}

/** Seconds, as bash measures them. The output goes to a file, and must have every record. */
function run(command, output, count) {
  meetOtherBuild()
  const script = 'TIMEFORMAT="%R %U %S"; time "$@" > "$0" && grep -c @shop.example "$0"'
  const { stdout, stderr } = spawnSync('bash', ['-c', script, output, ...command], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
  })
  if (Number(stdout) !== count) throw new Error(`${command.join(' ')} printed ${stdout} of ${count} records: ${stderr}`)
  const [system, user, wall, kibibytes] = stderr.trim().split(/\s+/).map(Number).reverse()
  return { cpu: user + system, wall, memory: (kibibytes * 1024) / 1e6 }
}

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    mkdirSync(join(folder, 'orders-0'))
    const file = join(folder, 'orders-0', '00000000000000000000.log')
    const count = await writeSegment(file)
    const commands = [[process.execPath, '--import', REPORT_MEMORY, CLI, 'records', file]]
    const dump = dumpLogSegments([file])
    if (dump) commands.push(dump)
    const rounds = Array.from({ length: ROUNDS }, () =>
      commands.map((command) => run(command, join(folder, 'out'), count)),
    )
    const best = (side, key) => Math.min(...rounds.map((round) => round[side][key]))
    const ratio = (key) => best(1, key) / best(0, key)
    const what = 'wirescope records, segment of 100 MB'
    return [
      { what, value: best(0, 'cpu'), clock: best(0, 'wall'), unit: 's' },
      { what, value: Math.max(...rounds.map(([own]) => own.memory)), unit: 'MB of memory', goal: 200 },
      ...commands.slice(1).map(() => ({
        what,
        against: 'DumpLogSegments',
        value: ratio('cpu'),
        clock: ratio('wall'),
        unit: 'times as fast',
        goal: 3,
        isLeast: true,
      })),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}
