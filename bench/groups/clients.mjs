/**
 * Bytes to objects and objects to bytes, beside two Kafka clients. Much of this work is garbage collection, and in a shared
 * process one library pays for the garbage of the other. So each has a process of its own, and they take turns.
 */
// @ts-check
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { messageValue } from '../build.mjs'
import { TASKS } from '../client-tasks.mjs'
import { mean, meetOtherBuild } from '../measure.mjs'

/** V8 can settle on another way to allocate in each process, which can double a time. So several count. */
const PROCESSES = 4
const ROUNDS = 4
const ROUND_MS = 150

/** Metadata v6 is the newest of kafkajs, and v9 the oldest of platformatic. */
const CLIENTS = [
  { name: 'kafkajs', version: 6 },
  { name: 'platformatic', version: 9 },
]

/** @param {import('node:child_process').ChildProcess} child */
const nextMessage = async (child) => (await once(child, 'message'))[0]

/** @param {string} library @param {string} task @param {number} version */
function start(library, task, version) {
  const child = fork(new URL('../client-child.mjs', import.meta.url), [library, task, String(version)])
  return child.on('exit', (status) => {
    if (status !== 0) throw new Error(`${library} failed at ${task}`)
  })
}

/** The mean times of Wirescope and of a client. @param {string} task @param {string} client @param {number} version */
async function measureApart(task, client, version) {
  const children = ['wirescope', client].map((library) => start(library, task, version))
  const digests = await Promise.all(children.map(nextMessage))
  if (digests[0] !== digests[1]) throw new Error(`${task}: Wirescope and ${client} have different results`)
  /** @type {import('../measure.mjs').Times[]} */
  const times = []
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, child] of children.entries()) {
      meetOtherBuild()
      child.send(ROUND_MS)
      times[i] = await nextMessage(child)
    }
  for (const child of children) child.disconnect()
  return times
}

/** @param {readonly import('../measure.mjs').Times[]} times */
const meanTimes = (times) => ({ cpu: mean(times.map(({ cpu }) => cpu)), wall: mean(times.map(({ wall }) => wall)) })

export async function rows() {
  const found = []
  // The build of `--against` may be older than `messageValue`. Those tasks come last, so that the two builds stay in step.
  for (const [task, { what, minSpeedups }] of Object.entries(TASKS).filter(
    ([, { isDirect }]) => !isDirect || messageValue,
  ))
    for (const { name, version } of CLIENTS) {
      const pairs = []
      for (let i = 0; i < PROCESSES; i++) pairs.push(await measureApart(task, name, version))
      const [ours, theirs] = [0, 1].map((side) => meanTimes(pairs.map((pair) => pair[side])))
      found.push({
        ...{ what, against: name, unit: 'times as fast', value: theirs.cpu / ours.cpu, clock: theirs.wall / ours.wall },
        cost: ours.cpu,
        ...(minSpeedups?.[name] !== undefined && { goal: minSpeedups[name], isLeast: true }),
      })
    }
  return found
}
