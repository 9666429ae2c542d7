/** The rows of a RecordBatch v2 and of its records, named as in Kafka's DefaultRecordBatch and DefaultRecord. */
import type { NodeShape } from '../layout/shape.ts'
import { CODEC_NAMES, codecOf } from './compression/codecs.ts'
import { shapeTable } from './shape-table.ts'

const { shapes, add, number, content, leftOver } = shapeTable('varint')

export const BATCH = add({
  name: 'batch',
  label: 'RecordBatch',
  type: 'v2',
  region: 'batch',
  role: 'batch',
  code: 'none',
  words: 'batch',
})
export const BATCH_FIELDS = (
  [
    ['baseOffset', 'int64', 8, 'field'],
    ['batchLength', 'int32', 4, 'measure'],
    ['partitionLeaderEpoch', 'int32', 4, 'field'],
    ['magic', 'int8', 1, 'field'],
    ['crc', 'uint32', 4, 'checksum'],
    ['attributes', 'int16', 2, 'field'],
    ['lastOffsetDelta', 'int32', 4, 'field'],
    ['baseTimestamp', 'int64', 8, 'field'],
    ['maxTimestamp', 'int64', 8, 'field'],
    ['producerId', 'int64', 8, 'field'],
    ['producerEpoch', 'int16', 2, 'field'],
    ['baseSequence', 'int32', 4, 'field'],
    ['recordCount', 'int32', 4, 'count'],
  ] as const
).map(
  (
    (end) =>
    ([name, code, size, role]) => {
      const start = end
      end += size
      return { name, shape: number('batch', 'batch', name, code, role), start, end } as const
    }
  )(0),
)
export type BatchFieldName = (typeof BATCH_FIELDS)[number]['name']

export const RECORD = add({
  name: 'records',
  label: 'Record',
  type: '',
  region: 'record',
  role: 'record',
  code: 'none',
  words: 'record',
})
export const LENGTH = number('record', 'record', 'length', 'varint', 'measure')
export const ATTRIBUTES = number('record', 'record', 'attributes', 'int8')
export const TIMESTAMP_DELTA = number('record', 'record', 'timestampDelta', 'varlong')
export const OFFSET_DELTA = number('record', 'record', 'offsetDelta', 'varint')
export const KEY_LENGTH = number('record', 'record', 'keyLength', 'varint', 'prefix')
export const KEY = content('key', 'rawBytes', 'field', 'record.key', true)
export const NULL_KEY = content('key', 'rawBytes', 'nullContent', 'record.key', true)
export const VALUE_LENGTH = number('record', 'record', 'valueLength', 'varint', 'prefix')
export const VALUE = content('value', 'rawBytes', 'field', 'record.value', true)
export const NULL_VALUE = content('value', 'rawBytes', 'nullContent', 'record.value', true)
export const HEADER_COUNT = number('record', 'record', 'headerCount', 'varint', 'count')

export const HEADER = add({
  name: 'headers',
  label: 'Header',
  type: '',
  region: 'record',
  role: 'recordHeader',
  code: 'none',
  words: 'record.header',
})
export const HEADER_KEY_LENGTH = number('record', 'header', 'keyLength', 'varint', 'prefix')
export const HEADER_KEY = content('key', 'rawText', 'field', 'header.key', false)
export const HEADER_VALUE_LENGTH = number('record', 'header', 'valueLength', 'varint', 'prefix')
export const HEADER_VALUE = content('value', 'rawBytes', 'field', 'header.value', true)
export const NULL_HEADER_VALUE = content('value', 'rawBytes', 'nullContent', 'header.value', true)

/** Compressed records, by codec. */
const COMPRESSED = new Map(
  [...CODEC_NAMES, undefined].map((codec) => [
    codec,
    leftOver('compressedRecords', codec ?? 'unknown codec', 'opaque', 'opaque.compressed', 'compressed records'),
  ]),
)
/** The shape of records that are compressed with the codec in the attributes. */
export const compressedBy = (attributes: number): number => COMPRESSED.get(codecOf(attributes))!

/** The placeholder for uncompressed records that get their rows on demand. */
export const LATER = leftOver('records', 'uncompressed', 'opaque', 'opaque.later', 'records')
export const UNKNOWN_MAGIC = leftOver('message', 'unknown format', 'opaqueMessage', 'opaque.unknown', 'unknown format')
/** The rest of a batch that began before these bytes. */
export const FRAGMENT = leftOver('fragment', 'rest of a batch', 'opaque', 'opaque.fragment', 'rest of a batch')
export const UNDECODED = leftOver('undecoded', 'bytes', 'undecoded', 'undecoded', 'undecoded')

/** Zeros at the end of a log file that was created in its full size. */
export const PADDING = leftOver('padding', 'zeros', 'padding', 'padding', 'padding')

/** A batch or message that is truncated before its magic, which says what it is. */
export const BATCH_WITHOUT_MAGIC = add({ ...shapes[BATCH]!, type: 'truncated' })

export const RECORD_SHAPES: readonly NodeShape[] = shapes
/** The root of a record set that is not in a message. */
export const RECORDS_ROOT = add({
  name: 'records',
  label: 'records',
  type: 'record set',
  region: 'batch',
  role: 'root',
  code: 'none',
  words: 'records',
})
