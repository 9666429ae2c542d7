/**
 * Detects rows of `od -a` and `od -f`. The bytes cannot be recovered from them, so they are excluded from the search.
 */
import type { Range } from '../../bytes/range.ts'
import { problemAt } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import type { Unread } from '../model/changed-text.ts'

interface Format {
  readonly command: string
  /** A pattern that only this format's rows match. */
  readonly signature: RegExp
  readonly cell: string
}

const FORMATS: readonly Format[] = [
  {
    // Names of seven bits: 80 is "nul" like 00.
    command: 'od -a',
    signature: / nul nul(?!\w)/,
    cell: '(?: (?:nul|soh|stx|etx|eot|enq|ack|bel|dle|dc[1-4]|nak|syn|etb|can|sub|esc|del)| {2}(?:bs|ht|nl|vt|ff|cr|so|si|em|fs|gs|rs|us|sp)| {3}[!-~])',
  },
  {
    command: 'od -f',
    signature: /(?:^|[\da-f]{6}) {2,}-?\d(?:\.\d+)?e[-+]\d+(?![\w.])/m,
    cell: '(?: +-?\\d(?:\\.\\d+)?e[-+]\\d+| {3,}-?(?:\\d+(?:\\.\\d+)?|inf|nan))(?![\\w.])',
  },
]
const MAX_LINE_LENGTH = 2000

/** Finds the rows of `od -a` or `od -f`, with the error to report for them; undefined if there are none. */
export function findInexactRows(source: SourceText): Unread | undefined {
  const format = FORMATS.find(({ signature }) => signature.test(source.text))
  if (!format) return undefined
  const { command, cell } = format
  const firstRow = new RegExp(`(?:\\b[\\da-f]{6,16})?${cell}{2,}`)
  // The last one is only an address. Behind an address there can also be the same bytes in another format.
  const nextRow = new RegExp(`^(?:[\\da-f]{6,16}(?!\\w)${cell}*|${cell}+)(?! +[\\da-f]{2}\\b)`)
  const parts: Range[] = []
  let row = firstRow
  for (let line = 0; line < source.lineCount; line++) {
    const start = source.lineStart(line)
    const found = row.exec(source.text.slice(start, Math.min(source.lineEnd(line), start + MAX_LINE_LENGTH)))
    if (found) parts.push({ start: start + found.index, end: start + found.index + found[0].length })
    row = found ? nextRow : firstRow
  }
  const [first] = parts
  return (
    first && { parts, problem: problemAt(source, 'inexact-dump', first, { expected: 'od -t x1', actual: command }) }
  )
}
