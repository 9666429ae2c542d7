/** Searches bytes for what the user types: hex, text, or a number in the encodings that Kafka uses. */
import type { Range } from './range.ts'
import { parseTypedHex } from './typed-hex.ts'
import { utf8Encode } from './utf8.ts'
import { uuidBytes } from './uuid.ts'
import { uvarintBytes } from './varint.ts'
import { Writer } from './writer.ts'

/** How the search text is read; `any` finds all of them. */
export type SearchForm = 'any' | 'hex' | 'text' | 'number'

/** A match, with the encoding that matched: `text`, `int32 or uint32`. */
export interface ByteMatch extends Range {
  readonly as: string
}

export const MAX_BYTE_MATCHES = 10_000

/** The matches that `accepts` allows, by offset, longer ones first. Empty if the text has no such form. */
export function findBytes(
  bytes: Uint8Array,
  text: string,
  form: SearchForm = 'any',
  accepts: (match: ByteMatch) => boolean = () => true,
): ByteMatch[] {
  const found: ByteMatch[] = []
  for (const { as, pattern } of patternsOf(text, form)) {
    // Most bytes of a frame are zero, as are the first ones of a number.
    const anchor = Math.max(
      0,
      pattern.findIndex((byte) => byte !== 0),
    )
    const findFrom = (start: number): number => bytes.indexOf(pattern[anchor]!, start + anchor) - anchor
    let count = 0
    for (let at = findFrom(0); at >= 0 && count < MAX_BYTE_MATCHES; at = findFrom(at + 1))
      if (pattern.every((byte, i) => bytes[at + i] === byte)) {
        const match = { start: at, end: at + pattern.length, as }
        if (!accepts(match)) continue
        found.push(match)
        count++
      }
  }
  return found.sort((a, b) => a.start - b.start || b.end - a.end).slice(0, MAX_BYTE_MATCHES)
}

interface Pattern {
  readonly as: string
  readonly pattern: Uint8Array
}

/** The byte patterns of a text; those with the same bytes are one. */
function patternsOf(text: string, form: SearchForm): Pattern[] {
  const trimmed = text.trim()
  const all: readonly (readonly [form: SearchForm, as: string, pattern: Uint8Array | null])[] = [
    ['hex', 'hex', parseTypedHex(text)],
    ['text', 'text', utf8Encode(text)],
    ['text', 'uuid', /^[\w-]{22}$/.test(trimmed) ? uuidBytes(trimmed) : null],
    ...numbersOf(trimmed).map(([as, pattern]) => ['number', as, pattern] as const),
  ]
  const patterns = new Map<string, { names: string[]; pattern: Uint8Array }>()
  for (const [of, as, pattern] of all) {
    if (!pattern?.length || (form !== 'any' && form !== of)) continue
    const key = pattern.join()
    const known = patterns.get(key)
    if (known) known.names.push(as)
    else patterns.set(key, { names: [as], pattern })
  }
  return [...patterns.values()].map(({ names, pattern }) => ({ as: names.join(' or '), pattern }))
}

/** The integer types, with their widths in bits. */
const INTEGER_TYPES = [
  ['int8', 8],
  ['int16', 16],
  ['int32', 32],
  ['int64', 64],
] as const

function numbersOf(text: string): (readonly [as: string, pattern: Uint8Array])[] {
  const written = (write: (writer: Writer) => void): Uint8Array => {
    const writer = new Writer(10)
    write(writer)
    return writer.finish()
  }
  const patterns: (readonly [string, Uint8Array])[] = []
  if (/^[-+]?(\d+|0x[0-9a-f]+)$/i.test(text)) {
    const size = BigInt(text.replace(/^[-+]/, ''))
    const value = text.startsWith('-') ? -size : size
    for (const [as, bits] of INTEGER_TYPES) {
      const half = 1n << BigInt(bits - 1)
      if (value < -half || value >= 2n * half) continue
      const bytes = written((writer) => writer.int64(BigInt.asIntN(64, value))).slice(8 - bits / 8)
      patterns.push([value < half ? as : `u${as}`, bytes])
    }
    if (value >= 0n && value < 1n << 32n) patterns.push(['unsigned varint', uvarintBytes(Number(value))])
    if (value === BigInt.asIntN(64, value)) patterns.push(['varint', written((writer) => writer.varlong(value))])
  } else if (/^[-+]?\d*\.?\d+(e[-+]?\d+)?$/i.test(text)) {
    patterns.push(['float64', written((writer) => writer.float64(Number(text)))])
  }
  return patterns
}
