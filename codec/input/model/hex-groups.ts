/** Divides a line of nothing but hex into its groups of digits. */
import type { Range } from '../../bytes/range.ts'
import { endOfHex, isSpace, skipSpace, type SourceText, trimEnd } from './source-text.ts'

const MARKS = '\t:-,'
/** Marks divide bytes or words. Beside a longer group, a mark sets off a column or a label. */
const MAX_MARKED_DIGITS = 16

export const widthOf = ({ start, end }: Range): number => end - start

/** Whether all groups are as wide as the first, except for a shorter last one. */
export const areUniform = (groups: readonly Range[]): boolean =>
  groups.every((group, i) => {
    const excess = widthOf(group) - widthOf(groups[0]!)
    return i === groups.length - 1 ? excess <= 0 : excess === 0
  })

/**
 * The groups of a line; none for a blank one. Undefined unless spaces divide them, or one mark divides groups of one width:
 * in `10:15:10 00 00` and `12\t0000001c`, the marks show a time and a column.
 */
export function findHexGroups(source: SourceText, line: number, start = source.lineStart(line)): Range[] | undefined {
  const { text } = source
  const end = trimEnd(text, start, source.lineEnd(line))
  const groups: Range[] = []
  const separators = new Set<string>()
  for (let at = skipSpace(text, start, end); at < end;) {
    const group = { start: at, end: endOfHex(text, at, end) }
    if (group.end === at) return undefined
    groups.push(group)
    if (group.end === end) break
    const isMarked = MARKS.includes(text[group.end]!)
    if (!isMarked && !isSpace(text.charCodeAt(group.end))) return undefined
    separators.add(isMarked ? text[group.end]! : ' ')
    at = skipSpace(text, group.end + 1, end)
  }
  if (separators.size === 0 || (separators.size === 1 && separators.has(' '))) return groups
  return separators.size === 1 && widthOf(groups[0]!) <= MAX_MARKED_DIGITS && areUniform(groups) ? groups : undefined
}
