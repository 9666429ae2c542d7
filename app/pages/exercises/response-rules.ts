/**
 * The rules that a response must meet in each stage, once it decodes. A rule rejects what the task or a client would
 * reject, and what contradicts the rest of the response. All other values are the learner's choice.
 */
import { API, ERROR, utf8Decode, ZERO_UUID, type Layout, type Value } from '../../../codec/index.ts'
import { RECORD } from './batch.ts'

export const TOPIC = 'orders'
export const UNKNOWN_TOPIC = 'missing'
/** A host name or an IP address, without a scheme or a port. Only IPv6 has colons, and then at least two. */
const HOST = /^(?:[\p{L}\p{N}._-]+|\[?[\da-f]*:[\da-f]*:[\da-f:.]*(?:%\w+)?\]?)$/iu
/** Timestamps in this range are probably in seconds (2001 to 2286): as milliseconds, they would be early in 1970. */
const UNIX_SECONDS = { min: 1e9, max: 1e10 }
/** The bytes of baseOffset and batchLength, which batchLength does not count. */
const LOG_OVERHEAD = 12
const CONTROL_BIT = 0x20

/** The fields of a response by path, also inside compressed batches. */
export class ResponseFields {
  constructor(private readonly layouts: readonly Layout[]) {}

  value(path: string): Value | undefined {
    const layout = this.layouts.find((one) => one.row(path) >= 0)
    const value = layout?.value(layout.row(path))
    return value instanceof Uint8Array ? utf8Decode(value) : value
  }
  number(path: string): number {
    return Number(this.value(path))
  }
  /** The byte range of a field. The field must not be inside a compressed batch. */
  range(path: string): readonly [start: number, end: number] {
    const layout = this.layouts[0]!
    return [layout.start(layout.row(path)), layout.end(layout.row(path))]
  }
  /** The paths of an array's elements. */
  elements(path: string): string[] {
    const paths: string[] = []
    while (this.layouts.some((one) => one.row(`${path}[${paths.length}]`) >= 0)) paths.push(`${path}[${paths.length}]`)
    return paths
  }
  numbers(path: string, suffix = ''): number[] {
    return this.elements(path).map((element) => this.number(element + suffix))
  }
}

/** Yields the broken rules; callers read only the first. A cause states the rule, but not the right bytes. */
type Faults = Generator<readonly [path: string, cause: string], void>
export type ResponseRules = (fields: ResponseFields) => Faults

const hasDuplicates = (values: readonly unknown[]): boolean => new Set(values).size < values.length

function* checkSuccess(fields: ResponseFields, path: string, subject: string): Faults {
  if (fields.number(`${path}.ErrorCode`) !== 0)
    yield [`${path}.ErrorCode`, `${subject}, but the response has an error.`]
}

function* checkThrottle(fields: ResponseFields): Faults {
  if (fields.number('body.ThrottleTimeMs') < 0) yield ['body.ThrottleTimeMs', 'A throttle time cannot be negative.']
}

function* checkKnownOrUnknown(fields: ResponseFields, path: string, subject: string): Faults {
  if (fields.number(path) < -1) yield [path, `${subject} cannot be negative, except for the value that means unknown.`]
}

function* checkApiKeys(fields: ResponseFields, checkOwn: (path: string) => Faults): Faults {
  const apis = fields.elements('body.ApiKeys')
  const keys = fields.numbers('body.ApiKeys', '.ApiKey')
  for (const api of apis) {
    if (fields.number(`${api}.ApiKey`) < 0) yield [`${api}.ApiKey`, 'An API key cannot be negative.']
    const min = fields.number(`${api}.MinVersion`)
    if (min < 0 || min > fields.number(`${api}.MaxVersion`))
      yield [`${api}.MinVersion`, 'A version range starts at 0 or above, and its lowest version comes first.']
  }
  if (hasDuplicates(keys)) yield ['body.ApiKeys', 'An API is listed twice.']
  const own = apis[keys.indexOf(API.ApiVersions)]
  if (own === undefined) yield ['body.ApiKeys', 'The list lacks ApiVersions itself.']
  else yield* checkOwn(own)
}

export function* checkUnsupportedVersion(fields: ResponseFields): Faults {
  if (fields.number('body.ErrorCode') !== ERROR.UNSUPPORTED_VERSION)
    yield [
      'body.ErrorCode',
      'The error is not UNSUPPORTED_VERSION, so the client would not retry with an older version.',
    ]
  yield* checkApiKeys(fields, function* (own) {
    if (fields.number(`${own}.MaxVersion`) >= 99)
      yield [`${own}.MaxVersion`, 'The client retries with your highest version, so it must be below the refused one.']
  })
}

export function* checkApiVersions(fields: ResponseFields): Faults {
  yield* checkSuccess(fields, 'body', 'Your broker should support this version')
  yield* checkApiKeys(fields, function* (own) {
    if (fields.number(`${own}.MinVersion`) > 4 || fields.number(`${own}.MaxVersion`) < 4)
      yield [own, 'The range of ApiVersions leaves out the version of this very response.']
  })
  yield* checkThrottle(fields)
}

function* checkPartition(fields: ResponseFields, path: string, brokers?: readonly number[]): Faults {
  yield* checkSuccess(fields, path, 'The partition has a leader')
  const leader = fields.number(`${path}.LeaderId`)
  const replicas = fields.numbers(`${path}.ReplicaNodes`)
  const inSync = fields.numbers(`${path}.IsrNodes`)
  if (leader < 0) yield [`${path}.LeaderId`, 'The partition has no leader, so no client can use it.']
  if (brokers && !brokers.includes(leader))
    yield [`${path}.LeaderId`, 'The leader is not among the brokers, so a client cannot find its host and port.']
  if (!replicas.includes(leader)) yield [`${path}.ReplicaNodes`, 'The leader must be one of the replicas.']
  if (hasDuplicates(replicas)) yield [`${path}.ReplicaNodes`, 'A replica is listed twice.']
  if (!inSync.includes(leader)) yield [`${path}.IsrNodes`, 'The leader is always in sync.']
  if (inSync.some((id) => !replicas.includes(id))) yield [`${path}.IsrNodes`, 'Only a replica can be in sync.']
  if (hasDuplicates(inSync)) yield [`${path}.IsrNodes`, 'An in-sync replica is listed twice.']
  if (replicas.some((id) => id < 0)) yield [`${path}.ReplicaNodes`, 'A node id cannot be negative.']
  if (fields.numbers(`${path}.OfflineReplicas`).some((id) => id === leader || !replicas.includes(id)))
    yield [`${path}.OfflineReplicas`, 'Only a replica other than the leader can be offline.']
  yield* checkKnownOrUnknown(fields, `${path}.LeaderEpoch`, 'A leader epoch')
}

function* checkTopics(fields: ResponseFields, brokers?: readonly number[]): Faults {
  const topics = fields.elements('body.Topics')
  const names = topics.map((path) => fields.value(`${path}.Name`))
  for (const name of [TOPIC, UNKNOWN_TOPIC])
    if (!names.includes(name)) yield ['body.Topics', `The request asks for “${name}”, but the response leaves it out.`]
  if (topics.length > 2) yield ['body.Topics', 'The response has more topics than the request asks for.']
  const unknown = topics[names.indexOf(UNKNOWN_TOPIC)]!
  if (fields.number(`${unknown}.ErrorCode`) !== ERROR.UNKNOWN_TOPIC_OR_PARTITION)
    yield [`${unknown}.ErrorCode`, `“${UNKNOWN_TOPIC}” needs the error for an unknown topic name.`]
  if (fields.elements(`${unknown}.Partitions`).length > 0)
    yield [`${unknown}.Partitions`, 'A topic that does not exist has no partitions.']
  if (fields.value(`${unknown}.TopicId`) !== ZERO_UUID)
    yield [`${unknown}.TopicId`, 'A topic that does not exist has no topic id.']
  const topic = topics[names.indexOf(TOPIC)]!
  yield* checkSuccess(fields, topic, `“${TOPIC}” exists`)
  for (const path of topics)
    if (fields.value(`${path}.IsInternal`) === true)
      yield [`${path}.IsInternal`, 'Only Kafka’s own topics are internal.']
  const indexes = fields.numbers(`${topic}.Partitions`, '.PartitionIndex')
  if (indexes.length === 0) yield [`${topic}.Partitions`, `“${TOPIC}” needs at least one partition.`]
  if (indexes.some((_, i) => !indexes.includes(i)))
    yield [`${topic}.Partitions`, 'Partitions are numbered from 0, without gaps or repeats.']
  for (const partition of fields.elements(`${topic}.Partitions`)) yield* checkPartition(fields, partition, brokers)
  yield* checkThrottle(fields)
}

export function* checkMetadata(fields: ResponseFields): Faults {
  const ids = fields.numbers('body.Brokers', '.NodeId')
  if (ids.length === 0) yield ['body.Brokers', 'No broker is listed, so a client has nowhere to connect.']
  if (hasDuplicates(ids)) yield ['body.Brokers', 'Two brokers have the same node id.']
  for (const broker of fields.elements('body.Brokers')) {
    const port = fields.number(`${broker}.Port`)
    if (fields.number(`${broker}.NodeId`) < 0) yield [`${broker}.NodeId`, 'A node id cannot be negative.']
    if (!HOST.test(fields.value(`${broker}.Host`) as string))
      yield [`${broker}.Host`, 'A client cannot connect to this host. It is a name or an IP address, and nothing else.']
    if (port < 1 || port > 0xffff) yield [`${broker}.Port`, 'A client cannot connect to this port.']
  }
  yield* checkTopics(fields, ids)
  if (![-1, ...ids].includes(fields.number('body.ControllerId')))
    yield [
      'body.ControllerId',
      'Admin clients send requests to the controller, so it is one of the brokers, or unknown.',
    ]
}

export function* checkDescribeTopicPartitions(fields: ResponseFields): Faults {
  yield* checkTopics(fields)
  const topic = fields.elements('body.Topics').find((path) => fields.value(`${path}.Name`) === TOPIC)!
  if (fields.value(`${topic}.TopicId`) === ZERO_UUID)
    yield [`${topic}.TopicId`, `“${TOPIC}” needs a topic id, and all zeros means none.`]
  if (fields.value('body.NextCursor.TopicName') !== undefined)
    yield ['body.NextCursor', 'A cursor makes the client ask for another page, but this is the last one.']
}

/** Produce and Fetch both respond for the one partition of the request, under different field names. */
function* checkOnlyPartition(fields: ResponseFields, name: string, partitions: string, index: string): Faults {
  const topic = 'body.Responses[0]'
  if (fields.elements('body.Responses').length !== 1)
    yield ['body.Responses', 'The request has one topic, so the response needs exactly one.']
  if (fields.value(`${topic}.${name}`) !== TOPIC) yield [`${topic}.${name}`, 'This is not the topic of the request.']
  if (fields.elements(`${topic}.${partitions}`).length !== 1)
    yield [`${topic}.${partitions}`, 'The request has one partition, so the response needs exactly one.']
  const partition = `${topic}.${partitions}[0]`
  if (fields.number(`${partition}.${index}`) !== 0)
    yield [`${partition}.${index}`, 'This is not the partition of the request.']
  yield* checkSuccess(fields, partition, 'The request is valid and the partition exists')
  yield* checkThrottle(fields)
}

export function* checkProduce(fields: ResponseFields): Faults {
  yield* checkOnlyPartition(fields, 'Name', 'PartitionResponses', 'Index')
  const at = (name: string): string => `body.Responses[0].PartitionResponses[0].${name}`
  const offset = fields.number(at('BaseOffset'))
  const time = fields.number(at('LogAppendTimeMs'))
  if (offset < 0) yield [at('BaseOffset'), 'The batch was appended, so the producer expects its offset.']
  if (time !== -1 && time <= 0)
    yield [
      at('LogAppendTimeMs'),
      'The producer would take the append time as its record’s timestamp, and it is no real time.',
    ]
  if (time >= UNIX_SECONDS.min && time < UNIX_SECONDS.max)
    yield [at('LogAppendTimeMs'), 'The append time looks like seconds. Kafka’s timestamps are in milliseconds.']
  yield* checkKnownOrUnknown(fields, at('LogStartOffset'), 'An offset')
  if (fields.number(at('LogStartOffset')) > offset)
    yield [at('LogStartOffset'), 'The log cannot start after the batch that was just appended.']
  if (fields.elements(at('RecordErrors')).length > 0)
    yield [at('RecordErrors'), 'The batch was accepted, so none of its records has an error.']
}

export function* checkFetch(fields: ResponseFields): Faults {
  yield* checkSuccess(fields, 'body', 'The request is valid')
  if (fields.number('body.SessionId') !== 0)
    yield ['body.SessionId', 'The request’s session epoch of -1 asks for no fetch session, but the response opens one.']
  yield* checkOnlyPartition(fields, 'Topic', 'Partitions', 'PartitionIndex')
  const at = (name: string): string => `body.Responses[0].Partitions[0].${name}`
  const first = at('Records.batch[0].records[0]')
  // A consumer drops a batch that is shorter than its length says, even if its records are there.
  const batches = fields.elements(at('Records.batch')).filter((batch) => {
    const [start, end] = fields.range(batch)
    return end - start === LOG_OVERHEAD + fields.number(`${batch}.batchLength`)
  })
  if (batches.length === 0 || fields.value(`${first}.offsetDelta`) === undefined)
    yield [at('Records'), 'The response does not start with a complete batch that has the record.']
  if (fields.number(at('Records.batch[0].baseOffset')) + fields.number(`${first}.offsetDelta`) !== 0)
    yield [at('Records.batch[0].baseOffset'), 'The first record is not at the offset that the request asks for.']
  for (const part of ['key', 'value'] as const)
    if (fields.value(`${first}.${part}`) !== RECORD[part])
      yield [`${first}.${part}`, `The first record does not have the ${part} that was produced.`]
  if (fields.number(at('Records.batch[0].attributes')) & CONTROL_BIT)
    yield [at('Records.batch[0].attributes'), 'The batch is marked as a control batch, so a consumer skips it.']
  let next = 0
  for (const batch of batches) {
    const base = fields.number(`${batch}.baseOffset`)
    if (base < next) yield [`${batch}.baseOffset`, 'Two batches share an offset. Set the base offset when you append.']
    next = base + fields.number(`${batch}.lastOffsetDelta`) + 1
  }
  const watermark = fields.number(at('HighWatermark'))
  if (watermark < next)
    yield [
      at('HighWatermark'),
      'Consumers get only records below the high watermark: it is the next offset, not the last.',
    ]
  // A partial batch may follow the complete ones only if it is below the high watermark.
  if (watermark === next && fields.range(batches.at(-1)!)[1] < fields.range(at('Records'))[1])
    yield [at('Records'), 'Bytes follow the last batch, but the high watermark says that the log ends there.']
  for (const name of ['LastStableOffset', 'LogStartOffset']) yield* checkKnownOrUnknown(fields, at(name), 'An offset')
  if (fields.number(at('LastStableOffset')) === 0)
    yield [at('LastStableOffset'), 'The record is in no transaction, so the last stable offset is past it.']
  if (fields.numbers(at('AbortedTransactions'), '.FirstOffset').some((offset) => offset <= 0))
    yield [at('AbortedTransactions'), 'The first record is in no transaction, so no aborted one can start with it.']
  if (fields.number(at('DivergingEpoch.Epoch')) >= 0)
    yield [
      at('DivergingEpoch'),
      'A diverging epoch tells a replica to truncate its log, but this request names no epoch.',
    ]
  if (fields.number(at('LastStableOffset')) > watermark)
    yield [at('LastStableOffset'), 'The last stable offset cannot be above the high watermark.']
  if (fields.number(at('LogStartOffset')) > 0)
    yield [at('LogStartOffset'), 'The log cannot start after its first record.']
  if (fields.number(at('PreferredReadReplica')) !== -1)
    yield [at('PreferredReadReplica'), 'A preferred read replica sends the consumer to that node. Even 0 is a node id.']
}
