/** What it means when a client cannot decode a response or a record, or a broker its log, and the usual causes. */
import { ERROR } from '../catalog/api-keys.ts'
import type { ErrorGuide } from '../catalog/errors/error-guide.ts'

export const DECODING_GUIDES = {
  'version-fallback': {
    name: 'ApiVersions fallback',
    routine: 'often-routine',
    meaning:
      'librdkafka could not parse the response to its first request. That is harmless if the broker is older than the client: it refuses in the layout of version 0, and the client asks again.',
    causes: [
      { title: 'The broker is older than Kafka 2.4, and lacks ApiVersions v3' },
      {
        title: 'Another implementation of the protocol sends a malformed response',
        detail: 'Then the client does not get further.',
      },
    ],
  },
  'partial-fetch': {
    name: 'Fetch response ends inside a batch',
    routine: 'routine',
    meaning:
      'librdkafka reached the end of a partition’s records in the middle of a batch, and marks that with “(ok)”. It ignores that part, and fetches the batch again.',
    causes: [{ title: 'The broker truncated the last batch at the size limit of the fetch' }],
  },
  'unreadable-response': {
    name: 'Response could not be parsed',
    routine: 'not-routine',
    meaning:
      'The bytes of a response did not fit the layout that the client expected. The message shows where parsing stopped, which can be long after the wrong byte. Paste the response with its request to find that byte.',
    causes: [
      {
        title: 'The client assumes another version than the broker sent',
        detail:
          'Suspect this if the client is told the broker’s release in a setting, and does not ask with ApiVersions.',
      },
      { title: 'A proxy, or another implementation of the protocol, encodes the response wrongly' },
      {
        title: 'A Fetch response ends inside a batch',
        detail: 'A broker may truncate the last batch at the size limit. A client has to ignore that part.',
      },
      {
        title: 'A subscription or assignment inside it is empty, or of another version',
        detail:
          'In JoinGroup, SyncGroup and DescribeGroups, the broker passes on the bytes that a member of the group wrote.',
      },
    ],
  },
  'wrong-correlation-id': {
    name: 'Wrong correlation id',
    routine: 'not-routine',
    meaning:
      'A response had another correlation id than the oldest request that was waiting on its connection. A broker responds in the order of the requests, so the client cannot use that connection any more.',
    causes: [
      { title: 'Two threads or forked processes share one connection' },
      { title: 'A proxy, or another implementation of the protocol, drops or reorders responses' },
      { title: 'An earlier response had a wrong size, so the client reads from the wrong offset' },
    ],
  },
  'wrong-checksum': {
    name: 'Wrong checksum of a batch',
    routine: 'not-routine',
    meaning:
      'The CRC in a record batch does not match its bytes. A broker refuses such a batch, and a consumer that checks CRCs fails on it. Paste the bytes of the batch to see how its CRC was computed.',
    causes: [
      {
        title: 'The writer or the reader computes the CRC wrongly',
        detail:
          'A batch has CRC-32C from its attributes to its end. The older messages have CRC-32 from their magic byte.',
      },
      {
        title: 'The bytes changed after the CRC was computed',
        detail: 'A producer may have reused its buffer, or a proxy may have rewritten the batch.',
      },
      { title: 'A log segment is damaged', detail: 'Then consumers fail at the same offset each time.' },
    ],
  },
  'damaged-log': {
    name: 'Damaged log segment or index',
    routine: 'not-routine',
    meaning:
      'A broker found a file of a partition that it cannot use. When it recovers that log, it rebuilds the indexes, and truncates a segment at the first invalid batch.',
    causes: [
      {
        title: 'The broker or its machine stopped before the files were flushed',
        detail: 'Then the damage is at the end of the log.',
      },
      { title: 'The disk failed or was full, or another program changed the files' },
    ],
  },
  'malformed-record': {
    name: 'INVALID_RECORD',
    code: ERROR.INVALID_RECORD,
    api: 'Produce',
    routine: 'not-routine',
    meaning:
      'The records of a batch do not fit their format, so a broker refuses the batch, or a consumer fails on it. Paste the bytes of the batch to find the wrong byte.',
    causes: [
      {
        title: 'The producer encodes its records wrongly',
        detail:
          'Their lengths, deltas and header counts are zigzag varints, and a record without headers still has a count of 0.',
      },
      { title: 'A proxy has rewritten the batch, and computed a new CRC' },
    ],
  },
  'unknown-magic-byte': {
    name: 'No schema id in the record',
    routine: 'not-routine',
    meaning:
      'A registry’s deserializer expected a key or value to begin with a magic byte and a schema id, and it did not. Paste the bytes of the record to see what it holds.',
    causes: [
      {
        title: 'The producer wrote plain JSON, text, Avro or Protobuf',
        detail: 'Often only the key is plain, or only some old records are.',
        settings: ['value.deserializer'],
      },
      { title: 'The producer uses the format of another registry, or puts the schema id in a header' },
    ],
  },
  'undeserializable-record': {
    name: 'Record could not be deserialized',
    routine: 'not-routine',
    meaning:
      'The consumer got a record, but its deserializer refused the key or value. The broker does not check them. Paste the bytes of the record, with its schema, to see what does not fit.',
    causes: [
      { title: 'Producer and consumer use different formats or schemas', settings: ['value.deserializer'] },
      { title: 'The deserializer cannot get the schema from its registry' },
      {
        title: 'One record is damaged',
        detail: 'The Java consumer then fails at the same offset on every poll, until the application seeks past it.',
      },
    ],
  },
} as const satisfies Record<string, Pick<ErrorGuide, 'name' | 'meaning' | 'routine' | 'causes'> & Partial<ErrorGuide>>
