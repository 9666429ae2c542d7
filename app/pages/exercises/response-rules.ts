/**
 * What each stage's task adds to the codec's `checkResponse`. These rules see only responses that have the topics and
 * partitions of their request. All other values are the learner's choice.
 */
import { API, ERROR, utf8Decode, ZERO_UUID, type Layout, type Value } from '../../../codec/index.ts'
import { RECORD } from './batch.ts'

export const TOPIC = 'orders'
export const UNKNOWN_TOPIC = 'missing'
/** Stage 9 appends four records, so the log has this offset. Its second batch starts before it, also after stage 6. */
export const INNER_OFFSET = 3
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
  /** `absent` stands for a field that the version lacks. */
  number(path: string, absent = NaN): number {
    return Number(this.value(path) ?? absent)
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

function* checkSuccess(fields: ResponseFields, path: string, subject: string): Faults {
  if (fields.number(`${path}.ErrorCode`, 0) !== 0)
    yield [`${path}.ErrorCode`, `${subject}, but the response has an error.`]
}

function* checkThrottle(fields: ResponseFields): Faults {
  if (fields.number('body.ThrottleTimeMs') < 0) yield ['body.ThrottleTimeMs', 'A throttle time cannot be negative.']
}

function* checkKnownOrUnknown(fields: ResponseFields, path: string, subject: string): Faults {
  if (fields.number(path) < -1)
    yield [path, `${subject} cannot be negative, except for the one value that stands for “unknown”.`]
}

const findOwnRange = (fields: ResponseFields): string | undefined =>
  fields.elements('body.ApiKeys').find((api) => fields.number(`${api}.ApiKey`) === API.ApiVersions)

function* checkApiKeys(fields: ResponseFields): Faults {
  for (const api of fields.elements('body.ApiKeys'))
    if (fields.number(`${api}.ApiKey`) < 0) yield [`${api}.ApiKey`, 'An API key cannot be negative.']
  if (findOwnRange(fields) === undefined) yield ['body.ApiKeys', 'The list lacks ApiVersions itself.']
}

export function* checkUnsupportedVersion(fields: ResponseFields): Faults {
  if (fields.number('body.ErrorCode') !== ERROR.UNSUPPORTED_VERSION)
    yield [
      'body.ErrorCode',
      'The error is not UNSUPPORTED_VERSION, so the client would not retry with an older version.',
    ]
  yield* checkApiKeys(fields)
  // `checkResponse` skips a body with an error code, but the client needs this range.
  const own = findOwnRange(fields)!
  const [min, max] = [fields.number(`${own}.MinVersion`), fields.number(`${own}.MaxVersion`)]
  if (min < 0 || min > max) yield [`${own}.MinVersion`, 'The client cannot retry: this is not a range of versions.']
  if (max >= 99)
    yield [
      `${own}.MaxVersion`,
      'The client retries with your highest version, so that version must be below the refused version.',
    ]
}

export function* checkApiVersions(fields: ResponseFields): Faults {
  yield* checkSuccess(fields, 'body', 'Your broker should support this version')
  yield* checkApiKeys(fields)
  yield* checkThrottle(fields)
}

function* checkPartition(fields: ResponseFields, path: string): Faults {
  yield* checkSuccess(fields, path, 'The partition has a leader')
  if (fields.number(`${path}.LeaderId`) < 0)
    yield [`${path}.LeaderId`, 'The partition has no leader, so no client can use it.']
  if (fields.numbers(`${path}.ReplicaNodes`).length === 0)
    yield [
      `${path}.ReplicaNodes`,
      'The leader is not in ReplicaNodes. The leader is one of the replicas, and is always in sync.',
    ]
  if (fields.numbers(`${path}.ReplicaNodes`).some((id) => id < 0))
    yield [`${path}.ReplicaNodes`, 'A node id cannot be negative.']
  if (fields.numbers(`${path}.OfflineReplicas`).includes(fields.number(`${path}.LeaderId`)))
    yield [`${path}.OfflineReplicas`, 'Only a replica other than the leader can be offline.']
  yield* checkKnownOrUnknown(fields, `${path}.LeaderEpoch`, 'A leader epoch')
}

export function* checkTopics(fields: ResponseFields): Faults {
  const topics = fields.elements('body.Topics')
  const names = topics.map((path) => fields.value(`${path}.Name`))
  const unknown = topics[names.indexOf(UNKNOWN_TOPIC)]!
  if (fields.number(`${unknown}.ErrorCode`) !== ERROR.UNKNOWN_TOPIC_OR_PARTITION)
    yield [`${unknown}.ErrorCode`, `“${UNKNOWN_TOPIC}” needs the error for an unknown topic name.`]
  if (fields.elements(`${unknown}.Partitions`).length > 0)
    yield [`${unknown}.Partitions`, 'A topic that does not exist has no partitions.']
  if ((fields.value(`${unknown}.TopicId`) ?? ZERO_UUID) !== ZERO_UUID)
    yield [`${unknown}.TopicId`, 'A topic that does not exist has no topic id.']
  const topic = topics[names.indexOf(TOPIC)]!
  yield* checkSuccess(fields, topic, `“${TOPIC}” exists`)
  for (const path of topics)
    if (fields.value(`${path}.IsInternal`) === true)
      yield [`${path}.IsInternal`, 'Only Kafka’s own topics are internal.']
  for (const partition of fields.elements(`${topic}.Partitions`)) yield* checkPartition(fields, partition)
  yield* checkThrottle(fields)
}

export function* checkDescribeTopicPartitions(fields: ResponseFields): Faults {
  if (fields.value('body.NextCursor.TopicName') !== undefined)
    yield ['body.NextCursor', 'A cursor makes the client ask for another page, but everything fits on one page.']
  yield* checkTopics(fields)
  const topic = fields.elements('body.Topics').find((path) => fields.value(`${path}.Name`) === TOPIC)!
  if (fields.value(`${topic}.TopicId`) === ZERO_UUID)
    yield [`${topic}.TopicId`, `“${TOPIC}” needs a topic id, and an id of all zeros means that the topic has no id.`]
}

const PRODUCED = 'body.Responses[0].PartitionResponses[0]'

const listPartitions = (fields: ResponseFields, topics: string): string[] =>
  fields.elements(topics).flatMap((topic) => fields.elements(`${topic}.Partitions`))

/** The path of a partition's result. A response may list them in any order. */
const findPartition = (fields: ResponseFields, topics: string, index: number): string =>
  listPartitions(fields, topics).find((path) => fields.number(`${path}.PartitionIndex`) === index)!

function* checkServed(fields: ResponseFields, partition: string): Faults {
  yield* checkSuccess(fields, partition, 'The request is valid and the partition exists')
  yield* checkThrottle(fields)
}

export function* checkProduce(fields: ResponseFields): Faults {
  if (fields.elements('body.Responses').length > 1) yield ['body.Responses', 'The topic is listed twice.']
  yield* checkServed(fields, PRODUCED)
  const at = (name: string): string => `${PRODUCED}.${name}`
  const time = fields.number(at('LogAppendTimeMs'))
  if (time !== -1 && time <= 0)
    yield [
      at('LogAppendTimeMs'),
      'The producer would take the append time as its record’s timestamp, but this value is no real time.',
    ]
  if (time >= UNIX_SECONDS.min && time < UNIX_SECONDS.max)
    yield [at('LogAppendTimeMs'), 'The append time looks like seconds. Kafka’s timestamps are in milliseconds.']
  yield* checkKnownOrUnknown(fields, at('LogStartOffset'), 'An offset')
  if (fields.elements(at('RecordErrors')).length > 0)
    yield [at('RecordErrors'), 'The batch was accepted, so none of its records has an error.']
}

export function* checkSecondProduce(fields: ResponseFields): Faults {
  yield* checkProduce(fields)
  if (fields.number(`${PRODUCED}.BaseOffset`) === 0)
    yield [`${PRODUCED}.BaseOffset`, 'The first request’s record is already in the log, so this batch comes after it.']
}

const offsetAfter = (fields: ResponseFields, batch: string): number =>
  fields.number(`${batch}.baseOffset`) + fields.number(`${batch}.lastOffsetDelta`) + 1

/** Partition 0 must return records from `offset` on. Its log has no gaps and no transactions. */
function* checkRecordsFrom(fields: ResponseFields, offset: number, partitionCount = 1): Faults {
  yield* checkSuccess(fields, 'body', 'The request is valid')
  const returned = listPartitions(fields, 'body.Responses')
  if (returned.length < partitionCount)
    yield ['body.Responses', 'A throttled response may leave out partitions, but this stage needs them.']
  const partition = findPartition(fields, 'body.Responses', 0)
  const at = (name: string): string => `${partition}.${name}`
  if (fields.number(at('ErrorCode')) === ERROR.OFFSET_OUT_OF_RANGE)
    yield [
      at('ErrorCode'),
      'Your response says that the offset is out of range. Send the Produce requests of the earlier stages first, so that your log has this offset.',
    ]
  yield* checkServed(fields, partition)
  // A consumer drops a batch that is shorter than its length says, even if its records are there.
  const batches = fields.elements(at('Records.batch')).filter((batch) => {
    const [start, end] = fields.range(batch)
    return end - start === LOG_OVERHEAD + fields.number(`${batch}.batchLength`)
  })
  const first = at('Records.batch[0]')
  if (batches.length === 0 || fields.value(`${first}.records[0].offsetDelta`) === undefined)
    yield [at('Records'), 'The response does not start with a complete batch that has the record.']
  const start = fields.number(`${first}.baseOffset`) + fields.number(`${first}.records[0].offsetDelta`)
  if (start < 0 || start > offset || offsetAfter(fields, first) <= offset)
    yield [`${first}.baseOffset`, 'The first batch is not at the offset that the request asks for.']
  if (fields.number(`${first}.attributes`) & CONTROL_BIT)
    yield [`${first}.attributes`, 'The batch is marked as a control batch, so a consumer skips it.']
  const last = batches.at(-1)!
  const endsLog = fields.number(at('HighWatermark')) === offsetAfter(fields, last)
  if (endsLog && fields.range(last)[1] < fields.range(at('Records'))[1])
    yield [at('Records'), 'Bytes follow the last batch, but the high watermark says that the log ends there.']
  for (const name of ['LastStableOffset', 'LogStartOffset']) yield* checkKnownOrUnknown(fields, at(name), 'An offset')
  const stable = fields.number(at('LastStableOffset'))
  if (stable >= 0 && stable < offsetAfter(fields, first))
    yield [
      at('LastStableOffset'),
      'The batch is in no transaction, so the last stable offset is past the batch’s last record.',
    ]
  if (fields.numbers(at('AbortedTransactions'), '.FirstOffset').some((aborted) => aborted <= offset))
    yield [
      at('AbortedTransactions'),
      'The first batch is in no transaction, so no aborted transaction can include that batch.',
    ]
}

export function* checkFetch(fields: ResponseFields): Faults {
  yield* checkRecordsFrom(fields, 0)
  const first = `${findPartition(fields, 'body.Responses', 0)}.Records.batch[0].records[0]`
  for (const part of ['key', 'value'] as const)
    if (fields.value(`${first}.${part}`) !== RECORD[part])
      yield [`${first}.${part}`, `The first record does not have the ${part} that was produced.`]
}

function* checkLogEnd(fields: ResponseFields, path: string): Faults {
  if (fields.number(path) <= INNER_OFFSET)
    yield [path, 'The log ends too early. Stage 9 appended four records, and each record takes an offset.']
}

export function* checkLongerFetch(fields: ResponseFields): Faults {
  yield* checkFetch(fields)
  yield* checkLogEnd(fields, `${findPartition(fields, 'body.Responses', 0)}.HighWatermark`)
}

export function* checkInnerFetch(fields: ResponseFields): Faults {
  yield* checkRecordsFrom(fields, INNER_OFFSET, 2)
  const empty = findPartition(fields, 'body.Responses', 1)
  yield* checkSuccess(fields, empty, 'The second partition exists and is only empty')
  if (fields.number(`${empty}.Records.length`) > 0)
    yield [`${empty}.Records`, 'The second partition is empty, but the response has records for it.']
  if (fields.number(`${empty}.HighWatermark`) !== 0)
    yield [
      `${empty}.HighWatermark`,
      'The high watermark of an empty partition is the offset that its first record will get.',
    ]
  yield* checkKnownOrUnknown(fields, `${empty}.LastStableOffset`, 'An offset')
}

export function* checkListOffsets(fields: ResponseFields): Faults {
  const [filled, empty] = [findPartition(fields, 'body.Topics', 0), findPartition(fields, 'body.Topics', 1)]
  for (const partition of [filled, empty]) yield* checkServed(fields, partition)
  yield* checkLogEnd(fields, `${filled}.Offset`)
  if (fields.number(`${empty}.Offset`) !== 0)
    yield [`${empty}.Offset`, 'An empty partition starts at the offset that its first record will get.']
}

export function* checkInitProducerId(fields: ResponseFields): Faults {
  yield* checkSuccess(fields, 'body', 'The request is valid')
  yield* checkThrottle(fields)
}
