/** An Avro type as a schema for values, and its fingerprint. */
import { hexEncode } from '../../bytes/hex.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import type { ValueSchema, ValueType } from '../values/types.ts'
import { AvroCursor } from './cursor.ts'
import { addAvroRows } from './rows.ts'
import { encodeZero } from './shapes.ts'
import { listSteps } from './skip-steps.ts'
import { compileReader } from './to-json.ts'
import type { AvroType } from './types.ts'

export function createAvroSchema(files: readonly string[], type: AvroType): Omit<ValueSchema, 'signature'> {
  const file = files[0]!
  const read = compileReader(type)
  const standard: ValueType = {
    kind: 'avro',
    name: type.name,
    files,
    decode: (bytes, start) => {
      const cursor = new AvroCursor(bytes, start, bytes.length)
      return { json: read(cursor), end: cursor.at }
    },
    addRows: (...args) => addAvroRows(type, ...args),
    encodeZero: () => encodeZero(type),
  }
  const types = [standard]
  // Top-level bytes would fit everything, so they are never guessed.
  if (type.kind !== 'bytes') return { kind: 'avro', file, select: () => types, steps: () => listSteps(type) }
  // Confluent's serializer writes top-level bytes without their length.
  const bare: ValueType = {
    ...standard,
    decode: (bytes, start) => {
      const content = bytes.subarray(start)
      return { json: `"${type.logical?.format(content) ?? hexEncode(content)}"`, end: bytes.length }
    },
    addRows: () => undefined,
    encodeZero: () => new Uint8Array(0),
  }
  return {
    kind: 'avro',
    file,
    select: ({ isConfluent }) => (isConfluent === true && !type.logical ? [bare] : [standard, bare]),
  }
}

/** The specification's Parsing Canonical Form. */
function toCanonical(type: AvroType, seen: Set<AvroType>): unknown {
  const { name } = type
  if (seen.has(type)) return name
  if (type.kind === 'record' || type.kind === 'enum' || type.kind === 'fixed') seen.add(type)
  switch (type.kind) {
    case 'record':
      return {
        name,
        type: 'record',
        fields: type.fields.map((one) => ({ name: one.name, type: toCanonical(one.type, seen) })),
      }
    case 'enum':
      return { name, type: 'enum', symbols: type.symbols }
    case 'fixed':
      return { name, type: 'fixed', size: type.size }
    case 'array':
    case 'map':
      return { type: type.kind, [type.kind === 'map' ? 'values' : 'items']: toCanonical(type.items, seen) }
    case 'union':
      return type.branches.map((branch) => toCanonical(branch, seen))
    default:
      return name
  }
}

/** The canonical form, and the logical types, which change how a value is shown. */
export function toSignature(root: AvroType): string {
  const types = new Set([root])
  for (const type of types)
    if (type.kind === 'record') for (const field of type.fields) types.add(field.type)
    else if (type.kind === 'union') for (const branch of type.branches) types.add(branch)
    else if ('items' in type) types.add(type.items)
  return JSON.stringify([toCanonical(root, new Set()), [...types].map(({ logical }) => logical?.name ?? 0)])
}

const EMPTY_FINGERPRINT = 0xc15d213aa4d7a795n

const FINGERPRINT_TABLE = Array.from({ length: 256 }, (_, byte) => {
  let value = BigInt(byte)
  for (let bit = 0; bit < 8; bit++) value = (value >> 1n) ^ (EMPTY_FINGERPRINT & -(value & 1n))
  return value
})

/** CRC-64-AVRO in hex, little-endian as in the single-object encoding. */
export function computeFingerprint(type: AvroType): string {
  let value = EMPTY_FINGERPRINT
  for (const byte of utf8Encode(JSON.stringify(toCanonical(type, new Set()))))
    value = (value >> 8n) ^ FINGERPRINT_TABLE[Number(value & 0xffn) ^ byte]!
  const bytes = new Uint8Array(8)
  new DataView(bytes.buffer).setBigUint64(0, value, true)
  return hexEncode(bytes)
}
