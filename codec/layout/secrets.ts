/** Finds passwords and tokens in a layout, and masks them. */
import { hexDigits, hexEncode } from '../bytes/hex.ts'
import type { Range } from '../bytes/range.ts'
import type { Layout } from './layout.ts'
import { contentStart } from './read-value.ts'

/** Shown in place of a password or token of any length. */
export const MASK = '\u2022'.repeat(8)

/** Shown instead of a secret byte in hexadecimal. */
export const MASKED_BYTE = '**'

/** Two characters for each byte: hexadecimal digits, or asterisks for a secret one. */
export function hexPairs(bytes: Uint8Array, secrets: readonly Range[], start = 0, end = bytes.length): string[] {
  const pairs = Array.from(bytes.subarray(start, end), (byte) => hexDigits(byte, 2))
  for (const secret of secrets)
    for (let at = Math.max(start, secret.start); at < Math.min(end, secret.end); at++) pairs[at - start] = MASKED_BYTE
  return pairs
}

/** Whether any row may be a secret. */
export const hasSecrets = (layout: Layout): boolean => layout.tape.shapes.some(({ secret }) => secret === true)

/** The secret bytes of a row and of all rows below it, in order, without the lengths before them. */
export function secretsIn(layout: Layout, row = 0): Range[] {
  if (!hasSecrets(layout)) return []
  const ranges: Range[] = []
  const last = Math.min(layout.subtreeEnd(row), layout.rowCount)
  for (let at = row; at < last; at++) {
    const shape = layout.shape(at)
    if (shape.secret !== true) continue
    const start = contentStart(shape, layout.bytes, layout.start(at))
    const end = layout.end(at)
    if (start >= 0 && start < end) ranges.push({ start, end })
  }
  return ranges
}

/**
 * The secret bytes of a layout, in order: what every output masks. `opened` are layouts of decompressed content; if one has
 * secrets, its compressed bytes are secret too.
 */
export function findSecrets(layout: Layout, opened: readonly Layout[] = []): Range[] {
  const ranges = new Map(secretsIn(layout).map((range) => [range.start, range]))
  // A frame can have thousands of opened batches, and hardly any has compressed content of its own.
  let hasCompressed = layout.origin === undefined
  for (let row = 0; row < layout.rowCount && !hasCompressed; row++) hasCompressed = layout.shape(row).role === 'opaque'
  for (const inner of hasCompressed ? opened : [])
    for (let { origin } = inner; origin; origin = origin.layout.origin) {
      const { layout: outer, row } = origin
      const isOwn = layout.origin ? outer === layout : outer.origin === undefined
      if (!isOwn || secretsIn(inner).length === 0) continue
      const start = contentStart(outer.shape(row), outer.bytes, outer.start(row))
      ranges.set(start, { start, end: outer.end(row) })
    }
  return [...ranges.values()].sort((a, b) => a.start - b.start)
}

export const ASTERISK = 0x2a

/** A copy with asterisks over the secrets, so that all lengths stay; the same object if there are none. */
export function maskBytes(bytes: Uint8Array, secrets: readonly Range[]): Uint8Array {
  if (secrets.length === 0) return bytes
  const masked = new Uint8Array(bytes)
  for (const { start, end } of secrets) masked.fill(ASTERISK, start, end)
  return masked
}

/** The bytes of a layout with asterisks over its secrets. */
export const maskSecrets = (layout: Layout, opened?: readonly Layout[]): Uint8Array =>
  maskBytes(layout.bytes, findSecrets(layout, opened))

/** Hex without separators, with `**` for each secret byte. */
export const maskHex = (bytes: Uint8Array, secrets: readonly Range[]): string =>
  secrets.length === 0 ? hexEncode(bytes) : hexPairs(bytes, secrets).join('')

/**
 * Whether the layout was masked: asterisks have replaced a secret, or a record's value, which made its checksum wrong.
 */
export function isMasked(layout: Layout): boolean {
  const isFilled = ({ start, end }: Range): boolean =>
    start < end && layout.bytes.subarray(start, end).every((byte) => byte === ASTERISK)
  if (secretsIn(layout).some(isFilled)) return true
  // A masked record no longer shows that it held a secret.
  for (let row = 0; row < layout.rowCount; row++) {
    const { words, role, secret } = layout.shape(row)
    // In a snapshot chunk, masked batches fail their CRC and so become part of the fragment before them.
    if (secret === true && role === 'opaque' && isFilled({ start: layout.start(row), end: layout.start(row) + 4 }))
      return true
    if ((words === 'record.value' || role === 'opaque') && isFilled({ start: layout.start(row), end: layout.end(row) }))
      return layout.problems.some(({ code }) => code === 'crc-mismatch')
  }
  return false
}

export const overlaps = (ranges: readonly Range[], start: number, end: number): boolean =>
  ranges.some((range) => range.start < end && range.end > start)
