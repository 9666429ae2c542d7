/** Rules of Produce, in the broker's order: `KafkaApis`, `ProduceRequest`, `ReplicaManager`, `UnifiedLog`, `LogValidator`. */
import { CONTROL, TRANSACTIONAL } from '../records/batch-header.ts'
import { codecOf } from '../records/compression/codecs.ts'
import type { Field } from './field.ts'
import { isNull, type BrokerRule } from './rule.ts'
import { LOG_APPEND_TIME } from '../records/value.ts'

const RECORDS = 'Produce.TopicData[].PartitionData[].Records'
export const BATCH = `${RECORDS}[]`
export const inBatch = (name: string): string[] => [`${BATCH}.${name}`]

const lengthOf = ({ layout, row }: Field): number => (layout.isLeaf(row) ? NaN : Number(layout.value(row + 1) ?? -1))
const isBatch = (field: Field): boolean => field.sibling('magic').number === 2
const hasProducerId = (field: Field): boolean => field.sibling('producerId').number >= 0
const isTransactional = (field: Field): boolean =>
  (field.sibling('attributes').number & TRANSACTIONAL) !== 0 && isBatch(field)

export const PRODUCE_RULES: readonly BrokerRule[] = [
  {
    code: 'null-produce-records',
    fields: [RECORDS],
    isBroken: (records) => lengthOf(records) < 0,
    reaction: 'silent',
    sentence: 'Records must not be null.',
  },
  {
    code: 'transactional-flag',
    fields: inBatch('attributes'),
    isBroken: (field) => isTransactional(field) && isNull(field.body.get('TransactionalId')),
    reaction: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    sentence: 'A transactional batch needs a TransactionalId.',
  },
  {
    code: 'no-batch',
    fields: [RECORDS],
    isBroken: (records) => lengthOf(records) === 0,
    reaction: 'INVALID_RECORD',
    sentence: 'A partition needs one record batch.',
  },
  {
    code: 'old-magic',
    fields: inBatch('magic'),
    isBroken: ({ number }) => number !== 2,
    reaction: 'INVALID_RECORD',
    sentence: 'Produce v3 and later need magic 2.',
  },
  {
    code: 'old-for-zstd',
    fields: inBatch('attributes'),
    versions: '0-6',
    isBroken: (field) => codecOf(field.number) === 'zstd' && isBatch(field),
    reaction: 'UNSUPPORTED_COMPRESSION_TYPE',
    releases: '2.1 and later',
    sentence: 'zstd requires Produce v7 or later.',
  },
  {
    code: 'several-batches',
    fields: [`${RECORDS}[]`],
    // The first batch follows the row of the length.
    isBroken: (batch) => batch.row > batch.sibling('Records').row + 2,
    reaction: 'INVALID_RECORD',
    sentence: 'A partition may have only one batch.',
  },
  {
    code: 'several-producers',
    fields: inBatch('producerId'),
    isBroken: (field, isRepeated) =>
      hasProducerId(field) &&
      isTransactional(field) &&
      !isRepeated(field.body, `${field.number} ${field.sibling('producerEpoch').number}`) &&
      isRepeated(field.body, 'any producer'),
    reaction: 'INVALID_PRODUCER_ID_MAPPING',
    releases: '4.0 and later',
    sentence: 'All transactional batches must have the same producer id and epoch.',
  },
  {
    code: 'acks',
    fields: ['Produce.Acks'],
    // The error is returned for each partition.
    isBroken: (acks) =>
      Math.abs(acks.number) > 1 &&
      acks.sibling('TopicData').elements.some((topic) => topic.get('PartitionData').number > 0),
    reaction: 'INVALID_REQUIRED_ACKS',
    sentence: 'Acks must be -1, 0 or 1.',
    fix: () => -1,
  },
  {
    code: 'base-offset',
    fields: inBatch('baseOffset'),
    isBroken: ({ number }) => number !== 0,
    reaction: 'INVALID_RECORD',
    sentence: 'A producer must send baseOffset 0.',
    fix: () => 0n,
  },
  {
    code: 'empty-batch',
    fields: inBatch('recordCount'),
    isBroken: ({ number }) => number <= 0,
    reaction: 'INVALID_RECORD',
    sentence: 'A batch needs at least one record.',
  },
  {
    code: 'offset-range',
    fields: inBatch('lastOffsetDelta'),
    isBroken: (delta) => delta.number !== delta.sibling('recordCount').number - 1,
    reaction: 'INVALID_RECORD',
    sentence: 'lastOffsetDelta must be the record count minus 1.',
    fix: (delta) => delta.sibling('recordCount').number - 1,
  },
  {
    code: 'control-flag',
    fields: inBatch('attributes'),
    isBroken: (field) => (field.number & CONTROL) !== 0 && isBatch(field),
    reaction: 'INVALID_RECORD',
    sentence: 'Clients must not send control batches.',
    fix: ({ number }) => number & ~CONTROL,
  },
  {
    code: 'negative-sequence',
    fields: inBatch('baseSequence'),
    isBroken: (field) => field.number < 0 && hasProducerId(field),
    reaction: 'INVALID_RECORD',
    sentence: 'With a producer id, baseSequence must be 0 or more.',
  },
  {
    code: 'append-time-flag',
    fields: inBatch('attributes'),
    // With another timestamp, only a topic that uses LogAppendTime itself rejects the flag.
    isBroken: (field) => (field.number & LOG_APPEND_TIME) !== 0 && field.sibling('maxTimestamp').number === -1,
    reaction: 'INVALID_TIMESTAMP',
    sentence: 'Producers must not set the timestamp type to LogAppendTime.',
    fix: ({ number }) => number & ~LOG_APPEND_TIME,
  },
  {
    code: 'negative-batch-epoch',
    fields: inBatch('producerEpoch'),
    isBroken: (field) => field.number < -1 && hasProducerId(field),
    reaction: 'INVALID_PRODUCER_EPOCH',
    sentence: 'producerEpoch is below every epoch that a producer can have.',
  },
]
