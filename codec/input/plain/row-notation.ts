/** Whether the lines of plain hex are written alike. A line that is not can be a time or a word that only looks like bytes. */
import type { Range } from '../../bytes/range.ts'
import type { SourceText } from '../model/source-text.ts'
import { scanHex } from './scan-hex.ts'

interface Row {
  readonly line: number
  /** Between its first two groups, without white space. */
  separator?: string
  groups: number
  minWidth: number
  maxWidth: number
}

/** Fewer groups can have one width by chance. */
const MIN_EVEN_GROUPS = 4

const hasEvenGroups = ({ groups, minWidth, maxWidth }: Row): boolean =>
  groups >= MIN_EVEN_GROUPS && minWidth === maxWidth

/** A short last row can be a single group, or a part of one. */
function areAlike(above: Row, row: Row): boolean {
  if (above.groups > 1 && row.groups > 1 && above.separator !== row.separator) return false
  if (hasEvenGroups(above)) return row.maxWidth <= above.maxWidth
  if (hasEvenGroups(row)) return above.maxWidth <= row.maxWidth
  return (above.separator ?? '') === (row.separator ?? '') || row.maxWidth === above.maxWidth
}

export function hasMixedRows(source: SourceText, { start, end }: Range): boolean {
  const rows: Row[] = []
  let lastEnd = start
  scanHex(source.text, start, end, {
    digits(from, to) {
      const [line, width, row] = [source.lineAt(from), to - from, rows.at(-1)]
      if (row?.line === line) {
        row.separator ??= source.text.slice(lastEnd, from).trim()
        row.groups++
        row.minWidth = Math.min(row.minWidth, width)
        row.maxWidth = Math.max(row.maxWidth, width)
      } else rows.push({ line, groups: 1, minWidth: width, maxWidth: width })
      lastEnd = to
    },
  })
  return rows.some((row, i) => i > 0 && !areAlike(rows[i - 1]!, row))
}
