/** The text of the illustrated connection. All values in its sentences come from the recording. */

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
  /** Set if an earlier frame has the same bytes. The fields are then collapsed into one, named "as before". */
  readonly isRepeated?: boolean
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
  text: 'The [request header](headers/#request) has the API key, the API version and a [correlation id](glossary/#correlation-id), which the broker echoes in its response. The client id, “{header.clientId}”, appears in logs and quotas; it is a [string](types/#NULLABLE_STRING) with a two-byte length. The last byte counts tagged fields: this request has none.',
}

const RESPONSE_HEADER: Passage = {
  from: 'size',
  text: 'The size, and the [response header](headers/#response) with correlation id {header.correlationId}. A response does not name its API or version, so the client must remember what it sent.',
}

const RECORD = 'Records.batch[0].records[0]'
const PRODUCED = 'body.TopicData[0].PartitionData[0]'
const FETCHED = 'body.Responses[0].Partitions[0]'

const crc = (partition: string): Calculation => ({
  title: 'The checksum',
  text: 'CRC-32C of all bytes from the attributes to the end of the batch.',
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

export const CONNECTION_TEXT: readonly ExchangeText[] = [
  {
    id: 'versions-of-the-writer',
    requestSummary: 'Which API versions do you support?',
    responseSummary: '{body.ApiKeys} APIs, each with a version range.',
    request: [
      {
        from: 'size',
        text: 'Every message begins with its size. Size and message together are a [frame](glossary/#frame); nothing else separates them on the TCP stream. Integers are [big-endian](types/#big-endian): the most significant byte comes first.',
        calculation: SIZE,
      },
      HEADER,
      {
        from: 'body.ClientSoftwareName',
        text: 'The [producer](glossary/#producer), the client that sends records, names its software and version. Neither may be empty or contain spaces. This is a [flexible version](glossary/#flexible-version) of the API, so they are [compact strings](types/#COMPACT_STRING): the length is stored plus one, which leaves zero for null. That length is an [unsigned varint](types/#UNSIGNED_VARINT), an integer that takes only as many bytes as it needs.',
        calculation: {
          title: 'A compact length',
          text: 'The first byte, minus one. From length 127 on, the varint takes more bytes: each holds 7 bits, least significant first, and its top bit says that another byte follows.',
          command: 'echo $(({body.ClientSoftwareName:first} - 1))',
          result: '{body.ClientSoftwareName:length}',
        },
      },
    ],
    response: [
      {
        ...RESPONSE_HEADER,
        text: `${RESPONSE_HEADER.text} This header ends here. In the responses of the other APIs below, a count of tagged fields follows.`,
      },
      {
        from: 'body.ErrorCode',
        text: 'There is no error: the [error code](errors/) is zero. An [array](types/#COMPACT_ARRAY) follows: a count, again stored plus one, and then the elements. Each has an API key and the range of versions that the broker supports. A client usually takes the highest version that both sides support. This small producer implements only a few older ones.',
      },
      {
        from: 'body._tags',
        text: 'At the end are the [tagged fields](types/#TAG_BUFFER). They are optional, and each has a tag and a size, so a client can skip those that it does not know. Their count is not stored plus one.',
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
        text: 'The size and the header, as before. The correlation id is now {header.correlationId}.',
      },
      {
        from: 'body.Topics',
        text: 'The producer requests metadata for {body.Topics:word} topic: “{body.Topics[0].Name}”. The topic id, a sixteen-byte [UUID](types/#UUID), is all zeros because the producer does not know it yet. Each struct in an array ends with its own tagged fields.',
      },
      {
        from: 'body.AllowAutoTopicCreation',
        text: 'The broker may create the topic if it is missing, provided that [auto.create.topics.enable](settings/#auto.create.topics.enable) is on. The first response then has an error and no partitions, and the producer retries. With the last field, it could ask for its permissions.',
      },
    ],
    response: [
      {
        from: 'size',
        text: 'The size and the header. The [throttle time](glossary/#throttle-time) is the delay for exceeding a quota; the producer is not throttled.',
      },
      {
        from: 'body.Brokers',
        text: 'The running [brokers](glossary/#broker), each with its node id and the host and port that it advertises. This cluster has only {body.Brokers:word}.',
      },
      {
        from: 'body.Topics',
        text: 'A topic is split into ordered logs called [partitions](glossary/#partition); this one has {body.Topics[0].Partitions:word}. Its [leader](glossary/#leader), the only replica that accepts new records, is broker {body.Topics[0].Partitions[0].LeaderId}.',
      },
    ],
  },
  {
    id: 'produce',
    requestSummary: `Please store “{${PRODUCED}.${RECORD}.value}”.`,
    responseSummary: 'Stored, at offset {body.Responses[0].PartitionResponses[0].BaseOffset}.',
    request: [
      { from: 'size', text: 'The size and the header.', calculation: SIZE },
      {
        from: 'body.TransactionalId',
        text: 'The producer uses no transaction. With [acks](settings/#acks)=all, the broker responds once all [in-sync replicas](glossary/#in-sync-replicas), the copies that keep up with the leader, have the record. It waits for them for at most {body.TimeoutMs} ms.',
      },
      {
        from: 'body.TopicData',
        text: 'For the topic “{body.TopicData[0].Name}”, partition {body.TopicData[0].PartitionData[0].Index}. The last byte is the length of the records plus one.',
        calculation: {
          title: 'The length of a name',
          text: 'Again the first byte, minus one.',
          command: 'echo $(({body.TopicData[0].Name:first} - 1))',
          result: '{body.TopicData[0].Name:length}',
        },
      },
      {
        from: `${PRODUCED}.Records.batch[0]`,
        text: 'Records travel in a [record batch](record-batch/). The broker appends the batch to its log and by default serves the same records to every consumer, so the batch has its own checksum, the CRC. batchLength counts the bytes after it.',
        calculation: crc(PRODUCED),
      },
      {
        from: `${PRODUCED}.Records.batch[0].attributes`,
        text: 'The rest of the batch header holds what the records share, and the first and the largest timestamp. Producer id, epoch and sequence let the broker drop duplicates from an [idempotent producer](glossary/#idempotent-producer). This producer does not use them.',
        calculation: {
          title: 'A timestamp',
          text: 'Milliseconds since the Unix epoch, in UTC.',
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
        text: 'The [record](record-batch/#record) has no key and no headers, only a value. It begins with its length. Inside a record, lengths are not stored plus one: they are signed [varints](types/#VARINT) in zigzag encoding, where the lowest bit is the sign. A negative length means null.',
        calculation: {
          title: 'Zigzag',
          text: 'Zigzag maps 0, −1, 1, −2, 2 to 0, 1, 2, 3, 4, so that small negative numbers take one byte too. The result is written as an unsigned varint.',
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
      { from: 'size', text: 'The size and the header.' },
      {
        from: 'body.Responses',
        text: 'No error. The record is now in partition {body.Responses[0].PartitionResponses[0].Index} of “{body.Responses[0].Name}”. Its [offset](glossary/#offset), its position in that partition, is {body.Responses[0].PartitionResponses[0].BaseOffset}.',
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
        text: 'A [consumer](glossary/#consumer), a client that fetches records, connects with the client id “{header.clientId}”. Correlation ids belong to a connection, so its own start at {header.correlationId}.',
      },
    ],
    response: [
      { from: 'size', text: 'The size, the header, and no error.' },
      { from: 'body.ApiKeys', text: 'The same array as before.', isRepeated: true },
      {
        from: 'body.FinalizedFeaturesEpoch',
        text: 'This epoch can be higher than before: it grows while the cluster runs.',
      },
      { from: 'body._tags[2]', text: 'The rest is the same again.', isRepeated: true },
    ],
  },
  {
    id: 'leader-for-the-reader',
    requestSummary: 'Which broker leads the partition?',
    responseSummary: 'Still broker {body.Topics[0].Partitions[0].LeaderId}.',
    request: [{ from: 'size', text: 'The consumer must find the leader too.' }],
    response: [
      { from: 'size', text: 'The size and the header.' },
      {
        from: 'body.Brokers',
        text: 'The same metadata as before. Clients cache it, and refresh it after an error such as [NOT_LEADER_OR_FOLLOWER](errors/#NOT_LEADER_OR_FOLLOWER).',
        isRepeated: true,
      },
    ],
  },
  {
    id: 'offsets',
    requestSummary: 'Where does the partition begin?',
    responseSummary: 'At offset {body.Topics[0].Partitions[0].Offset}.',
    request: [
      { from: 'size', text: 'The size and the header.' },
      {
        from: 'body.ReplicaId',
        text: 'A consumer is not a broker, so it has no replica id. Its [isolation level](glossary/#isolation-level) is read_uncommitted: it also sees records of transactions that are still open or were aborted.',
      },
      {
        from: 'body.Topics',
        text: 'ListOffsets finds an offset by timestamp. The special timestamp {body.Topics[0].Partitions[0].Timestamp} means the earliest offset. Retention deletes old records, so this [log start offset](glossary/#log-start-offset) is not always zero.',
      },
    ],
    response: [
      { from: 'size', text: 'The size and the header. The consumer is not throttled.' },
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
      { from: 'size', text: 'The size and the header.' },
      {
        from: 'body.ReplicaId',
        text: 'Fetch is a long poll. The broker responds as soon as it has {body.MinBytes} byte ([fetch.min.bytes](settings/#fetch.min.bytes)), or else after {body.MaxWaitMs} ms ([fetch.max.wait.ms](settings/#fetch.max.wait.ms)).',
      },
      {
        from: 'body.SessionId',
        text: 'A long-running consumer opens a [fetch session](glossary/#fetch-session), and then lists only the partitions that changed. This one needs no session.',
      },
      {
        from: 'body.Topics',
        text: 'The consumer fetches partition {body.Topics[0].Partitions[0].Partition}, starting at offset {body.Topics[0].Partitions[0].FetchOffset}.',
      },
      {
        from: 'body.ForgottenTopicsData',
        text: 'These fields remove partitions from a session, and name the consumer’s rack so that it can fetch from a nearby replica.',
      },
    ],
    response: [
      { from: 'size', text: 'The size, the header, and no error.' },
      {
        from: 'body.Responses',
        text: 'The [high watermark](glossary/#high-watermark) is {body.Responses[0].Partitions[0].HighWatermark}: all in-sync replicas have the records before this offset, and consumers get only those. So this consumer has caught up.',
      },
      {
        from: `${FETCHED}.Records.batch[0]`,
        text: 'This is the batch that the producer sent. The broker set only the base offset and the leader epoch, which the CRC does not cover. A response can hold several batches. The first can begin before the requested offset: skip those records. The last can be truncated: fetch it again.',
        calculation: crc(FETCHED),
      },
      {
        from: `${FETCHED}.${RECORD}`,
        text: 'The record, as the producer sent it. The consumer’s next Fetch would start at the offset after it.',
        calculation: {
          title: 'The offset of the record',
          text: 'The base offset of the batch, plus the zigzag-encoded offsetDelta of the record.',
          command: `n=$(({${FETCHED}.${RECORD}.offsetDelta:first}))\necho $(({${FETCHED}.Records.batch[0].baseOffset} + (n >> 1 ^ -(n & 1))))`,
          result: `{${FETCHED}.Records.batch[0].baseOffset}`,
        },
      },
      { from: `${FETCHED}._tags`, text: 'The message ends without tagged fields.' },
    ],
  },
]
