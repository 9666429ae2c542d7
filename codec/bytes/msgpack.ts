/** The first bytes of a MessagePack item: its type, and its value, length or count. All numbers are big-endian. */
import { concat } from './byte-arrays.ts'

export type MsgpackKind = 'nil' | 'bool' | 'int' | 'float32' | 'float64' | SizedKind
/** Kinds whose head has the length or count of what follows. */
export type SizedKind = 'str' | 'bin' | 'ext' | 'array' | 'map'

export interface MsgpackHead {
  readonly kind: MsgpackKind
  /** A bigint only beyond 2^53. */
  readonly value: number | bigint | boolean | null
  /** The head of an extension ends with its type. */
  readonly end: number
}

const sized = (kind: MsgpackKind, ...sizes: number[]): (readonly [MsgpackKind, number])[] =>
  sizes.map((size) => [kind, size])

/** The kind and the size of the number after each type byte from 0xc4 on. A fixext has no length. */
const WIDE = [
  ...sized('bin', 1, 2, 4),
  ...sized('ext', 1, 2, 4),
  ...sized('float32', 4),
  ...sized('float64', 8),
  ...sized('int', 1, 2, 4, 8, 1, 2, 4, 8),
  ...sized('ext', 0, 0, 0, 0, 0),
  ...sized('str', 1, 2, 4),
  ...sized('array', 2, 4),
  ...sized('map', 2, 4),
]
const FIRST_WIDE = 0xc4
const [UINT8, INT8, FIXEXT1] = [0xcc, 0xd0, 0xd4]

/** Undefined for 0xc1, which is never used, and for a head that does not end before `limit`. */
export function readMsgpackHead(bytes: Uint8Array, start: number, limit: number): MsgpackHead | undefined {
  const type = bytes[start]!
  const next = start + 1
  if (start >= limit || type === 0xc1) return undefined
  if (type < 0x80 || type >= 0xe0) return { kind: 'int', value: (type << 24) >> 24, end: next }
  if (type < 0xa0) return { kind: type < 0x90 ? 'map' : 'array', value: type & 0x0f, end: next }
  if (type < 0xc0) return { kind: 'str', value: type & 0x1f, end: next }
  if (type === 0xc0) return { kind: 'nil', value: null, end: next }
  if (type < FIRST_WIDE) return { kind: 'bool', value: type === 0xc3, end: next }
  const [kind, size] = WIDE[type - FIRST_WIDE]!
  const end = next + size + (kind === 'ext' ? 1 : 0)
  if (end > limit) return undefined
  if (size === 0) return { kind, value: 1 << (type - FIXEXT1), end }
  if (kind === 'float32' || kind === 'float64') {
    const view = new DataView(bytes.buffer, bytes.byteOffset + next, size)
    return { kind, value: size === 4 ? view.getFloat32(0) : view.getFloat64(0), end }
  }
  const unsigned = bytes.subarray(next, next + size).reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  const value = kind === 'int' && type >= INT8 ? BigInt.asIntN(8 * size, unsigned) : unsigned
  return { kind, value: Number.isSafeInteger(Number(value)) ? Number(value) : value, end }
}

const withNumber = (type: number, size: number, value: bigint): Uint8Array =>
  Uint8Array.from({ length: 1 + size }, (_, i) => (i === 0 ? type : Number((value >> BigInt(8 * (size - i))) & 0xffn)))

/** In the fewest bytes. Undefined beyond 64 bits. */
export function encodeMsgpackInt(value: bigint): Uint8Array | undefined {
  if (value >= -32n && value < 128n) return Uint8Array.of(Number(value))
  const fit = value < 0n ? BigInt.asIntN.bind(BigInt) : BigInt.asUintN.bind(BigInt)
  const index = [8, 16, 32, 64].findIndex((bits) => fit(bits, value) === value)
  return index < 0 ? undefined : withNumber((value < 0n ? INT8 : UINT8) + index, 1 << index, value)
}

export function encodeMsgpackFloat(value: number, kind: 'float32' | 'float64'): Uint8Array {
  const bytes = new Uint8Array(kind === 'float32' ? 5 : 9)
  bytes[0] = kind === 'float32' ? 0xca : 0xcb
  new DataView(bytes.buffer)[kind === 'float32' ? 'setFloat32' : 'setFloat64'](1, value)
  return bytes
}

/** The type byte of the one-byte form, and the lengths that it holds. */
const SHORT: Partial<Record<SizedKind, readonly [type: number, limit: number]>> = {
  map: [0x80, 16],
  array: [0x90, 16],
  str: [0xa0, 32],
}

/** In the fewest bytes. */
export function encodeMsgpackLength(kind: SizedKind, length: number, extensionType = 0): Uint8Array {
  const [short = 0, limit = 0] = SHORT[kind] ?? []
  if (length < limit) return Uint8Array.of(short + length)
  const fixed = kind === 'ext' ? [1, 2, 4, 8, 16].indexOf(length) : -1
  if (fixed >= 0) return Uint8Array.of(FIXEXT1 + fixed, extensionType)
  const index = WIDE.findIndex(([other, size]) => other === kind && size > 0 && length < 2 ** (8 * size))
  const head = withNumber(FIRST_WIDE + index, WIDE[index]![1], BigInt(length))
  return kind === 'ext' ? concat([head, Uint8Array.of(extensionType)]) : head
}
