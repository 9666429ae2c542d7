/** Ranges of versions as the schema language writes them: `3`, `3-9`, `3+`, `none`. */
import type { VersionRange } from './types.ts'

/** The upper end of an open range ("3+"): the largest version an int16 can hold. */
export const OPEN = 32767

const RANGE = /^(\d{1,5})(?:(\+)|-(\d{1,5}))?$/

/**
 * Reads a range from text; null for `none`. Throws a RangeError for any other text, also if the first version is
 * greater than the last.
 */
export function parseVersions(text: string): VersionRange {
  const trimmed = text.trim()
  if (trimmed === 'none') return null
  const match = RANGE.exec(trimmed)
  if (!match) throw new RangeError(`"${text}" is not a range of versions`)
  const lo = Number(match[1])
  const hi = match[2] ? OPEN : match[3] === undefined ? lo : Number(match[3])
  if (lo > hi || hi > OPEN) throw new RangeError(`"${text}" is not a range of versions`)
  return { lo, hi }
}

/** The shortest text of a range: `4`, `3-9`, `3+`, `none`. */
export function formatVersions(range: VersionRange): string {
  if (range === null) return 'none'
  if (range.hi >= OPEN) return `${range.lo}+`
  return range.lo === range.hi ? String(range.lo) : `${range.lo}-${range.hi}`
}

/** Whether a version is in a range, both ends included. */
export function inRange(range: VersionRange, version: number): boolean {
  return range !== null && version >= range.lo && version <= range.hi
}

/** Every version of a range, ascending. For closed ranges such as `validVersions`. */
export function versionsOf(range: VersionRange): number[] {
  return range === null ? [] : Array.from({ length: range.hi - range.lo + 1 }, (_, i) => range.lo + i)
}
