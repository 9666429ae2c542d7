/** Makes a record, and the chunks of its key and value, from an object that has a shape. */
import { utf8Decode } from '../../bytes/utf8.ts'
import type { RecordHeader } from '../../records/value.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import type { PrintedRecord } from '../model/printed-record.ts'
import { ByteSink } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { isCodePage } from '../printed/code-pages.ts'
import { findMember, findPath, isNullLiteral, type Literal } from '../strings/literal.ts'
import { isNodeBuffer, type PrintedBytes, readByteArray, readPrintedBytes } from '../printed/printed-bytes.ts'
import { type PrintedEncoding, type RecordShape, USUAL_MEMBERS } from '../printed/shapes.ts'

/** A longer key gets a chunk of its own, so that its bytes can be inspected. */
const MAX_PLAIN_KEY = 256

const PARTS = ['key', 'value', 'headers'] as const

const isTruncated = (sink: ByteSink | null | undefined): boolean => (sink?.holes.length ?? 0) > 0

const isPlainKey = (key: Uint8Array): boolean =>
  key.length <= MAX_PLAIN_KEY && key.every((byte) => byte >= 0x20 && byte < 0x7f)

/**
 * One chunk for the value, after one for the key unless that is plain text. A record without a value has only the chunk of its
 * key, or an empty one. Undefined if a part is malformed.
 */
export function toRecordChunks(
  source: SourceText,
  literal: Literal,
  shape: RecordShape,
  note = literal.note,
): InputChunk[] | undefined {
  const { text } = source
  const member = (name: keyof typeof USUAL_MEMBERS) => findPath(literal, shape.members?.[name] ?? USUAL_MEMBERS[name])
  const readPart = (part: 'key' | 'value'): PrintedBytes | undefined => {
    const printed = member(part)
    if (member(part === 'key' ? 'keyError' : 'valueError')) return { sink: null, caveat: 'not-printed' }
    if (!printed) return { sink: null, caveat: shape.omitsNull === true ? undefined : 'not-printed' }
    const size = readCount(text, member(part === 'key' ? 'keySize' : 'valueSize'))
    return readPrintedBytes(source, printed, shape.encoding, typeof size === 'number' ? size : undefined)
  }
  const [key, value] = [readPart('key'), readPart('value')]
  const headers = readHeaders(source, member('headers'), shape.encoding === 'typed' ? 'base64' : shape.encoding)
  if (!key || !value || !headers) return undefined
  const [keyChunk, valueChunk] = [key.sink?.chunk(), value.sink?.chunk()]
  const partition = readCount(text, member('partition'))
  const error = readScalar(text, member('valueError') ?? member('keyError'))
  const hasHole = { key: isTruncated(key.sink), value: isTruncated(value.sink), headers: headers.hasHole }
  const truncated = PARTS.filter((part) => hasHole[part])
  const record: PrintedRecord = {
    topic: readScalar(text, member('topic')),
    partition: typeof partition === 'number' ? partition : null,
    offset: readCount(text, member('offset')),
    timestamp: readTimestamp(text, member('timestamp')),
    key: keyChunk?.bytes ?? null,
    value: valueChunk?.bytes ?? null,
    headers: headers.list,
    caveats: { key: key.caveat, value: value.caveat },
    ...literal.dumped,
    ...(truncated.length > 0 && { truncated }),
    ...(note && { note }),
    ...(error !== null && { error }),
  }
  const showsKey = keyChunk && (!valueChunk || !isPlainKey(keyChunk.bytes))
  const extent = { start: literal.start, end: literal.end }
  const toChunk = ({ bytes, holes, spans }: InputChunk, part: 'key' | 'value'): InputChunk =>
    source.tracksSpans
      ? { bytes, holes, spans, extent, printed: { record, part } }
      : { bytes, holes, extent, printed: { record, part } }
  const chunks = showsKey ? [toChunk(keyChunk, 'key')] : []
  if (valueChunk || !showsKey) chunks.push(toChunk(valueChunk ?? new ByteSink(source).chunk(), 'value'))
  return chunks
}

function readScalar(text: string, literal: Literal | undefined): string | null {
  if (!literal || literal.members.length > 0 || isNullLiteral(text, literal)) return null
  const quote = literal.kind === 'string' ? 1 : 0
  return text.slice(literal.start + quote, literal.end - quote)
}

/** Tools print -1 for an unknown number. */
function readCount(text: string, literal: Literal | undefined): number | bigint | null {
  const digits = readScalar(text, literal)
  if (digits === null || !/^\d{1,19}(?:\.0)?$/.test(digits)) return null
  return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits.replace('.0', ''))
}

function readTimestamp(text: string, literal: Literal | undefined): number | bigint | null {
  const printed = readScalar(text, literal) ?? ''
  const time = /^\d{4}-.{14,30}(?:Z|[+-]\d\d:\d\d)$/.test(printed) ? Date.parse(printed) : NaN
  return Number.isNaN(time) ? readCount(text, literal) : time
}

function readHeaders(
  source: SourceText,
  literal: Literal | undefined,
  encoding: PrintedEncoding,
): { list: RecordHeader[]; hasHole: boolean } | undefined {
  let hasHole = false
  const headers: RecordHeader[] = []
  // kaf prints sarama's headers, whose names and values are both base64.
  const isSarama = findMember(literal?.members[0]?.value, 'Key') !== undefined
  const valueEncoding = isSarama ? 'base64' : encoding
  const nameEncoding = isSarama || isCodePage(encoding) ? valueEncoding : 'text'
  for (const [name, printed] of literal ? listHeaders(source.text, literal) : []) {
    const key = typeof name === 'string' ? name : name && readPrintedBytes(source, name, nameEncoding)?.sink
    const value =
      printed?.kind === 'array'
        ? readByteArray(source, printed)
        : printed && readPrintedBytes(source, printed, valueEncoding)?.sink
    if (key === undefined || key === null || (printed && value === undefined)) return undefined
    hasHole ||= isTruncated(value)
    headers.push({ key: typeof key === 'string' ? key : utf8Decode(key.view()), value: value?.chunk().bytes ?? null })
  }
  return { list: headers, hasHole }
}

type NameAndValue = readonly [name: string | Literal | undefined, value: Literal | undefined]

/** From a map, from kcat's flat array, or from an array of pairs, of `{name, value}` or of Lambda's `{NAME: VALUE}`. */
function listHeaders(text: string, { kind, members }: Literal): NameAndValue[] {
  if (kind === 'object')
    return members.flatMap(({ name, value }) => {
      // KafkaJS has an array for a repeated name.
      const first = value.kind === 'array' ? value.members[0]?.value : undefined
      const isRepeated = first && (first.kind === 'string' || isNodeBuffer(text, first))
      return (isRepeated ? value.members : [{ value }]).map((one): NameAndValue => [name, one.value])
    })
  if (members[0]?.value.kind === 'string')
    return members.flatMap(({ value }, i): NameAndValue[] => (i % 2 === 0 ? [[value, members[i + 1]?.value]] : []))
  return members.flatMap(({ value: header }): NameAndValue[] => {
    if (header.kind === 'array') return [[header.members[0]?.value, header.members[1]?.value]]
    const name = findMember(header, 'name') ?? findMember(header, 'key') ?? findMember(header, 'Key')
    return name?.kind === 'string'
      ? [[name, findMember(header, 'value') ?? findMember(header, 'Value')]]
      : listHeaders(text, header)
  })
}
