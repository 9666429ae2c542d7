/**
 * `npm test`: builds once, then runs the other stages. Prints their progress, their times and the slowest files,
 * and ends with `N passed, N failed`. CONTRIBUTING.md says what it holds, and what `--slow` and `--all` add.
 */
// @ts-check
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { setInterval } from 'node:timers'
import { ensureBrowser } from '../../e2e/support/find-browser.mjs'
import { kafkaTestsProblem } from '../kafka/installed.mjs'
import * as reports from './reports.mjs'

/** @typedef {import('./reports.mjs').Count} Count */
/** @typedef {import('./reports.mjs').FileTime} FileTime */
/** @typedef {Count & { failures?: string[], files?: FileTime[] }} Report */
/** @typedef {Report & { name: string, ms: number }} Result */

/**
 * @typedef {object} Stage
 * @property {string} name also names its log and its JSON report
 * @property {string} script the npm script and its arguments
 * @property {(report: any) => Report} [read] without it, the stage counts as one failure when it fails
 * @property {(log: string) => string} [progress]
 * @property {boolean} [isLeftOut]
 */

const REPORTS = '.cache/reports'
/** Failed tests that are repeated at the end. */
const MAX_FAILURES = 20
const MAX_SLOW_FILES = 10
const PROGRESS_INTERVAL_MS = 30_000
const CORES_PER_STAGE = 2

/** Programs that some tests use. Those tests skip themselves where the program is missing. */
const OPTIONAL_PROGRAMS = ['bash', 'python3', 'lz4', 'zstd', 'tshark', 'nginx']

/** For `compile-literals.test.ts`. No run requires them. */
const COMPILERS = ['gcc', 'go', 'javac', 'rustc', 'ruby', 'escript', 'elixir']

const args = process.argv.slice(2)
const isAll = args.includes('--all')
const isQuick = !isAll && !args.includes('--slow')
/** Whether a missing program is a failure. `.ci/run` sets the variable. */
const isStrict = isAll || process.env.TEST_STRICT === '1'
const kafkaProblem = isQuick ? undefined : kafkaTestsProblem()

/** A short stage leaves a core idle as it starts and ends. Long stages do not, and would only slow each other. */
const MIN_CONCURRENCY = isQuick ? 2 : 1
/** Stages that run at once. */
const CONCURRENCY = Math.max(MIN_CONCURRENCY, Math.floor(availableParallelism() / CORES_PER_STAGE))

/** @param {string} option @returns {string} */
const ifQuick = (option) => (isQuick ? ` ${option}` : '')

/** @param {string} name @returns {Stage} */
const vitest = (name) => ({
  name,
  script: `test:${name} -- --reporter=default --reporter=json --outputFile.json=${REPORTS}/${name}.json${ifQuick('--tags-filter "law or not slow"')}`,
  read: (report) => ({
    ...reports.countVitest(report),
    failures: reports.failuresInVitest(report),
    files: reports.timesInVitest(report),
  }),
  progress: reports.progressOfVitest,
})

/** @type {Stage} */
const E2E = {
  name: 'e2e',
  script: `test:e2e${ifQuick('-- --grep @main')}`,
  // Playwright lists its failures itself at the end of its log.
  read: (report) => ({ ...reports.countPlaywright(report), files: reports.timesInPlaywright(report) }),
  progress: reports.progressOfPlaywright,
}

const UNIT = vitest('unit')
const BUILT = vitest('built')

/** @type {Stage} */
const BUILD = { name: 'build', script: 'prepare' }

/**
 * They depend only on the build. The longest starts first, and stages that wait or use one core run beside it.
 * @type {readonly Stage[]}
 */
const STAGES = [
  isQuick ? UNIT : E2E,
  { name: 'types', script: 'typecheck' },
  { name: 'lint', script: 'lint', isLeftOut: isQuick },
  { name: 'format', script: 'format:check', isLeftOut: isQuick },
  { ...vitest('kafka'), isLeftOut: isQuick || kafkaProblem !== undefined },
  { ...vitest('browsers'), isLeftOut: !isAll },
  ...(isQuick ? [E2E, BUILT] : [BUILT, UNIT]),
]

/** @param {string} program @returns {boolean} */
const isMissing = (program) => spawnSync(program, ['--version']).error !== undefined
const missing = OPTIONAL_PROGRAMS.filter(isMissing)
const problem = checkSetup()
if (problem !== undefined) {
  console.error(problem)
  console.log('0 passed, 1 failed')
  process.exit(1)
}

const browserProblem = await ensureBrowser()
if (browserProblem !== undefined) console.error(`${browserProblem}\nThe other stages run without a browser.`)

// A change must not fail because a rare random value appeared in this run, and not in the one before it.
process.env.TEST_SEED ??= '1'
if (isAll) process.env.TEST_ALL = '1'
if (isQuick) process.env.TEST_QUICK = '1'
rmSync(REPORTS, { recursive: true, force: true })
mkdirSync(REPORTS, { recursive: true })
console.log(`The output of each stage goes to ${REPORTS}/.`)

/** @type {Set<Stage>} */
const running = new Set()
setInterval(printProgress, PROGRESS_INTERVAL_MS).unref()

const build = await runStage(BUILD)
const results = [build]
const queue = build.failed > 0 ? [] : STAGES.filter(({ isLeftOut }) => !isLeftOut)
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (let stage = queue.shift(); stage; stage = queue.shift()) results.push(await runStage(stage))
  }),
)
printSummary()
process.exitCode = reports.sum(results).failed === 0 ? 0 : 1

/** Why the tests cannot run. Checked first, because the stages take minutes. */
function checkSetup() {
  const unknown = args.find((arg) => arg !== '--all' && arg !== '--slow')
  if (unknown !== undefined)
    return `Unknown argument ${unknown}: the options are --slow and --all. To run some tests, use \`npm run test:unit -- PATH\`.`
  if (!isStrict) return undefined
  if (missing.length > 0) return `This run needs more programs: run \`apt-get install ${missing.join(' ')}\`.`
  return kafkaProblem
}

/** Output goes to a log, so that stages do not interleave. It is printed on failure. @param {Stage} stage @returns {Promise<Result>} */
async function runStage(stage) {
  const { name, script } = stage
  if (stage === E2E && browserProblem !== undefined) return { name, ms: 0, passed: 0, failed: 1 }
  const start = performance.now()
  const log = openSync(logPathOf(stage), 'w')
  running.add(stage)
  // On Windows, only a shell can start npm. The command has no syntax of any shell.
  const [status] = await once(spawn(`npm run --silent ${script}`, { shell: true, stdio: ['ignore', log, log] }), 'exit')
  running.delete(stage)
  closeSync(log)
  const report = readReport(stage)
  const result = { ...report, ...reports.withOutcome(report, status === 0), name, ms: performance.now() - start }
  if (result.failed > 0) console.log(`\n── ${name}\n${readFileSync(logPathOf(stage), 'utf8')}`)
  console.log(formatResult(result))
  return result
}

/** @param {Stage} stage */
function logPathOf({ name }) {
  return `${REPORTS}/${name}.log`
}

/** @param {Stage} stage @returns {Report} */
function readReport({ name, read }) {
  if (read === undefined) return { passed: 0, failed: 0 }
  try {
    return read(JSON.parse(readFileSync(`${REPORTS}/${name}.json`, 'utf8')))
  } catch {
    // A suite without a report did not run.
    return { passed: 0, failed: 1 }
  }
}

function printProgress() {
  const stages = [...running].map(
    (stage) => `${stage.name}: ${stage.progress?.(readFileSync(logPathOf(stage), 'utf8')) ?? 'running'}`,
  )
  console.log(`  after ${formatSeconds(performance.now()).trim()}, ${stages.join('; ')}`)
}

/** @param {number} ms */
function formatSeconds(ms) {
  return `${(ms / 1000).toFixed(0).padStart(4)} s`
}

/** @param {Result} result */
function formatResult({ name, ms, passed, failed }) {
  const tests = passed > 0 ? `${String(passed + failed).padStart(7)} tests` : ''
  return `${failed > 0 ? '✗' : '✓'} ${name.padEnd(9)}${formatSeconds(ms)}${tests}`
}

function printSummary() {
  const total = { ...reports.sum(results), name: 'total', ms: performance.now() }
  for (const test of results.flatMap(({ failures = [] }) => failures).slice(0, MAX_FAILURES)) console.log(`\n✗ ${test}`)
  console.log(`\nWall time (stages can overlap):\n${[...results, total].map(formatResult).join('\n')}\n`)
  const slowest = results
    .flatMap(({ files = [] }) => files)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MAX_SLOW_FILES)
  if (slowest.length > 0)
    console.log(`Slowest files:\n${slowest.map(({ file, ms }) => `${formatSeconds(ms)}  ${file}`).join('\n')}\n`)
  const skipped = [...missing, ...(isQuick ? [] : COMPILERS.filter(isMissing))]
  if (skipped.length > 0) console.log(`Skipped: the tests that need ${skipped.join(', ')} (not installed).`)
  if (kafkaProblem !== undefined) console.log(`Skipped: the tests against Kafka. ${kafkaProblem}`)
  if (isQuick)
    console.log('`npm test -- --slow` adds lint, formatting, the slow tests, earlier releases and real Kafka.')
  if (!isAll) console.log('`npm test -- --all` adds whole sweeps, repeats, long walks, Firefox and WebKit.')
  if (browserProblem !== undefined) console.log(`Not run: the browser tests (${E2E.name}). ${browserProblem}`)
  console.log(`${total.passed} passed, ${total.failed} failed`)
}
