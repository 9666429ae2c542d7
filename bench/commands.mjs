/** Measures the CLI as a whole process, alone and against tshark. */
import { spawnSync } from 'node:child_process'
import { CLI } from './build.mjs'
import { mean, meetOtherBuild } from './measure.mjs'

export const ROUNDS = 3

/** On Linux, a process starts with the peak memory of its parent. So a small process stands between the two. */
export const LAUNCHER = [
  '--eval',
  "process.exit(child_process.spawnSync(process.execPath, process.argv.slice(1), { stdio: 'inherit' }).status ?? 1)",
  '--',
]

/** The resource usage of one run of the CLI. */
export function measureUsage(args, nodeOptions = []) {
  meetOtherBuild()
  const report = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`
  const { status, stderr } = spawnSync(
    process.execPath,
    [...LAUNCHER, ...nodeOptions, '--import', report, CLI, ...args],
    {
      encoding: 'utf8',
      stdio: ['ignore', 'ignore', 'pipe'],
      maxBuffer: 1 << 26,
    },
  )
  if (status !== 0) throw new Error(stderr)
  return JSON.parse(stderr.trim().split('\n').at(-1))
}

/** The mean CPU time and peak memory of several runs. */
export function meanUsage(args) {
  const rounds = Array.from({ length: ROUNDS }, () => measureUsage(args))
  return {
    seconds: mean(rounds.map((one) => one.userCPUTime + one.systemCPUTime)) / 1e6,
    megabytes: (mean(rounds.map((one) => one.maxRSS)) * 1024) / 1e6,
  }
}

/** Prints a note if the program is missing. @param {string} program */
export function isInstalled(program) {
  const isFound = spawnSync(program, ['--version']).status === 0
  if (!isFound) console.error(`${program} is not installed, so what needs it is not measured.`)
  return isFound
}

/**
 * Runs `wirescope frames` and tshark alternately, and takes the mean times of each. `check` first gets tshark's command
 * line, and throws unless it does the same work. `goal` is how many times as fast as tshark it should be.
 */
export function compareWithTshark(
  file,
  { input, goal, maxRatio, options = [], tsharkFilter = 'kafka', tsharkOptions, check },
) {
  if (!isInstalled('tshark')) return []
  const commands = [
    [process.execPath, CLI, 'frames', file, ...options],
    ['tshark', '-n', '-r', file, '-Y', tsharkFilter, ...tsharkOptions],
  ]
  check?.(commands[1])
  const rounds = Array.from({ length: ROUNDS }, () => commands.map(timeCommand))
  const [ours, theirs] = commands.map((_, i) => ({
    value: mean(rounds.map((round) => round[i].cpu)),
    clock: mean(rounds.map((round) => round[i].wall)),
  }))
  const what = `wirescope frames, ${input}`
  return [
    { what, ...ours, unit: 's', maxRatio },
    { what: `tshark, ${input}`, ...theirs, unit: 's', isControl: true },
    {
      what,
      against: 'tshark',
      value: theirs.value / ours.value,
      clock: theirs.clock / ours.clock,
      unit: 'times as fast',
      goal,
      isLeast: true,
    },
  ]
}

/** CPU time and wall time of a command, in seconds. Node does not report the CPU time of a child process, so bash does. */
export function timeCommand(command) {
  meetOtherBuild()
  const script = `LC_NUMERIC=C; TIMEFORMAT='%U %S %R'; time "$@" > /dev/null`
  // With this variable, Node parses a file of certificates at every start.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], { encoding: 'utf8', env })
  if (status !== 0) throw new Error(`${command.join(' ')}: ${stderr}`)
  const [user, system, wall] = stderr.trim().split(/\s/).slice(-3).map(Number)
  return { cpu: user + system, wall }
}
