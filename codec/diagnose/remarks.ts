/** Remarks on bytes that decode cleanly: allowed, but not always expected. */
import { ERROR } from '../catalog/api-keys.ts'
import { hexDigits } from '../bytes/hex.ts'
import { formatCount, formatExactDuration } from '../bytes/quantities.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken, type Severity, worstOf } from '../layout/problem.ts'
import { findExceededLimits } from '../rules/frame-rules.ts'
import { findLateRecords, type LateRecords } from '../rules/late-records.ts'
import { isInEmptyBatch } from '../rules/verdict.ts'
import { checkFields } from '../rules/violations.ts'
import type { Diagnosis, Remark, RemarkCode } from './diagnosis.ts'
import { decodesCleanly, severeProblems } from './severe-problems.ts'
import { isText } from './score/value-scores.ts'

/** Up to this row, every row is checked. */
const MAX_ROWS = 20_000
/** After `MAX_ROWS`, only rows of at least this size are entered. */
const LARGE_ROW_BYTES = 20_000

/** Rules that were released as remarks, and so stay in `Diagnosis.remarks` and in `frames`. The verdict has all rules. */
const RULE_REMARKS: readonly string[] = ['offset-range', 'old-for-zstd', 'software-name', 'many-elements', 'many-tags']
const APIS_WITH_RULE_REMARKS = /^(?:Produce|ApiVersions)Request$/

/** The remarks that the verdict does not already report as violations. */
export const withoutViolations = (remarks: readonly Remark[], violations: readonly { code: string }[]): Remark[] =>
  remarks.filter(({ code }) => !violations.some((violation) => violation.code === code))

/** In order of offset, the first of each kind. `expectedId` is the correlation id of a response's request. */
export function remarksOn(layout: Layout, expectedId?: number, checksValues = true, hasStandIns = false): Remark[] {
  const found = new Map<RemarkCode, Remark>()
  const add = (code: RemarkCode, severity: Severity, row: number, expected?: number): void => {
    if (found.has(code)) return
    found.set(code, {
      code,
      severity,
      offset: layout.start(row),
      end: layout.end(row),
      path: layout.path(row),
      ...(expected !== undefined && { expected }),
    })
  }
  const { schema, version } = layout.subject
  const after = (row: number): number =>
    row < MAX_ROWS || layout.end(row) - layout.start(row) >= LARGE_ROW_BYTES ? row + 1 : layout.subtreeEnd(row)
  const id = expectedId === undefined ? -1 : layout.row('header.correlationId')
  if (id >= 0 && layout.value(id) !== expectedId) add('correlation-id', 'warning', id, expectedId)
  const broken = APIS_WITH_RULE_REMARKS.test(schema?.name ?? '') ? [...checkFields(layout)] : []
  for (const [{ code }, row] of [
    ...findExceededLimits(layout),
    ...broken.map(([rule, { row }]) => [rule, row] as const),
  ])
    if (RULE_REMARKS.includes(code) && !(hasStandIns && isInEmptyBatch(layout, layout.path(row))))
      add(code as RemarkCode, 'warning', row)
  for (let row = 0; row < layout.rowCount; row = after(row)) {
    const { secret, name, role, words, region } = layout.shape(row)
    // These are masked as a precaution, and are no password in clear text.
    const isPrecaution =
      words === 'sasl.salt' ||
      words === 'sasl.verifier' ||
      (role !== 'field' && (region === 'batch' || region === 'record'))
    if (secret === true && !isPrecaution && layout.end(row) > layout.start(row)) add('secret', 'warning', row)
    if (checksValues && secret !== true && endsInControlBytes(layout, row)) add('control-bytes', 'warning', row)
    if (role !== 'field') continue
    if (schema?.name === 'FetchResponse' && name === 'Records' && layout.value(row) === null)
      add('null-records', 'warning', row)
    if (
      schema?.name === 'ApiVersionsResponse' &&
      name === 'ErrorCode' &&
      layout.value(row) === ERROR.UNSUPPORTED_VERSION
    ) {
      if (version === 0) add('refused', 'info', row)
      else add('refused-as-asked', 'warning', row)
    }
    if (schema?.name === 'ProduceRequest' && name === 'Acks' && layout.value(row) === 0) add('no-answer', 'info', row)
  }
  for (const { code, path, start, severity } of layout.problems) {
    if (code === 'tags-out-of-order') add('tag-order', 'warning', Math.max(0, layout.at(start)))
    if (code === 'partial-batch' && severity === 'info' && severeProblems(layout).length === 0 && /\[0\]$/.test(path))
      add('nothing-whole', 'warning', Math.max(0, layout.row(path)))
  }
  const late = checksValues && decodesCleanly(layout) ? findLateRecords(layout) : []
  return [...found.values(), ...remarkOnTimes(late)].sort(byOffset)
}

const byOffset = (a: Remark, b: Remark): number => a.offset - b.offset

/** One remark for all batches. Some clients always write -1, which Kafka's brokers replace, so that is only noted. */
function remarkOnTimes(all: readonly LateRecords[]): Remark[] {
  const first = all.find(({ isUnset }) => !isUnset) ?? all[0]
  if (!first) return []
  const { start, end, path, isUnset, latest, lateBy } = first
  const remark: Remark = {
    code: isUnset ? 'no-max-timestamp' : 'late-records',
    severity: isUnset ? 'info' : 'warning',
    offset: start,
    end,
    path,
    // Beyond this, a number is rounded.
    ...(Number.isSafeInteger(latest) && { expected: latest }),
    late: { by: lateBy, batches: all.filter((one) => one.isUnset === isUnset).length },
  }
  return [remark]
}

/** For a caller that has opened the compressed batches, which `diagnose` does not. `all` are those of the whole frame. */
export function withLateRecords(diagnosis: Diagnosis, all: readonly LateRecords[]): Diagnosis {
  if (all.length === 0 || isBroken(diagnosis.severity)) return diagnosis
  const ofTimes = remarkOnTimes(all)
  return {
    ...diagnosis,
    remarks: [...diagnosis.remarks.filter(({ late }) => !late), ...ofTimes].sort(byOffset),
    severity: worstOf([diagnosis, ...ofTimes.filter(({ severity }) => severity !== 'info')]),
  }
}

/** Whether a string of a header or body is text with control bytes after it. Tabs and line breaks are ordinary in messages. */
function endsInControlBytes(layout: Layout, row: number): boolean {
  const { code } = layout.shape(row)
  if ((code !== 'string' && code !== 'compactString') || layout.subject.side === undefined) return false
  if (layout.bytes[layout.end(row) - 1]! >= TAB) return false
  const content = layout.content(row)
  const first = content?.findIndex((byte) => !isText(byte)) ?? -1
  return first > 0 && !content!.subarray(first).some(isText)
}

const TAB = 0x09

const SENTENCES: Record<RemarkCode, string> = {
  secret: 'this is a password or token in clear text. Remove it before you share these bytes',
  'correlation-id': 'a response must repeat the correlation id of its request',
  'size-missing':
    'the size prefix is missing, so the other side would read the first 4 bytes as the size. Prefix the frame with its length as an int32',
  'null-records':
    'the records are null. The schema allows that, but librdkafka rejects it as MessageSetSize -1. Send an empty record set (length 0) instead',
  refused:
    'the broker does not support the requested version and responds with a v0 body. Brokers before 2.4 leave ApiKeys empty; later ones list the ApiVersions versions to retry with',
  'refused-as-asked':
    'a response with error 35 (UNSUPPORTED_VERSION) must have a v0 body, or clients cannot parse it. Write the body as v0',
  'no-answer': 'with acks 0 the broker sends no response to this request',
  'offset-range':
    'brokers reject this batch with INVALID_RECORD: in a Produce request, lastOffsetDelta must be the record count minus 1',
  'nothing-whole':
    'the record set has no complete batch, only a partial one. If a consumer keeps getting this, its fetch size limit is below the size of one batch',
  'control-bytes':
    "the string ends in control bytes. Check its length: it may count a terminating NUL, which Kafka's strings do not have, or bytes of the next field",
  'tag-order':
    'tagged fields must be in ascending order of their tags (KIP-482). Kafka accepts these, but the encoder should sort them',
  'many-elements': 'the array has more than 1,000,000 elements, which Kafka rejects since version 4.4',
  'many-tags': 'there are more than 10,000 tagged fields, which Kafka rejects since version 4.4',
  'old-for-zstd': 'brokers reject this with UNSUPPORTED_COMPRESSION_TYPE: zstd requires Produce v7 or later (KIP-110)',
  'software-name':
    'brokers reject this request with INVALID_REQUEST: the software name and version may contain only letters, digits, dots and hyphens, and must begin and end with a letter or digit',
  'late-records':
    "a record is $ later than the batch's maxTimestamp. Check that each timestampDelta is in milliseconds since baseTimestamp. If they are, correct maxTimestamp",
  'no-max-timestamp':
    "maxTimestamp is not set, although the records have timestamps. Apache Kafka's brokers set it when they append a produced batch, but other implementations may rely on it",
}

function describeRemark({ code, expected, late }: Remark): string {
  if (!late) return `${SENTENCES[code]}${expected === undefined ? '' : `. It should be ${expected}`}.`
  const latest = expected === undefined ? '' : ` The latest record has ${expected}.`
  const places = late.batches > 1 ? ` This occurs in ${formatCount(late.batches, 'batch', 'batches')}.` : ''
  return `${SENTENCES[code].replace('$', formatExactDuration(BigInt(late.by))!)}.${latest}${places}`
}

/** One sentence or two with the offset and the path. */
export const formatRemark = (remark: Remark): string =>
  `At 0x${hexDigits(remark.offset)}, ${remark.path === '' ? '' : `${remark.path}: `}${describeRemark(remark)}`
