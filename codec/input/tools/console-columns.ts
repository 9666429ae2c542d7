/** Splits the console consumer's records into labels, headers, key and value. Which of them are printed is inferred from all records. */
import type { Range } from '../../bytes/range.ts'
import type { PrintedNote } from '../model/printed-record.ts'
import { findHeadersEnd, HEADERS_START, KNOWN_HEADER, LABEL, NO_HEADERS } from './console-syntax.ts'
import { createLeaf, type Literal, type LiteralMember, matchAt, toPrintedPart } from '../strings/literal.ts'

const NAMES: Readonly<Record<string, string>> = {
  CreateTime: 'timestamp',
  LogAppendTime: 'timestamp',
  Partition: 'partition',
  Offset: 'offset',
}
/** A tab, the spaces that a terminal made of it, or a usual `key.separator`. */
const SEPARATOR = /\t| ?[|,;:#=>~-]{1,3} ?(?=[A-Z\\])| {1,8}(?=[A-Z][a-z]+:)| ?(?:[-=]>|[|:#~]{1,3}|[,;=-]) ?| {1,8}/y
const EXPANDED_TAB = / {2,8}|(?<=NO_HEADERS) | (?=\\x00)/g
/** Headers, and key and value with a schema id after each. */
const MAX_COLUMNS = 5

export interface ConsoleRecord extends Range {
  /** Whether its value has several lines, and no closed document shows that they belong together. */
  readonly isJoined?: boolean
  readonly labels: readonly LiteralMember[]
  readonly separator: string
  /** What follows the labels. None with `print.value=false`. */
  readonly fields: readonly Range[]
}

/** `usual` separates the fields if no label shows the separator. */
export function splitRecord(text: string, start: number, end: number, usual = '\t'): ConsoleRecord {
  const printed = text.slice(start, end)
  const labels: LiteralMember[] = []
  let at = 0
  let separator: string | undefined
  for (let label; (label = matchAt(LABEL, printed, at));) {
    const labelEnd = at + label[0].length
    const value = createLeaf('word', start + labelEnd - (label[2]?.length ?? 0), start + labelEnd)
    const member = { name: NAMES[label[1] ?? ''] ?? '', value }
    if (labelEnd === printed.length) return { start, end, labels: [...labels, member], separator: usual, fields: [] }
    const after = separator?.trim() ? separator : matchAt(SEPARATOR, printed, labelEnd)?.[0]
    if (after === undefined || !printed.startsWith(after, labelEnd)) break
    labels.push(member)
    separator = after
    at = labelEnd + after.length
  }
  separator ??= usual
  const fields: Range[] = []
  for (const found of separator === '\t' ? findTabs(printed, at) : findSeparators(printed, at, separator)) {
    fields.push({ start: start + at, end: start + found.start })
    at = found.end
  }
  fields.push({ start: start + at, end })
  return { start, end, labels, separator, fields }
}

/** Only headers and the value can have line breaks, so a tab on a later line is in the value. */
function findTabs(printed: string, from: number): Range[] {
  const headersEnd = matchAt(HEADERS_START, printed, from)?.[0].endsWith(':')
    ? findHeadersEnd(printed, from, printed.length)
    : -1
  const lineEnd = printed.indexOf('\n', Math.max(from, headersEnd))
  const tabs: Range[] = []
  let at = headersEnd < 0 ? printed.indexOf('\t', from) : headersEnd
  for (; at >= 0 && (lineEnd < 0 || at < lineEnd) && tabs.length < MAX_COLUMNS - 1; at = printed.indexOf('\t', at + 1))
    tabs.push({ start: at, end: at + 1 })
  return tabs
}

/** At most two. Any separator but a tab can also be data, so it counts only in front of the first escape or bracket. */
function findSeparators(printed: string, from: number, separator: string): Range[] {
  const found: Range[] = []
  const firstData = printed.slice(from).search(/\\x|[{[\n]/)
  const head = firstData < 0 ? printed : printed.slice(0, from + firstData + 4)
  for (let at = from; found.length < 2;) {
    const match = separator.trim() === '' ? matchAt(EXPANDED_TAB, head, at) : undefined
    const start = match === undefined ? head.indexOf(separator, at) : (match?.index ?? -1)
    if (start < 0 || (firstData >= 0 && start >= from + firstData)) break
    at = start + (match?.[0] ?? separator).length
    found.push({ start, end: at })
  }
  return found
}

interface Columns {
  /** Empty for a schema id. */
  readonly names: readonly string[]
  readonly note?: PrintedNote | undefined
}

/** All records have the same columns, so further separators are part of a value, and a record with fewer is truncated. */
export function toConsoleLiterals(text: string, records: readonly ConsoleRecord[]): Literal[] {
  const counts = records.map(({ fields }) => fields.length).sort((a, b) => a - b)
  const count = counts[(counts.length - 1) >> 1] ?? 0
  const whole = records.filter(({ fields }) => fields.length >= count)
  const columns = nameColumns(count, (i) => whole.map(({ fields }) => text.slice(fields[i]!.start, fields[i]!.end)))
  return records.map((record) => toLiteral(text, record, columns))
}

function nameColumns(count: number, column: (index: number) => string[]): Columns {
  if (count <= 1) return { names: count === 0 ? [] : ['value'] }
  const firsts = column(0)
  const mayBeHeaders = firsts.every((first) => first === NO_HEADERS || first.includes(':'))
  const areHeaders = mayBeHeaders && firsts.some(isSurelyHeaders)
  const isIdColumn = (index: number): boolean => areSchemaIds(column(index), column(index - 1))
  if (count - Number(areHeaders) > 1 && isIdColumn(count - 1)) {
    const before = count > 3 && isIdColumn(count - 3) ? ['headers', 'key', ''] : ['headers', 'key']
    const names = count === 3 && areHeaders ? ['headers'] : before.slice(Math.max(0, before.length - count + 2))
    return { names: [...names, 'value', ''], note: 'schema-ids' }
  }
  const mayBeJson = firsts.some((first) => /^["[{]/.test(first))
  if (count >= 3 && mayBeHeaders && !mayBeJson) return { names: ['headers', 'key', 'value'] }
  if (areHeaders) return { names: ['headers', 'value'] }
  return { names: ['key', 'value'], note: mayBeHeaders && !mayBeJson ? 'key-or-headers' : undefined }
}

const isSurelyHeaders = (first: string): boolean =>
  first === NO_HEADERS || matchAt(KNOWN_HEADER, first, 0) !== null || /^[\w.-]+:(?:\\x0|\0|[^]*,[\w.-]+:)/.test(first)

/** Confluent's formatters print them after the JSON with `print.schema.ids`. Unlike counts, they repeat. */
const areSchemaIds = (ids: readonly string[], values: readonly string[]): boolean =>
  ids.every((id) => /^(?:[1-9]\d{0,8}|null)$/.test(id)) &&
  ids.some((id) => id !== 'null') &&
  values.every((value) => /^(?:["{]|null$)/.test(value)) &&
  2 * new Set(ids.filter((id) => id !== 'null')).size <= Math.max(2, ids.length)

function toLiteral(
  text: string,
  { start, end, labels, fields, isJoined }: ConsoleRecord,
  { names, note }: Columns,
): Literal {
  if (fields.length < names.length) return createLeaf('object', start, end, true)
  const members = names.map((name, i): LiteralMember => {
    const field = i === names.length - 1 ? { start: fields[i]!.start, end } : fields[i]!
    return { name, value: name === 'headers' ? parseHeaders(text, field) : toPrintedPart(text, field.start, field.end) }
  })
  const hasSeveralHeaders = members.some(({ name, value }) => name === 'headers' && value.members.length > 1)
  const guess = note ?? (isJoined ? 'joined-lines' : undefined)
  return {
    kind: 'object',
    name: 'console',
    start,
    end,
    members: [...labels, ...members],
    note: guess ?? (hasSeveralHeaders ? 'split-headers' : undefined),
  }
}

/** `name:value,name:value`. Neither is quoted, so a comma separates only in front of a plausible name. */
function parseHeaders(text: string, { start, end }: Range): Literal {
  const names = [...text.slice(start, end).matchAll(/^([^:]*):|,([\w.-]{1,200}):/g)]
  const members = names.map((match, i) => ({
    name: match[1] ?? match[2]!,
    value: toPrintedPart(text, start + match.index + match[0].length, start + (names[i + 1]?.index ?? end - start)),
  }))
  return { kind: 'object', start, end, members }
}
