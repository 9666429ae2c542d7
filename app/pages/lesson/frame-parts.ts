/** A frame as the passages of a text, and each passage as its fields. */
import { frameParts, plural, type FramePart, type Layout } from '../../../codec/index.ts'
import type { Passage } from './story.ts'

/** The parts of each passage: from its first field up to that of the next one. */
export function partsOf(layout: Layout, passages: readonly Passage[]): FramePart[][] {
  const starts = passages.map(({ from }) => {
    const row = layout.row(from)
    // An edit can remove the field, as compression does with records.
    return row < 0 ? Infinity : layout.start(row)
  })
  const groups: FramePart[][] = passages.map(() => [])
  for (const part of frameParts(layout)) groups[starts.findLastIndex((start) => start <= part.start)]?.push(part)
  return groups.map((parts, i) =>
    passages[i]!.isKnown === true && parts.length > 0 ? [restOf(parts[0]!, parts.at(-1)!.end)] : parts,
  )
}

/** All bytes from a part on, as one. */
const restOf = (first: FramePart, end: number): FramePart => ({
  ...first,
  name: 'as before',
  content: first.start,
  end,
  value: plural(end - first.start, 'byte'),
})
