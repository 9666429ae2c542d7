/** The other values that consumers send in Fetch and ListOffsets. */
import { LATEST, SERVED } from '../expectations/offsets.ts'
import { listFetched } from '../expectations/records.ts'
import { expectError, expectOk, fail, findPartition, hasCode, skip } from '../outcomes.ts'
import { type FetchOptions, REPLICATION_MS } from '../topic-client.ts'
import type { Check } from './check.ts'

/** Each differs from a Fetch that has passed in one respect. */
const VARIANTS: readonly FetchOptions[] = [
  { fields: { isolationLevel: 1 }, note: 'with read_committed, the default of librdkafka' },
  { fields: { minBytes: 0 }, maxWaitMs: 0, note: 'that does not wait' },
  { fields: { minBytes: 2 ** 20 }, note: 'that waits for more bytes than there are' },
  { fields: { maxBytes: 2 ** 31 - 1 }, partitionMaxBytes: 2 ** 31 - 1, note: 'with the largest limits' },
  {
    fields: { maxBytes: 1 },
    note: 'with a MaxBytes below the first batch',
    ifSkipped: 'The first batch comes whole (KIP-74).',
  },
  { fields: { rackId: 'wirescope' }, note: 'with a rack that no broker has' },
]

export const FETCH_CHECKS: readonly Check[] = [
  {
    id: 'fetch-options',
    expected: 'Fetch returns a stored record with any isolation level, waiting time, limit and rack.',
    after: ['fetch'],
    unless: ['max-bytes'],
    async run({ session, topic }) {
      const batch = await topic.makeBatch(2)
      await topic.produce([[topic.first, batch]])
      const { offset } = batch.records[0]!.place!
      const stable = (await topic.fetch(topic.first, offset)).get('LastStableOffset').number
      // Another producer's open transaction holds the record back. Otherwise `fetch` has reported that offset.
      const variants = stable >= 0 && stable <= offset ? VARIANTS.slice(1) : VARIANTS
      for (const options of variants) await session.tolerate(() => topic.readBack(topic.first, offset, offset, options))
    },
  },
  {
    id: 'fetch-session',
    expected: 'A Fetch that asks for a session gets none, or one that returns new records of its partitions (KIP-227).',
    after: ['fetch', 'same-connection', 'connections'],
    async run({ session, topic }) {
      session.require('Fetch', 7)
      const [line, from] = [session.createLine(), await topic.findEnd()]
      const body = topic.fetchBody([[topic.first, from]])
      const opened = await session.call(
        'Fetch',
        { ...body, sessionEpoch: 0 },
        { line, note: 'that asks for a session' },
      )
      expectOk(opened, [[undefined, 'A broker without sessions responds with the SessionId 0, and no error.']])
      const sessionId = opened.get('SessionId').number
      if (sessionId === 0) return
      const batch = await topic.makeBatch(1)
      await topic.produce([[topic.first, batch]])
      const next = { ...body, sessionId, sessionEpoch: 1, topics: [], maxWaitMs: REPLICATION_MS }
      const reply = await session.call('Fetch', next, { line, note: 'in a session, after a record was produced' })
      // A broker can evict a session at any time.
      if (hasCode(reply, 'FETCH_SESSION_ID_NOT_FOUND')) skip('the broker has evicted the fetch session')
      expectOk(reply)
      const topics = reply.get('Responses')
      if (topics.elements.length === 0)
        fail('Responses is empty.', {
          at: topics,
          cause: 'In a session, a request names only the partitions that have changed.',
        })
      const result = findPartition(topics, topic.first)
      expectOk(result, SERVED)
      if (listFetched(result).length === 0) fail('The new record is missing.', { at: result.get('Records') })
      const ask = (sessionEpoch: number, note: string) =>
        session.call('Fetch', { ...next, sessionEpoch, maxWaitMs: 0 }, { line, note })
      await session.prefer('A fetch session refuses an epoch other than its next.', async () => {
        const refusal = await ask(9, 'in a session whose next epoch is 2')
        if (!hasCode(refusal, 'FETCH_SESSION_ID_NOT_FOUND')) expectError(refusal, 'INVALID_FETCH_SESSION_EPOCH', [])
      })
      await ask(-1, 'that closes a session')
      await session.prefer('A fetch session that was closed is not found.', async () =>
        expectError(await ask(2, 'in a session that was closed'), 'FETCH_SESSION_ID_NOT_FOUND', []),
      )
    },
  },
  {
    id: 'leader-epoch',
    expected: 'Fetch, ListOffsets and OffsetForLeaderEpoch accept the leader epoch of Metadata (KIP-320).',
    after: ['log-end'],
    uses: ['list-offsets'],
    async run({ session, topic, passed }) {
      const partition = topic.first
      const currentLeaderEpoch = topic.leaderEpochs.get(partition) ?? skip('Metadata has no leader epoch')
      const [end, note] = [await topic.findEnd(), 'with the leader epoch of Metadata']
      const causes = [[undefined, 'Consumers send the LeaderEpoch of Metadata as CurrentLeaderEpoch.']] as const
      expectOk(await topic.fetch(partition, end, { partitionFields: { currentLeaderEpoch }, note }), causes)
      if (passed.has('list-offsets'))
        expectOk(await topic.listOffset(partition, LATEST, { currentLeaderEpoch, note }), causes)
      const ahead = { currentLeaderEpoch: currentLeaderEpoch + 100 }
      await session.prefer('A leader epoch that is newer than the broker’s gets UNKNOWN_LEADER_EPOCH.', async () => {
        if (session.versionOf('Fetch') >= 9)
          expectError(await topic.fetch(partition, end, { partitionFields: ahead }), 'UNKNOWN_LEADER_EPOCH', [])
        if (passed.has('list-offsets') && session.versionOf('ListOffsets') >= 4)
          expectError(await topic.listOffset(partition, LATEST, ahead), 'UNKNOWN_LEADER_EPOCH', [])
      })
      if (!session.apis.has('OffsetForLeaderEpoch') || end === 0) return
      const topics = [
        { ...topic.names, partitions: [{ partition, currentLeaderEpoch, leaderEpoch: currentLeaderEpoch }] },
      ]
      const reply = await session.call('OffsetForLeaderEpoch', { replicaId: -1, topics }, { note })
      const result = findPartition(reply.get('Topics'), partition)
      expectOk(result, causes)
      const field = result.get('EndOffset')
      if (field.number < end)
        fail(`EndOffset is ${field.number}, but the log ends at ${end}.`, {
          at: field,
          cause:
            'The present epoch ends where the log ends. Below that, a consumer assumes that the log was truncated.',
        })
      await session.prefer('The present leader epoch ends where the log ends.', () => topic.expectEnd(field, partition))
    },
  },
]
