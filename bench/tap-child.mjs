/** One tap in a process of its own, so that its CPU time and memory can be measured. */
// @ts-check
import { argv, cpuUsage, memoryUsage } from 'node:process'
import { startTap } from '../.cache/bench/tap.js'

const [, , brokers = '', transparent = ''] = argv
const watcher = {
  connected: () => ({ bytes: () => undefined, closed: () => undefined }),
  remark: (/** @type {string} */ text) => console.error(text),
}
const tap = await startTap(
  {
    brokers: brokers.split(',').map((address) => ({ host: '127.0.0.1', port: Number(address.split(':').at(-1)) })),
    listen: '127.0.0.1',
    transparent: transparent === 'transparent',
  },
  watcher,
)
process.on('message', () => {
  const { user, system } = cpuUsage()
  process.send?.({ seconds: (user + system) / 1e6, memory: memoryUsage().rss })
})
process.send?.(tap.address)
