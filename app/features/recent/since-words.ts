/** How long ago something was, in words. */

const UNITS = [
  ['day', 24 * 60 * 60 * 1000],
  ['hour', 60 * 60 * 1000],
  ['minute', 60 * 1000],
] as const

/** `milliseconds` ago, in the largest unit that fits: `3 hours ago`. */
export function sinceWords(milliseconds: number): string {
  const [unit, length] = UNITS.find(([, length]) => milliseconds >= length) ?? []
  if (unit === undefined) return 'just now'
  return new Intl.RelativeTimeFormat('en').format(-Math.floor(milliseconds / length), unit)
}
