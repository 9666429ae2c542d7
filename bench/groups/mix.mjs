/** Searches, lists and summarises 52 MB of compressed traffic with the CLI, and searches it with tshark. Needs `zstd`. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CLI } from '../build.mjs'
import { meanUsage, compareWithTshark, isInstalled } from '../commands.mjs'
import { PACKETS } from '../packets.mjs'
import { RARE_TEXT, writeMix } from '../write-mix.mjs'

const SIZE = 52e6
const INPUT = 'the production mix'
const FILTER = ['--filter', `value:${RARE_TEXT}`]
const TSHARK_FILTER = `kafka.message_value contains "${RARE_TEXT}"`
const TSHARK_OPTIONS = ['-d', 'tcp.port==9092,kafka']

export async function rows() {
  if (!isInstalled('zstd')) return []
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const file = join(folder, 'mix.pcapng')
    return [
      ...(await measureSearch(join(folder, 'segments.pcapng'), PACKETS.ethernet)),
      ...(await measureSearch(file, PACKETS.loopback)),
      ...['records', 'summary', 'frames'].map((command) => ({
        what: `wirescope ${command}, ${INPUT}`,
        value: meanUsage([command, file]).seconds,
        unit: 's',
        maxRatio: 1,
      })),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** @param {string} file @param {{ name: string, payload: number }} packets */
async function measureSearch(file, { name, payload }) {
  const expected = await writeMix(file, SIZE, payload)
  return compareWithTshark(file, {
    input: `value: search in ${INPUT}, ${name}`,
    options: FILTER,
    tsharkFilter: TSHARK_FILTER,
    tsharkOptions: TSHARK_OPTIONS,
    check: (tshark) => checkMatches(file, tshark, expected),
    goal: 1,
  })
}

/** Both programs must find exactly the exchanges that hold the text. @param {string} file @param {string[]} tshark @param {number[]} expected */
function checkMatches(file, [tshark, ...args], expected) {
  const linesOf = (program, all) =>
    execFileSync(program, all, { encoding: 'utf8', maxBuffer: Infinity, stdio: 'pipe' }).trim().split('\n')
  const found = {
    wirescope: linesOf(process.execPath, [CLI, 'frames', file, ...FILTER, '--format', 'jsonl'])
      .map((line) => JSON.parse(line))
      .filter(({ dir }) => dir === 'request')
      .map(({ correlationId }) => correlationId),
    tshark: linesOf(tshark, [...args, '-T', 'fields', '-e', 'kafka.correlation_id']),
  }
  for (const [name, ids] of Object.entries(found))
    if (ids.join() !== expected.join()) throw new Error(`${name} finds ${ids.join()} in place of ${expected.join()}`)
}
