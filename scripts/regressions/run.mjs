/** `npm run regressions`: runs the CLI of this checkout and of another on the same inputs, and lists what differs. */
// @ts-check
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { constants, gunzipSync } from 'node:zlib'
import { listFolder } from '../../cli/process/folders.mjs'
import { listDifferences, readResult } from './results.mjs'

const USAGE = `Usage: npm run regressions -- OTHER_CHECKOUT [FOLDER | FILE]... [--no-generated]

Lists each input whose bytes, frames, error messages, findings or exit status differ, as [other] -> [this].
Both checkouts must be built. Texts from the property tests are added, unless --no-generated is given.
Exits with 1 if an input differs.`

const ROOT = fileURLToPath(new URL('../../', import.meta.url))
const GENERATED = join(ROOT, '.cache/generated-texts')
const FORMATS = { decode: 'json', frames: 'jsonl', summary: 'json' }
/** Ends a run that hangs, which then differs by its signal. */
const TIMEOUT_MS = 300_000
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
const [otherCli, thisCli] = [findCli(other), findCli(ROOT)]
const inputs = [...paths.flatMap(listFiles), ...(values['no-generated'] ? [] : generateTexts())]
if (inputs.length === 0) fail('There is no input to compare.')

const queue = [...inputs]
let [doneCount, differentCount] = [0, 0]
await Promise.all(Array.from({ length: availableParallelism() }, compareQueued))
console.log(`${differentCount} of ${inputs.length} inputs differ`)
process.exitCode = differentCount === 0 ? 0 : 1

async function compareQueued() {
  for (let input = queue.shift(); input !== undefined; input = queue.shift()) {
    const differences = listDifferences(await resultOf(otherCli, input), await resultOf(thisCli, input))
    if (differences.length > 0) {
      differentCount++
      console.log([input, ...differences].join('\n  '))
    }
    if (++doneCount % PROGRESS_INTERVAL === 0) console.error(`${doneCount} of ${inputs.length} inputs compared`)
  }
}

/** @param {string} cli @param {string} input @returns {Promise<import('./results.mjs').Result>} */
async function resultOf(cli, input) {
  let result = {}
  for (const command of /** @type {const} */ ([isText(input) ? 'decode' : 'frames', 'summary'])) {
    const args = [cli, command, '--format', FORMATS[command], '--', input]
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'], timeout: TIMEOUT_MS })
    const [stdout, [status, signal]] = await Promise.all([text(child.stdout), once(child, 'close')])
    result = { ...result, ...readResult(command, { status: status ?? signal, stdout }) }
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
