/** Records as text, JSON Lines or CSV. Programs depend on the names, which docs/json-output.md lists. */
import { escapeControls, visibleJsonText, visibleText } from '../../bytes/visible-text.ts'
import { type BatchContext, type DecodedPart, type ListedRecord } from '../../analysis/records/listed-record.ts'
import { decodeHeaderValue } from '../../analysis/records/header-value.ts'
import { partToJson, partToText } from '../../analysis/records/shown-part.ts'
import { formatTimestamp } from './format-timestamp.ts'
import { describePartProblem } from '../../analysis/filter/record-notes.ts'
import { isTombstone, listExportedMarks, listMarks } from '../../analysis/records/record-marks.ts'
import type { RecordOrigin } from '../../analysis/filter/record-scan.ts'
import { controlTypeOf } from '../../analysis/facts/transaction-endings.ts'
import type { Long } from '../../bytes/numbers.ts'
import type { RecordPart } from '../../nested/values/types.ts'

export const RECORD_FORMATS = ['text', 'jsonl', 'csv'] as const
export type RecordFormat = (typeof RECORD_FORMATS)[number]

export const CSV_HEADER =
  'topic,partition,offset,timestamp,key,value,headers,apiName,stream,n,keyFormat,keySchemaId,valueFormat,valueSchemaId,marks,transaction\r\n'

/** With its line break. */
export function formatRecord(record: ListedRecord, format: RecordFormat, origin: RecordOrigin): string {
  if (format === 'csv') return `${toCsv(record, origin)}\r\n`
  if (format === 'jsonl') return `${visibleJsonText(toJson(record, origin))}\n`
  return `${recordToText(record, origin.apiName)}\n`
}

/** `avro, schema id 12`; empty without a schema. */
export function describeSchema(part: DecodedPart | null): string {
  if (!part || (!part.framing && !part.type && !part.problem)) return ''
  const { format, framing, match, type, problem } = part
  return [
    match === 'fits' ? `fits ${format} ${type?.name ?? ''}`.trimEnd() : format !== 'bytes' && format,
    framing && `schema id ${framing.id}`,
    problem?.code.replaceAll('-', ' '),
  ]
    .filter(Boolean)
    .join(', ')
}

export const headersToText = ({ raw }: ListedRecord): string =>
  raw.headers.map(({ key, value }) => `${key}=${partToText(decodeHeaderValue(value, key))}`).join(' ')

function withSchema(part: DecodedPart | null): string {
  const schema = describeSchema(part)
  return schema === '' ? partToText(part) : `${partToText(part)} (${schema})`
}

/** The start of a record's line, up to and including `offset=`. It is the same for all records of a batch. */
export function formatLineStart({ topic, topicId, partition, caveats }: BatchContext, apiName?: string): string {
  const api = apiName === undefined || apiName === 'RecordBatch' || caveats ? '' : `${apiName.padEnd(7)} `
  return `${api}${partition === null && (!caveats || topic === null) ? '' : `${visibleText(topic ?? topicId ?? '?')}[${partition ?? '?'}] `}offset=`
}

/** What follows the value. */
export function formatLineEnd(record: ListedRecord): string {
  let text = record.raw.headers.length === 0 ? '' : ` headers={${visibleText(headersToText(record))}}`
  for (const mark of listMarks(record)) text += ` [${mark}]`
  return text
}

export function recordToText(record: ListedRecord, apiName?: string): string {
  const start = `${formatLineStart(record.batch, apiName)}${record.offset ?? '?'} ${formatTimestamp(record.timestamp) || '-'}`
  return `${start} key=${visibleText(withSchema(record.key))} value=${visibleText(withSchema(record.value))}${formatLineEnd(record)}`
}

const longToJson = (value: Long | null): string => (typeof value === 'bigint' ? `"${value}"` : String(value))

function headersToJson({ raw }: ListedRecord): string {
  if (raw.headers.length === 0) return '[]'
  const headers = raw.headers.map(({ key, value }) => {
    const decoded = decodeHeaderValue(value, key)
    return { key, value: decoded?.text ?? null, format: decoded?.format ?? null }
  })
  return JSON.stringify(headers)
}

function schemaToJson(name: RecordPart, part: DecodedPart | null): string {
  const format = `,"${name}Format":${part ? `"${part.format}"` : 'null'},"${name}SchemaId":`
  if (!part) return `${format}null`
  const { framing, type, match, problem } = part
  let json = framing ? `${format}${JSON.stringify(framing.id)},"${name}Framing":"${framing.name}"` : `${format}null`
  // Which message of a file an encrypted value has is unknown.
  if (type?.name && problem?.code !== 'value-encrypted') json += `,"${name}Type":${JSON.stringify(type.name)}`
  if (match) json += `,"${name}Match":"${match}"`
  if (problem)
    json += `,"${name}Problem":${JSON.stringify({ code: problem.code, message: describePartProblem(name, part) })}`
  return json
}

function toJson(record: ListedRecord, { apiName, stream, n }: RecordOrigin): string {
  const { key, value, batch } = record
  const control = batch.isControl ? `"${controlTypeOf(record.raw.key)}"` : 'null'
  return (
    `{"topic":${JSON.stringify(batch.topic)},"partition":${longToJson(batch.partition)},"offset":${longToJson(record.offset)}` +
    `,"timestamp":${longToJson(record.timestamp)},"key":${partToJson(key)},"value":${partToJson(value)}` +
    `,"headers":${headersToJson(record)},"apiName":"${apiName}","stream":${stream},"n":${longToJson(n)}` +
    schemaToJson('key', key) +
    schemaToJson('value', value) +
    `,"tombstone":${isTombstone(record)},"control":${control},"aborted":${batch.isAborted}` +
    (batch.transaction === undefined ? '' : `,"transaction":"${batch.transaction}"`) +
    (batch.isSnapshot === true ? ',"snapshot":true' : '') +
    (batch.isTruncated ? ',"truncated":true' : '') +
    (batch.hasWrongCrc ? ',"wrongCrc":true' : '') +
    (batch.topicId === undefined ? '' : `,"topicId":"${batch.topicId}"`) +
    (batch.error === undefined ? '}' : `,"error":"${batch.error}","outcome":"${batch.outcome!}"}`)
  )
}

const FORMULA_START = /^[\t\n\r]|^\s*[-=+@\uff0b\uff0d\uff1d\uff20]/
const SIGNED_NUMBER = /^[-+](?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i

/** Null is an empty cell, and an empty string is `""`. An apostrophe keeps spreadsheets from evaluating a cell (OWASP). */
function toCell(value: string | Long | null | undefined): string {
  if (typeof value !== 'string') return String(value ?? '')
  const text = escapeControls(value)
  const safe = FORMULA_START.test(text) && !SIGNED_NUMBER.test(text) ? `'${text}` : text
  return /^$|[",;\s]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe
}

function toCsv(record: ListedRecord, { apiName, stream, n }: RecordOrigin): string {
  const { key, value, batch } = record
  const textOf = (part: DecodedPart | null) => (!part || part.format === 'unknown' ? null : part.text)
  return [
    ...[batch.topic ?? batch.topicId, batch.partition, record.offset, formatTimestamp(record.timestamp) || null],
    ...[textOf(key), textOf(value), headersToJson(record), apiName, stream, n],
    ...[key?.format, key?.framing?.id, value?.format, value?.framing?.id, listExportedMarks(record).join(', ') || null],
    batch.transaction,
  ]
    .map(toCell)
    .join()
}
