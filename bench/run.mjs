/**
 * `npm run bench`: one table with the speed of Wirescope beside other programs and beside its goals. `-- --json` prints the
 * rows as JSON, `-- --only clients,start` measures only these groups, and `-- --against FOLDER` also measures a built
 * checkout of the last release, and compares every time and amount of memory with it. docs/internals/benchmarks.md explains the table.
 *
 * The two builds run at the same time, and on one core where `taskset` can pin them. So a change in the machine's speed
 * affects both alike. One after the other, it can look like a difference of 20%.
 */
// @ts-check
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { cpus } from 'node:os'
import { resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { withBuildRatios } from './measure.mjs'
import { isMissed, table } from './table.mjs'

/** @param {string} group */
const findGroup = (group) =>
  ['ts', 'mjs'].map((type) => new URL(`groups/${group}.${type}`, import.meta.url)).find(existsSync).href

/** Each is a file in groups/. */
const GROUPS = [
  'clients',
  'large',
  'keys',
  'compression',
  'start',
  'hostile',
  'text',
  'diagnosis',
  'captures',
  'mix',
  'model',
  'tls',
  'values',
  'segment',
  'cluster',
  'growth',
  'restarts',
  'odd-values',
]
/** `keys` compares the builds itself, `growth` compares inputs, and `values` measures this checkout's sources. */
const RUN_ONCE = ['keys', 'growth', 'values']
/** The pipe on which the two builds wait for each other. */
const PEER_FD = 3

/** @typedef {import('node:net').Socket} Socket */
/** @typedef {import('./measure.mjs').Row} Row */

const { json, only, group, against } = parseArgs({
  options: {
    json: { type: 'boolean' },
    only: { type: 'string' },
    group: { type: 'string' },
    against: { type: 'string' },
  },
}).values
// The processes of the groups inherit it.
if (against !== undefined) process.env['BENCH_AGAINST'] = resolve(against)
if (group === undefined) await printAll(only?.split(',') ?? GROUPS)
else console.log(JSON.stringify(await (await import(findGroup(group))).rows()))

/** @param {readonly string[]} wanted */
async function printAll(wanted) {
  const unknown = wanted.find((name) => !GROUPS.includes(name))
  if (unknown !== undefined) throw new Error(`There is no group ${unknown}, only ${GROUPS.join(', ')}`)
  const measured = []
  for (const name of wanted) measured.push(...(await measureGroup(name)))
  const rows = measured.map((row) => ({ ...row, ...(row.goal !== undefined && { missed: isMissed(row) }) }))
  const [processor] = cpus()
  const date = new Date().toISOString().slice(0, 10)
  const about = { processor: processor?.model ?? 'unknown', node: process.version, date }
  if (json) console.log(JSON.stringify({ ...about, rows }, null, 2))
  else console.log([`${about.processor}, Node ${about.node}, ${date}`, '', ...table(rows)].join('\n'))
}

/** @param {string} name @returns {Promise<Row[]>} */
async function measureGroup(name) {
  if (against === undefined || RUN_ONCE.includes(name)) return rowsOf(name, startGroup(name))
  const pin = spawnSync('taskset', ['-c', '0', 'true']).status === 0 ? ['taskset', '-c', '0'] : []
  const children = [undefined, resolve(against)].map((build) =>
    startGroup(name, { BENCH_BUILD: build, BENCH_PEER_FD: String(PEER_FD) }, pin),
  )
  const [left, right] = /** @type {[Socket, Socket]} */ (children.map(({ stdio }) => stdio[PEER_FD]))
  forward(left, right)
  forward(right, left)
  const [own = [], other = []] = await Promise.all(children.map((child) => rowsOf(name, child)))
  // Wall times on a shared core say nothing.
  return withBuildRatios(own, other).map(({ clock: _, ...row }) => row)
}

/** If one build fails, the other goes on alone, and `rowsOf` reports it. @param {Socket} from @param {Socket} to */
function forward(from, to) {
  from.on('data', (data) => to.writable && to.write(data))
  for (const event of ['end', 'error']) from.on(event, () => to.end())
}

/**
 * In a process of its own, so that no group pays for the garbage and the compiled code of another.
 *
 * @param {string} name @param {NodeJS.ProcessEnv} [env] @param {readonly string[]} [pin]
 */
function startGroup(name, env = {}, pin = []) {
  const [program, ...args] = [...pin, process.execPath, fileURLToPath(import.meta.url), '--group', name]
  return spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit', 'pipe'], env: { ...process.env, ...env } })
}

/** @param {string} name @param {import('node:child_process').ChildProcess} child @returns {Promise<Row[]>} */
async function rowsOf(name, child) {
  const [stdout, [status]] = await Promise.all([text(/** @type {Socket} */ (child.stdout)), once(child, 'exit')])
  if (status === 0) return JSON.parse(stdout)
  console.error(`The group ${name} failed, so its rows are not in the table.`)
  process.exitCode = 1
  return []
}
