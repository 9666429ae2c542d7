/**
 * Hostile compressed batches, each opened in a process of its own: decompression bombs with the limit of 64 MiB, and
 * ordinary batches with one inverted bit.
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { encodeRecords } from '../build.mjs'
import { LAUNCHER } from '../commands.mjs'
import { bombs } from '../hostile-streams.mjs'
import { sampleRecords } from '../input.mjs'
import { meetOtherBuild } from '../measure.mjs'
import { batchOf } from '../wirescope.mjs'

const CHILD = fileURLToPath(new URL('../hostile-child.mjs', import.meta.url))
const CODECS = ['gzip', 'snappy', 'lz4', 'zstd']

function run(mode, bytes) {
  meetOtherBuild()
  const { status, stdout, stderr } = spawnSync(process.execPath, [...LAUNCHER, CHILD, mode], {
    input: bytes,
    encoding: 'utf8',
  })
  if (status !== 0) throw new Error(stderr.trim() || `the process ended with ${status}`)
  return JSON.parse(stdout)
}

export async function rows() {
  const found = []
  const add = (what, { cpu, wall, peak }) => {
    found.push({ what, value: cpu, clock: wall, unit: 'ms', goal: 1000 })
    return peak
  }
  const peaks = bombs().map(({ name, bytes }) => add(`open a bomb: ${name}`, run('open', bytes)))
  const records = sampleRecords().map((record, i) => ({
    ...record,
    value: Buffer.from(`{"order":${i},"customer":"customer ${i % 97}","status":"shipped","note":"left at the door"}`),
  }))
  for (const [codec, name] of CODECS.entries()) {
    const bytes = await encodeRecords([{ ...batchOf(records), attributes: codec + 1 }])
    peaks.push(add(`open 10,000 records with a wrong bit: ${name}`, run('corrupt', bytes)))
  }
  // The peak is that of the whole process, including Node itself.
  return [
    ...found,
    { what: 'the largest of these processes', value: Math.max(...peaks) / 1024, unit: 'MiB', goal: 256 },
  ]
}
