/** `npm run regressions`: runs the CLI of this checkout and of another on the same inputs, and lists what differs. */
// @ts-check
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { constants, gunzipSync } from 'node:zlib'
import { listFolder } from '../../cli/process/folders.ts'
import { CliProcess } from './cli-process.mjs'
import { listDifferences, readResult } from './results.mjs'

const USAGE = `Usage: npm run regressions -- OTHER_CHECKOUT [FOLDER | FILE]... [--no-generated]

Lists each input whose bytes, frames, error messages, findings or exit status differ, as [other] -> [this].
Both checkouts must be built. Texts from the property tests are added, unless --no-generated is given.
Exits with 1 if an input differs.`

const ROOT = join(import.meta.dirname, '../..')
const GENERATED = join(ROOT, '.cache/generated-texts')
const FORMATS = { decode: 'json', frames: 'jsonl', summary: 'json' }
const PROGRESS_INTERVAL = 100
/** Captures and log segments have a zero byte within this length. */
const HEAD_LENGTH = 512

const { values, positionals } = readArguments()
const [other, ...paths] = positionals
if (values.help) {
  console.log(USAGE)
  process.exit(0)
}
if (other === undefined) fail(USAGE)
const [otherCli, thisCli] = [new CliProcess(findCli(other)), new CliProcess(findCli(ROOT))]
const inputs = [...paths.flatMap(listFiles), ...(values['no-generated'] ? [] : generateTexts())]
if (inputs.length === 0) fail('There is no input to compare.')

let differentCount = 0
for (const [index, input] of inputs.entries()) {
  const differences = listDifferences(...(await Promise.all([resultOf(otherCli, input), resultOf(thisCli, input)])))
  if (differences.length > 0) {
    differentCount++
    console.log([input, ...differences].join('\n  '))
  }
  if ((index + 1) % PROGRESS_INTERVAL === 0) console.error(`${index + 1} of ${inputs.length} inputs compared`)
}
otherCli.close()
thisCli.close()
console.log(`${differentCount} of ${inputs.length} inputs differ`)
process.exitCode = differentCount === 0 ? 0 : 1

/** @param {CliProcess} cli @param {string} input @returns {Promise<import('./results.mjs').Result>} */
async function resultOf(cli, input) {
  let result = {}
  for (const command of /** @type {const} */ ([isText(input) ? 'decode' : 'frames', 'summary'])) {
    const run = await cli.run([command, '--format', FORMATS[command], '--', input])
    result = { ...result, ...readResult(command, run) }
  }
  return result
}

/** @param {string} path */
function isText(path) {
  const bytes = readFileSync(path)
  try {
    return !gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH }).subarray(0, HEAD_LENGTH).includes(0)
  } catch {
    return !bytes.subarray(0, HEAD_LENGTH).includes(0)
  }
}

function generateTexts() {
  console.error('Running the property tests for their texts')
  rmSync(GENERATED, { recursive: true, force: true })
  const args = ['node_modules/vitest/vitest.mjs', 'run', '--config', 'scripts/regressions/vitest.config.ts']
  const env = { TEST_SEED: '1', ...process.env, GENERATED_TEXTS: GENERATED }
  const { status, output } = spawnSync(process.execPath, args, { cwd: ROOT, env, encoding: 'utf8' })
  if (status !== 0) fail(`${output.join('')}\nThe property tests failed.`)
  return listFiles(GENERATED)
}

/** @param {string} path @returns {string[]} */
function listFiles(path) {
  if (!existsSync(path)) fail(`${path} does not exist.`)
  return statSync(path).isDirectory() ? listFolder(path).flatMap((name) => listFiles(join(path, name))) : [path]
}

/** @param {string} checkout */
function findCli(checkout) {
  const cli = join(checkout, 'lib/cli/wirescope.js')
  if (!existsSync(cli)) fail(`${checkout} is not a built checkout. Run \`npm ci\` there.`)
  return cli
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { 'no-generated': { type: 'boolean' }, help: { type: 'boolean' } },
    })
  } catch (error) {
    return fail(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`)
  }
}

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(message)
  process.exit(2)
}
