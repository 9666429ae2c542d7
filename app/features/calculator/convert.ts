/** Converts between a typed value and the bytes of a wire type. Both directions throw an Error that says what is wrong. */
import {
  decodeMessage,
  describeProblem,
  encodeMessage,
  encodeScalar,
  formatQuantity,
  frameParts,
  hexEncode,
  isBroken,
  parseSchema,
  unzigzag64,
  uvarlongAt,
  valueOf,
  varintEnd,
  type Layout,
  type MessageSchema,
  type Value,
  type ValueCode,
  signedText,
  HEX_HINT,
  parseTypedHex,
} from '../../../codec/index.ts'
import type { WireType } from '../../text/reference/wire-types.ts'
import { parseText } from '../../viewer/editors/parse-text.ts'

export interface BitGroup {
  readonly label: string
  readonly bytes: Uint8Array
  readonly isVarint: boolean
}

export interface Decoded {
  readonly text: string
  readonly groups: readonly BitGroup[]
}

/** A value as the calculator prints it, and its bytes. */
export interface Converted {
  readonly value: string
  readonly bytes: Uint8Array
}

const JSON_STRING = /^"([^"\\\t]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"$/
const THOUSANDS = /^\s*-?\d{1,3}(,\d{3})+\s*$/
const MAX_COMPACT_LENGTH = 2 ** 32 - 2
/** The decoder tolerates these, but the value would not encode to the same bytes. */
const LOSSY: Readonly<Record<string, string>> = {
  'bad-utf8': 'These bytes are not valid UTF-8.',
  'duplicate-tag': 'Each tag may occur only once.',
  'tags-out-of-order': 'Tags must be in ascending order.',
}

const isVarintType = (type: string) => type === 'uvarint' || type === 'varint' || type === 'varlong'
const splitList = (text: string, separator = /,/): string[] =>
  text.split(separator).filter((item) => item.trim() !== '')

export function readHex(text: string): Uint8Array {
  const bytes = parseTypedHex(text)
  if (!bytes) throw new Error(HEX_HINT)
  return bytes
}

function parseValue(type: string, text: string): Value {
  if (type === 'bytes') return readHex(text)
  if (type === '[]int32')
    return splitList(text.replace(/^\s*\[(.*)\]\s*$/, '$1'), /[,\s]/).map((item) => parseValue('int32', item))
  // Quotes tell the string "null" from null.
  if (type === 'string') return JSON_STRING.test(text) ? (JSON.parse(text) as string) : text
  const parsed = parseText(type as ValueCode, THOUSANDS.test(text) ? text.replaceAll(',', '') : text)
  if (parsed.message !== undefined) throw new Error(parsed.message)
  return parsed.value
}

function printValue(value: unknown): string {
  if (value instanceof Uint8Array) return hexEncode(value, ' ')
  if (Array.isArray(value)) return value.join(', ')
  if (typeof value === 'string' && /^null$|^"|\p{Cc}/u.test(value)) return JSON.stringify(value)
  return signedText(value)
}

/** A message with this type as its only field, so that the real codec does the work. */
function schemaFor({ type, isCompact, isNullable }: WireType): MessageSchema {
  const field = { name: 'Value', type, versions: '0+', ...(isNullable && { nullableVersions: '0+' }) }
  const flexibleVersions = isCompact || type === 'tags' ? '0+' : 'none'
  const fields = type === 'tags' ? [] : [field]
  return parseSchema(JSON.stringify({ name: 'Calculator', type: 'data', validVersions: '0', flexibleVersions, fields }))
}

export function encodeText(wire: WireType, text: string): Uint8Array {
  const { type = '', isCompact, isNullable } = wire
  const isNull = (type === 'string' ? text : text.trim()) === 'null'
  if (isNull && !isNullable)
    throw new Error(`${wire.name} cannot be null.${type === 'string' ? ' For the word, write "null" in quotes.' : ''}`)
  if (type === 'tags') return encodeTags(text)
  if (type === 'length') return encodeScalar('uvarint', isNull ? 0 : parseLength(text) + 1)
  if (isVarintType(type)) return encodeScalar(type, parseValue(type, text))
  const bytes = encodeMessage(schemaFor(wire), 0, { value: isNull ? null : parseValue(type, text) })
  // A flexible message ends with an empty tag buffer.
  return isCompact ? bytes.subarray(0, -1) : bytes
}

function parseLength(text: string): number {
  const length = Number(parseValue('int64', text))
  if (length < 0 || length > MAX_COMPACT_LENGTH)
    throw new Error(`Write a length from 0 to ${MAX_COMPACT_LENGTH}, or null.`)
  return length
}

function encodeTags(text: string): Uint8Array {
  const fields = new Map<number, Uint8Array>()
  for (const item of splitList(text)) {
    const [, name, data] = /^([^=]*)=(.*)$/.exec(item) ?? []
    if (name === undefined || data === undefined) throw new Error('Write each field as tag=hex, such as 0=01, 5=68 69.')
    const tag = Number(parseValue('uvarint', name))
    if (fields.has(tag)) throw new Error(`Tag ${tag} may occur only once.`)
    fields.set(tag, readHex(data))
  }
  const varint = (value: number): Uint8Array => encodeScalar('uvarint', value)
  const sorted = [...fields].sort(([a], [b]) => a - b)
  return Uint8Array.from([
    ...varint(fields.size),
    ...sorted.flatMap(([tag, data]) => [...varint(tag), ...varint(data.length), ...data]),
  ])
}

export function decodeBytes(wire: WireType, bytes: Uint8Array): Decoded {
  const { type = '', isCompact = false } = wire
  if (type === 'length' || isVarintType(type)) return decodeVarint(type, bytes)
  const schema = schemaFor(wire)
  const layout = decodeMessage(schema, 0, bytes)
  const problem = layout.problems.find(({ path, severity, code }) =>
    type === 'tags'
      ? severity !== 'info' && code !== 'trailing-bytes'
      : path.includes('Value') && (isBroken(severity) || severity === 'warning'),
  )
  // The advice after the first sentence is about whole frames.
  if (problem)
    throw new Error(`${wire.name} ${describeProblem(problem).split('. ')[0]!.replace('this version', 'this type')}`)
  const lossy = layout.problems.find(({ code }) => code in LOSSY)
  if (lossy) throw new Error(LOSSY[lossy.code])
  if (type === 'tags') return describeTags(layout)
  requireEnd(bytes, layout.end(findRows(layout, 'field')[0]!))
  const whole = isCompact ? decodeMessage(schema, 0, Uint8Array.from([...bytes, 0])) : layout
  const groups = frameParts(whole, { start: 0, end: bytes.length }).flatMap(({ start, content, end, value }) => {
    const isLengthOnly = content === end && (type === '[]int32' || value === 'null')
    const length = isLengthOnly ? value : `length ${end - content}${isCompact ? ' (stored as N+1)' : ''}`
    return [
      { label: length, bytes: bytes.subarray(start, content), isVarint: isCompact },
      { label: value, bytes: bytes.subarray(content, end), isVarint: false },
    ]
  })
  return { text: printValue((valueOf(whole) as { value: unknown }).value), groups }
}

const findRows = (layout: Layout, role: string): number[] =>
  [...Array(layout.rowCount).keys()].filter((row) => layout.shape(row).role === role)

function requireEnd(bytes: Uint8Array, end: number): void {
  if (end < bytes.length) throw new Error(`The value ends after ${formatQuantity(end, 'byte')}. Remove the rest.`)
}

function describeTags(layout: Layout): Decoded {
  const { bytes } = layout
  const varintAt = (name: string, at: number): BitGroup => ({
    label: `${name} ${uvarlongAt(bytes, at)}`,
    bytes: bytes.subarray(at, varintEnd(bytes, at, bytes.length, 5)),
    isVarint: true,
  })
  const groups = [varintAt('count', 0)]
  const fields = findRows(layout, 'tagNumber').map((row) => {
    const size = varintAt('size', layout.end(row))
    const data = bytes.subarray(layout.end(row) + size.bytes.length, layout.end(layout.parent(row)))
    groups.push(varintAt('tag', layout.start(row)), size, { label: 'data', bytes: data, isVarint: false })
    return `${uvarlongAt(bytes, layout.start(row))}=${hexEncode(data, ' ')}`
  })
  requireEnd(
    bytes,
    groups.reduce((end, group) => end + group.bytes.length, 0),
  )
  return { text: fields.join(', '), groups }
}

function decodeVarint(type: string, bytes: Uint8Array): Decoded {
  const bits = type === 'varlong' ? 64 : 32
  const maxBytes = Math.ceil(bits / 7)
  const end = varintEnd(bytes, 0, bytes.length, maxBytes)
  if (end === -1) throw new Error('The varint is truncated: it must end with a byte below 80.')
  if (end < 0 || (end === maxBytes && bytes[end - 1]! >> (bits % 7) > 0))
    throw new Error(`The varint has more than ${bits} bits.`)
  requireEnd(bytes, end)
  const stored = uvarlongAt(bytes, 0)
  const terms = Array.from(bytes, (byte, i) => (i === 0 ? `${byte & 0x7f}` : `${byte & 0x7f} × ${128n ** BigInt(i)}`))
  const sum = end === 1 ? `${stored}` : `${terms.join(' + ')} = ${stored}`
  const result = (value: bigint | null, step: string): Decoded => ({
    text: String(value),
    groups: [{ label: sum + step, bytes, isVarint: true }],
  })
  if (type === 'uvarint') return result(stored, '')
  if (type === 'length')
    return stored === 0n ? result(null, ' means null') : result(stored - 1n, `; minus one is ${stored - 1n}`)
  const value = unzigzag64(stored)
  return result(value, `; zigzag: ${value < 0n ? `odd, so -(${stored} + 1)` : `even, so ${stored}`} / 2 = ${value}`)
}
