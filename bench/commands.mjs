/** Measures the CLI as a whole process, alone and against tshark. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROUNDS = 3
export const CLI = fileURLToPath(new URL('../lib/cli/wirescope.js', import.meta.url))

/** The resource usage of one run of the CLI. */
export function measureUsage(args, cli = CLI) {
  const report = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`
  const { status, stderr } = spawnSync(process.execPath, ['--import', report, cli, ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  if (status !== 0) throw new Error(stderr)
  return JSON.parse(stderr.trim().split('\n').at(-1))
}

/** The least CPU time and peak memory of several runs. */
export function bestUsage(args, cli = CLI) {
  const rounds = Array.from({ length: ROUNDS }, () => measureUsage(args, cli))
  return {
    seconds: Math.min(...rounds.map((one) => one.userCPUTime + one.systemCPUTime)) / 1e6,
    megabytes: (Math.min(...rounds.map((one) => one.maxRSS)) * 1024) / 1e6,
  }
}

/** The CLI of the built checkout that `--against` names. */
export const OTHER_CLI = process.env.BENCH_AGAINST && join(process.env.BENCH_AGAINST, 'lib/cli/wirescope.js')

/** Runs the two commands alternately, and takes the best times of each. With `frames`, tshark must first dissect that many. */
export function compareWithTshark(file, { input, goal, options = [], tsharkOptions, frames }) {
  if (spawnSync('tshark', ['--version']).status !== 0) {
    console.error('tshark is not installed, so it is not compared.')
    return []
  }
  const commands = [
    [process.execPath, CLI, 'frames', file, ...options],
    ['tshark', '-n', '-r', file, '-Y', 'kafka', ...tsharkOptions],
  ]
  if (frames !== undefined && countDissected(commands[1]) !== frames) throw new Error(`${input}: tshark misses frames`)
  const rounds = Array.from({ length: ROUNDS }, () => commands.map(timeCommand))
  const [ours, theirs] = commands.map((_, i) => ({
    value: Math.min(...rounds.map((round) => round[i].cpu)),
    clock: Math.min(...rounds.map((round) => round[i].wall)),
  }))
  const what = `wirescope frames, ${input}`
  return [
    { what, ...ours, unit: 's' },
    { what: `tshark, ${input}`, ...theirs, unit: 's' },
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

function countDissected([tshark, ...args]) {
  const { stdout } = spawnSync(tshark, args, { encoding: 'utf8', maxBuffer: Infinity })
  // A frame that it gives up on has a remark at the end of its line.
  return stdout.match(/ v\d+ (?:Request|Response) *$/gm)?.length
}

/** CPU time and wall time of a command, in seconds. Node does not report the CPU time of a child process, so bash does. */
function timeCommand(command) {
  const script = `LC_NUMERIC=C; TIMEFORMAT='%U %S %R'; time "$@" > /dev/null`
  // With this variable, Node parses a file of certificates at every start.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], { encoding: 'utf8', env })
  if (status !== 0) throw new Error(`${command.join(' ')}: ${stderr}`)
  const [user, system, wall] = stderr.trim().split(/\s/).slice(-3).map(Number)
  return { cpu: user + system, wall }
}
