/** Lines in a dump that replace rows: a star for repeated rows, dots or words for rows that were removed. */
import { isSpace, type SourceText } from '../model/source-text.ts'
import { isGap, skipGap } from './row.ts'

/** A line with only a star, also after the words that are before the address of each row. */
export function endsWithStar(source: SourceText, line: number, words: number): boolean {
  const start = source.lineStart(line)
  let end = source.lineEnd(line)
  while (end > start && isGap(source.text.charCodeAt(end - 1))) end--
  if (source.text[end - 1] !== '*') return false
  // `od -c` prints a star that is a byte at the end of a line of characters.
  return skipGap(source.text, start, end) === end - 1 || (words > 0 && isSpace(source.text.charCodeAt(end - 2)))
}

/** A line that says that rows were left out. */
export const isOmissionLine = (line: string): boolean =>
  line.length <= 300 && /^\W*(?:\.{2,}|…|<?snip|<?cut)\W*(?:\(?\d+ (?:more )?bytes.*)?$/i.test(line)

/** How many bytes such a line says that it replaces. */
export function omittedLength(words: string): { length?: number } {
  const count = /(\d{1,15}) (?:more )?bytes/.exec(words)?.[1]
  return count === undefined ? {} : { length: Number(count) }
}
