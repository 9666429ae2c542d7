/** The sentences for all problems: what is wrong, where, and what to check next. */
import { hexDigits } from '../bytes/hex.ts'
import { visibleText } from '../bytes/visible-text.ts'
import { CATALOG_DATE } from '../catalog/generated/source.ts'
import { type Advice, joinAdvice, toAdvice, type Wording } from './advice.ts'
import { type CrcCause, MAX_FRAME_BYTES, type Problem, type ProblemCode } from './problem.ts'

const bytes = (count: string | number): string => (count === 1 || count === '1' ? '1 byte' : `${count} bytes`)

const sum = (value: string | number): string => (typeof value === 'number' ? `0x${value.toString(16)}` : value)

/** Vendors number their own APIs far above Kafka's. */
const MIN_VENDOR_KEY = 256

function explainUnrecognised(lacking: string | number, length: string | number): Wording {
  if (lacking === 'its start')
    return 'begins inside a frame or batch whose start is omitted, so these bytes cannot be decoded. Paste the missing rows too'
  if (lacking === 'a batch')
    return `has ${bytes(length)} outside the complete batches. They can be other fields of a frame, or part of another batch`
  const fault =
    length === ''
      ? 'is not recognised as a frame, a record batch or a value with a schema id'
      : `has only ${bytes(length)}, and is too short to tell what it is`
  return `${fault}. If it is a record's key or value, add its schema. If it is part of a frame, choose its API and version`
}

function explainPartialBatch(text: string, { severity, path, inPartialField }: Problem): Wording {
  if (inPartialField) return `${text}. The input has only a part of its records field`
  if (severity !== 'info') return [text, 'Check its batchLength, and whether the records are complete']
  // Batches outside any message can be from a log, and no length shows whether the input has them all.
  return path.startsWith('records')
    ? `${text}. Unless the input was shortened, fetched records can end like this at the fetch size limit, and a log segment after a crash or in a copy made during a write`
    : `${text}. In a Fetch response this is normal: the broker stops at the fetch size limit`
}

/** `e` is what was expected and `a` what was found, as problem.ts describes them. */
type Sentence = (e: string | number, a: string | number, problem: Problem) => Wording

/** Sentences that begin with a verb, whose subject is the path. */
const PREDICATES = {
  truncated: (e, a, { severity, inVarint }) => {
    const text =
      inVarint && a !== 0
        ? `ends inside a varint: after ${bytes(a)} the continuation bit is still set, but nothing is left`
        : `needs ${bytes(e)} but only ${a} ${a === 1 ? 'is' : 'are'} left`
    // It is a warning in a nested format, whose end is not that of the input.
    return severity === 'warning'
      ? [`${text} in the enclosing value`, 'Check the version and length of that value']
      : [text, 'Check whether the input is truncated, or an enclosing length is too small']
  },
  'negative-length': (e, a) => [
    `has length ${a}, but the minimum is ${e}`,
    'Check the fields before it, which may be misaligned',
  ],
  'length-exceeds': (e, a) => [
    `declares ${bytes(a)} but only ${e} ${e === 1 ? 'is' : 'are'} left`,
    'Check this length and whether the input is complete',
  ],
  'count-exceeds': (e, a, { least = 1 }) => [
    `declares ${a === 1 ? '1 element' : `${a} elements`} but only ${bytes(e)} ${e === 1 ? 'remains' : 'remain'}${least > 1 ? `. An element has at least ${bytes(least)}` : ''}`,
    'Check this count, the API version and the header version',
  ],
  'null-not-allowed': () => [
    'is null, which this version does not allow',
    'Check the version, or write an empty value',
  ],
  'bad-null-marker': (e, a) =>
    `has the marker ${a} where Kafka writes ${e}. Kafka reads it as ${Number(a) < 0 ? 'null' : 'present'}`,
  'varint-too-long': (e) => [
    `is longer than ${e} bytes, the maximum for a varint of its type`,
    'Check where the field begins',
  ],
  'size-mismatch': (e, a) =>
    Number(a) - Number(e) === 4
      ? [
          `declares ${bytes(a)} but ${e} follow, 4 fewer`,
          'Check whether the size counts its own 4 bytes, which it should not, or whether the frame is truncated',
        ]
      : Number(a) > MAX_FRAME_BYTES
        ? `declares ${bytes(a)}, more than a broker accepts, and ${e} follow. Most likely no frame begins here`
        : `declares ${bytes(a)} but ${e} follow. If the frame is truncated, paste the rest of it`,
  'size-twice': (e, a) => [
    `is an extra size, ${a}, before the frame, which has its own size, ${e}`,
    'Remove these 4 bytes',
  ],
  'size-width': (e, a) => [`takes ${bytes(a)}, but the size of a frame is an int32`, `Write it in ${e} bytes`],
  'inner-length-mismatch': (e, a) => [
    `declares ${bytes(a)} but the field takes ${e}`,
    'Check how the size was computed',
  ],
  'unknown-record-type': (e, a) => [
    `names record type ${a}, which is unknown; the known types are ${e}`,
    'Check whether these bytes are from this topic',
  ],
  'wrong-api': (e, a) => `names API ${a}, but ${e} was selected. It is decoded as ${a}`,
  'wrong-version': (e, a) => `names version ${a}, but ${e} was selected. It is decoded as ${a}`,
  'not-this-side': (e) => `is not the ${e}. Choose the other side`,
  'explicit-default': () => 'is sent although it holds its default. Kafka omits such a tagged field',
  'long-varint': (e, a) =>
    e === a
      ? 'has more bits than its type, and decoders ignore them'
      : `takes ${bytes(a)} where ${e} would be enough. This is legal, but Kafka writes the shortest form`,
  'odd-boolean': (e, a) => `holds ${a} where Kafka writes ${e}. Every value except 0 is read as true`,
  'bad-utf8': () => ['is not valid UTF-8', 'Check whether these bytes are text at all'],
  'crc-mismatch': (e, a, { cause = 'changed-after', covers }) =>
    `stores ${a}, but the bytes from ${covers?.sum === 'CRC-32' ? 'the magic to the end of the message' : 'the attributes to the end of the batch'} give ${e}. ${CRC_CAUSES[cause]}`,
  'record-length': (e, a) => [`declares ${bytes(a)}, but it needs ${e}`, 'Check how the length was computed'],
  'batch-tail': () =>
    'begins in the middle of a batch. Snapshot chunks end at a byte limit, so the batch begins in the previous chunk',
  'partial-batch': (e, a, problem) =>
    explainPartialBatch(`is a partial batch, truncated after ${a} of ${bytes(e)}`, problem),
  'inner-magic': (e, a) =>
    `has magic ${a} inside a compressed message of magic ${e}. Kafka accepts only the same magic inside; check which format was compressed`,
  'nested-wrapper': (_, a) =>
    `is compressed with ${a} inside a message that is already compressed. Kafka rejects this, so it is not decompressed`,
  'stream-over-limit': (e, _, { offset }) => [
    `is larger than ${bytes(e)} when decompressed; the limit is reached at byte ${offset} of the compressed stream`,
    'The part up to there is shown; raise the limit if you trust the input',
  ],
  'left-out': (e) => (e === '' ? 'is missing: the input omits it' : `is missing: the input omits ${bytes(e)}`),
  gap: (e) => `omits ${e === '' ? 'some bytes' : bytes(e)}. What follows them in this frame or batch is not decoded`,
  'not-opened': (_, a) => `is ${a} and is shown as raw bytes`,
  'wrong-form': (e, a) => [
    `does not follow its format: expected ${e}, but found ${a}`,
    'Check what these bytes are, or decode them in another format',
  ],
  'schema-missing': (e, a) =>
    `needs the schema with id ${a}${e === 0 ? '' : ', and no given schema without an id fits'}. Drop its .avsc or .proto file on the page, or pass --schemas or --registry to the CLI`,
  'schema-ambiguous': (e) => `is decoded with a guessed schema: ${e}`,
  'wrong-schema': (e, a) => `does not fit ${e}: ${a}. Likely cause: wrong schema, or a truncated value`,
  'value-encrypted': (e) => `is encrypted by a rule of its schema (ENCRYPT_PAYLOAD in ${e}), so it stays bytes`,
  'bytes-left-over': (e, a) =>
    `has ${bytes(a)} left over after ${e}. Likely cause: wrong schema, such as an older version`,
  'unknown-fields': (e, a) =>
    `has unknown fields (${a}), which ${e} lacks or declares with another type. Likely cause: an older or wrong schema`,
  'prefix-missing': (e, a) =>
    `is plain ${e}, without a registry prefix. If the consumer uses a registry deserializer, that rejects the first byte, 0x${hexDigits(Number(a), 2)}, with "Unknown magic byte". Then use matching serializers in producer and consumer`,
  'prefix-not-skipped': (e, a) =>
    `has a registry prefix of ${bytes(e)} (schema id ${a}) before the data. If the prefix is not skipped, a plain decoder fails or returns wrong values`,
  'id-width': (e, a) =>
    `has a schema id of ${bytes(a)}. A deserializer that expects ${e} has the wrong id width and looks up another id. Confluent and Apicurio 3 use 4 bytes, Apicurio 2 uses 8`,
  'replacement-characters': () =>
    'has replacement characters (U+FFFD, ef bf bd): it was converted to a UTF-8 string, which replaces invalid bytes. They are lost, so nothing from there on is decoded. Get the original bytes with kcat -C -e -c 1 -f %s piped into xxd, or with ByteArrayDeserializer. If those are damaged too, the producer converted them',
  'trailing-newline': (e, a) =>
    `has a newline (${bytes(a)}) left over after ${e}. kcat and the console consumer print one after each value; kcat -f %s prints none. If the byte is in the topic, the schema may be outdated`,
  'trailing-zeros': (e, a) =>
    `has ${bytes(a)} of zeros left over after ${e}. Likely cause: padding, as when a buffer's whole array is sent. In Avro, null or empty fields of a newer schema are zeros too`,
  'window-suffix': (e, a) =>
    `has ${bytes(a)} after ${e} that look like the ${Number(a) >= 16 ? 'end and start of a session window' : 'start of a time window'}, which Kafka Streams appends to a windowed key. Read it with ${Number(a) >= 16 ? 'Session' : 'Time'}WindowedDeserializer`,
  'message-index-missing': (e) =>
    `has no message index after its schema id, and is decoded as ${e}, the first message that fits. Confluent's deserializer needs the index: the byte 00 for the first message of the file`,
  'message-index-form': (e, a) => [
    `has message indices without ${a}, which Confluent's deserializer misreads. They seem to name ${e}`,
    'Write a count and each index as zigzag varints, such as 02 02 for the second message',
  ],
  'message-index-not-skipped': (e, a) =>
    `begins with a message index of ${bytes(a)} before ${e}. Magic byte and schema id were probably removed; a plain Protobuf decoder must skip the index too`,
  'wrong-message-index': (e, a) => [
    `has a message index that names ${e}${a === '' ? '' : `, but its fields fit ${a}`}`,
    'Check the index, and whether the .proto file is the registered version',
  ],
  'json-encoding': (e, a) =>
    `is JSON, although its schema id names ${e} (${a}). A deserializer that expects the binary encoding fails. Use the same encoding in producer and consumer`,
  'avro-container': (e, a) =>
    `is an Avro container file ("Obj" 01), with its own schema and blocks of records. ${e === '' ? '' : `${e} `}${a === '' ? '' : `They cannot be read: ${String(a).replace(/\.$/, '')}. `}Kafka deserializers expect a single record. Read it with a file reader such as DataFileReader, or produce it without the container`,
  'kafka-json': (e, a) =>
    `is JSON with the fields of ${e}${a === 0 ? '' : ` and of ${a} more ${a === 1 ? 'message' : 'messages'}`}. To get its bytes, encode it on the page or with wirescope encode`,
  'not-recognised': explainUnrecognised,
} satisfies Partial<Record<ProblemCode, Sentence>>

/** Sentences that follow the path after a colon. Most have their own subject. */
const CLAUSES: Record<Exclude<ProblemCode, keyof typeof PREDICATES>, Sentence> = {
  'trailing-bytes': (_, a) =>
    `${bytes(a)} ${Number(a) === 1 ? 'is' : 'are'} left over after the last field. An earlier field may be misaligned, or the version or the size is wrong`,
  'unknown-api': (e, a) =>
    `${a} is not a known API key: this catalog has ${e}, Kafka's protocol as of ${CATALOG_DATE}. Either ${Number(a) >= MIN_VENDOR_KEY ? "it is a vendor's own API" : 'the API is newer'}, or the request does not begin here. To decode such an API, supply its schemas`,
  'unknown-version': (e, a) =>
    `version ${a} is unknown; the known versions are ${e}. Choose one of them to see whether its layout fits`,
  'newer-version': (e, a) =>
    `version ${a} is newer than this catalog, which has Kafka's protocol as of ${CATALOG_DATE}. It is decoded with the layout of version ${e}, and what does not fit that layout is shown as bytes`,
  'fits-kafka': (e) => `the frame is well-formed by Kafka's schema, but does not fit your schema ${e}`,
  'duplicate-tag': (_, a) => `tag ${a} occurs a second time. Each tag may be sent once`,
  'tags-out-of-order': (e, a) =>
    `tag ${a} comes after a larger one; it should be ${e}. Kafka accepts this, but encoders sort their tags`,
  'large-tag': (e, a) => [
    `tag ${a} is greater than ${e}, the largest tag that encoders write`,
    'Check where the tagged fields begin',
  ],
  'record-count': (e, a) => [
    `the batch header declares ${e === 1 ? '1 record' : `${e} records`}, but the batch has ${a}`,
    'Check the record count and the last offset delta',
  ],
  'unknown-magic': (e, a) => [
    `magic ${a} is not a record format; the formats are ${e}`,
    'Check where the batch begins',
  ],
  'too-many-rows': (e, a) =>
    `there are too many rows to show: after ${e} rows, the remaining ${bytes(a)} were not read`,
  'zero-padding': (_, a) =>
    `${bytes(a)} of zeros ${Number(a) === 1 ? 'follows' : 'follow'} the last batch. A preallocated log segment ends like this, and Kafka stops reading here`,
  'stream-truncated': (e, a, { offset }) => [
    `the compressed stream is truncated: at byte ${offset} it needs ${e} and has ${a}`,
    'What came before that is shown',
  ],
  'stream-corrupt': (e, a, { offset }) => [
    `the compressed stream is corrupt at byte ${offset}, which should hold ${e} and holds ${a}`,
    'What came before that is shown',
  ],
  'stream-checksum': (e, a, { offset }) =>
    `the checksum at byte ${offset} of the compressed stream is ${sum(a)}, but what it covers gives ${sum(e)}. Some of these bytes were changed`,
  'stream-trailing-bytes': (e, a, { offset }) =>
    `the compressed stream ends at byte ${offset}, where only another one can begin (${e}), but ${a} follows`,
  'stream-nonstandard': (e, a, { offset }) =>
    `the compressed stream has ${a} at byte ${offset}, where Kafka writes ${e}. Wirescope tolerates this deviation, but brokers or other clients may reject it`,
  'lz4-header-checksum': (e, a) =>
    `the checksum in the LZ4 frame's header covers ${a} where it should cover ${e}. Old clients with magic 0 made this mistake; newer clients and brokers reject it`,
  'invalid-value': (e, a) => `cannot be read as ${e}: ${String(a).replace(/\.$/, '')}`,
  'values-closed': (e) =>
    `and later values stay bytes, after the limit of ${e} rows. The table of records decodes all of them`,
  'needs-api': () => 'A response does not name its API. Choose the API and version of its request',
}

const SENTENCES: Record<ProblemCode, Sentence> = { ...PREDICATES, ...CLAUSES }

/** The mistake that gives the stored checksum. */
export const CRC_CAUSES: Record<CrcCause, string> = {
  zero: 'It was left at zero, so it was probably never computed',
  'crc-32': 'It is the CRC-32 of gzip and zlib over the right bytes, but batches need CRC-32C (Castagnoli)',
  'crc-32c': 'It is the CRC-32C over the right bytes, but messages of magic 0 and 1 need the CRC-32 of gzip and zlib',
  'byte-order': 'It is the right checksum in little-endian byte order, but Kafka is big-endian',
  'range-from-batch-start': 'It was computed from the very first byte on, with offset and length',
  'range-from-epoch':
    'It was computed from the partition leader epoch on, but the CRC does not cover this field, because brokers change it',
  'range-from-magic': 'It was computed from the magic on, five bytes too early',
  'range-from-crc': 'It was computed from the CRC field on, while this field was still empty',
  'range-records-only': 'It was computed over the records alone, without the fields before them',
  masked:
    'The records are only asterisks: they were masked when these bytes were saved or shared, and the original may be sound',
  'changed-after': 'Either a byte was changed or the CRC was computed over other bytes',
}

/** For records that are something else than the attributes say. */
function explainStream({ codec, kind }: NonNullable<Problem['stream']>): Wording {
  const lead = `the attributes say ${codec}, but the records`
  const compress = `Compress them with ${codec}`
  switch (kind) {
    case 'uncompressed':
      return [`${lead} are not compressed`, `${compress}, or set the compression in the attributes to none`]
    case 'zlib':
      return [`${lead} begin with the header of zlib`, codec === 'gzip' ? 'Use the gzip format (RFC 1952)' : compress]
    case 'lz4-block':
      return [`${lead} are a raw LZ4 block`, codec === 'lz4' ? 'Kafka needs the LZ4 frame format' : compress]
    case 'snappy-frames':
      return [
        `${lead} begin with the header of snappy's framing format`,
        codec === 'snappy' ? "Kafka needs a raw snappy block, or the framing of Java's xerial library" : compress,
      ]
    default:
      return [
        `${lead} begin like a stream of ${kind}`,
        `${compress}, or set the compression in the attributes to ${kind}`,
      ]
  }
}

const wordingOf = (problem: Problem): Wording =>
  problem.stream ? explainStream(problem.stream) : SENTENCES[problem.code](problem.expected, problem.actual, problem)

/** What stands before the sentence: `name`, or "the input" if the problem has no path and needs a subject. */
function formatSubject({ code, path }: Problem, name: string): string {
  const isPredicate = code in PREDICATES
  if (path === '') return isPredicate ? 'the input ' : ''
  if (name === '') return ''
  return isPredicate ? `${name} ` : `${name}: `
}

/** The sentences of `formatProblem`, with the remedy apart. */
export function adviseOnProblem(problem: Problem): Advice {
  const subject = formatSubject(problem, problem.path)
  // A stream of another format has no decompressed bytes that an offset could point to.
  const lead = problem.stream
    ? `In ${subject}`
    : `At 0x${hexDigits(problem.start)}${subject === '' ? ':' : ','} ${subject}`
  const { text, remedy } = toAdvice(wordingOf(problem), lead)
  const limit = problem.isLastListed ? ' Further problems of this kind are not listed.' : ''
  return { text: visibleText(text) + limit, remedy: remedy && visibleText(remedy) }
}

/** One or two sentences with the offset, the path, what was expected and what was found. */
export function formatProblem(problem: Problem): string {
  return joinAdvice(adviseOnProblem(problem))
}

/** The same beside a row: without the offset, and with `name` in place of the path. It is empty for the row itself. */
export const formatRowProblem = (problem: Problem, name: string): string =>
  visibleText(joinAdvice(toAdvice(wordingOf(problem), formatSubject(problem, name))))

/** The sentence without offset and path. It is written after the name of what has the problem. */
export const describeProblem = (problem: Omit<Problem, 'path' | 'end'>): string =>
  [wordingOf({ ...problem, path: '', end: problem.start })].flat().join('. ')
