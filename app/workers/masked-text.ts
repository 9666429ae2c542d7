/** A text with other characters in place of its secrets. Its offsets and lines stay. */
import type { Range } from '../../codec/index.ts'
import type { TextMask } from './paste-types.ts'

/** The ranges can overlap, and have any order. Each is filled with repeats of a string. */
export function overwrite<T extends Range>(text: string, ranges: readonly T[], fillOf: (range: T) => string): string {
  let result = ''
  for (const range of ranges.toSorted((a, b) => a.start - b.start)) {
    result += text.slice(result.length, range.start)
    const fill = fillOf(range)
    result += text.slice(result.length, range.end).replace(/.+/g, ({ length }) => ''.padEnd(length, fill))
  }
  return result + text.slice(result.length)
}

/** As the box shows it. */
export const withAsterisks = (text: string, masks: readonly TextMask[]): string => overwrite(text, masks, () => '*')

/** As it is stored. Where it can, it spells the asterisks that its frames have in place of their secrets. */
export const withFills = (text: string, masks: readonly TextMask[]): string =>
  overwrite(
    withAsterisks(text, masks),
    masks.filter(({ fill }) => fill),
    ({ fill }) => fill!,
  )
