/** What is sent to the broker for each chapter of the lessons. */
import { encodeFrame, encodeMessage, encodeRecords, getApi, getMessage } from 'wirescope'
import { openConnection } from '../../examples/connection.mjs'

const text = (string) => new TextEncoder().encode(string)
const record = (key, value, more) => ({ key: key === null ? null : text(key), value: text(value), ...more })

/** Opens a connection for as long as `use` needs it. */
async function connected(address, clientId, use) {
  const connection = await openConnection(address, clientId)
  try {
    await use(connection)
  } finally {
    connection.close()
  }
}

/** Makes a topic with one partition, and waits until it has a leader. */
export async function createTopic(address, name) {
  await connected(address, 'admin', async ({ request }) => {
    await request('CreateTopics', 7, { topics: [{ name, numPartitions: 1, replicationFactor: 1 }], timeoutMs: 30_000 })
    for (;;) {
      const { topics } = await request('Metadata', 12, { topics: [{ name }] })
      if (topics[0].errorCode === 0 && topics[0].partitions[0]?.leaderId >= 0) return
    }
  })
}

const produce = async ({ request }, batch, more = {}) => {
  const records = await encodeRecords([{ baseTimestamp: BigInt(Date.now()), ...batch }])
  const topicData = [{ name: 'letters', partitionData: [{ index: 0, records }] }]
  return request('Produce', 9, { acks: -1, timeoutMs: 30_000, topicData, ...more })
}

const fetch = ({ request }, partition, more = {}) => {
  const partitions = [{ partition: 0, partitionMaxBytes: 1_000_000, ...partition }]
  const topics = [{ topic: 'letters', partitions }]
  return request('Fetch', 12, { maxWaitMs: 500, minBytes: 1, maxBytes: 1_000_000, topics, ...more })
}

/** The broker responds with an error until the group or transaction has its coordinator. */
async function untilReady(send) {
  for (;;) {
    const response = await send()
    const { errorCode } = response.coordinators?.[0] ?? response
    if (![14, 15, 16].includes(errorCode)) return response
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
}

/** Each key is the name of a chapter. */
export const SESSIONS = {
  /** A version that no broker has. */
  versions: (address) =>
    connected(address, 'writer', async ({ send }) => {
      const body = { clientSoftwareName: 'wirescope', clientSoftwareVersion: '0.1.0' }
      const { apiKey } = getApi('ApiVersions')
      const header = { correlationId: 1, clientId: 'writer' }
      const frame = encodeFrame({ side: 'request', apiKey, version: 4, header, body })
      frame[7] = 99
      await send(frame)
    }),
  classic: (address) =>
    connected(address, 'reader', async ({ request }) => {
      await request('Metadata', 8, { topics: [{ name: 'letters' }] })
      await request('Metadata', 9, { topics: [{ name: 'letters' }] })
    }),
  batch: (address) =>
    connected(address, 'writer', (connection) =>
      produce(connection, {
        records: [
          record('a', 'alpha', { headers: [{ key: 'from', value: text('greek') }] }),
          record('b', 'beta', { timestampDelta: 5n }),
        ],
      }),
    ),
  compression: (address) =>
    connected(address, 'writer', (connection) =>
      produce(connection, { attributes: 1, records: Array.from({ length: 20 }, () => record(null, 'ping')) }),
    ),
  /** One member, which is also the leader. */
  group: (address) =>
    connected(address, 'reader', async ({ request }) => {
      const groupId = 'readers'
      await untilReady(() => request('FindCoordinator', 4, { keyType: 0, coordinatorKeys: [groupId] }))
      const topics = ['letters']
      const metadata = versioned(0, encodeMessage(getMessage('ConsumerProtocolSubscription'), 0, { topics }))
      const member = {
        groupId,
        sessionTimeoutMs: 45_000,
        rebalanceTimeoutMs: 60_000,
        protocolType: 'consumer',
        protocols: [{ name: 'range', metadata }],
      }
      const { memberId } = await untilReady(() => request('JoinGroup', 7, member))
      const { generationId } = await request('JoinGroup', 7, { ...member, memberId })
      const own = { groupId, generationId, memberId }
      const assignedPartitions = [{ topic: 'letters', partitions: [0] }]
      const assignment = versioned(
        0,
        encodeMessage(getMessage('ConsumerProtocolAssignment'), 0, { assignedPartitions }),
      )
      const assignments = [{ memberId, assignment }]
      await request('SyncGroup', 5, { ...own, protocolType: 'consumer', protocolName: 'range', assignments })
      await request('Heartbeat', 4, own)
      await request('LeaveGroup', 4, { groupId, members: [{ memberId }] })
    }),
  transaction: (address) =>
    connected(address, 'writer', async (connection) => {
      const { request } = connection
      const transactionalId = 'letter-writer'
      await untilReady(() => request('FindCoordinator', 4, { keyType: 1, coordinatorKeys: [transactionalId] }))
      const producer = await untilReady(() =>
        request('InitProducerId', 4, { transactionalId, transactionTimeoutMs: 60_000 }),
      )
      const { producerId, producerEpoch } = producer
      const own = { transactionalId, producerId, producerEpoch }
      // Versions from 4 on are for brokers.
      const topics = [{ name: 'letters', partitions: [0] }]
      await request('AddPartitionsToTxn', 3, {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producerId,
        v3AndBelowProducerEpoch: producerEpoch,
        v3AndBelowTopics: topics,
      })
      const batch = { attributes: 16, producerId, producerEpoch, baseSequence: 0, records: [record(null, 'paid')] }
      const { responses } = await produce(connection, batch, { transactionalId })
      const { baseOffset } = responses[0].partitionResponses[0]
      await request('EndTxn', 3, { ...own, committed: true })
      // The marker follows a moment later.
      for (;;) {
        const response = await fetch(connection, { fetchOffset: baseOffset }, { isolationLevel: 1 })
        if (response.responses[0].partitions[0].lastStableOffset > baseOffset) return
      }
    }),
}

/** The consumer protocol's structures begin with their version, as an int16. */
function versioned(version, bytes) {
  return Uint8Array.of(0, version, ...bytes)
}
