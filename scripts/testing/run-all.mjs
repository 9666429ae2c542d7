/**
 * `npm test`: builds once, then runs the other stages. Prints their progress, their times and the slowest files,
 * and ends with `N passed, N failed`. CONTRIBUTING.md says what it holds, and what its options do.
 */
// @ts-check
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import { setInterval } from 'node:timers'
import { ensureBrowser } from '../../e2e/support/find-browser.mjs'
import { kafkaTestsProblem } from '../kafka/installed.mjs'
import { hashTree, Passes } from './passes.ts'
import { listPieces, parseRunOptions } from './pieces.ts'
import * as reports from './reports.mjs'

/** @typedef {import('./reports.mjs').Count} Count */
/** @typedef {import('./reports.mjs').FileTime} FileTime */
/** @typedef {Count & { failures?: string[], files?: FileTime[] }} Report */
/** @typedef {Report & { name: string, ms: number }} Result */

/** @typedef {import('./pieces.ts').Piece} Piece */

/**
 * @typedef {object} Stage
 * @property {(piece: Piece) => string} script the npm script and its arguments
 * @property {(report: any) => Report} [read] without it, the stage counts as one failure when it fails
 * @property {(log: string) => string} [progress]
 */

const REPORTS = '.cache/reports'
/** Failed tests that are repeated at the end. */
const MAX_FAILURES = 20
const MAX_SLOW_FILES = 10
const PROGRESS_INTERVAL_MS = 30_000
const CORES_PER_STAGE = 2

/** Programs that some tests use. Those tests skip themselves where the program is missing. */
const OPTIONAL_PROGRAMS = ['bash', 'python3', 'lz4', 'zstd', 'tshark', 'nginx']

/** For `compile-literals.landing.test.ts`. No run requires them. */
const COMPILERS = ['gcc', 'go', 'javac', 'rustc', 'ruby', 'escript', 'elixir']

const options = readOptions()
const isAll = options.level === 'release'
const isQuick = options.level === 'quick'
/** Whether a missing program is a failure. `.ci/run` sets the variable. */
const isStrict = isAll || process.env.TEST_STRICT === '1'
const planned = listPieces(options)
/** @param {string} name */
const hasStage = (name) => planned.some(({ stage }) => stage === name)
const kafkaProblem = hasStage('kafka') ? kafkaTestsProblem() : undefined

/** A short stage leaves a core idle as it starts and ends. Long stages do not, and would only slow each other. */
const MIN_CONCURRENCY = isQuick ? 2 : 1
/** Stages that run at once. */
const CONCURRENCY = Math.max(MIN_CONCURRENCY, Math.floor(availableParallelism() / CORES_PER_STAGE))

/** @param {Piece} piece */
const shardOption = ({ shard }) => (shard === undefined ? '' : ` --shard=${shard}`)

/** @type {Stage} */
const VITEST = {
  script: (piece) =>
    `test:${piece.stage} -- --reporter=default --reporter=json --outputFile.json=${reportPathOf(piece)}${shardOption(piece)}`,
  read: (report) => ({
    ...reports.countVitest(report),
    failures: reports.failuresInVitest(report),
    files: reports.timesInVitest(report),
  }),
  progress: reports.progressOfVitest,
}

/** @type {Stage} */
const PLAYWRIGHT = {
  // Playwright empties its output folder at the start, which would delete the screenshots of the shard before.
  script: (piece) => `test:e2e -- --output=test-results/${piece.name}${shardOption(piece)}`,
  // Playwright lists its failures itself at the end of its log.
  read: (report) => ({ ...reports.countPlaywright(report), files: reports.timesInPlaywright(report) }),
  progress: reports.progressOfPlaywright,
}

/** All others depend only on the build. @type {Readonly<Record<Piece['stage'], Stage>>} */
const STAGES = {
  build: { script: () => 'prepare' },
  types: { script: () => 'typecheck' },
  lint: { script: () => 'lint' },
  format: { script: () => 'format:check' },
  unit: VITEST,
  built: VITEST,
  kafka: VITEST,
  browsers: VITEST,
  e2e: PLAYWRIGHT,
}

/** @type {Piece} */
const BUILD = { stage: 'build', shard: undefined, name: 'build' }

/** @param {string} program @returns {boolean} */
const isMissing = (program) => spawnSync(program, ['--version']).error !== undefined
const missing = OPTIONAL_PROGRAMS.filter(isMissing)
if (isStrict && missing.length > 0)
  refuse(`This run needs more programs: run \`apt-get install ${missing.join(' ')}\`.`)
if (isStrict && kafkaProblem !== undefined) refuse(kafkaProblem)

// A change must not fail because a rare random value appeared in this run, and not in the one before it.
process.env.TEST_SEED ??= '1'
process.env.TEST_LEVEL = options.level

const tree = hashTree()
if (options.resumes && tree === undefined) refuse('--resume needs a Git checkout, to tell whether a file has changed.')
const passes = tree === undefined ? undefined : new Passes(tree, options.level, isStrict)
const pieces = planned.filter(({ stage }) => stage !== 'kafka' || kafkaProblem === undefined)
/** @type {Result[]} */
const resumed = pieces.flatMap((piece) => {
  const pass = options.resumes ? passes?.find(piece) : undefined
  return pass ? { ...pass, name: piece.name, failed: 0 } : []
})
const pending = pieces.filter((piece) => !resumed.some(({ name }) => name === piece.name))

const browserProblem = pending.some(({ stage }) => stage === 'e2e') ? await ensureBrowser() : undefined
if (browserProblem !== undefined) console.error(`${browserProblem}\nThe other stages run without a browser.`)

const isWholeRun = options.stage === undefined && options.shard === undefined && !options.resumes
if (isWholeRun) rmSync(REPORTS, { recursive: true, force: true })
mkdirSync(REPORTS, { recursive: true })
console.log(`The output of each stage goes to ${REPORTS}/.`)

/** @type {Set<Piece>} */
const running = new Set()
setInterval(printProgress, PROGRESS_INTERVAL_MS).unref()

const results = pending.length > 0 ? [await runPiece(BUILD)] : []
// The pieces of one stage run in turn, because they write the same generated files.
const queue = reports.sum(results).failed > 0 ? [] : [...Map.groupBy(pending, ({ stage }) => stage).values()]
await Promise.all(
  Array.from({ length: CONCURRENCY }, async () => {
    for (let own = queue.shift(); own; own = queue.shift())
      for (const piece of own) results.push(await testPiece(piece))
  }),
)
printSummary()
process.exitCode = reports.sum(results).failed === 0 ? 0 : 1

function readOptions() {
  try {
    return parseRunOptions(process.argv.slice(2))
  } catch (error) {
    return refuse(/** @type {Error} */ (error).message)
  }
}

/** Says why the tests cannot run. That is checked first, because the stages take minutes. @param {string} reason @returns {never} */
function refuse(reason) {
  console.error(reason)
  console.log('0 passed, 1 failed')
  process.exit(1)
}

/** Runs a piece, and records its outcome at once. @param {Piece} piece @returns {Promise<Result>} */
async function testPiece(piece) {
  if (piece.stage === 'e2e' && browserProblem !== undefined) return { name: piece.name, ms: 0, passed: 0, failed: 1 }
  const result = await runPiece(piece)
  if (result.failed > 0) passes?.forget(piece)
  else passes?.record(piece, result)
  return result
}

/** Output goes to a log, so that stages do not interleave. It is printed on failure. @param {Piece} piece @returns {Promise<Result>} */
async function runPiece(piece) {
  const { name, stage } = piece
  const start = performance.now()
  const log = openSync(logPathOf(piece), 'w')
  rmSync(reportPathOf(piece), { force: true })
  running.add(piece)
  const env = { ...process.env, PLAYWRIGHT_JSON_OUTPUT_FILE: resolve(reportPathOf(piece)) }
  // On Windows, only a shell can start npm. The command has no syntax of any shell.
  const command = `npm run --silent ${STAGES[stage].script(piece)}`
  const [status] = await once(spawn(command, { shell: true, stdio: ['ignore', log, log], env }), 'exit')
  running.delete(piece)
  closeSync(log)
  const report = readReport(piece)
  const result = { ...report, ...reports.withOutcome(report, status === 0), name, ms: performance.now() - start }
  if (result.failed > 0) console.log(`\n── ${name}\n${readFileSync(logPathOf(piece), 'utf8')}`)
  console.log(formatResult(result))
  return result
}

/** @param {Piece} piece */
function logPathOf({ name }) {
  return `${REPORTS}/${name}.log`
}

/** @param {Piece} piece */
function reportPathOf({ name }) {
  return `${REPORTS}/${name}.json`
}

/** @param {Piece} piece @returns {Report} */
function readReport(piece) {
  const { read } = STAGES[piece.stage]
  if (read === undefined) return { passed: 0, failed: 0 }
  try {
    return read(JSON.parse(readFileSync(reportPathOf(piece), 'utf8')))
  } catch {
    // A suite without a report did not run.
    return { passed: 0, failed: 1 }
  }
}

function printProgress() {
  const stages = [...running].map(
    (piece) => `${piece.name}: ${STAGES[piece.stage].progress?.(readFileSync(logPathOf(piece), 'utf8')) ?? 'running'}`,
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
  return `${failed > 0 ? '✗' : '✓'} ${name.padEnd(13)}${formatSeconds(ms)}${tests}`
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
  if (browserProblem !== undefined) console.log(`Not run: the browser tests (e2e). ${browserProblem}`)
  const earlier = reports.sum(resumed).passed
  if (options.resumes)
    console.log(
      `Resumed: ${resumed.length} of ${pieces.length} pieces, with ${earlier} tests, had passed on this tree${resumed.length > 0 ? ': ' : ''}${resumed.map(({ name }) => name).join(', ')}.`,
    )
  console.log(`${total.passed + earlier} passed, ${total.failed} failed`)
}
