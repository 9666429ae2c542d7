/**
 * `npm run test:mutants`: changes the sources in small ways, one at a time, and counts how often a test notices. It
 * runs a sample of all possible changes, lists those that no test noticed, and fails under 80 %. Texts are not changed.
 */
// @ts-check
import { readFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { Stryker } from '@stryker-mutator/core'
import { Instrumenter } from '@stryker-mutator/instrumenter'
import { listFolder } from '../../cli/process/folders.ts'
import { draw, nameOf } from './draw.mjs'

/** The folders whose sources are changed. The tests in the same folder must notice the changes. */
const FOLDERS = [
  'app/document',
  'app/text',
  'cli/tap/forward',
  'codec/conversation',
  'codec/edit',
  'codec/input',
  'codec/sources',
]
const MIN_PERCENT = 80

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    count: { type: 'string', default: '400' },
    seed: { type: 'string', default: '1' },
    concurrency: { type: 'string', default: '2' },
  },
})
const folders = positionals.length > 0 ? positionals : FOLDERS
const mutator = { plugins: null, excludedMutations: ['StringLiteral'] }

/** @param {string} folder */
async function mutantsOf(folder) {
  const files = listFolder(folder, { recursive: true })
    .filter((name) => /(?<!\.test|\.d)\.tsx?$/.test(name))
    .map((name) => ({ name: `${folder}/${name}`, mutate: true, content: readFileSync(`${folder}/${name}`, 'utf8') }))
  const silent = /** @type {any} */ ({ debug() {}, info() {}, isDebugEnabled: () => false })
  const { mutants } = await new Instrumenter(silent).instrument(files, { ...mutator, ignorers: [] })
  return mutants.filter(({ status }) => status === undefined).map((mutant) => ({ ...mutant, folder }))
}

/** @param {string} folder @param {readonly import('./draw.mjs').Mutant[]} drawn */
async function run(folder, drawn) {
  const options = {
    mutate: drawn.map(({ fileName, location: { start, end } }) => {
      return `${fileName}:${start.line + 1}:${start.column}-${end.line + 1}:${end.column}`
    }),
    mutator,
    checkers: ['only-drawn'],
    drawn: drawn.map((mutant) => nameOf({ ...mutant, fileName: resolve(mutant.fileName) })),
    testRunner: 'vitest',
    // Not by `testFiles`: with this option Stryker activates mutants too late for code that runs when a module is loaded.
    vitest: { configFile: 'scripts/mutants/vitest.config.ts' },
    plugins: ['@stryker-mutator/vitest-runner', resolve(import.meta.dirname, 'draw.mjs')],
    concurrency: Number(values.concurrency),
    // A mutant that loops is stopped by the count of its steps; the time limit only has to be long enough for a busy
    // machine.
    timeoutMS: 30_000,
    timeoutFactor: 5,
    tempDirName: '.cache/mutants',
    ignorePatterns: ['/dist', '/lib', '/.cache', '/test-results'],
    disableTypeChecks: false,
    reporters: ['progress-append-only'],
    logLevel: 'warn',
    warnings: { unknownOptions: false, slow: false },
  }
  process.env.MUTATED = folder
  const results = await new Stryker(/** @type {any} */ (options)).runMutationTest()
  return results.filter(({ status }) => status !== 'Ignored' && status !== 'CompileError')
}

/** @typedef {Awaited<ReturnType<typeof run>>} Results */

/** @param {Results} results */
const survivorsOf = (results) => results.filter(({ status }) => status === 'Survived' || status === 'NoCoverage')

/** @param {Results} results */
const percentKilled = (results) => 100 * (1 - survivorsOf(results).length / results.length)

/**
 * The position of a surviving mutant, and its change. @param {Results[number]} survivor lines and columns count from 1
 */
function describe({ fileName, location: { start, end }, replacement }) {
  const lines = readFileSync(fileName, 'utf8')
    .split('\n')
    .slice(start.line - 1, end.line)
  const last = lines.length - 1
  lines[last] = lines[last]?.slice(0, end.column - 1) ?? ''
  lines[0] = lines[0]?.slice(start.column - 1) ?? ''
  const change = [lines, (replacement ?? '').split('\n')].map(
    ([first, ...more]) => first + (more.length > 0 ? ' …' : ''),
  )
  return `${relative('.', fileName)}:${start.line}:${start.column}\n  - ${change[0]}\n  + ${change[1]}`
}

const all = (await Promise.all(folders.map(mutantsOf))).flat()
const drawn = draw(all, Number(values.count), values.seed)
console.log(`${drawn.length} of ${all.length} mutants`)
/** @type {Results} */
const results = []
for (const folder of folders) {
  const own = drawn.filter((mutant) => mutant.folder === folder)
  if (own.length > 0) results.push(...(await run(folder, own)))
}

const survivors = survivorsOf(results)
console.log(`\nSurvivors:\n${survivors.map(describe).join('\n')}\n`)
for (const folder of folders) {
  const own = results.filter(({ fileName }) => relative('.', fileName).startsWith(`${folder}/`))
  if (own.length > 0) console.log(`${folder}: ${percentKilled(own).toFixed(1)} % of ${own.length} killed`)
}
console.log(`All: ${percentKilled(results).toFixed(1)} % of ${results.length} killed, ${MIN_PERCENT} % needed`)
process.exitCode = percentKilled(results) >= MIN_PERCENT ? 0 : 1
