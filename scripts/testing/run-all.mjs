/**
 * `npm test`: builds once, then runs the other stages side by side. Prints each stage's times and ends with
 * `N passed, N failed`. With `--all` nothing is sampled or skipped, and a missing program is a failure.
 */
// @ts-check
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { ensureBrowser } from '../../e2e/support/find-browser.mjs'
import { kafkaTestsProblem } from '../kafka/installed.mjs'
import { countPlaywright, countVitest, failuresInVitest, sum, withOutcome } from './count-results.mjs'

/** @typedef {import('./count-results.mjs').Count} Count */

/**
 * @typedef {object} Stage
 * @property {string} name also names its log and its JSON report
 * @property {string} script the npm script and its arguments
 * @property {(report: any) => Count} [count] without it, the stage counts as one failure when it fails
 * @property {true} [isSlow] runs only with `--all`
 */

/** @typedef {Count & { name: string, ms: number, cpuMs: number, failures?: string[] }} Result */

const REPORTS = '.cache/reports'
/** Failed tests that are repeated at the end. */
const MAX_FAILURES = 20
/** Stages that run at once. Most of them use more than one core. */
const CONCURRENCY = Math.max(2, Math.floor(availableParallelism() / 2))

/** Programs that some unit tests compare with. Those tests skip themselves where the program is missing. */
const OPTIONAL_PROGRAMS = ['bash', 'python3', 'lz4', 'zstd', 'tshark']

const args = process.argv.slice(2)
const isAll = args.includes('--all')

/** @param {string} name @returns {Stage} */
const vitest = (name) => ({
  name,
  script: `test:${name} -- --reporter=default --reporter=json --outputFile.json=${REPORTS}/${name}.json`,
  count: countVitest,
})

/** @type {Stage} */
const BUILD = { name: 'build', script: 'prepare' }

/**
 * They depend only on the build. Stages that wait or use one core run beside the longest; the last can fill all cores.
 * @type {readonly Stage[]}
 */
const STAGES = [
  { name: 'e2e', script: isAll ? 'test:e2e' : 'test:e2e -- --grep @main', count: countPlaywright },
  { name: 'types', script: 'typecheck' },
  { name: 'lint', script: 'lint' },
  { name: 'format', script: 'format:check' },
  { ...vitest('kafka'), isSlow: true },
  { ...vitest('browsers'), isSlow: true },
  vitest('built'),
  vitest('unit'),
]

const missing = OPTIONAL_PROGRAMS.filter((program) => spawnSync(program, ['--version']).status !== 0)
const problem = await checkSetup()
if (problem !== undefined) {
  console.error(problem)
  console.log('0 passed, 1 failed')
  process.exit(1)
}

// A change must not fail because a rare random value appeared in this run, and not in the one before it.
process.env.TEST_SEED ??= '1'
if (isAll) process.env.TEST_ALL = '1'
rmSync(REPORTS, { recursive: true, force: true })
mkdirSync(REPORTS, { recursive: true })

const build = await runStage(BUILD)
const results = [build]
const queue = build.failed > 0 ? [] : STAGES.filter(({ isSlow }) => isAll || !isSlow)
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (let stage = queue.shift(); stage; stage = queue.shift()) results.push(await runStage(stage))
  }),
)
printSummary()
process.exitCode = sum(results).failed === 0 ? 0 : 1

/** Why the tests cannot run. Checked first, because the stages take minutes. */
async function checkSetup() {
  const unknown = args.find((arg) => arg !== '--all')
  if (unknown !== undefined)
    return `Unknown argument ${unknown}: the only option is --all. To run some tests, use \`npm run test:unit -- PATH\`.`
  if (isAll && missing.length > 0) return `--all needs more programs: run \`apt-get install ${missing.join(' ')}\`.`
  return (isAll ? kafkaTestsProblem() : undefined) ?? ensureBrowser()
}

/** Output goes to a log, so that stages do not interleave. It is printed on failure. @param {Stage} stage @returns {Promise<Result>} */
async function runStage(stage) {
  const { name, script } = stage
  const logPath = `${REPORTS}/${name}.log`
  console.log(`  ${name} started, output in ${logPath}`)
  const start = performance.now()
  const log = openSync(logPath, 'w')
  const timesPath = `${REPORTS}/${name}.times`
  const command = `npm run --silent ${script}; status=$?; times > ${timesPath}; exit $status`
  const [status] = await once(spawn(command, { shell: true, stdio: ['ignore', log, log] }), 'exit')
  closeSync(log)
  const report = readReport(stage)
  const [ms, cpuMs] = [performance.now() - start, readCpuTime(timesPath)]
  const result = { ...report, ...withOutcome(report, status === 0), name, ms, cpuMs }
  if (result.failed > 0) console.log(`\n── ${name}\n${readFileSync(logPath, 'utf8')}`)
  console.log(formatResult(result))
  return result
}

/** Milliseconds in the output of the shell's `times`: its own and its children's. @param {string} path */
function readCpuTime(path) {
  const times = existsSync(path) ? [...readFileSync(path, 'utf8').matchAll(/(\d+)m *([\d.]+)s/g)] : []
  return times.reduce((total, [, minutes, seconds]) => total + (Number(minutes) * 60 + Number(seconds)) * 1000, 0)
}

/** @param {Stage} stage @returns {Omit<Result, 'name' | 'ms' | 'cpuMs'>} */
function readReport({ name, count }) {
  if (count === undefined) return { passed: 0, failed: 0 }
  try {
    const report = JSON.parse(readFileSync(`${REPORTS}/${name}.json`, 'utf8'))
    // Playwright lists its failures itself at the end.
    return { ...count(report), failures: count === countVitest ? failuresInVitest(report) : [] }
  } catch {
    // A suite without a report did not run.
    return { passed: 0, failed: 1 }
  }
}

/** @param {Result} result */
function formatResult({ name, ms, cpuMs, passed, failed }) {
  const tests = passed > 0 ? `${String(passed + failed).padStart(7)} tests` : ''
  return `${failed > 0 ? '✗' : '✓'} ${name.padEnd(9)}${(ms / 1000).toFixed(0).padStart(4)} s${(cpuMs / 1000).toFixed(0).padStart(6)} s CPU${tests}`
}

function printSummary() {
  const cpuMs = results.reduce((total, result) => total + result.cpuMs, 0)
  const total = { ...sum(results), name: 'total', ms: performance.now(), cpuMs }
  for (const test of results.flatMap(({ failures = [] }) => failures).slice(0, MAX_FAILURES)) console.log(`\n✗ ${test}`)
  console.log(`\nWall time (stages overlap) and CPU time:\n${[...results, total].map(formatResult).join('\n')}\n`)
  if (missing.length > 0) console.log(`Skipped: the tests that need ${missing.join(', ')} (not installed).`)
  if (!isAll)
    console.log(
      'Only with `npm test -- --all`: all browser tests, complete sweeps, real Kafka, Firefox and WebKit,' +
        " React's development checks, installs from a fresh clone and a git URL.",
    )
  console.log(`${total.passed} passed, ${total.failed} failed`)
}
