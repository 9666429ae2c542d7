/**
 * Indexes a capture of 500 MB with 1.7 million frames in this process, and summarises it with the CLI. Where tshark is installed, also compares it with
 * `wirescope frames`: both as whole commands, on the same capture of 100 MB.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, openSync, readSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { FrameList, readConversation } from '../../lib/index.js'
import { cpuTime } from '../measure.mjs'
import { writeCapture } from '../write-capture.mjs'

const MEGABYTES = 500
const COMPARED_MEGABYTES = 100
const ROUNDS = 3
const CLI = fileURLToPath(new URL('../../lib/cli/wirescope.js', import.meta.url))
const CHUNK = 1 << 20

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const whole = join(folder, 'whole.pcap')
    writeCapture(whole, MEGABYTES * 1e6)
    const found = await index(whole)
    const what = `index a capture of ${MEGABYTES} MB`
    return [
      { what: `${what}: all frames`, value: found.seconds, clock: found.clock, unit: 's', goal: 1.5 },
      { what: `${what}: first frame`, value: found.first, unit: 'ms', goal: 100 },
      { what: `${what}: memory per frame`, value: found.columns / found.frames, unit: 'bytes', goal: 40 },
      { what: `${what}: other memory`, value: found.others, unit: 'MB', goal: 100 },
      ...summarise(whole),
      ...compareWithTshark(join(folder, 'compared.pcap')),
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The whole command, with the best of each figure. */
function summarise(file) {
  const report = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`
  const rounds = Array.from({ length: ROUNDS }, () => {
    const { status, stderr } = spawnSync(process.execPath, ['--import', report, CLI, 'summary', file], {
      encoding: 'utf8',
    })
    if (status !== 0) throw new Error(stderr)
    return JSON.parse(stderr.trim().split('\n').at(-1))
  })
  const what = `wirescope summary, ${MEGABYTES} MB`
  return [
    { what, value: Math.min(...rounds.map((one) => one.userCPUTime + one.systemCPUTime)) / 1e6, unit: 's', goal: 8 },
    {
      what: `${what}: peak memory`,
      value: (Math.min(...rounds.map((one) => one.maxRSS)) * 1024) / 1e6,
      unit: 'MB',
      goal: 300,
    },
  ]
}

/** Runs the two commands alternately, and takes the best times of each. */
function compareWithTshark(file) {
  if (spawnSync('tshark', ['--version']).status !== 0) {
    console.error('tshark is not installed, so it is not compared.')
    return []
  }
  writeCapture(file, COMPARED_MEGABYTES * 1e6)
  const commands = [
    [process.execPath, CLI, 'frames', file],
    ['tshark', '-n', '-r', file, '-Y', 'kafka', '-d', 'tcp.port==9092,kafka'],
  ]
  const rounds = Array.from({ length: ROUNDS }, () => commands.map(timeCommand))
  const [ours, theirs] = commands.map((_, i) => ({
    value: Math.min(...rounds.map((round) => round[i].cpu)),
    clock: Math.min(...rounds.map((round) => round[i].wall)),
  }))
  const what = `wirescope frames, ${COMPARED_MEGABYTES} MB`
  return [
    { what, ...ours, unit: 's' },
    { what: `tshark, ${COMPARED_MEGABYTES} MB`, ...theirs, unit: 's' },
    {
      what,
      against: 'tshark',
      value: theirs.value / ours.value,
      clock: theirs.clock / ours.clock,
      unit: 'times as fast',
      goal: 5,
      isLeast: true,
    },
  ]
}

/** CPU time and wall time of a command, in seconds. Node does not report the CPU time of a child process, so bash does. */
function timeCommand(command) {
  const script = `LC_NUMERIC=C; TIMEFORMAT='%U %S %R'; time "$@" > /dev/null`
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], { encoding: 'utf8' })
  if (status !== 0) throw new Error(`${command.join(' ')}: ${stderr}`)
  const [user, system, wall] = stderr.trim().split(/\s/).slice(-3).map(Number)
  return { cpu: user + system, wall }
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
  const before = process.cpuUsage()
  const started = performance.now()
  await readConversation({ name, chunks: chunks() }, list)
  const [seconds, clock] = [cpuTime(before) / 1000, (performance.now() - started) / 1000]
  const memory = process.memoryUsage()
  return { frames: list.length, seconds, clock, first, columns: memory.arrayBuffers, others: memory.heapUsed / 1e6 }
}
