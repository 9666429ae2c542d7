/** Incidents on a cluster with 40 topics and 20 clients. As in production, the capture begins when all are at work. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ready } from './clients.mjs'

export const TEAMS = ['orders', 'payments', 'stock', 'users', 'search']
const EVENTS = ['created', 'changed', 'checked', 'closed', 'failed', 'retried', 'merged', 'expired']
/** The resource type of a topic in IncrementalAlterConfigs. */
const TOPIC_RESOURCE = 2

/** @param {string} team */
export const topicsOf = (team) => EVENTS.map((event) => `${team}.${event}`)

/** Two producers and a group of two. Every second group uses KIP-848. @param {string} team @param {number} index */
function startTeam(start, team, index) {
  const topic = topicsOf(team).join()
  const member = { topic, group: team, 'group.protocol': index % 2 === 0 ? 'classic' : 'consumer' }
  return [1, 2].flatMap((n) => [
    start('librdkafka', 'produce', { topic, client: `${team}-api-${n}`, rate: 1, 'enable.idempotence': n === 1 }),
    start(index < 2 ? 'java' : 'librdkafka', 'consume', { ...member, client: `${team}-worker-${n}` }),
  ])
}

/** @param {(cluster: object) => Promise<void>} fault */
const onLargeCluster =
  (fault) =>
  async ({ cluster, start, record }) => {
    await Promise.all(TEAMS.flatMap(topicsOf).map((topic) => cluster.createTopic(topic)))
    await cluster.untilInSync()
    for (const [index, team] of TEAMS.entries()) await ready(...startTeam(start, team, index))
    await sleep(15_000)
    await record(async () => {
      await sleep(4000)
      await fault(cluster)
      await sleep(12_000)
    })
  }

export const ON_LARGE_CLUSTER = {
  'large-size-limit': onLargeCluster(async (cluster) => {
    const configs = [{ name: 'max.message.bytes', value: '64' }]
    const topics = TEAMS.slice(0, 3).flatMap(topicsOf)
    const resources = topics.map((resourceName) => ({ resourceType: TOPIC_RESOURCE, resourceName, configs }))
    await cluster.request('IncrementalAlterConfigs', 1, { resources })
  }),
  // For longer than broker.session.timeout.ms, so that the controller fences it.
  'large-broker-fenced': onLargeCluster(async (cluster) => {
    await cluster.signal(3, 'SIGSTOP')
    await sleep(16_000)
    await cluster.signal(3, 'SIGCONT')
  }),
}
