/** Where one edit has changed a text, and what follows from that. */
import type { Range } from '../../../codec/index.ts'

/** A frame or text that differs by at most this many bytes or characters from the one before was typed in, not replaced. */
const MAX_TYPED_LENGTH = 8

/** What is left of `after` without the start and the end that it shares with `before`. */
export function findChange<T extends Uint8Array | string>(before: T, after: T): Range {
  const shorter = Math.min(before.length, after.length)
  let [head, tail] = [0, 0]
  while (head < shorter && before[head] === after[head]) head++
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return { start: head, end: after.length - tail }
}

/** Whether two texts or two frames differ as they do after a few keystrokes. */
export function isRetyped<T extends Uint8Array | string>(before: T, after: T): boolean {
  const { start, end } = findChange(before, after)
  return end - start + Math.max(0, before.length - after.length) <= MAX_TYPED_LENGTH
}

/** Ranges in `before`, moved to where they are after one edit made it `text`. */
export function moveRanges(ranges: readonly Range[], before: string, text: string): readonly Range[] {
  if (before === text || ranges.length === 0) return ranges
  const same = findChange(before, text).start
  const move = (at: number): number => (at <= same ? at : Math.max(same, at + text.length - before.length))
  return ranges.map(({ start, end }) => ({ start: move(start), end: move(end) }))
}
