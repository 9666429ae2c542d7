/** Says which record of a tool's output a key or value belongs to, as text and as JSON. */
import { hexEncode } from '../../bytes/hex.ts'
import { quotedText, visibleText } from '../../bytes/visible-text.ts'
import { decodeHeaderValue } from '../../analysis/records/header-value.ts'
import { asShown, type PrintedPart } from '../../input/model/printed-record.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { formatTimestamp } from './format-timestamp.ts'

const MAX_SHOWN_LENGTH = 300

function bytesToText(bytes: Uint8Array | null, headerName?: string): string {
  const decoded = decodeHeaderValue(bytes, headerName)
  if (decoded?.format === 'json') return decoded.text
  if (decoded?.format === 'text') return quotedText(decoded.text, MAX_SHOWN_LENGTH)
  return decoded ? `0x${decoded.text}` : 'null'
}

/** `orders: key 4711, value {"total":30}`, with only what the tool printed. */
export function summarisePrinted(record: PrintedPart['record']): string {
  const parts = (['key', 'value'] as const)
    .filter((part) => record[part] !== null || !record.caveats[part])
    .map((part) => {
      const decoded = decodeHeaderValue(record[part])
      return `${part} ${decoded?.format === 'text' && decoded.text !== '' ? decoded.text : bytesToText(record[part])}`
    })
  return [record.topic, parts.join(', ')].filter(Boolean).join(': ')
}

/** `Value of tides[0], offset 4, key "pier-7": 33 bytes`, with only what the tool printed. */
export function describePrinted({ record: whole, part }: PrintedPart, showSecrets = false): string {
  const record = asShown(whole, showSecrets)
  const { topic, partition, offset, timestamp, key, value, headers, caveats } = record
  const hasTextKey = part === 'value' && decodeHeaderValue(key)?.format === 'text'
  const details = [
    topic === null
      ? partition !== null && `partition ${partition}`
      : visibleText(topic) + (partition === null ? '' : `[${partition}]`),
    offset !== null && `offset ${offset}`,
    timestamp !== null && formatTimestamp(timestamp),
    hasTextKey && `key ${bytesToText(key)}`,
    ...(part === 'value' || !value ? headers : []).map(
      (header) => `header ${visibleText(header.key)}=${bytesToText(header.value, header.key)}`,
    ),
  ].filter((detail) => detail !== false)
  const sizeOf = (name: PrintedPart['part']): string =>
    record[name] ? formatQuantity(record[name].length, 'byte') : caveats[name] ? 'not printed' : 'null'
  const origin = details.length === 0 ? '' : ` of ${details.join(', ')}`
  const absent = part === 'key' && !value ? `; the value is ${sizeOf('value')}` : ''
  return `${part === 'key' ? 'Key' : 'Value'}${origin}: ${sizeOf(part)}${record.truncated?.includes(part) ? ', truncated' : ''}${absent}`
}

const longToJson = (value: number | bigint | null) => (typeof value === 'bigint' ? String(value) : value)

/** The `record` of a frame in the JSON of `decode`. */
export const printedToJson = ({ record, part }: PrintedPart, showSecrets = false) =>
  toJson({ record: asShown(record, showSecrets), part })

const toJson = ({ record, part }: PrintedPart) => ({
  part,
  topic: record.topic,
  partition: record.partition,
  offset: longToJson(record.offset),
  timestamp: longToJson(record.timestamp),
  key: record.key && hexEncode(record.key),
  headers: record.headers.map(({ key, value }) => ({ key, value: value && hexEncode(value) })),
  tombstone: !record.value && !record.caveats.value,
  ...(record.truncated && { truncated: record.truncated }),
})
