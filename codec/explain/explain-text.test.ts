/** Which errors a text has. The clients' own sentences are tested in scripts/wordings/ and scripts/kafka/. */
import { describe, expect, it } from 'vitest'
import { wayToBytes } from '../input/prose/get-bytes.ts'
import { MEANINGS } from '../catalog/meaning-tables.ts'
import { getDefinition } from '../catalog/settings/setting-table.ts'
import { explainText, forClient } from './explain-text.ts'

const found = (text: string) => explainText(text)?.answers.map(({ code, condition }) => code ?? condition) ?? []
const JAVA = '[2026-01-02 10:00:00,123] WARN [Producer clientId=a] '
const RDKAFKA = '%3|1772443845.118|FAIL|a#consumer-1| [thrd:k:9092/2]: k:9092/2: '

describe('the client of an error', () => {
  const clients = (...lines: string[]) => explainText(lines.join('\n'))!.answers.map(({ client }) => client)
  const TIMED_OUT = `${RDKAFKA}Local: Message timed out`
  const NO_BROKERS = 'kafka.errors.NoBrokersAvailable: NoBrokersAvailable'

  it('is the one that its line shows, with its settings', () => {
    const lines = [TIMED_OUT, NO_BROKERS, `${JAVA}NOT_ENOUGH_REPLICAS`]
    expect(clients(...lines)).toEqual(['librdkafka', 'kafka-python', 'java'])
    expect(clients(...lines.toReversed())).toEqual(['java', 'kafka-python', 'librdkafka'])
    expect(explainText(lines.join('\n'))!.answers.map(({ causes }) => causes)).toEqual(
      lines.map((line) => explainText(line)!.answers[0]!.causes),
    )
  })

  const EXCEPTION = 'org.apache.kafka.common.errors.RecordTooLargeException: too big'

  it.each([
    ['NOT_ENOUGH_REPLICAS', 'librdkafka'],
    [RDKAFKA + EXCEPTION, 'librdkafka'],
    [EXCEPTION, 'java'],
  ])('of %s beside a line of librdkafka is %s', (line, client) =>
    expect(clients(TIMED_OUT, line)).toEqual(['librdkafka', client]),
  )

  it("is not Java in a broker's log", () =>
    expect(clients('ERROR [ReplicaManager broker=1] Error processing append', EXCEPTION)).toEqual([null]))
})

describe('an error code', () => {
  it('is found by each name of the catalog, also as an exception class', () => {
    for (const [code, { name }] of Object.entries(MEANINGS.table('errors')!.values)) {
      if (name === 'NONE') continue
      const words = name.toLowerCase().replace(/(?:^|_)(.)/g, (_, first: string) => first.toUpperCase())
      for (const text of [name, `org.apache.kafka.common.errors.${words.replace(/(?:Exception|Error)$/, '')}Exception`])
        expect(found(text), text).toEqual([Number(code)])
    }
  })

  it.each([
    ['INVALID_PRODUCER_EPOCH', 47],
    ['INVALID_REQUEST', 42],
    ['org.apache.kafka.common.errors.NotLeaderForPartitionException', 6],
    ['kafka.errors.UnknownMemberIdError: [Error 25] UnknownMemberIdError', 25],
    ['got sarama.ErrOffsetOutOfRange', 1],
    ['RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART', 3],
    ['{error, unknown_topic_or_partition}', 3],
    ['[27] Rebalance In Progress: the group is busy', 27],
    ['Kafka says error code 9', 9],
    ['rdkafka: fetching failed: Err-100?', 100],
    ['kafka commit failed (error codes: [16])', 16],
    ['{"source":"kafka","errorCode":-1}', -1],
    ['my kafka consumer logs "leader not available"', 5],
    ['kafka: OFFSET_OUT_OF_RANGE, so the offset not available here was reset', 1],
    ['position 12 is out of range for partition a-0', 1],
    ['rejoining: group is already rebalancing', 27],
    ['you are not authorized to access group: billing', 30],
    ['Error: OFFSET_OUT_OF_RANGE', 1],
    ['INVALID_PARTITIONS', 37],
    ['Error: SASL_AUTHENTICATION_FAILED', 58],
    ['[Error 42] InvalidRequestError: no luck', 42],
    ['got UNSUPPORTED_VERSION (35)', 35],
    ['cannot grow the topic: INVALID_PARTITIONS', 37],
    ["creating failed: Topic 'a.b' already exists", 36],
    ['must re-join with the given member-id', 79],
    ['3 is larger than available brokers: 1', 38],
    ['%3|1772443845.118|FAIL|a| SASL authentication error: Authentication failed', 58],
  ])('is found in %s', (text, code) => {
    expect(found(text)).toEqual([code])
  })

  it('has one answer, with its lines counted and its words marked', () => {
    const text = `ok\n${JAVA}NOT_COORDINATOR, NotCoordinatorException\n${JAVA}UNKNOWN_MEMBER_ID\n${JAVA}NOT_COORDINATOR`
    const { answers } = explainText(text)!
    expect(answers).toMatchObject([
      { name: 'NOT_COORDINATOR', count: 2, line: 2 },
      { name: 'UNKNOWN_MEMBER_ID', count: 1, line: 3 },
    ])
    expect(answers[0]!.ranges.map(({ start, end }) => text.slice(start, end))).toEqual(Array(2).fill('NOT_COORDINATOR'))
  })

  it('sits in the API that its line names, or else in the usual one', () => {
    const placeIn = (text: string) => explainText(text)!.answers[0]!.place
    expect(placeIn(`${RDKAFKA}heartbeat failed: UNKNOWN_MEMBER_ID`)).toMatchObject({
      api: 'Heartbeat',
      path: 'body.ErrorCode',
      isFromText: true,
    })
    expect(placeIn(`${JAVA}Error while fetching metadata: {a=UNKNOWN_TOPIC_OR_PARTITION}`)).toMatchObject({
      api: 'Metadata',
    })
    expect(placeIn(`${JAVA}EndTxn failed: UNKNOWN_SERVER_ERROR`)).toMatchObject({ api: 'EndTxn', isFromText: true })
    expect(placeIn('UNKNOWN_MEMBER_ID')).toMatchObject({
      api: 'OffsetCommit',
      path: 'body.Topics[0].Partitions[0].ErrorCode',
      isFromText: false,
    })
  })

  it.each([
    ['UNKNOWN_MEMBER_ID', null, 'session.timeout.ms'],
    ['[sarama] UNKNOWN_MEMBER_ID', 'sarama', 'Consumer.Group.Session.Timeout'],
    ['{"logger":"kafkajs","type":"UNKNOWN_MEMBER_ID"}', 'kafkajs', 'sessionTimeout'],
    ['kafka.errors.UnknownMemberIdError', 'kafka-python', 'session_timeout_ms'],
    [`${RDKAFKA}SSL handshake failed`, 'librdkafka', 'ssl.ca.location'],
    [`${JAVA}SSL handshake failed`, 'java', 'ssl.truststore.location'],
  ])('has the settings of its client: %s', (text, client, setting) => {
    const explanation = explainText(text)!
    expect(explanation.client).toBe(client)
    expect(explanation.answers[0]!.causes.flatMap(({ settings }) => settings.map(({ name }) => name))).toContain(
      setting,
    )
  })
})

const WITHOUT_CODE = [
  ['kafka:\u00a0connection\u00a0refused', 'connection-refused'],
  [`${JAVA}Node 1 disconnected.`, 'connection-closed'],
  [`${RDKAFKA}Disconnected (after 600012ms in state UP)`, 'connection-closed'],
  ['[sarama] got error from broker 1 while fetching metadata: EOF', 'connection-closed'],
  ['dial tcp 127.0.0.1:9092: connect: connection refused', 'connection-refused'],
  [`${JAVA}Connection to node -1 (k/10.0.0.1:9092) could not be established.`, 'no-connection'],
  ['kafka: dial tcp: lookup k on 127.0.0.11:53: no such host', 'unknown-host'],
  ['org.apache.kafka.common.errors.TimeoutException: no luck', 'timeout'],
  [`${JAVA}Disconnecting from node 1 due to request timeout.`, 'timeout'],
  ['org.apache.kafka.common.errors.TimeoutException: Expiring 3 record(s) for a-0', 'delivery-timeout'],
  ['TimeoutException: Topic a not present in metadata after 60000 ms.', 'metadata-timeout'],
  [`${RDKAFKA}Application maximum poll interval (300000ms) exceeded by 3ms`, 'poll-timeout'],
  [`${RDKAFKA}Consumer group session timed out (in join-state steady)`, 'session-timeout'],
  ['InvalidReceiveException: Invalid receive (size = 131072044 larger than 104857600)', 'request-too-large'],
  ['InvalidReceiveException: Invalid receive (size = 1195725856 larger than 104857600)', 'false-size'],
  ['NoOffsetForPartitionException: Undefined offset with no reset policy for partitions: [a-0]', 'no-offset'],
  ['RecordTooLargeException: The message is 2000088 bytes when serialized', 'record-too-large'],
  ['% ERROR: produce message (1500000 bytes): Broker: Message size too large', 'record-too-large'],
  [`${RDKAFKA}SSL routines::unexpected eof while reading`, 'connection-closed'],
  [`${RDKAFKA}Receive failed: Invalid response size 200000000 (0..100000000)`, 'response-too-large'],
  ['InvalidRequestException: Error getting request for apiKey: 19 and apiVersion: 3', 'unreadable-request'],
  [
    'UnsupportedVersionException: Received request for api with key 1 (Fetch) and unsupported version 2',
    'rejected-version',
  ],
  [
    'org.apache.kafka.common.errors.UnsupportedVersionException: The node does not support SHARE_FETCH',
    'no-common-version',
  ],
  ['UnsupportedVersionException: The node does not support GET_TELEMETRY_SUBSCRIPTIONS', 'no-telemetry'],
  [`${RDKAFKA}Protocol read buffer underflow for ApiVersion v3 at 3/6`, 'version-fallback'],
  [`${RDKAFKA}Protocol parse failure for Fetch v11 at 60/64`, 'unreadable-response'],
  [`${JAVA}SchemaException: Error reading field 'brokers': Error reading array of size 1`, 'unreadable-response'],
  [
    'RangeError: outside buffer bounds\n  at Decoder.readInt16 (/kafkajs/src/protocol/decoder.js:1:1)',
    'unreadable-response',
  ],
  ['kafka: insufficient data to decode packet', 'unreadable-response'],
  ["kafka: error decoding packet: correlation ID didn't match, wanted 3, got 4", 'wrong-correlation-id'],
  [`${JAVA}Correlation id for response (7) does not match request (6)`, 'wrong-correlation-id'],
  ['kafka reader of a-0: multiple Read calls return no data or error', 'wrong-correlation-id'],
  ['kafka: error decoding packet: message of length 1213486160 too large', 'false-size'],
  ["kafka: error decoding packet: CRC didn't match", 'wrong-checksum'],
  [`${JAVA}a batch is corrupt (stored crc = 1, computed crc = 2)`, 'wrong-checksum'],
  [`${RDKAFKA}the batch at offset 7 failed CRC32C check`, 'wrong-checksum'],
  ['kafka - a batch with a mismatching CRC', 'wrong-checksum'],
  ['WARN Found a corrupted index file corresponding to log file /data/a-0/00000000000000000000.log', 'damaged-log'],
  ['WARN [LogLoader partition=a-0, dir=/data] Corruption found in segment 0, truncating to offset 7', 'damaged-log'],
  [
    'CorruptRecordException: Found record size 0 smaller than minimum record overhead (14) in file /data/a-0/0.log.',
    'damaged-log',
  ],
  ['Error deserializing Avro message for id -1: Unknown magic byte!', 'unknown-magic-byte'],
  ['Error deserializing VALUE for partition a-0 at offset 5', 'undeserializable-record'],
  ['kafka.SerializationException: bad JSON\n\tat shop.Orders.deserialize(Orders.java:9)', 'undeserializable-record'],
  ['SerializationException: Size of data received by LongDeserializer is not 8', 'undeserializable-record'],
  ['kafka: error decoding packet: message of length 0 too large or too small', 'unreadable-response'],
  [`${RDKAFKA}Protocol read buffer underflow for Fetch v11 at 60/64: 9 > 4 (truncated (ok))`, 'partial-fetch'],
  ['2 request(s) timed out: disconnect', 'timeout'],
  ['Message encoded with magic byte {"type":"Buffer","data":[123]}', 'unknown-magic-byte'],
  ['commit: Local: Waiting for coordinator', 'coordinator-lost'],
  ['Local: Maximum application poll interval (max.poll.interval.ms) exceeded', 'poll-timeout'],
  ['SSL handshake failed', 'tls-failed'],
  [`${JAVA}javax.net.ssl.SSLHandshakeException: no luck`, 'tls-failed'],
  [`${RDKAFKA}SSL handshake failed: Disconnected`, 'tls-failed'],
  ['kafka: client has run out of available brokers: x509: certificate has expired', 'tls-failed'],
  ['kafkajs: disconnected before secure TLS connection', 'tls-failed'],
  ['IllegalSaslStateException: Unexpected Kafka request of type FETCH during SASL handshake', 'sasl-expected'],
  [`${JAVA}node 2 terminated during authentication`, 'closed-during-setup'],
  [`${RDKAFKA}Disconnected while requesting ApiVersion`, 'closed-during-setup'],
  ['it closed the connection: is SASL missing?', 'closed-during-setup'],
  ['kafkajs: connect ETIMEDOUT 10.0.0.1:9092', 'no-connection'],
  ['kafka.conn: attempt returned error 111. Disconnecting', 'connection-refused'],
  [`${JAVA}Can't resolve address: k`, 'unknown-host'],
  ['KafkaJSConnectionError: Not connected', 'connection-closed'],
  [`${JAVA}k:9092 (id: 7 rack: null) is unavailable or invalid`, 'coordinator-lost'],
  ['k:9092 (id: 7 rack: null) is unavailable or invalid, so rediscovery follows', 'coordinator-lost'],
  ['[Consumer clientId=jdbc-sink-0, groupId=to-postgres] Node 2 disconnected.', 'connection-closed'],
  ['kafka.errors.CommitFailedError', 'poll-timeout'],
  ['BufferError: Local: Queue full', 'queue-full'],
  [`${JAVA}TimeoutException: no memory within the configured max blocking time`, 'queue-full'],
  ['[Error 10] MessageSizeTooLargeError: it is 2000088 bytes when serialized', 'record-too-large'],
]

describe('a message without a code', () => {
  it.each(WITHOUT_CODE)('%s is %s, and no code', (text, condition) => {
    expect(found(text)).toEqual([condition])
  })

  it('names only settings that the reference has', () => {
    const causes = WITHOUT_CODE.flatMap(([text]) => explainText(text!)!.answers[0]!.causes)
    const names = causes.flatMap(({ settings }) => settings.map(({ reference }) => reference))
    expect(names).toEqual(expect.arrayContaining(['socket.request.max.bytes', 'advertised.listeners']))
    expect(names.filter((name) => !getDefinition(name) && !getDefinition(name, 'librdkafka'))).toEqual([])
  })

  it.each([
    ['Error getting request for apiKey: 19 and apiVersion: 3', 'API key 19 is CreateTopics'],
    ['Unexpected api key: 24706', 'the bytes 60 82. A Kerberos'],
    ['Our best guess of the apiKey is: 116', 'the bytes 00 74. A SASL/PLAIN token'],
    ['Unexpected api key: 97', 'A SASL/PLAIN token'],
    ['Unexpected api key: 122', 'A SASL/PLAIN token'],
    ['Unexpected api key: 10003', 'probably one of Confluent'],
  ])('%s says what the key is', (text, meaning) => {
    expect(explainText(text)!.answers[0]!.meaning).toContain(meaning)
  })

  it.each([116, 24706])('names the SASL token as the first cause of the key %i', (key) => {
    expect(explainText(`Unexpected api key: ${key}`)!.answers[0]!.causes[0]!.title).toContain('SASL token')
  })

  it.each([65, 96, 123, 0x174, -116])('suggests no SASL token for the key %i', (key) => {
    expect(explainText(`Unexpected api key: ${key}`)!.answers[0]!.meaning).not.toContain('SASL')
  })
})

it.each([
  'Error: The request timed out. Please try again.',
  'HTTP 400 {"error":"INVALID_REQUEST","errorCode":3}',
  'psql: connection refused\nerror code 25',
  'java.util.concurrent.TimeoutException\njava.io.EOFException',
  'com.amazonaws.services.ResourceNotFoundException: gone',
  'RangeError: offset out of range',
  'login: AuthenticationFailedError, NetworkError, UnknownError, NO_ERROR (0)',
  '[Error 400] InvalidRequestError',
  'smtp: MESSAGE_TOO_LARGE',
  'kafka.SerializationException: bad JSON\n\tat shop.Orders.serialize(Orders.java:9)',
  'RocketMQ: BROKER_NOT_AVAILABLE',
  'botocore: an error occurred (InvalidTopic)',
  'fdisk: INVALID_PARTITIONS',
  'mkimage: INVALID_PARTITIONS in the partition table',
  'push failed: InvalidTopicError',
  'pubsub: TOPIC_ALREADY_EXISTS',
  'consul: LEADER_NOT_AVAILABLE',
  'curl: (35) SSL handshake failed',
  'kafka is fine\nhttps://example.com: SSL handshake failed',
  'smtp authentication failed: Authentication failed',
  'kafka-1 exited with error code 1',
  'kafka is fine\njdbc:postgresql://db:5432: Connection refused',
  'kafka:\n\tat org.apache.kafka.common.errors.TopicExistsException.<init>(TopicExistsException.java:23)',
  `${JAVA}request.timeout.ms = 30000, errorCode=0`,
  '%7|1772443845.118|FETCH|a| [thrd:main]: max offset 1772443845 of 2026',
])('there is no Kafka error in %s', (text) => {
  expect(found(text)).toEqual([])
})

it('finds a name in plain words at every place in a long text', () => {
  const line = 'kafka: unknown topic or partition\n'
  expect(explainText(line.repeat(10_000))!.answers).toMatchObject([{ code: 3, count: 10_000 }])
})

it.each([
  ['java', 'security.protocol'],
  ['sarama', 'Net.SASL.Enable'],
  ['franz-go', 'kgo.SASL'],
  ['kafkajs', 'sasl'],
] as const)('names the switch for SASL in %s', (client, name) => {
  const { answers } = forClient(explainText('ILLEGAL_SASL_STATE')!, client)
  expect(answers[0]!.causes[0]!.settings).toMatchObject([{ name }])
})

it.each(['CONCURRENT_TRANSACTIONS', 'INVALID_PRODUCER_ID_MAPPING', 'OPERATION_NOT_ATTEMPTED'])(
  'places %s in a version that clients get',
  (name) => {
    const { version, path } = explainText(name)!.answers[0]!.place!
    expect(`${version} ${path}`).toMatch(/^3 body\.ResultsByTopicV3AndBelow/)
  },
)

describe('a transaction that the leader could not verify', () => {
  const MESSAGE = 'Unable to verify the partition has been added to the transaction. Underlying error:'
  const logged = (underlying: string): string =>
    `${JAVA}Got error produce response with correlation id 9 on topic-partition sales-0, retrying (9 attempts left). Error: NOT_ENOUGH_REPLICAS. Error Message: ${MESSAGE} ${underlying}`
  const UNDERLYING = ['NETWORK_EXCEPTION', 'NOT_COORDINATOR', 'COORDINATOR_LOAD_IN_PROGRESS', 'CONCURRENT_TRANSACTIONS']

  it.each([
    ...UNDERLYING.map(logged),
    `org.apache.kafka.common.errors.NotEnoughReplicasException: ${MESSAGE} COORDINATOR_NOT_AVAILABLE`,
    `[Error 19] NotEnoughReplicasError: ${MESSAGE} NETWORK_EXCEPTION`,
    `${MESSAGE} NETWORK_EXCEPTION`,
    logged('NETWORK_EXCEPTION').replace(/(Message:|error:) /g, '$1\r\n'),
  ])('is one answer about the coordinator in %s', (text) => {
    const { answers } = explainText(text)!
    expect(answers).toMatchObject([{ code: 19, condition: 'unverified-transaction', place: { api: 'Produce' } }])
    expect(answers[0]!.meaning).toMatch(/^The transaction coordinator/)
    expect(JSON.stringify(answers)).not.toContain('min.insync.replicas')
  })

  it.each([1, 3, 500])('is one answer for %i retries', (count) => {
    const lines = Array.from({ length: count }, (_, i) => logged(UNDERLYING[i % UNDERLYING.length]!))
    expect(explainText(lines.join('\n'))!.answers).toMatchObject([{ count }])
  })

  it('leaves both codes alone in other lines', () => {
    const { answers } = explainText(
      `${JAVA}NOT_ENOUGH_REPLICAS\n${logged('NOT_COORDINATOR')}\n${JAVA}NETWORK_EXCEPTION`,
    )!
    expect(answers.map(({ code, condition }) => [code, condition])).toEqual([
      [19, null],
      [19, 'unverified-transaction'],
      [13, null],
    ])
  })
})

it.each(['Found invalid number of record headers -5', 'Incorrect declared batch size, premature EOF reached'])(
  'blames the encoding first for "%s"',
  (message) => {
    const { answers } = explainText(`org.apache.kafka.common.InvalidRecordException: ${message}`)!
    expect(answers).toMatchObject([{ code: 87, condition: 'malformed-record' }])
    expect(answers[0]!.causes[0]!.title).toBe('The producer encodes its records wrongly')
  },
)

it('sends the reader of a broker’s line about a corrupt index to the directory', () => {
  const { client, answers } = explainText('WARN Corrupt index found, index file /data/a-0/0.index (kafka.log.Log)')!
  expect(wayToBytes(client, answers).advice).toContain('Open the partition’s directory')
})

describe('a field that cannot be read', () => {
  const SCHEMA = 'org.apache.kafka.common.protocol.types.SchemaException: Error reading field'
  const REJECTED = 'InvalidRequestException: Error getting request for apiKey: HEARTBEAT, apiVersion: 3'

  it.each([
    `${SCHEMA} 'responses': Error reading array of size 1869767781, only 52 bytes available`,
    'RuntimeException: Tried to allocate a collection of size 1869767781, but there are only 5 bytes remaining.',
  ])('has lost its place if the count spells text: %s', (text) => {
    const [answer, ...others] = explainText(text)!.answers
    expect([answer!.condition, others]).toEqual(['unreadable-response', []])
    expect(answer!.meaning).toContain('is not a count: its four bytes, 6f 72 64 65, are the text "orde"')
    expect(answer!.causes[0]!.title).toContain('another version')
  })

  it('is no false size in a request either, but a frame’s size stays one', () => {
    expect(found(`${REJECTED}\nCaused by: ${SCHEMA} 'a': Error reading array of size 1869767781`)).toEqual([
      'unreadable-request',
    ])
    expect(found('Invalid receive (size = 1869767781 larger than 104857600)')).toEqual(['false-size'])
  })

  it('is the cause of the rejected request above it, and of no other', () => {
    const other = REJECTED.replace('HEARTBEAT', 'METADATA')
    const { answers } = explainText(
      `${other}\n${REJECTED}\nCaused by: ${SCHEMA} 'member_id': java.nio.BufferUnderflowException`,
    )!
    expect(answers.map(({ causes }) => causes[0]!.title)).toEqual([
      'The broker lacks this API or version',
      'The field member_id, or one before it, is missing or malformed',
    ])
  })
})

it.each([
  [
    'sarama',
    'record-too-large',
    'kafka: invalid configuration (Attempt to produce message larger than configured Producer.MaxMessageBytes: 2000036 > 1048576)',
  ],
  [
    'librdkafka',
    'record-too-large',
    'KafkaError{code=MSG_SIZE_TOO_LARGE,val=10,str="Unable to produce message: Broker: Message size too large"}',
  ],
  ['franz-go', 'MESSAGE_TOO_LARGE', 'produce failed: MESSAGE_TOO_LARGE: too large (uncompressed_bytes=2000000)'],
])('knows how %s refuses a large record', (client, error, text) => {
  const answers = explainText(text, true)?.answers.map((answer) => [answer.client, answer.condition ?? answer.name])
  expect(answers).toEqual([[client, error]])
})
