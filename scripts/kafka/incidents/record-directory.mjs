/**
 * `npm run kafka:directory` records the log directory of a running broker with 400 partitions, for the benchmarks. It needs
 * Linux, Python and GNU tar.
 */
import { execFileSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { join } from 'node:path'
import { startKafka } from '../brokers.mjs'
import { installPythonClients, ready, startClient } from './clients.mjs'
import { TEAMS, topicsOf } from './large.mjs'

const ARCHIVE = join(import.meta.dirname, '../../../bench/log-directory.tar.gz')
const WORK_MS = 240_000

installPythonClients()
// 50 is Kafka's default.
const kafka = await startKafka({ settings: { 'num.partitions': 10, 'offsets.topic.num.partitions': 50 } })
const clients = []
try {
  for (const role of ['produce', 'consume'])
    for (const team of TEAMS) {
      const options = { topic: topicsOf(team).join(), client: `${team}-${role}`, group: team, rate: 20 }
      clients.push(startClient('librdkafka', role, { brokers: kafka.addresses[0], ...options }))
      await ready(clients.at(-1))
    }
  await sleep(WORK_MS)
  // A clean shutdown would trim the indexes, which a running broker fills with zeros up to 10 MiB.
  await kafka.signal(0, 'SIGKILL')
  const options = '--sparse --sort=name --owner=0 --group=0 --numeric-owner -czf'.split(' ')
  execFileSync('tar', [...options, ARCHIVE, '-C', kafka.storage[0], '.'])
} finally {
  await Promise.all(clients.map((client) => client.kill()))
  await kafka.stop()
}
