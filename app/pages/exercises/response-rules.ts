/** What each stage asks of a response that decodes. A rule rejects only what the task or a client would; the rest is free. */
import { API, ERROR, utf8Decode, type Layout, type Value } from '../../../codec/index.ts'
import { RECORD } from './batch.ts'

export const TOPIC = 'orders'
export const UNKNOWN_TOPIC = 'missing'
const ZERO_UUID = 'AAAAAAAAAAAAAAAAAAAAAA'

/** The fields of a response by path, also inside compressed batches. */
export class Fields {
  constructor(private readonly layouts: readonly Layout[]) {}

  value(path: string): Value | undefined {
    const layout = this.layouts.find((one) => one.row(path) >= 0)
    const value = layout?.value(layout.row(path))
    return value instanceof Uint8Array ? utf8Decode(value) : value
  }
  number(path: string): number {
    return Number(this.value(path))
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

/** The cause states the rule, and leaves the bytes to the learner. Only the first fault is read. */
type Faults = Generator<readonly [path: string, cause: string], void>
export type ResponseRules = (fields: Fields) => Faults

const hasDuplicates = (values: readonly unknown[]): boolean => new Set(values).size < values.length

function* checkSuccess(fields: Fields, path: string, subject: string): Faults {
  if (fields.number(`${path}.ErrorCode`) !== 0)
    yield [`${path}.ErrorCode`, `${subject}, but the response has an error.`]
}

function* checkThrottle(fields: Fields): Faults {
  if (fields.number('body.ThrottleTimeMs') < 0) yield ['body.ThrottleTimeMs', 'A throttle time cannot be negative.']
}

function* checkApiKeys(fields: Fields, checkOwn: (path: string) => Faults): Faults {
  const apis = fields.elements('body.ApiKeys')
  const keys = fields.numbers('body.ApiKeys', '.ApiKey')
  for (const api of apis) {
    const min = fields.number(`${api}.MinVersion`)
    if (min < 0 || min > fields.number(`${api}.MaxVersion`))
      yield [`${api}.MinVersion`, 'A version range starts at 0 or above, and its lowest version comes first.']
  }
  if (hasDuplicates(keys)) yield ['body.ApiKeys', 'An API is listed twice.']
  const own = apis[keys.indexOf(API.ApiVersions)]
  if (own === undefined) yield ['body.ApiKeys', 'The list lacks ApiVersions itself.']
  else yield* checkOwn(own)
}

export function* checkUnsupportedVersion(fields: Fields): Faults {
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

export function* checkApiVersions(fields: Fields): Faults {
  yield* checkSuccess(fields, 'body', 'Your broker should support this version')
  yield* checkApiKeys(fields, function* (own) {
    if (fields.number(`${own}.MinVersion`) > 4 || fields.number(`${own}.MaxVersion`) < 4)
      yield [own, 'The range of ApiVersions leaves out the version of this very response.']
  })
  yield* checkThrottle(fields)
}

function* checkPartition(fields: Fields, path: string, brokers?: readonly number[]): Faults {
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
}

function* checkTopics(fields: Fields, brokers?: readonly number[]): Faults {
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
  const topic = topics[names.indexOf(TOPIC)]!
  yield* checkSuccess(fields, topic, `“${TOPIC}” exists`)
  if (fields.value(`${topic}.IsInternal`) === true)
    yield [`${topic}.IsInternal`, 'Only Kafka’s own topics are internal.']
  const indexes = fields.numbers(`${topic}.Partitions`, '.PartitionIndex')
  if (indexes.length === 0) yield [`${topic}.Partitions`, `“${TOPIC}” needs at least one partition.`]
  if (indexes.some((_, i) => !indexes.includes(i)))
    yield [`${topic}.Partitions`, 'Partitions are numbered from 0, without gaps or repeats.']
  for (const partition of fields.elements(`${topic}.Partitions`)) yield* checkPartition(fields, partition, brokers)
  yield* checkThrottle(fields)
}

export function* checkMetadata(fields: Fields): Faults {
  const ids = fields.numbers('body.Brokers', '.NodeId')
  if (ids.length === 0) yield ['body.Brokers', 'No broker is listed, so a client has nowhere to connect.']
  if (hasDuplicates(ids)) yield ['body.Brokers', 'Two brokers have the same node id.']
  for (const broker of fields.elements('body.Brokers')) {
    const port = fields.number(`${broker}.Port`)
    if (fields.value(`${broker}.Host`) === '') yield [`${broker}.Host`, 'A client cannot connect to an empty host.']
    if (port < 1 || port > 0xffff) yield [`${broker}.Port`, 'A client cannot connect to this port.']
  }
  yield* checkTopics(fields, ids)
}

export function* checkDescribeTopicPartitions(fields: Fields): Faults {
  yield* checkTopics(fields)
  const topic = fields.elements('body.Topics').find((path) => fields.value(`${path}.Name`) === TOPIC)!
  if (fields.value(`${topic}.TopicId`) === ZERO_UUID)
    yield [`${topic}.TopicId`, `“${TOPIC}” needs a topic id, and all zeros means none.`]
  if (fields.value('body.NextCursor.TopicName') !== undefined)
    yield ['body.NextCursor', 'A cursor makes the client ask for another page, but this is the last one.']
}

/** Produce and Fetch both respond for the one partition of the request, under different field names. */
function* checkOnlyPartition(fields: Fields, name: string, partitions: string, index: string): Faults {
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

export function* checkProduce(fields: Fields): Faults {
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
  if (fields.number(at('LogStartOffset')) > offset)
    yield [at('LogStartOffset'), 'The log cannot start after the batch that was just appended.']
  if (fields.elements(at('RecordErrors')).length > 0)
    yield [at('RecordErrors'), 'The batch was accepted, so none of its records has an error.']
}

export function* checkFetch(fields: Fields): Faults {
  yield* checkSuccess(fields, 'body', 'The request is valid')
  if (fields.number('body.SessionId') !== 0)
    yield ['body.SessionId', 'The request’s session epoch of -1 asks for no fetch session, but the response opens one.']
  yield* checkOnlyPartition(fields, 'Topic', 'Partitions', 'PartitionIndex')
  const at = (name: string): string => `body.Responses[0].Partitions[0].${name}`
  const first = at('Records.batch[0].records[0]')
  if (fields.value(`${first}.offsetDelta`) === undefined)
    yield [at('Records'), 'The response does not start with a complete batch that has the record.']
  if (fields.number(at('Records.batch[0].baseOffset')) + fields.number(`${first}.offsetDelta`) !== 0)
    yield [at('Records.batch[0].baseOffset'), 'The first record is not at the offset that the request asks for.']
  for (const part of ['key', 'value'] as const)
    if (fields.value(`${first}.${part}`) !== RECORD[part])
      yield [`${first}.${part}`, `The first record does not have the ${part} that was produced.`]
  let next = 0
  for (const batch of fields.elements(at('Records.batch'))) {
    // The last batch may be truncated.
    if (fields.value(`${batch}.lastOffsetDelta`) === undefined) break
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
  if (fields.number(at('LastStableOffset')) > watermark)
    yield [at('LastStableOffset'), 'The last stable offset cannot be above the high watermark.']
  if (fields.number(at('LogStartOffset')) > 0)
    yield [at('LogStartOffset'), 'The log cannot start after its first record.']
  if (fields.number(at('PreferredReadReplica')) !== -1)
    yield [at('PreferredReadReplica'), 'A preferred read replica sends the consumer to that node. Even 0 is a node id.']
}
