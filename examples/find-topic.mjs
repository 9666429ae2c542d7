/** How every client begins: it negotiates API versions with the broker, then finds the broker that leads the topic. */
import { setTimeout } from 'node:timers/promises'
import { getApi } from 'wirescope/codec'
import { openConnection } from './connection.mjs'

/**
 * The highest versions that these programs use. From v13 on, Produce and Fetch would need topic ids instead of names.
 */
const MAX_VERSIONS = { Metadata: 12, Produce: 9, ListOffsets: 7, Fetch: 12 }

/**
 * A broker needs a moment to create a topic. With `auto.create.topics.enable=false` the topic never appears, so the
 * retries must end.
 */
const MAX_TRIES = 50

/** UNKNOWN_TOPIC_OR_PARTITION and NOT_LEADER_OR_FOLLOWER: Metadata can name a leader before that is ready. */
const NOT_READY = [3, 6]

/**
 * Connects to the leader of the topic's first partition. Its `request` uses the newest version that both sides support,
 * and returns the result for that partition.
 */
export async function findTopic(address, clientId, topic) {
  let connection = await openConnection(address, clientId)
  const { apiKeys } = await connection.request('ApiVersions', 3, {
    clientSoftwareName: 'wirescope',
    clientSoftwareVersion: '0.1.0',
  })
  const versionOf = (name) => {
    const offered = apiKeys.find(({ apiKey }) => apiKey === getApi(name).apiKey)
    return Math.min(MAX_VERSIONS[name], offered.maxVersion)
  }
  const request = (name, body) => connection.request(name, versionOf(name), body)

  const leader = await findLeader(request, topic)
  const leaderAddress = `${leader.host}:${leader.port}`
  if (leaderAddress !== address) {
    connection.close()
    connection = await openConnection(leaderAddress, clientId)
  }
  return { request: (name, body) => requestPartition(request, name, body), close: () => connection.close() }
}

/** Repeats a request until the leader is ready. The responses of the three APIs name their lists differently. */
async function requestPartition(request, name, body) {
  for (let tries = 1; ; tries++) {
    const response = await request(name, body)
    const [topic] = response.responses ?? response.topics
    const [partition] = topic.partitionResponses ?? topic.partitions
    if (partition.errorCode === 0) return partition
    const canRetry = NOT_READY.includes(partition.errorCode) && tries < MAX_TRIES
    if (!canRetry) throw new Error(`${name} failed with error ${partition.errorCode}.`)
    await setTimeout(100)
  }
}

/** If the topic does not exist, the first Metadata request creates it. */
async function findLeader(request, topic) {
  for (let tries = 1; ; tries++) {
    const { brokers, topics } = await request('Metadata', { topics: [{ name: topic }] })
    const [{ errorCode, partitions }] = topics
    const leader = brokers.find(({ nodeId }) => nodeId === partitions[0]?.leaderId)
    if (leader) return leader
    if (tries === MAX_TRIES) throw new Error(`The topic ${topic} has no leader (error ${errorCode}).`)
    await setTimeout(100)
  }
}
