/**
 * Measures functions alternately, by the CPU time of the whole process, which includes the garbage collector's threads.
 * On a busy machine this is steadier than wall time, whose minimum is reported beside it.
 */
// @ts-check
import { readSync, writeSync } from 'node:fs'

const ROUNDS = 16
const WARM_UP_MS = 400
/**
 * A short function is called repeatedly for about this long in each round, so that it pays for most of its own garbage.
 */
const SAMPLE_MS = 12
/** The `maxRatio` of every time and amount of memory that has none of its own. */
const MAX_RATIO = 1.1
const PEER_FD = process.env['BENCH_PEER_FD']
const COST_UNIT = /^([µm]?s|Mi?B|MB of memory)$/

/** @typedef {{ name: string, run: () => unknown, digest?: (result: any) => string }} Contender */
/** Milliseconds for one call. @typedef {{ cpu: number, wall: number }} Times */
/**
 * A line of the table. `goal` is the highest good value, or with `isLeast` the lowest; without it the line is only for
 * information. `maxRatio` is a goal against the last release: how many times its time or memory this build may take. `clock` is
 * the same figure in wall time. `cost` is Wirescope's own time, where `value` is a ratio or a speed. A row that `isControl` measures
 * another program, so its ratio between the builds shows the noise.
 *
 * @typedef {{ what: string, against?: string, value: number, clock?: number, unit: string, goal?: number, maxRatio?: number, isLeast?: boolean, cost?: number, isControl?: boolean }} Row
 */

/**
 * Waits until the process of the other build gets here too, or has ended. Otherwise the faster one runs ahead, and the two are
 * measured at different times. `run.mjs` connects them.
 */
export function meetOtherBuild() {
  if (PEER_FD === undefined) return
  writeSync(Number(PEER_FD), '.')
  readSync(Number(PEER_FD), Buffer.alloc(1))
}

/** @param {readonly number[]} values */
export const mean = (values) => values.reduce((sum, value) => sum + value) / values.length

/** Milliseconds of CPU time since `before`. @param {NodeJS.CpuUsage} [before] */
export function cpuTime(before) {
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}

/** CPU time and wall time of `count` calls. @param {() => unknown} run @param {number} count */
export async function measureCalls(run, count) {
  const [before, start] = [process.cpuUsage(), performance.now()]
  for (let i = 0; i < count; i++) await run()
  return { cpu: cpuTime(before) / count, wall: (performance.now() - start) / count }
}

/**
 * The first quartile of the CPU times of each contender, and its best wall time. Beside another build the mean counts:
 * slow rounds hit both alike, whereas their quartiles can come from different rounds.
 *
 * @param {readonly Contender[]} contenders
 * @returns {Promise<Map<string, Times>>} by name
 */
export async function measure(contenders, rounds = ROUNDS) {
  const all = []
  for (const { name, run } of contenders) {
    const start = process.cpuUsage()
    let fastest = Infinity
    let calls = 0
    for (; calls < 3 || cpuTime(start) < WARM_UP_MS; calls++)
      fastest = Math.min(fastest, (await measureCalls(run, 1)).cpu)
    // Windows counts CPU time in ticks of 15.6 ms, so a call can seem to take none. A round then lasts as long as the warm-up.
    const count = fastest === 0 ? calls : Math.max(1, Math.round(SAMPLE_MS / fastest))
    all.push({ name, run, count, times: /** @type {Times[]} */ ([]) })
  }
  for (let round = 0; round < rounds; round++)
    for (const { run, count, times } of all) {
      meetOtherBuild()
      times.push(await measureCalls(run, count))
    }
  return new Map(
    all.map(({ name, times }) => {
      const cpu = times.map((time) => time.cpu).sort((a, b) => a - b)
      const typical = PEER_FD === undefined ? cpu[Math.floor(rounds / 4)] : mean(cpu)
      return [name, { cpu: typical ?? NaN, wall: Math.min(...times.map(({ wall }) => wall)) }]
    }),
  )
}

const US = 'Wirescope'

/**
 * Measures Wirescope and others with the same task, after a check that all have the same result. `maxSlowdown` is how many times
 * the other's time Wirescope may take, `minSpeedup` how many times as fast it must be; others without a goal are only compared.
 *
 * @param {string} what
 * @param {Contender} own
 * @param {readonly (Contender & { maxSlowdown?: number, minSpeedup?: number, maxRatio?: number })[]} others
 * @returns {Promise<Row[]>}
 */
export async function compare(what, own, others) {
  const us = { ...own, name: US }
  const seen = new Map()
  for (const { name, run, digest } of [us, ...others]) if (digest) seen.set(digest(await run()), name)
  if (seen.size > 1) throw new Error(`${what}: ${[...seen.values()].join(' and ')} have different results`)
  const times = await measure([us, ...others])
  /** @param {string} name */
  const timesOf = (name) => times.get(name) ?? { cpu: NaN, wall: NaN }
  const ours = timesOf(US)
  return others.map(({ name, maxSlowdown, minSpeedup, maxRatio }) => {
    const theirs = timesOf(name)
    if (maxSlowdown === undefined && maxRatio === undefined)
      return {
        ...{ what, against: name, unit: 'times as fast', value: theirs.cpu / ours.cpu, clock: theirs.wall / ours.wall },
        cost: ours.cpu,
        ...(minSpeedup !== undefined && { goal: minSpeedup, isLeast: true }),
      }
    const ratios = { value: ours.cpu / theirs.cpu, clock: ours.wall / theirs.wall, cost: ours.cpu }
    return {
      what,
      against: name,
      unit: 'times as long',
      ...ratios,
      ...(maxSlowdown === undefined ? { maxRatio } : { goal: maxSlowdown }),
    }
  })
}

/** How a result compares with the same row of the other build. @param {Row} row @param {number} otherCost @returns {Row} */
export function compareBuilds({ what, value, cost = value, maxRatio = MAX_RATIO, isControl }, otherCost) {
  const ratio = { what, value: cost / otherCost, unit: 'times the cost' }
  return isControl === true
    ? { ...ratio, against: 'itself: the noise' }
    : { ...ratio, against: 'the other build', goal: maxRatio }
}

/** @param {Row} row */
const hasCost = ({ unit, cost, maxRatio }) => COST_UNIT.test(unit) || cost !== undefined || maxRatio !== undefined

/** The rows, with the ratio to the other build after each time and amount of memory. @param {readonly Row[]} rows @param {readonly Row[]} others */
export const withBuildRatios = (rows, others) =>
  rows.flatMap((row) => {
    const other = others.find(
      ({ what, against, unit }) => what === row.what && against === row.against && unit === row.unit,
    )
    return other && hasCost(row) ? [row, compareBuilds(row, other.cost ?? other.value)] : [row]
  })
