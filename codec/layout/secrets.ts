/** Finds passwords and tokens in a layout, and masks them. */
import { hexDigits, hexEncode } from '../bytes/hex.ts'
import type { Range } from '../bytes/range.ts'
import type { Layout } from './layout.ts'
import { contentStart } from './read-value.ts'
import type { NodeShape } from './shape.ts'
import { isSoundSoFar } from './sound-so-far.ts'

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

/** Why bytes are masked. What is `unvetted` is only not known to be harmless: the browser still stores it. */
export type Secrecy = 'secret' | 'unvetted'

export interface SecretRange extends Range {
  readonly isUnvetted?: true
}

export const toSecretRange = (start: number, end: number, secrecy: Secrecy): SecretRange =>
  secrecy === 'unvetted' ? { start, end, isUnvetted: true } : { start, end }

/** For bytes that another reading has judged since. */
export const withoutUnvetted = (ranges: readonly SecretRange[]): SecretRange[] =>
  ranges.filter(({ isUnvetted }) => !isUnvetted)

export const strongestOf = (reasons: readonly (Secrecy | undefined)[]): Secrecy | undefined =>
  reasons.includes('secret') ? 'secret' : reasons.find(Boolean)

/** The strongest reason among some ranges or shapes that are masked. */
export const secrecyOf = (masked: readonly (SecretRange | NodeShape)[]): Secrecy | undefined =>
  masked.length === 0 ? undefined : masked.every(({ isUnvetted }) => isUnvetted) ? 'unvetted' : 'secret'

export const secrecyOfLayout = (layout: Layout): Secrecy | undefined =>
  secrecyOf(layout.tape.shapes.filter(({ secret }) => secret === true))

/** In order, and without overlaps or empty ranges. */
export function mergeSecrets(ranges: readonly SecretRange[]): SecretRange[] {
  const merged: SecretRange[] = []
  for (const range of ranges.filter(({ start, end }) => start < end).sort((a, b) => a.start - b.start)) {
    const last = merged.at(-1)
    if (!last || last.end <= range.start) merged.push(range)
    else merged[merged.length - 1] = toSecretRange(last.start, Math.max(last.end, range.end), secrecyOf([last, range])!)
  }
  return merged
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
    const coding = shape.startOf && isSoundSoFar(layout.tape) ? shape.startOf : shape
    const start = contentStart(coding, layout.bytes, layout.start(at))
    const end = layout.end(at)
    if (start >= 0 && start < end) ranges.push(toSecretRange(start, end, secrecyOf([shape])!))
  }
  return ranges
}

/**
 * The secret bytes of a layout, in order: what every output masks. `opened` are layouts of decompressed content; if one has
 * secrets, its compressed bytes are secret too. Other batches are opened here if they can be Connect's or the metadata log's.
 */
export function findSecrets(layout: Layout, opened: readonly Layout[] = []): Range[] {
  const whole = opened.filter(({ tape }) => tape.problems.length === 0)
  const starts = new Set(whole.flatMap(({ origin }) => (origin?.layout === layout ? layout.start(origin.row) : [])))
  // Of a partial batch, only the whole blocks were opened.
  for (const { code, start, end } of layout.tape.problems)
    if (code === 'partial-batch') for (const at of starts) if (start <= at && at <= end) starts.delete(at)
  const compressed = layout.subject.findCompressedSecrets?.(layout, (start) => starts.has(start)) ?? []
  return mergeSecrets([...findMarkedSecrets(layout, opened), ...compressed])
}

/** The same without opening anything, for what is drawn at each keystroke. */
export function findMarkedSecrets(layout: Layout, opened: readonly Layout[] = []): Range[] {
  const ranges = secretsIn(layout)
  // A frame can have thousands of opened batches, and hardly any has compressed content of its own.
  let hasCompressed = layout.origin === undefined
  for (let row = 0; row < layout.rowCount && !hasCompressed; row++) hasCompressed = layout.shape(row).role === 'opaque'
  for (const inner of hasCompressed ? opened : [])
    for (let { origin } = inner; origin; origin = origin.layout.origin) {
      const { layout: outer, row } = origin
      const isOwn = layout.origin ? outer === layout : outer.origin === undefined
      const secrecy = isOwn ? secrecyOf(secretsIn(inner)) : undefined
      if (secrecy)
        ranges.push(
          toSecretRange(contentStart(outer.shape(row), outer.bytes, outer.start(row)), outer.end(row), secrecy),
        )
    }
  return mergeSecrets(ranges)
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
