/** Puts a remark into words. */
import { hexDigits } from '../../bytes/hex.ts'
import { formatCount, formatExactDuration } from '../../bytes/quantities.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import { describeOffsetDelta, describeOffsetEffect, OFFSET_DELTA_REMEDY } from '../../rules/offset-deltas.ts'
import type { Remark, RemarkCode } from '../diagnosis.ts'

const SENTENCES: Record<RemarkCode, string> = {
  unvetted:
    "this value is not known to be harmless, so it is masked. A broker's plugins can have secrets under any name",
  secret: 'this is a password or token in clear text. Remove it before you share these bytes',
  'correlation-id': 'a response must repeat the correlation id of its request',
  'size-missing':
    'the size prefix is missing, so the other side would read the first 4 bytes as the size. Prefix the frame with its length as an int32',
  'header-version':
    'this is not the header version that the API and its version call for, so the other side would misread the frame',
  'null-records':
    'the records are null. The schema allows that, but librdkafka rejects it as MessageSetSize -1. Send an empty record set (length 0) instead',
  refused:
    'the broker does not support the requested version and responds with a v0 body. Brokers before 2.4 leave ApiKeys empty; later ones list the ApiVersions versions to retry with',
  'refused-as-asked':
    'a response with error 35 (UNSUPPORTED_VERSION) must have a v0 body, or clients cannot parse it. Write the body as v0',
  'no-answer': 'with acks 0 the broker sends no response to this request',
  'nothing-whole':
    'the record set has no complete batch, only a partial one. If a consumer keeps getting this, its fetch size limit is below the size of one batch',
  'control-bytes':
    "the string ends in control bytes. Check its length: it may count a terminating NUL, which Kafka's strings do not have, or bytes of the next field",
  'error-as-throttle':
    'this is probably ErrorCode $, written before a ThrottleTimeMs of 0. A client reads it as success, and waits. Write ThrottleTimeMs first, then ErrorCode',
  'tag-order':
    'tagged fields must be in ascending order of their tags (KIP-482). Kafka accepts these, but the encoder should sort them',
  'late-records':
    "a record is $ later than the batch's maxTimestamp. Check that each timestampDelta is in milliseconds since baseTimestamp. If they are, correct maxTimestamp",
  'no-max-timestamp':
    "maxTimestamp is not set, although the records have timestamps. Apache Kafka's brokers set it when they append a produced batch, but other implementations may rely on it",
  'wrong-offset-deltas': OFFSET_DELTA_REMEDY,
}

const countBatches = (batches: number): string =>
  batches > 1 ? ` This occurs in ${formatCount(batches, 'batch', 'batches')}.` : ''

function describeRemark({ code, expected, late, misnumbered, isSuspected }: Remark): string {
  if (isSuspected) return 'this may be part of a password or token. Check it before you share these bytes.'
  if (misnumbered) {
    const { first, batches } = misnumbered
    return `${describeOffsetDelta(first)}.${countBatches(batches)} ${describeOffsetEffect(first)}. ${SENTENCES[code]}.`
  }
  if (code === 'error-as-throttle')
    return `${SENTENCES[code].replace('$', `${expected} (${MEANINGS.table('errors')!.values[expected!]!.name})`)}.`
  if (!late) return `${SENTENCES[code]}${expected === undefined ? '' : `. It should be ${expected}`}.`
  const latest = expected === undefined ? '' : ` The latest record has ${expected}.`
  return `${SENTENCES[code].replace('$', formatExactDuration(BigInt(late.by))!)}.${latest}${countBatches(late.batches)}`
}

/** One sentence or two with the offset and the path. */
export const formatRemark = (remark: Remark): string =>
  `At 0x${hexDigits(remark.offset)}, ${remark.path === '' ? '' : `${remark.path}: `}${describeRemark(remark)}`
