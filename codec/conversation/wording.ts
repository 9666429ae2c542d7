/** Counts, durations, sizes and lists as findings and summaries write them. */
import { formatNumber } from '../bytes/numbers.ts'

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
