/**
 * `npm run bench`: one table with the speed of Wirescope beside other programs and beside its goals. `-- --json` prints the
 * rows as JSON, `-- --only records,metadata` measures only these groups, and `-- --against FOLDER` also measures a built
 * checkout of commit bd29b11f, for the goals that are relative to it. docs/performance.md explains the table.
 */
// @ts-check
import { spawnSync } from 'node:child_process'
import { cpus } from 'node:os'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { withBuildRatios } from './measure.mjs'
import { isMissed, table } from './table.mjs'

/** Each is a file in groups/. */
const GROUPS = [
  'records',
  'metadata',
  'large',
  'keys',
  'compression',
  'command',
  'hostile',
  'text',
  'diagnosis',
  'verdict',
  'compare',
  'captures',
  'mix',
  'model',
  'tls',
  'values',
  'segment',
  'tool-output',
]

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
if (group === undefined) printAll(only?.split(',') ?? GROUPS)
else console.log(JSON.stringify(await (await import(`./groups/${group}.mjs`)).rows()))

/** @param {readonly string[]} wanted */
function printAll(wanted) {
  const unknown = wanted.find((name) => !GROUPS.includes(name))
  if (unknown !== undefined) throw new Error(`There is no group ${unknown}, only ${GROUPS.join(', ')}`)
  const rows = wanted
    .flatMap(measureGroup)
    .map((row) => ({ ...row, ...(row.goal !== undefined && { missed: isMissed(row) }) }))
  const [processor] = cpus()
  const date = new Date().toISOString().slice(0, 10)
  const about = { processor: processor?.model ?? 'unknown', node: process.version, date }
  if (json) console.log(JSON.stringify({ ...about, rows }, null, 2))
  else console.log([`${about.processor}, Node ${about.node}, ${date}`, '', ...table(rows)].join('\n'))
}

/** The other build is measured only if a goal is relative to it. @param {string} name @returns {Row[]} */
function measureGroup(name) {
  const rows = rowsOf(name)
  if (against === undefined || rows.every(({ maxRatio }) => maxRatio === undefined)) return rows
  return withBuildRatios(rows, rowsOf(name, resolve(against)))
}

/**
 * In a process of its own, so that no group pays for the garbage and the compiled code of another.
 *
 * @param {string} name @param {string} [build] @returns {Row[]}
 */
function rowsOf(name, build) {
  const args = [fileURLToPath(import.meta.url), '--group', name]
  const { status, stdout } = spawnSync(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
    env: { ...process.env, BENCH_BUILD: build },
  })
  if (status === 0) return JSON.parse(stdout)
  console.error(`The group ${name} failed, so its rows are not in the table.`)
  process.exitCode = 1
  return []
}
