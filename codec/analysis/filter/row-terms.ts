/** The terms that a record's row prints: `key=`, `value=`, `offset=` and `partition=`. They compare the whole value. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { hexDecode } from '../../bytes/hex.ts'
import { createByteSearch } from '../../bytes/search-bytes.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { RecordPart } from '../../nested/values/types.ts'
import type { DecodedPart, ListedRecord } from '../records/listed-record.ts'
import { partToCell, partToText } from '../records/shown-part.ts'
import { compare, type Operator } from './filter-fields.ts'
import type { FilterTerm } from './filter-terms.ts'
import { batchTerm, recordsTerm } from './record-terms.ts'
import { unquote } from './shown-value.ts'

/** In lower case. With a capital, each is a protocol field. */
export const ROW_NAMES: readonly string[] = ['key', 'value', 'offset', 'partition']

/** `shown` is the value as it was typed. Returns an error message for an invalid one. */
export function rowTerm(name: string, operator: Operator, shown: string): FilterTerm | string {
  if (name === 'key' || name === 'value') return partTerm(name, operator, shown)
  const text = unquote(shown) ?? shown
  if (!/^(?:-?\d+|0x[\da-f]+)$/i.test(text))
    return `${name}${operator} needs a whole number. For a range or a list, write ${name}:10..20 or ${name}:0,2.`
  const wanted = BigInt(text)
  return name === 'offset'
    ? recordsTerm(({ offset }) => offset !== null && compare(offset, operator, wanted))
    : batchTerm(({ partition }) => partition !== null && compare(partition, operator, wanted))
}

/** A secret, and a part that a tool did not print, are neither equal to anything nor different from it. */
function partTerm(part: RecordPart, operator: Operator, shown: string): FilterTerm {
  if (operator !== '=' && operator !== '!=') return { needs: 'list', matches: () => false }
  const wantsEqual = operator === '='
  const hex = /^0x((?:[\da-fA-F]{2})*)$/.exec(shown)?.[1]
  const binary = hex === undefined ? undefined : (hexDecode(hex) ?? undefined)
  const showsValue = createComparison(shown)
  const text = unquote(shown) ?? shown
  // Escapes in JSON or in a word, and the end of a truncated cell, are not in the bytes.
  const hasUnreadEscapes = text === shown && shown.includes('\\')
  const isInBytes = shown !== 'null' && !shown.endsWith('…') && !hasUnreadEscapes
  const needle = isInBytes ? (binary ?? utf8Encode(text)) : undefined
  const mayBeEqual = needle?.length ? createByteSearch(needle) : undefined
  const test = (record: ListedRecord): boolean => {
    const bytes = record.raw[part]
    if (!bytes) return !record.isUnknown(part) && (shown === 'null') === wantsEqual
    if (mayBeEqual && record.isLiteral(part) && !mayBeEqual(bytes)) return !wantsEqual
    const decoded = record[part]!
    if (decoded.hasSecrets === true) return false
    return (binary ? sameBytes(bytes, binary) : showsValue(decoded)) === wantsEqual
  }
  return recordsTerm(Object.assign(test, { mayMatch: wantsEqual ? mayBeEqual : undefined }), true)
}

function createComparison(shown: string): (part: DecodedPart) => boolean {
  const quoted = unquote(shown)
  const isTruncatedCell = shown.endsWith('…')
  return (part) => {
    const { format, text } = part
    if (isTruncatedCell && partToCell(part) === shown) return true
    if (quoted !== undefined) return (format === 'text' ? text : unquote(text)) === quoted
    if (format === 'text') return shown !== 'null' && (text === shown || visibleText(text) === shown)
    if (format === 'kafka' && partToCell(part).replace(/ \w+$/, '') === shown) return true
    return visibleText(partToText(part)) === shown
  }
}
