/**
 * One library at one task: `client-child.mjs LIBRARY TASK VERSION`. It sends the digest of its result. Then each message
 * is a time in ms to repeat the task for, and is answered with the totals so far.
 */
// @ts-check
import { TASKS } from './client-tasks.mjs'
import { cpuTime, measureCalls } from './measure.mjs'

const WARM_UP_MS = 700

const [library, task, version] = process.argv.slice(2)
const { run, digest } = await TASKS[task].prepare(await import(`./${library}.mjs`), Number(version))
const result = digest(await run())

let warmUpCalls = 0
for (const start = process.cpuUsage(); cpuTime(start) < WARM_UP_MS; warmUpCalls++) await run()

/** Read once, so that the garbage collector's work between two rounds counts too. */
const before = process.cpuUsage()
let [calls, wall] = [0, 0]
process.on('message', async (ms) => {
  const count = Math.ceil((warmUpCalls * Number(ms)) / WARM_UP_MS)
  wall += (await measureCalls(run, count)).wall * count
  calls += count
  process.send?.({ cpu: cpuTime(before) / calls, wall: wall / calls })
})
process.send?.(result)
