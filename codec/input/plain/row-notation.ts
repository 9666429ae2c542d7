/** Whether the lines of plain hex are written alike. A line that is not can be a time or a word that only looks like bytes. */
import type { Range } from '../../bytes/range.ts'
import type { SourceText } from '../model/source-text.ts'
import { scanHex } from './scan-hex.ts'

interface Row {
  readonly line: number
  readonly firstGroup: string
  /** Between its first two groups, without white space. */
  separator?: string
  groups: number
  minWidth: number
  maxWidth: number
  /** The widest group after the first. */
  maxLaterWidth: number
}

/** Fewer groups can have one width by chance. */
const MIN_EVEN_GROUPS = 4

const hasEvenGroups = ({ groups, minWidth, maxWidth }: Row): boolean =>
  groups >= MIN_EVEN_GROUPS && minWidth === maxWidth

/** Those of an int64. */
const MAX_FIELD_DIGITS = 16

/** A short last row can be a single group, or a part of one. */
function areAlike(above: Row, row: Row): boolean {
  if (above.groups > 1 && row.groups > 1 && above.separator !== row.separator) return false
  if (above.groups === 1 && above.maxWidth > MAX_FIELD_DIGITS && row.groups > 1) return false
  if (hasEvenGroups(above)) return row.maxWidth <= above.maxWidth
  if (hasEvenGroups(row)) return above.maxWidth <= row.maxWidth
  return (above.separator ?? '') === (row.separator ?? '') || row.maxWidth === above.maxWidth
}

/** A word such as `cafe` or `decade`. Two bytes of a last row spell one in fewer than 2 of 100 frames. */
const WORD = /^(?=.*[ae])(?=.*[bcdf])[a-f]{4,8}$/i
/** A row with so many groups is not one field. */
const MIN_FULL_ROW_GROUPS = 8

const isWord = ({ groups, firstGroup }: Row): boolean => groups === 1 && WORD.test(firstGroup)

/** A wide group before single bytes can be their size, but also an address or a word. */
const startsApart = ({ groups, firstGroup, maxLaterWidth }: Row): boolean =>
  groups > MIN_FULL_ROW_GROUPS && maxLaterWidth === 2 && firstGroup.length > 2

/** Whether a part of the hex is written unlike the rest. */
export function hasMixedRows(source: SourceText, range: Range): boolean {
  const rows = listRows(source, range)
  const [first, last] = [rows[0]!, rows.at(-1)!]
  if (rows.length === 1) return startsApart(first)
  if (isWord(first) || isWord(last)) return true
  return rows.some((row, i) => i > 0 && !areAlike(rows[i - 1]!, row))
}

function listRows(source: SourceText, { start, end }: Range): Row[] {
  const { text } = source
  const rows: Row[] = []
  let lastEnd = start
  scanHex(text, start, end, {
    digits(from, to) {
      const [line, width, row] = [source.lineAt(from), to - from, rows.at(-1)]
      if (row?.line !== line) {
        const widths = { minWidth: width, maxWidth: width, maxLaterWidth: 0 }
        rows.push({ line, firstGroup: text.slice(from, to), groups: 1, ...widths })
      } else {
        row.separator ??= text.slice(lastEnd, from).trim()
        row.groups++
        row.minWidth = Math.min(row.minWidth, width)
        row.maxWidth = Math.max(row.maxWidth, width)
        row.maxLaterWidth = Math.max(row.maxLaterWidth, width)
      }
      lastEnd = to
    },
  })
  return rows
}
