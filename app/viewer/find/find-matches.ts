/** The matches of a query in one layout: in its bytes, and in what the tree shows of them. */
import {
  type ByteMatch,
  DASHED_UUID,
  findBytes,
  type Layout,
  MAX_BYTE_MATCHES,
  overlaps,
  type Range,
  type SearchForm,
  utf8Encode,
} from '../../../codec/index.ts'
import { leafAt } from '../grid/leaves.ts'
import { findRows, findRowWithValue, matchRow, type RowQuery } from './find-rows.ts'

export interface FrameQuery extends RowQuery {
  readonly form: SearchForm
}

export interface Match extends ByteMatch {
  /** Set if the match is a row's name or value, and not in its bytes. */
  readonly row?: number
}

type Accepts = (match: ByteMatch) => boolean

/** Each match once, in no order. None is in the `masked` bytes. */
export function findMatches(layout: Layout, query: FrameQuery, masked: readonly Range[] = []): Match[] {
  const matches = findShown(layout, query, masked)
  if (!query.isListed) return matches
  // Bytes of a key that is not listed lead to the element which it names.
  const moved = matches.map((match) => {
    const own = match.row ?? leafAt(layout, match.start)
    const row = findRowWithValue(layout, own, query)!
    return row === own ? match : matchRow(layout, row, 'name')
  })
  return [...new Map(moved.map((match) => [match.row ?? match, match])).values()]
}

function findShown(layout: Layout, query: FrameQuery, masked: readonly Range[]): Match[] {
  const { text, form } = query
  const { bytes } = layout
  const isListed = (start: number): boolean =>
    !query.isListed || findRowWithValue(layout, leafAt(layout, start), query) !== undefined
  const isVisible: Accepts = ({ start, end }) => !overlaps(masked, start, end) && isListed(start)
  const exact = findBytes(bytes, text, form, (match) => isVisible(match) && !isNumberByChance(layout, match))
  if (form === 'hex' || form === 'number' || text.trim() === '') return exact

  const uuids = DASHED_UUID.test(text.trim()) ? findBytes(bytes, text.replaceAll('-', ''), 'hex', isVisible) : []
  const all = [...findInAnyCase(bytes, text, isVisible), ...uuids.map((one) => ({ ...one, as: 'uuid' })), ...exact]
  const inBytes = [...new Map(all.map((match) => [`${match.start} ${match.end}`, match])).values()]
  const matchedRows = new Set(inBytes.map(({ start }) => leafAt(layout, start)))
  return [...inBytes, ...findRows(layout, query).filter(({ row }) => !matchedRows.has(row))]
}

/** The bytes of an int32 also match an int16, and with leading zeros an int64; so in a numeric field, only the whole field counts. */
const isNumberByChance = (layout: Layout, match: ByteMatch): boolean =>
  match.as.split(' or ').every((as) => as.includes('int')) && !isWholeField(layout, match)

function isWholeField(layout: Layout, { start, end }: ByteMatch): boolean {
  const row = leafAt(layout, start)
  if (row < 0) return true
  if (end > layout.end(row)) return false
  // Test for bytes and strings first: `value` would copy them for each match.
  if (layout.content(row) !== undefined) return true
  const isNumber = ['number', 'bigint'].includes(typeof layout.value(row))
  return !isNumber || (start === layout.start(row) && end === layout.end(row))
}

function findInAnyCase(bytes: Uint8Array, text: string, accepts: Accepts): ByteMatch[] {
  const letters = Array.from(text, (letter) =>
    Array.from(new Set([letter, letter.toLowerCase(), letter.toUpperCase()]), (one) => utf8Encode(one)),
  )
  const canStart = new Uint8Array(256)
  for (const [first] of letters[0]!) canStart[first!] = 1
  const found: ByteMatch[] = []
  for (let start = 0; start < bytes.length && found.length < MAX_BYTE_MATCHES; start++) {
    const end = canStart[bytes[start]!] ? matchLetters(bytes, start, letters) : -1
    if (end >= 0 && accepts({ start, end, as: 'text' })) found.push({ start, end, as: 'text' })
  }
  return found
}

/** The end of the match, or -1. Each letter has its spellings in UTF-8, which can differ in length. */
function matchLetters(bytes: Uint8Array, start: number, letters: readonly (readonly Uint8Array[])[]): number {
  let at = start
  const isNext = (spelling: Uint8Array): boolean => spelling.every((byte, i) => bytes[at + i] === byte)
  for (const spellings of letters) {
    const spelling = spellings.find(isNext)
    if (!spelling) return -1
    at += spelling.length
  }
  return at
}
