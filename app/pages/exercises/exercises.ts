/** The exercises, as data: a request, a task, and what the decoded result must be. */
import { exampleFrame, getApi, hexEncode } from '../../../codec/index.ts'
import { exerciseHref, pagesOf, UNITS, type Unit, unitAfter, unitsOfKind } from '../../text/course.ts'
import type { ArticleInfo } from '../../text/reference/articles.ts'
import { BATCH_PARTS, buildBatch, countBytes, crcHex, int32Hex, RECORD_END } from './batch.ts'
import { REAL_CLIENT, STAGES, TRACK, type Stage } from './stages.ts'

export interface Exercise extends ArticleInfo {
  readonly task: string
  readonly hint: string
  /** Whether the learner selects a field, edits the tree or types hex. */
  readonly action: 'select' | 'edit' | 'type'
  /** The initial hex: of the gap if there is one, otherwise of the whole frame. */
  readonly start: string
  /** Set if only a gap is typed: the hex before and after it, without the size. */
  readonly around?: readonly [before: string, after: string] | undefined
  /** One correct answer in hex, shown only on request. Every typed exercise has one. */
  readonly solution?: string
  /** Hex to work on. It is shown instead of the pane, which would reveal the solution, until the exercise is solved. */
  readonly given?: string
  /** The text for "Show where", if pointing at the first wrong byte would not help. */
  readonly locationHint?: string
  /** The path of the field that the learner must select. */
  readonly field?: string
  /** The values that the frame must decode to, by path. Bytes are compared as UTF-8. */
  readonly values?: Readonly<Record<string, string | number | bigint | null>>
  /** Hints for failed solutions, by a pattern for the typed hex. They add what the diagnosis cannot know: the intended value. */
  readonly commonMistakes?: readonly (readonly [typed: RegExp, hint: string])[]
}

/** Correlation id 7 and client id "lab". */
const IDS = '00000007 0003 6c6162'
const METADATA_V1 = `0003 0001 ${IDS}`
const METADATA_V9 = `0003 0009 ${IDS} 00`
/** After the last topic's name: its tag buffer, three booleans, and the body's tag buffer. */
const METADATA_V9_END = '00 01 00 00 00'
const TOPIC = 'body.Topics[0].Name'
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

const NO_TERMINATOR = 'A Kafka string needs no terminator such as 00, because its length says where it ends.'
const NO_LENGTH = 'Those are the right characters. Their length goes in front of them.'

/** A Produce v3 request for partition 0 of "orders", up to its batch. */
const produceHead = (batch: readonly string[]): string =>
  `0000 0003 ${IDS} ffff ffff 00007530 00000001 0006 6f7264657273 00000001 00000000 ${int32Hex(countBytes(batch.join(' ')))}`

const ZIGZAG_END = `ab02 ${RECORD_END}`
const ZIGZAG_BATCH = buildBatch(`1a 00 ${ZIGZAG_END}`)
const [BATCH_HEAD, CRC, COVERED] = BATCH_PARTS
/** The wrong CRCs that result from also covering earlier fields of the batch, with or without a zeroed CRC field. */
const CRCS_OF_WIDER_RANGES = [BATCH_HEAD, '00000000 02', '02', ''].flatMap((head) => [
  crcHex(`${head} 00000000 ${COVERED}`),
  crcHex(`${head} ${COVERED}`),
])

const UNNUMBERED: readonly Exercise[] = [
  {
    id: 'correlation-id',
    title: 'Find the correlation id',
    about: 'Read a request header.',
    action: 'select',
    task: 'Click the bytes of the [correlation id](glossary/#correlation-id) in this Metadata request.',
    hint: 'A request starts with its size, which takes four bytes. The [header](headers/#request) follows, with two bytes for the API key, two for the API version, and then four for the correlation id.',
    start: `00000019 ${METADATA_V1} 00000001 0006 6f7264657273`,
    field: 'header.correlationId',
  },
  {
    id: 'array-count',
    title: 'Count the topics',
    about: 'Find the start of a compact array.',
    action: 'select',
    task: 'This Metadata v9 request names two topics. Click the byte that holds the number of topics.',
    hint: 'A [compact array](types/#COMPACT_ARRAY) starts with the number of its elements plus one. The array of topics is the first field of the body.',
    start: `0000001b ${METADATA_V9} 03 036575 00 037573 ${METADATA_V9_END}`,
    field: 'body.Topics.length',
  },
  {
    id: 'integer',
    title: 'Write an integer',
    about: 'Put bytes in big-endian order.',
    action: 'type',
    task: 'This request lacks its correlation id. Write the number 1000 as an [INT32](types/#INT32), which is an integer of four bytes.',
    hint: '1000 is 3 × 256 + 232, and 232 is e8 in hex. The most significant byte comes first, so a small number starts with zeros.',
    start: '',
    around: ['0012 0000', '0003 6c6162'],
    solution: '00 00 03 e8',
    values: { 'header.correlationId': 1000, 'header.clientId': 'lab' },
    commonMistakes: [
      [/^e803/, 'That is little-endian, so Kafka reads another number, not 1000. Put the most significant byte first.'],
      [/^(00)?03e8$/, 'That is the right number, but an INT32 always takes four bytes.'],
      [/^(00)*1000$/, 'The bytes are hex, and 0x1000 is 4096. Convert 1000 to hex first.'],
    ],
  },
  {
    id: 'string',
    title: 'Encode a string',
    about: 'Write a length, and then the text in UTF-8.',
    action: 'type',
    task: 'This request lacks its client id. Encode “café” as a [STRING](types/#STRING): two bytes that hold the length of the text, and then the text itself. In UTF-8, c is 63, a is 61, f is 66 and é is c3 a9.',
    hint: 'The length counts the bytes of the text, not its characters. “café” has four characters, but é takes two bytes.',
    start: '',
    around: ['0012 0000 00000007', ''],
    solution: '00 05 63 61 66 c3 a9',
    values: { 'header.clientId': 'café' },
    commonMistakes: [
      [/^0004636166c3a9$/, 'The length counts bytes, not characters, and é takes two.'],
      [/^0006636166c3a9$/, 'Only compact strings store their length plus one. The client id stores its exact length.'],
      [/^636166c3a9/, NO_LENGTH],
      [/c3a900$/, NO_TERMINATOR],
      [/65cc81$/, 'That is e and a combining accent. The task has é as one character.'],
      [/66e9$/, 'e9 is é in Latin-1. Kafka strings are UTF-8.'],
    ],
  },
  {
    id: 'compact-string',
    title: 'Encode a compact string',
    about: 'Write a string in the shorter form that newer API versions use.',
    action: 'type',
    task: 'This Metadata v9 request lacks its topic name. Encode “feed” as a [COMPACT_STRING](types/#COMPACT_STRING). In UTF-8, f is 66, e is 65 and d is 64.',
    hint: 'Add one to the length of the text, and write the result as one byte. Then write the bytes of the four letters.',
    start: '',
    around: [`${METADATA_V9} 02`, METADATA_V9_END],
    solution: '05 66 65 65 64',
    values: { [TOPIC]: 'feed' },
    commonMistakes: [
      [/^66656564/, NO_LENGTH],
      [/656400$/, NO_TERMINATOR],
    ],
  },
  {
    id: 'varint',
    title: 'Write a varint',
    about: 'Write a length that needs two bytes.',
    action: 'type',
    task: 'The topic name in this request is 200 bytes long. The name is already there. Write the [compact length](types/#compact-length) that goes before the name.',
    hint: 'A compact length is the real length plus one, so write 201. It is written as a varint, in which each byte holds 7 bits of the number. 201 is 73 + 1 × 128. The first byte holds the 73, plus 128 to say that another byte follows. The second byte holds the 1.',
    start: '',
    around: [`${METADATA_V9} 02`, `${'61'.repeat(200)} ${METADATA_V9_END}`],
    solution: 'c9 01',
    values: { [TOPIC]: 'a'.repeat(200) },
    commonMistakes: [
      [
        /^[89a-f].$/,
        'A varint byte holds only 7 bits. Its top bit says that another byte follows, so this length needs two bytes.',
      ],
      [/^(01c[89]|814[89])$/, 'A varint is not big-endian: the least significant 7 bits come first.'],
      [/^c801$/, 'A compact length is stored plus one.'],
      [/^4[89]01$/, 'Set the continuation bit (0x80) in every byte but the last. It says that another byte follows.'],
    ],
  },
  {
    id: 'tagged-field',
    title: 'Add a tagged field',
    about: 'Write an optional field at the end of a request.',
    action: 'type',
    task: 'This request lacks its last [tag buffer](types/#TAG_BUFFER), the list of tagged fields that ends the body. Write a tag buffer with one field: tag 5, with the two bytes 68 69 as its data.',
    hint: 'Write the number of fields. Then write the field’s tag, the size of its data, and the data. Each of the three numbers takes one byte here. Unlike with a compact length, do not add one to them.',
    start: '',
    around: [`${METADATA_V9} 01 01 00 00`, ''],
    solution: '01 05 02 68 69',
    values: { 'body._tags': 1, 'body._tags[0].tag': 5, 'body._tags[0].data': 'hi' },
    commonMistakes: [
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
    about: 'Edit a record so that it marks its key as deleted.',
    action: 'edit',
    task: 'Turn the first record of this Produce request into a [tombstone](glossary/#tombstone), which is a record whose value is null. In the tree of fields below, right-click the name “value” under Record[0], and choose “Set to null”. The menu button at the end of that row has the same command. The editor updates the lengths and the batch’s checksum for you.',
    hint: 'Deleting the value’s text is not enough: an empty value has the length 0, and a null value has the length -1. Leave the key as it is. With a keyboard, select the value’s row and press Shift+F10 to open its menu.',
    start: hexEncode(exampleFrame(getApi('Produce')!, 'request', 9)),
    values: { [`${BATCH}.records[0].value`]: null, [`${BATCH}.records[0].key`]: 'order-1001' },
  },
  {
    id: 'repair',
    title: 'Repair a frame',
    about: 'Find the mistake of a home-made client.',
    action: 'type',
    task: 'A broker cannot decode this ApiVersions v3 request from the software “demo”, version “1.0”. Repair the request without changing its API version.',
    hint: 'Version 3 is flexible, so its [header](headers/#request) ends with a tag buffer. An empty tag buffer is the single byte 00. If you add a byte, also correct the size at the start of the frame.',
    start: `00000017 0012 0003 ${IDS} 05 64656d6f 04 312e30 00`,
    solution: `00000018 0012 0003 ${IDS} 00 05 64656d6f 04 312e30 00`,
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
    about: 'Write every byte of an ApiVersions request.',
    action: 'type',
    task: 'Write a whole ApiVersions request (API key 18), including its size. The version, the correlation id and the client id are up to you. Version 0 is the simplest, because it has no body.',
    hint: 'Start with the size, an int32 that counts the bytes after it. The [header](headers/#request) follows: the API key and the version as an int16 each, the correlation id as an int32, and the client id as an int16 length followed by the text.',
    start: '',
    solution: '0000000a 0012 0000 00000001 ffff',
    values: { 'header.apiKey': 18 },
    commonMistakes: [
      [/^0012/, 'The size is missing. Start with an int32 that counts the bytes after it.'],
      [/^0000....0018/, 'The bytes are hex, and 0x18 is 24. Convert 18 to hex first.'],
    ],
  },
  {
    id: 'zigzag',
    title: 'Write a zigzag varint',
    about: 'Write a negative number inside a record.',
    action: 'type',
    task: 'A record stores its time as a timestamp delta: the difference from the base timestamp of its batch. The record in this request is 150 ms older than the base timestamp. Write the delta, -150, as a [zigzag varint](types/#VARINT).',
    hint: 'Zigzag maps 0, -1, 1, -2, 2 to 0, 1, 2, 3, 4. So a negative number -n becomes 2 × n - 1. Write the result as an unsigned varint: each byte holds seven bits, and the lowest seven bits come first.',
    start: '',
    around: [`${produceHead(ZIGZAG_BATCH)} ${ZIGZAG_BATCH.join(' ').replace(ZIGZAG_END, '')}`, RECORD_END],
    solution: 'ab 02',
    values: { [`${BATCH}.records[0].timestampDelta`]: -150n },
    commonMistakes: [
      [/^9601$/, 'That is 150 as an unsigned varint. Apply zigzag first.'],
      [/^ac02$/, 'That is +150. Zigzag maps negative numbers to odd ones.'],
      [/^(ff)+6a$|^eafe/, 'That is two’s complement. Zigzag keeps the sign in the lowest bit instead.'],
      [/^(012b|2b01)$/, 'That is the right zigzag value, but not yet a varint: each byte holds only 7 bits.'],
      [/^(02ab|822b)$/, 'A varint is not big-endian: the least significant 7 bits come first.'],
      [/^2b02$/, 'Set the continuation bit (0x80) in every byte but the last. It says that another byte follows.'],
      [/^(..|.{6,})$/, 'The record’s length leaves two bytes for this varint.'],
    ],
  },
  {
    id: 'crc',
    title: 'Compute a CRC',
    about: 'Find out which bytes the checksum covers.',
    action: 'type',
    task: 'This [record batch](record-batch/#batch) has zeros in place of its CRC, the checksum that reveals damaged bytes. Kafka uses the variant CRC-32C. Compute the batch’s CRC with a program or a library, and write its four bytes.',
    hint: 'CRC-32C is also called Castagnoli, and differs from the CRC-32 of zlib. The checksum covers everything after the CRC field, from the attributes to the end of the batch.',
    start: '',
    around: [`${produceHead(BATCH_PARTS)} ${BATCH_HEAD}`, COVERED],
    given: `${BATCH_HEAD} 00000000 ${COVERED}`,
    solution: CRC,
    locationHint: 'The CRC is at offset 17 of the batch. It covers the bytes from offset 21 to the end.',
    commonMistakes: [
      [/^2ac9d35d$/, 'That is the CRC-32 of zlib. Kafka uses CRC-32C, which has another polynomial.'],
      [
        new RegExp(`^${CRC.match(/../g)!.reverse().join('')}$`),
        'That is little-endian. Put the most significant byte first.',
      ],
      [
        new RegExp(`^${int32Hex(~parseInt(CRC, 16))}$`),
        'CRC-32C inverts all bits at the end, and that step is missing.',
      ],
      [
        new RegExp(`^(${CRCS_OF_WIDER_RANGES.join('|')})$`),
        'That covers too much. The CRC covers only the bytes after it.',
      ],
      [new RegExp(`^0?${parseInt(CRC, 16)}$`), 'That is the right number, in decimal. Write it in hex.'],
      [/^(.{2,6}|.{10,})$/, 'A CRC takes four bytes.'],
    ],
  },
]

/** In the order of the course. */
export const EXERCISES = unitsOfKind('exercises')
  .flatMap(({ exercises = [] }) => exercises.map((id) => UNNUMBERED.find((one) => one.id === id)!))
  .map((exercise, i): Exercise => ({ ...exercise, title: `${i + 1}. ${exercise.title}` }))

export const EXERCISE_PAGES: readonly (ArticleInfo | Exercise | Stage)[] = [
  {
    id: '',
    title: 'Exercises',
    about:
      'There are twelve short tasks on Kafka requests, and thirteen stages for writing a broker. The page checks your bytes by decoding them, so every correct solution passes. Your answers stay in this browser.',
  },
  ...EXERCISES,
  TRACK,
  ...STAGES,
  REAL_CLIENT,
]

/** Undefined for the list of all exercises. */
export const findUnitOf = (page: string): Unit | undefined => UNITS.find((unit) => pagesOf(unit).includes(page))

/** What follows an exercise in the course: the next one of its unit, or the next unit. */
export function findNextAfter(page: string): { readonly name: string; readonly href: string } | undefined {
  const unit = findUnitOf(page)!
  const pages = pagesOf(unit)
  const next = EXERCISE_PAGES.find(({ id }) => id === pages[pages.indexOf(page) + 1])
  return next ? { name: next.title, href: exerciseHref(next.id) } : unitAfter(unit)
}
