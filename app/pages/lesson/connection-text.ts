/** The text of the illustrated connection. All values in its sentences come from the recording. */
import { utf8Encode } from '../../../codec/index.ts'
import { type Figure, set } from './figure/figure.ts'

/** A calculation that a reader can repeat. */
export interface Calculation {
  readonly title: string
  readonly text: string
  /** A shell command. FILE stands for the name of the saved frame. */
  readonly command: string
  /** The command's output. */
  readonly result: string
}

/** The text about a part of a frame: from one field up to the next passage. */
export interface Passage {
  readonly from: string
  readonly text: string
  readonly calculation?: Calculation
  /** The name of one cell that stands for all its fields, until the reader selects it. */
  readonly foldAs?: string
}

export interface ExchangeText {
  /** Names the exchange in URLs. */
  readonly id: string
  /** Its placeholders name fields of the request. */
  readonly requestSummary: string
  /** Its placeholders name fields of the response. */
  readonly responseSummary: string
  readonly request: readonly Passage[]
  readonly response: readonly Passage[]
}

const SIZE: Calculation = {
  title: 'The size',
  text: 'Click the byte count above to save the frame. Then count the bytes after the first four.',
  command: 'tail -c +5 FILE | wc -c',
  result: '{size}',
}

const HEADER: Passage = {
  from: 'header',
  text: 'The [request header](headers/#request) has the API key, the API version and a [correlation id](glossary/#correlation-id), a number that the broker repeats in its response. The client id, “{header.clientId}”, names the client in the broker’s logs and quotas. It is a [string](types/#NULLABLE_STRING): two bytes give its length, and its text follows. The last byte counts tagged fields: this request has none of these optional extras.',
}

const RESPONSE_HEADER: Passage = {
  from: 'size',
  text: 'After the size comes the [response header](headers/#response), which repeats the request’s correlation id, {header.correlationId}. A response does not name its API or version, so the client must remember what it sent.',
}

const RECORD = 'Records.batch[0].records[0]'
const PRODUCED = 'body.TopicData[0].PartitionData[0]'
const FETCHED = 'body.Responses[0].Partitions[0]'

const crc = (partition: string): Calculation => ({
  title: 'The checksum',
  text: 'This program computes the CRC-32C of all bytes from the attributes to the end of the batch.',
  command: `python3 -c '
name = "FILE"
data = open(name, "rb").read()
crc = 0xffffffff
for byte in data[{${partition}.Records.batch[0].attributes:start}:{${partition}.Records:end}]:
  crc ^= byte
  for _ in range(8):
    last = crc & 1
    crc >>= 1
    if last: crc ^= 0x82f63b78
print(hex(crc ^ 0xffffffff))'`,
  result: `{${partition}.Records.batch[0].crc:hex}`,
})

const TIME = `${PRODUCED}.Records.batch[0].baseTimestamp`

export const CONNECTION_LEAD =
  'A producer sends the record “ping” to Kafka, and a consumer fetches it. Both talk to a [broker](glossary/#broker), a server that stores records. Each kind of request that a broker answers is called an [API](glossary/#api). A request names its API with a number, the [API key](glossary/#api-key), which has nothing to do with passwords.'

/** The paragraphs below the conversation. */
export const CONNECTION_RULES: readonly string[] = [
  'Every request and every response begins with its size: four bytes that count the bytes after them. In a request, the [header](headers/#request) follows, with two bytes for the API key, two for the API version, four for the [correlation id](glossary/#correlation-id), and then the client id.',
  'Integers are [big-endian](types/#big-endian): the most significant byte comes first. The client id is a [string](types/#NULLABLE_STRING): two bytes give its length, and its text follows in UTF-8. The length counts bytes, not characters.',
  'A client may send several requests on one connection without waiting, which is called pipelining. The responses come in the same order, and each repeats the correlation id of its request, right after its size.',
]

export const PING_FIGURE: Figure = {
  id: 'ping',
  question: 'Here is “ping” on its way to the broker. Change it to “ping!”: how many fields change?',
  rule: 'Each layer of a request states its own length. When the value grows, so does every length around it, and the checksum changes.',
  rows: [
    {
      exchange: 'ping-3',
      base: `${PRODUCED}.Records.batch[0]`,
      fields: [
        'size..header.apiKey',
        `${PRODUCED}.Records.length`,
        '~.batchLength',
        '~.crc',
        '~.records[0].length',
        '~.records[0].valueLength',
        '~.records[0].value',
      ],
    },
  ],
  presets: [
    {
      label: 'ping',
      answer:
        'Two hex digits are one byte. The four bytes of the value spell “ping”, and the rest of the request is their envelope.',
    },
    {
      label: 'ping!',
      edits: [set('~.records[0].value', utf8Encode('ping!'))],
      answer:
        'Seven: the value, a checksum and five lengths. Each layer says how long it is. Units 5 and 9 explain N+1 and zigzag.',
    },
  ],
}

const SIZE_AND_HEADER: Passage = { from: 'size', text: 'The size and the header come first, as in every frame.' }

export const CONNECTION_TEXT: readonly ExchangeText[] = [
  {
    id: 'versions-of-the-writer',
    requestSummary: 'Which API versions do you support?',
    responseSummary: '{body.ApiKeys} APIs, each with a version range.',
    request: [
      {
        from: 'size',
        text: 'Every message begins with its size. Size and message together are a [frame](glossary/#frame); nothing else separates them on the TCP stream. Integers are [big-endian](types/#big-endian): the most significant byte comes first. The bytes are shown in hex, which counts in sixteens, so `{size:all}` is {size}.',
        calculation: SIZE,
      },
      HEADER,
      {
        from: 'body.ClientSoftwareName',
        text: 'The [producer](glossary/#producer) names its software and version. A string begins with its length, which here is stored plus one: `{body.ClientSoftwareName:compact}` stands for {body.ClientSoftwareName:length} bytes. The unit [Classic and compact](/learn/classic/) explains why.',
      },
    ],
    response: [
      {
        ...RESPONSE_HEADER,
        text: `${RESPONSE_HEADER.text} The header of an ApiVersions response has nothing else. The other responses on this page add a count of tagged fields to it.`,
      },
      {
        from: 'body.ErrorCode',
        text: 'There is no error: the [error code](errors/) is zero. An [array](types/#COMPACT_ARRAY) follows: a count, again stored plus one, and then the elements. Each element has an API key and the range of versions that the broker supports. A client usually takes the highest version that both sides support. This small producer implements only a few older versions.',
      },
      {
        from: 'body._tags',
        text: 'At the end are [tagged fields](/learn/tags/), which are optional. Here they list the features that the cluster has turned on. This producer skips them, and so can you. A click unfolds them.',
        foldAs: 'feature flags',
      },
    ],
  },
  {
    id: 'leader-for-the-writer',
    requestSummary: 'Which broker leads the partition?',
    responseSummary:
      'Broker {body.Topics[0].Partitions[0].LeaderId}, at {body.Brokers[0].Host}:{body.Brokers[0].Port}.',
    request: [
      {
        from: 'size',
        text: 'The size and the header come first, as before. The correlation id is now {header.correlationId}.',
      },
      {
        from: 'body.Topics',
        text: 'The producer requests metadata for {body.Topics:word} topic: “{body.Topics[0].Name}”. The topic id, a sixteen-byte [UUID](types/#UUID), is all zeros because the producer does not know it yet. Each topic in the array ends with its own count of tagged fields.',
      },
      {
        from: 'body.AllowAutoTopicCreation',
        text: 'The broker may create the topic if it is missing, provided that [auto.create.topics.enable](settings/#auto.create.topics.enable) is on. While the topic is being created, the response has an error, and the producer must ask again. With IncludeTopicAuthorizedOperations, the producer could ask for its permissions on the topic.',
      },
    ],
    response: [
      {
        from: 'size',
        text: 'After the size and the header comes the [throttle time](glossary/#throttle-time): how long a client must pause because it has exceeded a quota. This producer is not throttled.',
      },
      {
        from: 'body.Brokers',
        text: 'The response lists the running [brokers](glossary/#broker), each with its node id and the host and port at which clients should reach it. This cluster has only {body.Brokers:word}.',
      },
      {
        from: 'body.Topics',
        text: 'A topic is split into ordered logs called [partitions](glossary/#partition); this one has {body.Topics[0].Partitions:word}. Several brokers can hold a copy of a partition, but only its [leader](glossary/#leader) accepts new records. Here the leader is broker {body.Topics[0].Partitions[0].LeaderId}.',
      },
    ],
  },
  {
    id: 'produce',
    requestSummary: `Please store “{${PRODUCED}.${RECORD}.value}”.`,
    responseSummary: 'Stored, at offset {body.Responses[0].PartitionResponses[0].BaseOffset}.',
    request: [
      { ...SIZE_AND_HEADER, calculation: SIZE },
      {
        from: 'body.TransactionalId',
        text: 'The producer uses no transaction. With [acks](settings/#acks)=all, the broker responds once all [in-sync replicas](glossary/#in-sync-replicas), the copies that keep up with the leader, have the record. The broker waits for these copies for at most {body.TimeoutMs} ms.',
      },
      {
        from: 'body.TopicData',
        text: 'The record goes to partition {body.TopicData[0].PartitionData[0].Index} of the topic “{body.TopicData[0].Name}”. The last byte is the length of the records plus one.',
      },
      {
        from: `${PRODUCED}.Records.batch[0]`,
        text: 'Records travel in a [record batch](record-batch/). The broker appends the batch to its log and by default serves the same records to every consumer, so the batch has its own checksum, the CRC. The field batchLength says how many bytes of the batch follow it.',
        calculation: crc(PRODUCED),
      },
      {
        from: `${PRODUCED}.Records.batch[0].attributes`,
        text: 'The rest of the batch header holds what the records share, such as their compression and the time of the first record. An [idempotent producer](glossary/#idempotent-producer) fills in producerId, producerEpoch and baseSequence, so that the broker can recognise a batch that is sent twice. This producer does not use them.',
        calculation: {
          title: 'A timestamp',
          text: 'A timestamp counts the milliseconds since the Unix epoch, in UTC.',
          command: `python3 -c '
import time
ms = {${TIME}:all}
t = time.gmtime(ms / 1000)
print(time.strftime("%F %T", t))'`,
          result: `{${TIME}:time}`,
        },
      },
      {
        from: `${PRODUCED}.${RECORD}`,
        text: 'The [record](record-batch/#record) has no key and no headers, only a value. The record begins with its own length. Inside a record, lengths are not stored plus one, but doubled. This is called zigzag encoding, and [the unit on batches](/learn/batch/) explains it.',
        calculation: {
          title: 'Zigzag',
          text: 'Zigzag maps 0, −1, 1, −2, 2 to 0, 1, 2, 3, 4, so that small negative numbers take one byte too. This command decodes the byte of valueLength.',
          command: `n=$(({${PRODUCED}.${RECORD}.valueLength:first}))\necho $((n >> 1 ^ -(n & 1)))`,
          result: `{${PRODUCED}.${RECORD}.valueLength}`,
        },
      },
      {
        from: `${PRODUCED}._tags`,
        text: 'The partition, the topic and the message each end with a count of tagged fields, which is zero.',
      },
    ],
    response: [
      SIZE_AND_HEADER,
      {
        from: 'body.Responses',
        text: 'There is no error. The record is now in partition {body.Responses[0].PartitionResponses[0].Index} of “{body.Responses[0].Name}”. Its [offset](glossary/#offset), its position in that partition, is {body.Responses[0].PartitionResponses[0].BaseOffset}.',
      },
    ],
  },
  {
    id: 'versions-of-the-reader',
    requestSummary: 'Which API versions do you support?',
    responseSummary: 'The same {body.ApiKeys} APIs.',
    request: [
      {
        from: 'size',
        text: 'A [consumer](glossary/#consumer), a client that fetches records, connects with the client id “{header.clientId}”. Each connection has its own correlation ids, so the consumer starts again at {header.correlationId}.',
      },
    ],
    response: [
      { from: 'size', text: 'After the size and the header, the response reports no error.' },
      { from: 'body.ApiKeys', text: 'The array of APIs is the same as before.', foldAs: 'as before' },
      {
        from: 'body._tags',
        text: 'The feature flags follow again, and the consumer skips them too.',
        foldAs: 'feature flags',
      },
    ],
  },
  {
    id: 'leader-for-the-reader',
    requestSummary: 'Which broker leads the partition?',
    responseSummary: 'Still broker {body.Topics[0].Partitions[0].LeaderId}.',
    request: [{ from: 'size', text: 'The consumer must find the leader too.' }],
    response: [
      SIZE_AND_HEADER,
      {
        from: 'body.Brokers',
        text: 'The metadata is the same as before. Clients cache it, and refresh it after an error such as [NOT_LEADER_OR_FOLLOWER](errors/#NOT_LEADER_OR_FOLLOWER).',
        foldAs: 'as before',
      },
    ],
  },
  {
    id: 'offsets',
    requestSummary: 'Where does the partition begin?',
    responseSummary: 'At offset {body.Topics[0].Partitions[0].Offset}.',
    request: [
      SIZE_AND_HEADER,
      {
        from: 'body.ReplicaId',
        text: 'Brokers send this request too, and name themselves in ReplicaId. A consumer has no replica id. Its [isolation level](glossary/#isolation-level) is read_uncommitted: it also sees records of transactions that are still open or were aborted.',
      },
      {
        from: 'body.Topics',
        text: 'ListOffsets finds an offset by timestamp. The special timestamp {body.Topics[0].Partitions[0].Timestamp} means the earliest offset. Retention deletes old records, so this [log start offset](glossary/#log-start-offset) is not always zero.',
      },
    ],
    response: [
      {
        from: 'size',
        text: 'After the size and the header, a throttle time of zero says that the consumer is not throttled.',
      },
      {
        from: 'body.Topics',
        text: 'The first record of partition {body.Topics[0].Partitions[0].PartitionIndex} has the offset {body.Topics[0].Partitions[0].Offset}.',
      },
    ],
  },
  {
    id: 'fetch',
    requestSummary: 'What is stored from there on?',
    responseSummary: `“{${FETCHED}.${RECORD}.value}”.`,
    request: [
      SIZE_AND_HEADER,
      {
        from: 'body.ReplicaId',
        text: 'A Fetch request can wait for new records. The broker responds as soon as it has {body.MinBytes} byte ([fetch.min.bytes](settings/#fetch.min.bytes)), or else after {body.MaxWaitMs} ms ([fetch.max.wait.ms](settings/#fetch.max.wait.ms)).',
      },
      {
        from: 'body.SessionId',
        text: 'A long-running consumer opens a [fetch session](glossary/#fetch-session), and then lists only the partitions that changed. This consumer fetches only once, and needs no session.',
      },
      {
        from: 'body.Topics',
        text: 'The consumer fetches partition {body.Topics[0].Partitions[0].Partition}, starting at offset {body.Topics[0].Partitions[0].FetchOffset}.',
      },
      {
        from: 'body.ForgottenTopicsData',
        text: 'This consumer leaves both fields empty. ForgottenTopicsData would remove partitions from a session. RackId would say where the consumer runs, so that it can fetch from a nearby broker.',
      },
    ],
    response: [
      { from: 'size', text: 'After the size and the header, the response reports no error.' },
      {
        from: 'body.Responses',
        text: 'The [high watermark](glossary/#high-watermark) is {body.Responses[0].Partitions[0].HighWatermark}: all in-sync replicas have the records before this offset, and consumers get only those. So this consumer has caught up.',
      },
      {
        from: `${FETCHED}.Records.batch[0]`,
        text: 'This is the batch that the producer sent. The broker filled in only baseOffset and partitionLeaderEpoch, which the CRC does not cover. A response can hold several batches. If the first batch begins before the requested offset, the consumer skips the earlier records. If the last batch is truncated, the consumer fetches it again.',
        calculation: crc(FETCHED),
      },
      {
        from: `${FETCHED}.${RECORD}`,
        text: 'Here is the record, exactly as the producer sent it. The consumer’s next Fetch would start at the offset after it.',
        calculation: {
          title: 'The offset of the record',
          text: 'Decode the record’s offsetDelta, and add it to the base offset of the batch.',
          command: `n=$(({${FETCHED}.${RECORD}.offsetDelta:first}))\necho $(({${FETCHED}.Records.batch[0].baseOffset} + (n >> 1 ^ -(n & 1))))`,
          result: `{${FETCHED}.Records.batch[0].baseOffset}`,
        },
      },
      { from: `${FETCHED}._tags`, text: 'The message ends without tagged fields.' },
    ],
  },
]
