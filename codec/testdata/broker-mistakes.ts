/** Mistakes that a proxy plants in the traffic of a sound broker: one for each check that the broker in memory lacks. */
import { encodeRecords } from '../records/record-set.ts'
import type { RecordValue } from '../records/value.ts'
import { listBatches, listRecords } from '../records/walk-records.ts'

/** A decoded body, or a struct in it. */
export type Struct = Record<string, unknown>

export interface PlantedMistake {
  /** The check that must report it. */
  readonly id: string
  /** Part of that report. */
  readonly words: string
  /** The check to run, if the one that reports it sends nothing. */
  readonly only?: string
  readonly isWarning?: boolean
  /** By API. Changes the body before the broker gets it. */
  readonly requests?: Readonly<Record<string, (body: Struct, version: number) => unknown>>
  /** By API. Changes the body before the client gets it. `request` is as the client sent it. */
  readonly responses?: Readonly<Record<string, (body: Struct, request: Struct, version: number) => unknown>>
}

/** All structs in it that have this field. */
export function findStructs(value: unknown, field: string): Struct[] {
  if (value === null || typeof value !== 'object' || value instanceof Uint8Array) return []
  const inner = Object.values(value).flatMap((one) => findStructs(one, field))
  return field in value ? [value as Struct, ...inner] : inner
}

/** Gives each such field a value, or replaces only the value `from`. */
export const set =
  (field: string, value: unknown, from?: unknown) =>
  (body: Struct): void => {
    for (const struct of findStructs(body, field))
      if (from === undefined || struct[field] === from) struct[field] = value
  }

const has = (body: Struct, field: string, test: (value: unknown) => boolean): boolean =>
  findStructs(body, field).some((struct) => test(struct[field]))

/** Makes a change only to the responses whose request has such a field. */
const after =
  (field: string, test: (value: unknown) => boolean, change: (body: Struct) => void) =>
  (body: Struct, request: Struct): unknown =>
    has(request, field, test) && change(body)

const batchesOf = (records: unknown) => [...listBatches(records as Uint8Array)]
const sequenceOf = (records: unknown): number => Buffer.from(records as Uint8Array).readInt32BE(53)

const hasLateFirstRecord = (records: unknown): boolean =>
  BigInt([...listRecords(batchesOf(records)[0]!, () => undefined)][0]!.timestamp!) >
  Buffer.from(records as Uint8Array).readBigInt64BE(27)

/** Stores other records than were produced. */
const storing = (change: (record: RecordValue) => RecordValue) => ({
  async Produce(body: Struct): Promise<void> {
    for (const partition of findStructs(body, 'records')) {
      const bytes = Buffer.from(partition.records as Uint8Array)
      const baseTimestamp = bytes.readBigInt64BE(27)
      const records = [...listRecords(batchesOf(bytes)[0]!, () => undefined)].map(
        ({ key, value, headers, timestamp }) =>
          change({ key, value, headers, timestampDelta: BigInt(timestamp!) - baseTimestamp }),
      )
      const producer = {
        producerId: bytes.readBigInt64BE(43),
        producerEpoch: bytes.readInt16BE(51),
        baseSequence: sequenceOf(bytes),
      }
      partition.records = await encodeRecords([
        { baseTimestamp, attributes: bytes.readInt16BE(21), ...producer, records },
      ])
    }
  },
})

/** Replaces each array with this name. */
const replacing =
  (field: string, change: (elements: Struct[]) => Struct[]) =>
  (body: Struct): void => {
    for (const struct of findStructs(body, field)) struct[field] &&= change(struct[field] as Struct[])
  }

/** Lists each topic among all that a request has named before. */
function creatingOnDemand(): NonNullable<PlantedMistake['responses']> {
  const named = new Set<unknown>()
  return {
    Metadata(body, { topics }) {
      const listed = body.topics as Struct[]
      for (const { name } of (topics ?? []) as Struct[]) named.add(name)
      if (topics !== null) return
      for (const name of named)
        if (!listed.some((one) => one.name === name))
          listed.push({ ...listed[0], name, ...('topicId' in listed[0]! && { topicId: 'Q'.repeat(22) }) })
    },
  }
}

const splitByPartition = replacing('topics', (topics) =>
  topics.flatMap((topic) => (topic.partitions as Struct[]).map((one) => ({ ...topic, partitions: [one] }))),
)

const failing = (code: number) => set('errorCode', code)
const hiding = (code: number) => set('errorCode', 0, code)
const failingInVersion = (broken: number) => (body: Struct, _: Struct, version: number) =>
  version === broken && failing(-1)(body)

export const PLANTED_MISTAKES: readonly PlantedMistake[] = [
  { id: 'topic-id', words: 'The topic has no id', responses: { Metadata: set('topicId', 'A'.repeat(22)) } },
  {
    id: 'empty-log',
    words: 'for an empty log',
    responses: { ListOffsets: (body) => has(body, 'offset', (offset) => offset === 0n) && failing(-1)(body) },
  },
  {
    id: 'null-value',
    words: 'The value was null, and comes back empty',
    requests: storing((record) => ({ ...record, value: record.value ?? new Uint8Array() })),
  },
  {
    id: 'headers',
    words: 'It had 5, and has 4',
    requests: storing((record) => ({
      ...record,
      headers: [...new Map(record.headers!.map((one) => [one.key, one])).values()],
    })),
  },
  {
    id: 'many-records',
    words: 'has the timestamp',
    requests: storing((record) => ({
      ...record,
      timestampDelta: record.timestampDelta! < 0n ? 0n : record.timestampDelta!,
    })),
  },
  {
    id: 'codecs',
    words: 'with lz4',
    responses: { Produce: after('records', (records) => (batchesOf(records)[0]!.attributes & 7) === 3, failing(2)) },
  },
  {
    id: 'fetch-options',
    words: 'with read_committed',
    responses: { Fetch: after('isolationLevel', (level) => level === 1, set('records', new Uint8Array())) },
  },
  {
    id: 'fetch-session',
    words: 'in a session',
    responses: { Fetch: after('sessionEpoch', (epoch) => Number(epoch) > 0, set('responses', [])) },
  },
  {
    id: 'leader-epoch',
    words: 'UNKNOWN_LEADER_EPOCH',
    requests: { Fetch: set('currentLeaderEpoch', 7, 0) },
  },
  {
    id: 'sequence',
    words: 'after a batch of three records',
    responses: { Produce: after('records', (records) => sequenceOf(records) > 1, failing(45)) },
  },
  { id: 'commit-values', words: 'Metadata is', requests: { OffsetCommit: set('committedMetadata', '') } },
  {
    id: 'offset-fetch',
    words: 'a null array of topics',
    responses: { OffsetFetch: after('topics', (topics) => topics === null, set('topics', [])) },
  },
  { id: 'validate-only', words: 'ValidateOnly is ignored', requests: { CreateTopics: set('validateOnly', false) } },
  { id: 'create-topics', words: 'default', requests: { CreateTopics: set('numPartitions', 0, -1) } },
  {
    id: 'configs',
    words: 'A null array of keys',
    responses: { DescribeConfigs: after('configurationKeys', (keys) => keys === null, set('configs', [])) },
  },
  { id: 'cluster', words: 'is missing', responses: { DescribeCluster: set('brokers', []) } },
  { id: 'group-join', words: 'assignment', responses: { SyncGroup: set('assignment', new Uint8Array()) } },
  { id: 'group-fencing', words: 'from an unknown member', responses: { Heartbeat: hiding(25) } },
  { id: 'group-commit', words: 'from an unknown member', responses: { OffsetCommit: hiding(25) } },
  { id: 'group-describe', words: 'is missing', responses: { DescribeGroups: set('members', []) } },
  { id: 'group-list', words: 'is missing', responses: { ListGroups: set('groups', []) } },
  {
    id: 'group-rebalance',
    words: 'from a follower',
    responses: {
      SyncGroup: after('assignments', (all) => (all as unknown[]).length === 0, set('assignment', new Uint8Array())),
    },
  },
  {
    id: 'group-leave',
    words: 'has left',
    requests: { LeaveGroup: set('members', []) },
    responses: {
      LeaveGroup: (body, { members = [] }) =>
        Object.assign(body, {
          errorCode: 0,
          members: (members as Struct[]).map(({ memberId }) => ({ memberId, groupInstanceId: null })),
        }),
    },
  },
  { id: 'group-static', words: 'FENCED_INSTANCE_ID', responses: { Heartbeat: hiding(82) } },
  { id: 'group-versions', words: 'JoinGroup v5', responses: { JoinGroup: failingInVersion(5) } },
  {
    id: 'consumer-join',
    words: 'has 0 of 2 partitions',
    responses: { ConsumerGroupHeartbeat: set('assignment', null) },
  },
  {
    id: 'consumer-fencing',
    words: 'UNKNOWN_SERVER_ERROR',
    responses: { ConsumerGroupHeartbeat: (body) => [25, 110].forEach((code) => set('errorCode', -1, code)(body)) },
  },
  {
    id: 'consumer-commit',
    words: 'with its epoch',
    responses: { OffsetCommit: after('generationIdOrMemberEpoch', (epoch) => Number(epoch) > 0, failing(22)) },
  },
  { id: 'consumer-describe', words: 'is missing', responses: { ConsumerGroupDescribe: set('members', []) } },
  {
    id: 'consumer-rebalance',
    words: 'partition',
    responses: {
      ConsumerGroupHeartbeat: (body) => findStructs(body, 'partitions').forEach((one) => (one.partitions = [0, 1])),
    },
  },
  {
    id: 'transaction',
    words: 'a transaction is open',
    responses: {
      Fetch: (body) => findStructs(body, 'highWatermark').forEach((one) => (one.lastStableOffset = one.highWatermark)),
    },
    requests: { Fetch: set('isolationLevel', 0) },
  },
  { id: 'transaction-abort', words: 'gets the aborted record', responses: { Fetch: set('abortedTransactions', []) } },
  {
    id: 'transaction-offsets',
    words: 'CommittedOffset is 0',
    requests: { TxnOffsetCommit: set('committedOffset', 0n) },
  },
  { id: 'transaction-fencing', words: 'that is fenced', responses: { EndTxn: hiding(90) } },
  { id: 'transaction-v2', words: 'EndTxn v5', responses: { EndTxn: failingInVersion(5) } },
  { id: 'transaction-versions', words: 'EndTxn v1', responses: { EndTxn: failingInVersion(1) } },
  {
    id: 'consistency',
    words: 'not in IsrNodes',
    only: 'topic',
    isWarning: true,
    responses: { Metadata: set('isrNodes', []) },
  },
  {
    id: 'consistency',
    words: 'partitionLeaderEpoch is -1, but should be 0',
    only: 'fetch',
    isWarning: true,
    responses: {
      Fetch(body) {
        for (const one of findStructs(body, 'records')) {
          const bytes = Buffer.from(one.records as Uint8Array)
          if (bytes.length > 0) bytes.writeInt32BE(-1, 12)
          one.records = new Uint8Array(bytes)
        }
      },
    },
  },
  { id: 'metadata', words: 'ControllerId is -1', responses: { Metadata: set('controllerId', -1) } },
  {
    id: 'produce',
    words: 'LogAppendTimeMs is 1800000000000, but DescribeConfigs says CreateTime',
    responses: { Produce: set('logAppendTimeMs', 1_800_000_000_000n) },
  },
  {
    id: 'timestamp',
    words: 'offsetsForTimes',
    responses: { ListOffsets: set('offset', 16n, -1n) },
  },
  {
    id: 'commit-values',
    words: 'the leader epoch that was committed',
    isWarning: true,
    responses: { OffsetFetch: set('committedLeaderEpoch', -1) },
  },
  {
    id: 'transaction',
    words: 'the search ends before the last stable offset',
    isWarning: true,
    requests: {
      ListOffsets: (body) => has(body, 'timestamp', (time) => Number(time) >= 0) && set('isolationLevel', 0)(body),
    },
  },
  ...['TopicId "d2lyZXNjb3BlLWNoZWNrLg"', 'body.Topics[0].TopicId'].map((words) => ({
    id: 'topic-id',
    words,
    isWarning: true,
    responses: { Metadata: set('topicId', 'A'.repeat(22), 'd2lyZXNjb3BlLWNoZWNrLg') },
  })),
  {
    id: 'read-only-apis',
    words: 'Metadata ignores AllowAutoTopicCreation false',
    isWarning: true,
    responses: creatingOnDemand(),
  },
  {
    id: 'create-topics',
    words: 'with the config min.insync.replicas',
    isWarning: true,
    responses: { CreateTopics: after('name', (name) => name === 'min.insync.replicas', failing(40)) },
  },
  {
    id: 'batch-header',
    words: 'a BaseTimestamp before its first record',
    responses: { Produce: after('records', hasLateFirstRecord, failing(87)) },
  },
  {
    id: 'create-topics',
    words: 'of those in DescribeConfigs',
    isWarning: true,
    responses: { CreateTopics: replacing('configs', (all) => all.filter(({ name }) => name !== 'segment.ms')) },
  },
  {
    id: 'consistency',
    words: 'agree on the default of a config',
    only: 'create-topics,configs',
    isWarning: true,
    responses: { CreateTopics: set('value', 'compact', 'delete') },
  },
  {
    id: 'consistency',
    words: 'the same authorized operations',
    only: 'describe,metadata',
    isWarning: true,
    responses: { DescribeTopicPartitions: set('topicAuthorizedOperations', 8) },
  },
  {
    id: 'cluster',
    words: 'Node 7 is not in Metadata',
    isWarning: true,
    responses: { DescribeCluster: replacing('brokers', (all) => all.flatMap((one) => [one, { ...one, brokerId: 7 }])) },
  },
  ...Object.entries({ OffsetCommit: 'commit-values', OffsetForLeaderEpoch: 'read-only-apis' }).map(([api, only]) => ({
    id: 'consistency',
    words: 'one element for each topic',
    only,
    isWarning: true,
    responses: { [api]: splitByPartition },
  })),
  {
    id: 'consistency',
    words: 'one element for each group',
    only: 'group-list',
    isWarning: true,
    responses: { ListGroups: replacing('groups', (all) => [...all, ...all]) },
  },
  {
    id: 'consistency',
    words: 'is missing',
    only: 'read-only-apis',
    isWarning: true,
    responses: { DescribeGroups: replacing('groups', (all) => all.slice(0, 1)) },
  },
  {
    id: 'out-of-range',
    words: 'one offset beyond the end',
    isWarning: true,
    responses: {
      Fetch: after('fetchOffset', (offset) => Number(offset) > 0 && Number(offset) < 100, set('errorCode', -1, 1)),
    },
  },
  {
    id: 'unknown-partition',
    words: 'numbered from 0',
    isWarning: true,
    responses: { Fetch: after('partition', (index) => index === 2, set('errorCode', -1, 3)) },
  },
  {
    id: 'unknown-partition',
    words: 'In ListOffsets, the error of one partition',
    isWarning: true,
    responses: { ListOffsets: after('partitionIndex', (index) => Number(index) > 1, failing(3)) },
  },
  {
    id: 'commit-values',
    words: 'does not affect another',
    isWarning: true,
    responses: { OffsetCommit: after('partitionIndex', (index) => Number(index) > 1, failing(3)) },
  },
  {
    id: 'commit-values',
    words: 'is an int64',
    isWarning: true,
    requests: { OffsetCommit: set('committedOffset', 1n, 2n ** 40n + 1n) },
  },
]