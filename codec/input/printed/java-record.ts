/**
 * Parses records as Java prints them: ConsumerRecord, ProducerRecord, and the bytes in Spring's SerializationException.
 * Nothing in them is quoted. The sizes in a ConsumerRecord say where key and value end.
 */
import type { Range } from '../../bytes/range.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import {
  createLeaf,
  type Literal,
  matchAt,
  type LiteralMember,
  parseLiteral,
  toPrintedPart,
} from '../strings/literal.ts'
import { isEscapedBytes } from '../strings/escapes.ts'
import { BYTE_ARRAY } from './printed-bytes.ts'

export const JAVA_START = 'ConsumerRecord(topic = '

const NAMES: Readonly<Record<string, string>> = {
  CreateTime: 'timestamp',
  LogAppendTime: 'timestamp',
  'serialized key size': 'serialized_key_size',
  'serialized value size': 'serialized_value_size',
}
const FIELD = /(?!key |headers )([A-Za-z ]{1,30}) = ([\w.-]{1,249}), /y
const HEADERS_START = /headers = RecordHeaders\(headers = \[/y
const HEADER_START = /(?:, )?RecordHeader\(key = (.{0,1000}?), value = (?=\[|null\))/y
const HEADERS_END = /\], isReadOnly = \w+\), /y
const VALUE_LABEL = ', value = '

export function parseJavaRecord(text: string, start: number): Literal {
  const members: LiteralMember[] = []
  const finish = (end: number, isBroken = false): Literal => ({
    kind: 'object',
    name: 'java',
    start,
    end,
    members,
    isBroken,
  })
  const sizeOf = (name: string): number => {
    const size = members.find((member) => member.name === `serialized_${name}_size`)?.value
    return size ? Number(text.slice(size.start, size.end)) : NaN
  }
  let at = text.indexOf('(', start) + 1
  for (let field; (field = matchAt(FIELD, text, at));) {
    at += field[0].length
    const value = createLeaf('word', at - 2 - field[2]!.length, at - 2)
    members.push({ name: NAMES[field[1]!] ?? field[1]!, value })
  }
  if (matchAt(HEADERS_START, text, at)) {
    const headers = parseHeaders(text, HEADERS_START.lastIndex)
    if (headers.isBroken === true) return finish(headers.end, true)
    members.push({ name: 'headers', value: headers })
    at = headers.end
  }
  if (!text.startsWith('key = ', at)) return finish(at, true)
  at += 'key = '.length
  const next = text.indexOf(JAVA_START, at)
  const rest = text.slice(at, next < 0 ? text.length : next)
  const keyEnd = findSizedEnd(rest, sizeOf('key'), VALUE_LABEL) ?? rest.indexOf(VALUE_LABEL)
  if (keyEnd < 0) return finish(at, true)
  members.push({ name: 'key', value: toPrintedPart(text, at, at + keyEnd, sizeOf('key')) })
  const value = rest.slice(keyEnd + VALUE_LABEL.length)
  at += keyEnd + VALUE_LABEL.length
  const valueEnd = findSizedEnd(value, sizeOf('value'), ')') ?? findClosing(value)
  if (valueEnd < 0) return finish(at, true)
  members.push({ name: 'value', value: toPrintedPart(text, at, at + valueEnd, sizeOf('value')) })
  return finish(at + valueEnd + 1)
}

export const PRODUCER_START = 'ProducerRecord(topic='
const PRODUCER_FIELDS = /ProducerRecord\(topic=([\w.-]{1,249}), partition=(\w{1,10}), (?:headers=(?:null, )?)?/dy
const PRODUCER_HEADERS = /RecordHeaders\(headers = \[/y
/** The last timestamp of the first line that has one, and what Spring's SendResult adds. */
const PRODUCER_END = /, timestamp=(null|-?\d+)\)(?!.*, timestamp=\w+\))(?:, recordMetadata=[\w.-]+-(\d+)@(\d+))?/d

/** The groups of a match that took part, as members. `base` is the offset of the matched text. */
const toMembers = (match: RegExpExecArray, names: readonly string[], base = 0): LiteralMember[] =>
  names.flatMap((name, i) => {
    const range = match.indices![i + 1]
    return range ? { name, value: createLeaf('word', base + range[0], base + range[1]) } : []
  })

export function parseProducerRecord(text: string, start: number): Literal {
  const broken = (end: number): Literal => createLeaf('object', start, end, true)
  const fields = matchAt(PRODUCER_FIELDS, text, start)
  if (!fields) return broken(start + PRODUCER_START.length)
  let at = start + fields[0].length
  const headers = matchAt(PRODUCER_HEADERS, text, at) ? parseHeaders(text, PRODUCER_HEADERS.lastIndex) : undefined
  at = headers?.end ?? at
  if (headers?.isBroken === true || !text.startsWith('key=', at)) return broken(at)
  const next = text.indexOf(PRODUCER_START, at)
  const rest = text.slice(at, next < 0 ? text.length : next)
  const keyEnd = rest.indexOf(', value=')
  const end = PRODUCER_END.exec(rest)
  if (keyEnd < 0 || !end || end.index < keyEnd) return broken(at)
  const members = [
    ...toMembers(end, ['timestamp', 'partition', 'offset'], at),
    ...toMembers(fields, ['topic', 'partition']),
    ...(headers ? [{ name: 'headers', value: headers }] : []),
    { name: 'key', value: toPrintedPart(text, at + 'key='.length, at + keyEnd) },
    { name: 'value', value: toPrintedPart(text, at + keyEnd + ', value='.length, at + end.index) },
  ]
  return { kind: 'object', name: 'java', start, end: at + end.index + end[0].length, members }
}

export const SPRING_START = /Can['’]t deserialize data ['[](?=\[)/
const SPRING_TOPIC = /['\]] from topic ['[]([\w.-]{1,249})['\]]/dy
/** The exception that Kafka's consumer wraps around it. */
const SPRING_POSITION =
  /Error deserializing (?:key\/value|VALUE) for partition [\w.-]+-(\d+) at offset (\d+)(?![^]*(?:Error deserializing|t deserialize data))/d
const MAX_STACK_TRACE_LENGTH = 8000

/** `Can't deserialize data [[123, 34]] from topic [orders]`, whose array starts at `at`. */
export function parseSpringError(text: string, start: number, at: number): Literal {
  const value = parseLiteral(text, at)
  const topic = matchAt(SPRING_TOPIC, text, value.end)
  if (!topic) return createLeaf('object', start, value.end, true)
  const from = Math.max(0, start - MAX_STACK_TRACE_LENGTH)
  const position = SPRING_POSITION.exec(text.slice(from, start))
  const members = [
    ...toMembers(topic, ['topic']),
    ...(position ? toMembers(position, ['partition', 'offset'], from) : []),
    { name: 'value', value: { ...value, name: BYTE_ARRAY } },
  ]
  return { kind: 'object', name: 'java', start, end: value.end + topic[0].length, members }
}

function parseHeaders(text: string, start: number): Literal {
  const members: LiteralMember[] = []
  let at = start
  for (let header; (header = matchAt(HEADER_START, text, at));) {
    const value = parseLiteral(text, at + header[0].length)
    members.push({ name: header[1]!, value })
    at = value.end + 1
  }
  const end = matchAt(HEADERS_END, text, at)?.[0]
  return { kind: 'object', start, end: at + (end?.length ?? 0), members, isBroken: end === undefined }
}

/** The length of the text that stands for `size` bytes, as Bytes or as a String, if `after` follows it. */
export function findSizedEnd(text: string, size: number, after: string, mayBeBytes = true): number | undefined {
  if (size === -1 && text.startsWith(`null${after}`)) return 'null'.length
  if (!(size >= 0 && size < text.length * 3)) return undefined
  let end = 0
  for (let count = 0; count < size; count++) end += text[end] === '\\' ? 4 : 1
  if (mayBeBytes && text.startsWith(after, end) && isEscapedBytes(text.slice(0, end))) return end
  let length = 0
  for (end = 0; length < size && end < text.length;) {
    const char = String.fromCodePoint(text.codePointAt(end)!)
    length += char < '\x80' ? 1 : utf8Encode(char).length
    end += char.length
  }
  return length === size && text.startsWith(after, end) ? end : undefined
}

/** A stated size, and the line up to its value: in a ConsumerRecord, or as kafka-dump-log prints it. */
const BEFORE_SIZED_VALUE =
  /serialized value size = (\d+), .*?isReadOnly = \w+\), key = .*?, value = |\bvalue[sS]ize: (\d+) .*? payload: /g

/** The values that have exactly their stated size, and a line break or a terminal's code. Nothing in them is wrapping. */
export function findSizedValues(text: string): Range[] {
  const values: Range[] = []
  for (const { 0: before, 1: javaSize, 2: dumpedSize, index } of text.matchAll(BEFORE_SIZED_VALUE)) {
    const [start, size] = [index + before.length, Number(javaSize ?? dumpedSize)]
    const rest = text.slice(start, start + size + 2)
    const length = /\p{Cc}/u.test(rest.slice(0, size)) && findSizedEnd(rest, size, javaSize ? ')' : '', false)
    if (length && (javaSize ?? /^\r?(?:\n|$)/.test(rest.slice(length)))) values.push({ start, end: start + length })
  }
  return values
}

/** The parenthesis that closes the record: the last one of the first line that ends like a record, or else of the first line. */
function findClosing(text: string): number {
  const firstLine = text.split('\n', 1)[0]!
  // Binary data that went through a String has line breaks anywhere.
  const isBinary = /[^\P{Cc}\t\r]|\ufffd/u.test(firstLine)
  const atLineEnd = isBinary || !firstLine.includes(')') ? text.search(/\)[\], ]{0,3}\r?(?:\n|$)/) : -1
  return atLineEnd >= 0 ? atLineEnd : firstLine.lastIndexOf(')')
}
