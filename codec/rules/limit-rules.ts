/**
 * Limits that depend on a setting, at its default: `LogValidator`, `UnifiedLog`, `GroupCoordinatorService`,
 * `OffsetMetadataManager`, `TransactionStateManager`. A request over one gets a warning, and stays valid.
 */
import { formatCount } from '../bytes/quantities.ts'
import { LOG_APPEND_TIME, LOG_OVERHEAD } from '../records/value.ts'
import type { Field } from './field.ts'
import { latestTimestamp } from './odd-records.ts'
import { BATCH, inBatch } from './produce-rules.ts'
import { inApis, isNull, type BrokerRule } from './rule.ts'

/** In milliseconds this is the year 5138, and in microseconds 1973. So no clock is needed to see that the unit is wrong. */
const MIN_MICROSECONDS = 1e14
const MAX_BATCH_BYTES = 2 ** 20 + LOG_OVERHEAD

const hasAppendTime = (batch: Field): boolean => (batch.get('attributes').number & LOG_APPEND_TIME) !== 0

/** With LogAppendTime, every record has the batch's maxTimestamp. */
const firstTimestamp = (batch: Field): number =>
  batch.get(hasAppendTime(batch) ? 'maxTimestamp' : 'baseTimestamp').number

const FUTURE_TIMESTAMP = {
  code: 'timestamp-unit',
  reaction: 'INVALID_TIMESTAMP',
  releases: '4.0 and later',
  setting: 'message.timestamp.after.max.ms is 1 h',
} as const

export const LIMIT_RULES: readonly BrokerRule[] = [
  {
    ...FUTURE_TIMESTAMP,
    fields: inBatch('baseTimestamp'),
    isBroken: (base) => firstTimestamp(base.parent) >= MIN_MICROSECONDS,
    sentence: 'The timestamp is too large to be in milliseconds.',
  },
  {
    ...FUTURE_TIMESTAMP,
    fields: [BATCH],
    isBroken: (batch, _, decompressed) =>
      !hasAppendTime(batch) &&
      firstTimestamp(batch) < MIN_MICROSECONDS &&
      // A broker checks each record, and ignores the producer's maxTimestamp. It counts only while the records cannot be seen.
      (latestTimestamp(batch, decompressed) ?? batch.get('maxTimestamp').number) >= MIN_MICROSECONDS,
    sentence: 'A record of this batch has a timestamp that is too large to be in milliseconds.',
  },
  {
    code: 'batch-size',
    fields: inBatch('batchLength'),
    isBroken: ({ number }) => number + LOG_OVERHEAD > MAX_BATCH_BYTES,
    reaction: 'MESSAGE_TOO_LARGE',
    setting: 'message.max.bytes is 1,048,588',
    sentence: 'The batch is larger than 1 MiB.',
    explain: ({ number }) => `The batch is ${formatCount(number + LOG_OVERHEAD - MAX_BATCH_BYTES, 'byte')} too large.`,
  },
  {
    code: 'session-timeout',
    fields: ['JoinGroup.SessionTimeoutMs'],
    isBroken: ({ number }) => number < 6000,
    reaction: 'INVALID_SESSION_TIMEOUT',
    setting: 'group.min.session.timeout.ms is 6 s',
    sentence: 'The session timeout is below 6,000 ms.',
  },
  {
    code: 'session-timeout',
    fields: ['JoinGroup.SessionTimeoutMs'],
    isBroken: ({ number }) => number > 1_800_000,
    reaction: 'INVALID_SESSION_TIMEOUT',
    setting: 'group.max.session.timeout.ms is 30 min',
    sentence: 'The session timeout is above 30 min.',
  },
  {
    code: 'long-transaction-timeout',
    fields: ['InitProducerId.TransactionTimeoutMs'],
    isBroken: (timeout) =>
      timeout.number > 900_000 &&
      !isNull(timeout.sibling('TransactionalId')) &&
      timeout.sibling('Enable2Pc').value !== true,
    reaction: 'INVALID_TRANSACTION_TIMEOUT',
    setting: 'transaction.max.timeout.ms is 15 min',
    sentence: 'The transaction timeout is above 15 min.',
  },
  {
    code: 'offset-metadata-size',
    fields: inApis('OffsetCommit TxnOffsetCommit', 'Topics[].Partitions[].CommittedMetadata'),
    // The broker counts UTF-16 units, as JavaScript does.
    isBroken: ({ value }) => typeof value === 'string' && value.length > 4096,
    reaction: 'OFFSET_METADATA_TOO_LARGE',
    setting: 'offset.metadata.max.bytes is 4,096',
    sentence: 'The metadata of the offset has more than 4,096 characters.',
  },
]
