/** The few words in which a verdict names a problem or a remark. */
import { isBroken, type Problem, type ProblemCode } from '../../layout/problem.ts'
import type { Remark } from '../diagnosis.ts'

/** The verdict's title for each problem code. `$` is replaced by the field's name. */
const TITLES: Partial<Record<ProblemCode, string>> = {
  truncated: '$ is truncated.',
  'negative-length': '$ has a negative length.',
  'length-exceeds': '$ is longer than the bytes left.',
  'count-exceeds': '$ declares too many elements.',
  'null-not-allowed': '$ must not be null.',
  'bad-null-marker': '$ has an unusual null marker.',
  'varint-too-long': 'A varint is too long.',
  'trailing-bytes': 'Bytes are left over.',
  'size-mismatch': 'The size does not match.',
  'inner-length-mismatch': '$ has a wrong length.',
  'size-twice': 'The size is written twice.',
  'size-width': 'The size is not an int32.',
  'unknown-api': 'The API key is unknown.',
  'unknown-record-type': 'The record type is unknown.',
  'unknown-version': 'The version is unknown.',
  'newer-version': 'The version is newer than Wirescope knows.',
  'fits-kafka': 'It fits Kafka’s schema, but not yours.',
  'wrong-api': 'The header names another API.',
  'wrong-version': 'The header names another version.',
  'not-this-side': 'Request and response are mixed up.',
  'duplicate-tag': 'A tag occurs twice.',
  'tags-out-of-order': 'The tags are out of order.',
  'large-tag': 'A tag is too large.',
  'explicit-default': '$ is sent with its default value.',
  'long-varint': 'A varint is longer than needed.',
  'odd-boolean': '$ is neither 0 nor 1.',
  'bad-utf8': '$ is not valid UTF-8.',
  'crc-mismatch': 'The CRC does not match.',
  'record-count': 'The record count is wrong.',
  'record-length': '$ is wrong.',
  'partial-batch': 'A batch is truncated.',
  'unknown-magic': 'The record format is unknown.',
  'too-many-rows': 'There are too many rows to show.',
  'zero-padding': 'Zeros follow the last batch.',
  'stream-truncated': 'The compressed data is truncated.',
  'stream-corrupt': 'The compressed data is corrupt.',
  'stream-checksum': 'The compressed data fails its checksum.',
  'stream-over-limit': 'The decompressed data is too large.',
  'stream-nonstandard': 'The compression is non-standard.',
  'left-out': 'The input omits some bytes.',
  gap: 'The input has a gap.',
  'prefix-missing': 'The registry prefix is missing.',
  'prefix-not-skipped': 'The value has two prefixes.',
  'id-width': 'The schema id has an unexpected size.',
  'replacement-characters': 'A conversion to text destroyed bytes.',
  'trailing-newline': 'A newline follows the data.',
  'trailing-zeros': 'Zeros follow the data.',
  'message-index-missing': 'The message index is missing.',
  'message-index-form': 'The message index is malformed.',
  'message-index-not-skipped': 'A message index precedes the data.',
  'wrong-message-index': 'The message index does not fit.',
  'json-encoding': 'The value is JSON, not binary.',
  'avro-container': 'The value is a container file.',
  'not-recognised': 'Not recognised.',
  'needs-api': 'Choose the API of this response.',
}

export function titleOfProblem({ code, path, severity, stream }: Problem, isOfValue = false): string {
  if (stream) return `The records are not in Kafka's ${stream.codec} format.`
  if (isOfValue) return TITLES[code] ?? 'The value does not fit its schema.'
  // A length is named by the field that it belongs to.
  const field = code === 'record-length' ? path : path.replace(/\.length$/, '')
  const name = field.replace(/^(?!header\.).*\./, '') || 'The input'
  return (TITLES[code] ?? (isBroken(severity) ? '$ does not decode.' : '$ is unusual.')).replace('$', () => name)
}

const REMARK_TITLES: Partial<Record<Remark['code'], string>> = {
  unvetted: 'A value is not known to be harmless.',
  secret: 'A secret is sent in clear text.',
  'correlation-id': 'The correlation id does not match.',
  'size-missing': 'The size is missing.',
  'header-version': 'The header has the wrong version.',
  'null-records': 'The records are null.',
  refused: 'The broker refused this version.',
  'refused-as-asked': 'The refusal has the wrong version.',
  'nothing-whole': 'No batch is complete.',
  'error-as-throttle': 'ErrorCode and ThrottleTimeMs are probably swapped.',
  'control-bytes': 'A string ends in control bytes.',
  'tag-order': 'The tags are out of order.',
  'late-records': 'A record is later than maxTimestamp.',
  'wrong-offset-deltas': 'A record has a wrong offsetDelta.',
}

export const titleOfRemark = ({ code, isSuspected }: Remark): string =>
  isSuspected ? 'Some bytes may be a secret.' : (REMARK_TITLES[code] ?? 'The frame is unusual.')
