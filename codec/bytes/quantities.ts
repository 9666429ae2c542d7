/** Counts, sizes, durations and dates as text: rounded for lists and findings, and exact for the value of a field. */

/** A whole number as `1,204,551`. `toLocaleString` takes tens of milliseconds when it is first used. */
export const formatNumber = (count: number | bigint): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')

/** With at most one decimal place: `1,204.5`. */
export const formatRounded = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 1 })

/** `1 element`, `2000 entries`. The digits stay ungrouped, as a field's value shows them. */
export const formatQuantity = (count: number | bigint, noun: string): string =>
  `${String(count)} ${Number(count) === 1 ? noun : `${noun.replace(/(?<![aeiou])y$/, 'ie')}s`}`

/** `1 element`, `2,000 elements`. */
export const formatCount = (count: number, noun: string, nouns = `${noun}s`): string =>
  `${formatNumber(count)} ${count === 1 ? noun : nouns}`

/** `0.04 ms`, `47 ms`, `3.0 s`, `2.5 min`. */
export function formatDuration(micros: number): string {
  if (micros < 1e4) return `${(micros / 1e3).toFixed(2)} ms`
  if (micros < 999_500) return `${(micros / 1e3).toFixed(0)} ms`
  if (micros < 120e6) return `${(micros / 1e6).toFixed(1)} s`
  return micros < 7200e6 ? `${(micros / 60e6).toFixed(1)} min` : `${(micros / 3600e6).toFixed(1)} h`
}

export const formatSize = (size: number): string =>
  size < 10_000 ? `${String(size)} B` : size < 1e7 ? `${(size / 1e3).toFixed(0)} kB` : `${(size / 1e6).toFixed(0)} MB`

const MAX_NAMES = 3

export const formatNames = (names: readonly string[]): string =>
  names.slice(0, MAX_NAMES).join(', ') +
  (names.length > MAX_NAMES ? ` and ${String(names.length - MAX_NAMES)} more` : '')

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/**
 * An ISO date of milliseconds since 1970, `no timestamp` for -1; undefined for 0 and for numbers that cannot be a date.
 */
export function formatDate(milliseconds: bigint): string | undefined {
  if (milliseconds === -1n) return 'no timestamp'
  // The range of a Date (ECMA-262, time values).
  if (milliseconds < -8640000000000000n || milliseconds > 8640000000000000n) return undefined
  return milliseconds === 0n ? undefined : new Date(Number(milliseconds)).toISOString()
}

const UNITS = [
  [86400000n, 'd'],
  [3600000n, 'h'],
  [60000n, 'min'],
] as const

/** Milliseconds without rounding: `500 ms`, `30 s`, `1 h 2.5 s`; undefined for 0. */
export function formatExactDuration(milliseconds: bigint): string | undefined {
  if (milliseconds === 0n) return undefined
  if (milliseconds < 0n) return `-${formatExactDuration(-milliseconds) ?? ''}`
  if (milliseconds < 1000n) return `${String(milliseconds)} ms`
  const words: string[] = []
  let rest = milliseconds
  for (const [size, unit] of UNITS) {
    if (rest >= size) words.push(`${formatNumber(rest / size)} ${unit}`)
    rest %= size
  }
  if (rest > 0n) words.push(`${Number(rest) / 1000} s`)
  return words.join(' ')
}

/** `50 MiB`, `about 1.4 MiB`; undefined below 1024, because the number needs no unit. */
export function formatBinarySize(bytes: bigint): string | undefined {
  if (bytes < 1024n) return undefined
  let power = 1n
  while (bytes >> (10n * (power + 1n)) > 0n) power++
  const unit = `${'KMGTPE'.charAt(Number(power) - 1)}iB`
  const size = 1n << (10n * power)
  return bytes % size === 0n
    ? `${String(bytes / size)} ${unit}`
    : `about ${(Number(bytes) / Number(size)).toFixed(1).replace(/\.0$/, '')} ${unit}`
}

/** `1,234,567`; undefined for short numbers. */
export function formatLongNumber(value: bigint): string | undefined {
  return value > -10000n && value < 10000n ? undefined : formatNumber(value)
}
