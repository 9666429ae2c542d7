/** The exercises, as data: a request, a task, and what the decoded result must be. */
import { exampleFrame, getApi, hexEncode } from '../../../codec/index.ts'
import type { ArticleInfo } from '../../text/reference/articles.ts'

export interface Exercise extends ArticleInfo {
  readonly task: string
  readonly hint: string
  /** Whether the learner selects a field, edits the tree or types hex. */
  readonly action: 'select' | 'edit' | 'type'
  /** The hex that it starts with. */
  readonly start: string
  /** Set if only a gap is typed: the hex before and after it, without the size. */
  readonly around?: readonly [before: string, after: string] | undefined
  /** The path to select. */
  readonly field?: string
  /** The values that the frame must decode to, by path. Bytes are compared as UTF-8. */
  readonly values?: Readonly<Record<string, string | number | null>>
  /** Hints for failed solutions, by a pattern for the typed hex. They add what the diagnosis cannot know: the intended value. */
  readonly slips?: readonly (readonly [typed: RegExp, hint: string])[]
}

/** Correlation id 7 and client id "lab". */
const IDS = '00000007 0003 6c6162'
const METADATA_V1 = `0003 0001 ${IDS}`
const METADATA_V9 = `0003 0009 ${IDS} 00`
/** After the last topic's name: its tag buffer, three booleans, and the body's tag buffer. */
const METADATA_V9_END = '00 01 00 00 00'
const TOPIC = 'body.Topics[0].Name'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

const NO_TERMINATOR = 'Remove the last 00. Kafka strings have a length, and no terminator.'
const NO_LENGTH = 'Those are the right characters. Their length goes in front.'

const UNNUMBERED: readonly Exercise[] = [
  {
    id: 'correlation-id',
    title: 'Find the correlation id',
    about: 'Read a request header.',
    action: 'select',
    task: 'Click the bytes of the [correlation id](glossary/#correlation-id) in this Metadata request.',
    hint: 'After the four bytes of the size, the [header](headers/#request) has two int16 fields and then an int32.',
    start: `00000019 ${METADATA_V1} 00000001 0006 6f7264657273`,
    field: 'header.correlationId',
  },
  {
    id: 'array-count',
    title: 'Count the topics',
    about: 'Find the start of a compact array.',
    action: 'select',
    task: 'This Metadata v9 request names two topics. Click the byte that says so.',
    hint: 'A [compact array](types/#COMPACT_ARRAY) stores its count plus one. It is the first field of the body.',
    start: `0000001b ${METADATA_V9} 03 036575 00 037573 ${METADATA_V9_END}`,
    field: 'body.Topics.length',
  },
  {
    id: 'integer',
    title: 'Write an integer',
    about: 'Put bytes in big-endian order.',
    action: 'type',
    task: 'This request lacks its correlation id. Write 1000 as an [INT32](types/#INT32).',
    hint: '1000 is 3 × 256 + 232. It takes four bytes, and the most significant comes first.',
    start: '',
    around: ['0012 0000', '0003 6c6162'],
    values: { 'header.correlationId': 1000, 'header.clientId': 'lab' },
    slips: [
      [/^e803/, 'That is little-endian, so it is not 1000 to Kafka. Put the most significant byte first.'],
      [/^(00)*1000$/, 'The bytes are hex, and 0x1000 is 4096. Convert 1000 to hex first.'],
    ],
  },
  {
    id: 'string',
    title: 'Encode a string',
    about: 'A length, then UTF-8.',
    action: 'type',
    task: 'This request lacks its client id. Encode “café” as a [STRING](types/#STRING). In UTF-8, a is 61 and é is c3 a9.',
    hint: 'The int16 length counts bytes, not characters.',
    start: '',
    around: ['0012 0000 00000007', ''],
    values: { 'header.clientId': 'café' },
    slips: [
      [/^0004636166c3a9$/, 'The length counts bytes, not characters, and é takes two.'],
      [/^0006636166c3a9$/, 'Only compact strings store their length plus one.'],
      [/^636166c3a9/, NO_LENGTH],
      [/c3a900$/, NO_TERMINATOR],
      [/66e9$/, 'e9 is é in Latin-1. Kafka strings are UTF-8.'],
    ],
  },
  {
    id: 'compact-string',
    title: 'Encode a compact string',
    about: 'The string of flexible versions.',
    action: 'type',
    task: 'This Metadata v9 request lacks its topic name. Encode “feed” as a [COMPACT_STRING](types/#COMPACT_STRING). In UTF-8, d is 64.',
    hint: 'One byte holds the length plus one, and the four letters follow.',
    start: '',
    around: [`${METADATA_V9} 02`, METADATA_V9_END],
    values: { [TOPIC]: 'feed' },
    slips: [
      [/^66656564/, NO_LENGTH],
      [/656400$/, NO_TERMINATOR],
    ],
  },
  {
    id: 'varint',
    title: 'Write a varint',
    about: 'A length that needs two bytes.',
    action: 'type',
    task: 'The topic name in this request is 200 bytes long. Write only its [compact length](types/#compact-length).',
    hint: 'Store 201, which is 73 + 1 × 128. The low seven bits come first, with the continuation bit (128) added.',
    start: '',
    around: [`${METADATA_V9} 02`, `${'61'.repeat(200)} ${METADATA_V9_END}`],
    values: { [TOPIC]: 'a'.repeat(200) },
    slips: [
      [
        /^[89a-f].$/,
        'A varint byte holds only 7 bits. Its top bit says that another byte follows, so this length needs two.',
      ],
      [/^(01c[89]|814[89])$/, 'A varint is not big-endian: the least significant 7 bits come first.'],
      [/^4[89]01$/, 'Set the continuation bit (0x80) in every byte but the last.'],
    ],
  },
  {
    id: 'tagged-field',
    title: 'Add a tagged field',
    about: 'Count, tag, size and data.',
    action: 'type',
    task: 'End this request with a [tag buffer](types/#TAG_BUFFER) that holds one field: tag 5, with the two bytes 68 69 as its data.',
    hint: 'Write the count, the tag, the size and the data. Nothing here is stored plus one.',
    start: '',
    around: [`${METADATA_V9} 01 01 00 00`, ''],
    values: { 'body._tags': 1, 'body._tags[0].tag': 5, 'body._tags[0].data': 'hi' },
    slips: [
      [
        /^(02050[23]|010503)6869$/,
        'Unlike compact lengths, the count and the size in a tag buffer are not stored plus one.',
      ],
      [/^(01)?056869$/, 'The size of the data goes between the tag and the data.'],
    ],
  },
  {
    id: 'tombstone',
    title: 'Make a tombstone',
    about: 'Edit a record inside a batch.',
    action: 'edit',
    task: 'Turn the first record of this Produce request into a [tombstone](glossary/#tombstone) for its key. Watch the lengths and the CRC follow.',
    hint: 'Select the value of Record[0] in the tree, and switch it to null. An empty value is not null.',
    start: hexEncode(exampleFrame(getApi('Produce')!, 'request', 9)),
    values: { [`${BATCH}.records[0].value`]: null, [`${BATCH}.records[0].key`]: 'order-1001' },
  },
  {
    id: 'repair',
    title: 'Repair a frame',
    about: 'Find the mistake of a home-made client.',
    action: 'type',
    task: 'A broker cannot decode this ApiVersions v3 request from the software “demo”, version “1.0”. Repair it, and keep its API version.',
    hint: 'Version 3 is flexible, so its [header](headers/#request) ends with a tag buffer. If you add a byte, the size changes too.',
    start: `00000017 0012 0003 ${IDS} 05 64656d6f 04 312e30 00`,
    values: {
      'header.apiKey': 18,
      'header.apiVersion': 3,
      'body.ClientSoftwareName': 'demo',
      'body.ClientSoftwareVersion': '1.0',
    },
  },
  {
    id: 'api-versions',
    title: 'Write a request by hand',
    about: 'A whole ApiVersions request, from nothing.',
    action: 'type',
    task: 'Write a whole ApiVersions request (API key 18), including its size. The version, the correlation id and the client id are up to you.',
    hint: 'Version 0 has no body. Write the int32 size and the [header](headers/#request): int16 key, int16 version, int32 correlation id, and the client id as a string.',
    start: '',
    values: { 'header.apiKey': 18 },
    slips: [
      [/^0012/, 'The size is missing. Start with an int32 that counts the bytes after it.'],
      [/^0000....0018/, 'The bytes are hex, and 0x18 is 24. API key 18 is 00 12.'],
    ],
  },
]

export const EXERCISES = UNNUMBERED.map((exercise, i): Exercise => ({
  ...exercise,
  title: `${i + 1}. ${exercise.title}`,
}))

export const EXERCISE_PAGES: readonly (ArticleInfo | Exercise)[] = [
  {
    id: '',
    title: 'Exercises',
    about:
      'Ten short tasks on Kafka requests. Your bytes are decoded, so every correct solution passes. Nothing is scored or stored.',
  },
  ...EXERCISES,
]
