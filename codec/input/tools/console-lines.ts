/**
 * Finds the records in the output of kafka-console-consumer: labels such as `Offset:4`, then headers, key and value, each if its
 * `print.` property is set. Nothing is quoted, so without labels only the look of the lines shows that they are records.
 */
import { hasDumpShape } from '../dumps/dump-shape.ts'
import { readHexDump } from '../dumps/hex-dump.ts'
import { CLAIMED, extentOf, overlap } from '../model/claims.ts'
import { LOGGED_PROBLEM } from '../prose/no-bytes.ts'
import { type SourceText, trimEnd } from '../model/source-text.ts'
import { parsePrefixTime } from '../unwrap/known-prefixes.ts'
import { isAside } from '../unwrap/unwrap.ts'
import { areFrames } from '../proof/whole-frames.ts'
import { type ConsoleRecord, splitRecord, toConsoleLiterals } from './console-columns.ts'
import { HEADERS_START, KNOWN_HEADER, LABEL, NO_HEADERS, OTHER_LINE } from './console-syntax.ts'
import { type Literal, matchAt, parseLiteral } from '../strings/literal.ts'
import { isEscapedBytes } from '../strings/escapes.ts'

const MAY_HAVE_RECORDS = /\t|^(?:CreateTime|LogAppendTime|Partition|Offset|Delivery|Epoch):|^NO_TIMESTAMP|^\\x/m
const ESCAPE = /\\x[\dA-F]{2}/
const REGISTRY_PREFIX = /^\\x00\\x00\\x0[01]/
/** What other readers look for: a frame or a registry prefix in hex, base64, numbers or escapes. */
const ENCODED_BYTES = /\b0000[\da-f]{12}|\b00 00 |\bAAAA|\[0, ?0,|\\u0000|\\000\\000|"Buffer"/i

type Finder = (source: SourceText, isForced: boolean) => readonly ConsoleRecord[]

/** The layouts of lines, the most distinct first. */
const FINDERS: readonly Finder[] = [findLabelled, findWithHeaders, findEscapedKeys, findEscapedValues, findText]

export function parseConsoleLines(source: SourceText, isForced: boolean): Literal[] {
  if (!isForced && !MAY_HAVE_RECORDS.test(source.text) && !isFromConsumer(source)) return []
  for (const find of FINDERS) {
    const records = find(source, isForced)
    if (records.length > 0) return toConsoleLiterals(source.text, records)
  }
  return []
}

/** The count in the consumer's last line; NaN without that. */
const findTotal = ({ wrapping }: SourceText): number =>
  Number(/Processed a total of (\d+)/.exec(wrapping?.terminalLines.join('\n') ?? '')?.[1] ?? NaN)

const isFromConsumer = ({ wrapping }: SourceText): boolean =>
  wrapping?.terminalLines.some((line) => /Processed a total of |console-consumer/.test(line)) === true

function filterLines(source: SourceText, test: (start: number, line: number) => unknown): number[] {
  const lines: number[] = []
  for (let line = 0; line < source.lineCount; line++) if (test(source.lineStart(line), line)) lines.push(line)
  return lines
}

const isOtherLine = (source: SourceText, line: number): boolean =>
  source.line(line).includes(CLAIMED) ||
  (matchAt(OTHER_LINE, source.text, source.lineStart(line)) !== null && !source.line(line).includes('\t'))

const listContent = (source: SourceText): number[] =>
  filterLines(source, (start, line) => source.lineEnd(line) > start && !isOtherLine(source, line))

const lastField = (text: string, { fields, end }: ConsoleRecord): string => text.slice(fields.at(-1)?.start ?? end, end)

function findLabelled(source: SourceText, isForced: boolean): ConsoleRecord[] {
  const { text } = source
  const starts = filterLines(source, (start) => matchAt(LABEL, text, start))
  const records = readRecords(source, starts).filter(({ labels }) => labels.length > 0)
  const isDistinct = (record: ConsoleRecord): boolean =>
    record.labels.length > 1 ||
    (record.fields.length > 0 && (/[\t|]/.test(record.separator) || record.labels[0]!.name === 'timestamp')) ||
    /^\{|\\x[\dA-F]{2}/.test(lastField(text, record))
  const isWholeText = records.length > 1 && records.length === listContent(source).length
  return isForced || isWholeText || records.some(isDistinct) || isFromConsumer(source) ? records : []
}

function findWithHeaders(source: SourceText): ConsoleRecord[] {
  const { text } = source
  const starts = filterLines(source, (start) => matchAt(HEADERS_START, text, start))
  const isKnown = (line: number): boolean =>
    text.startsWith(NO_HEADERS, source.lineStart(line)) || matchAt(KNOWN_HEADER, text, source.lineStart(line)) !== null
  const records = starts.some(isKnown) ? readRecords(source, starts) : []
  return records.some(({ fields }) => fields.length > 1) ? records : []
}

/** Key and value as BytesDeserializer prints them, which is on one line. */
function findEscapedKeys(source: SourceText, isForced: boolean): ConsoleRecord[] {
  const { text } = source
  if (!ESCAPE.test(text)) return []
  const records = filterLines(source, (_, line) => source.line(line).includes('\t'))
    .map((line) => splitRecord(text, source.lineStart(line), source.lineEnd(line)))
    .filter(
      ({ fields }) =>
        isForced || (fields.length <= 3 && fields.every(({ start, end }) => isEscapedBytes(text.slice(start, end)))),
    )
  const isLikely =
    records.some(({ start, end }) => hasBareEscape(text.slice(start, end))) &&
    (isForced || !records.every((record) => isFrame(lastField(text, record))))
  return isLikely ? records : []
}

/** Values without labels or keys. They start alike, or the consumer's last line says that each line is one. */
function findEscapedValues(source: SourceText): ConsoleRecord[] {
  const { text } = source
  if (!ESCAPE.test(text)) return []
  const isBinary = /^\\x/m.test(text)
  const content = listContent(source)
  const output = new Set(keepOutput(source, content))
  const isTextValue = (line: number): boolean => output.has(line) && !(isBinary && isAside(source.line(line)))
  const lines = content.filter((line) => ESCAPE.test(source.line(line)) || isTextValue(line))
  const printed = lines.map((line) => source.line(line))
  if (lines.length < 2 || printed.some((value) => !isEscapedBytes(value) || isFrame(value))) return []
  const values = printed.filter((value) => value !== 'null')
  const first = values[0]?.slice(0, 4) ?? ''
  const startAlike = values.every((value) =>
    first === '\\x00' ? REGISTRY_PREFIX.test(value) : value.startsWith(first),
  )
  const areLiteralsInLog = lines.length > findTotal(source) && !printed.some(hasBareEscape)
  const areValues = (isFromConsumer(source) && !areLiteralsInLog) || (ESCAPE.test(first) && startAlike)
  return areValues && !isFrame(values.join('')) ? lines.map((line) => toValueRecord(source, line)) : []
}

function toValueRecord(source: SourceText, line: number, end = source.lineEnd(line)): ConsoleRecord {
  const range = { start: source.lineStart(line), end }
  return { ...range, labels: [], separator: '\t', fields: [range] }
}

/** A `key.separator` in front of JSON. */
const BEFORE_JSON = /^[^\s{][^{]*?( ?(?:[-=]>|[|:#~]{1,3}|[,;=-]) ?| )\{"/

/** Keys and values that are text. The trailer proves them by their number; otherwise most lines must be a key, a tab and JSON. */
function findText(source: SourceText, isForced: boolean): ConsoleRecord[] {
  const { text } = source
  if (!isForced && (ENCODED_BYTES.test(text) || ESCAPE.test(text))) return []
  const total = findTotal(source)
  const lines = listContent(source)
  const keyed = lines.filter((line) => source.line(line).includes('\t'))
  const isKeyed = keyed.some((line) => /^\S/.test(source.line(line)))
  const mayBeValues = isForced ? lines.length > 1 || /[{\\]/.test(text) : total > 0
  if (!isKeyed && !mayBeValues) return []
  const records = isKeyed
    ? readRecords(source, keyed, true)
    : readUnkeyed(source, isForced ? lines : keepOutput(source, lines))
  if (isForced) return records
  if (records.length === total) return areDumpRows(source, records) ? [] : records
  const isKeyAndJson = (record: ConsoleRecord): boolean =>
    record.fields.length > 1 &&
    /^(?:\{\s*"[^]*\}|null)(?:\t\d+)?$/.test(text.slice(record.fields[1]!.start, record.end))
  const isJson =
    2 * records.filter(isKeyAndJson).length > records.length &&
    records.some((record) => lastField(text, record) !== 'null')
  if (isKeyed && isFromConsumer(source)) return records
  return isJson && !records.some((record) => isLogLine(source, record)) ? records : []
}

/** The first row of a dump: the address 0, and some bytes. */
const DUMP_START = /\s*(?:0x)?0{4,}:?\s+(?:[\da-f]{2} ?){4}/iy

/** Whether the consumer's output was piped into a dump that happens to have as many rows as there were records. */
function areDumpRows(source: SourceText, records: readonly ConsoleRecord[]): boolean {
  if (!records[0] || !matchAt(DUMP_START, source.text, records[0].start)) return false
  const dump = readHexDump(source)
  const chunk = dump && 'chunks' in dump ? dump.chunks[0] : undefined
  if (!chunk || chunk.holes.length > 0) return false
  const extent = extentOf(chunk)
  return hasDumpShape(source, extent) && records.every((record) => overlap(record, extent))
}

/** A line number or a time, as `cat -n` and the exports of log services put before a tab. */
const NUMBER_OR_TIME = /^ *\d[\d:.,TZ+ /-]{0,40}\t/

const LOGGED_FRAME = /"(?:apiKey|requestApiKey)"\s?:|RequestHeader\(/

/** Whether a line is of a log: JSON behind a number or a time, or the fields that zap prints behind its message. */
function isLogLine({ text, wrapping }: SourceText, { start, end }: ConsoleRecord): boolean {
  const line = text.slice(start, end)
  if (NUMBER_OR_TIME.test(line) && (LOGGED_PROBLEM.test(line) || LOGGED_FRAME.test(line))) return true
  return /"err(?:or)?": "/.test(line) && parsePrefixTime(wrapping?.originAt(start).stamp ?? '') !== undefined
}

/** Sentences above the command and below the trailer are no values. The trailer is on standard error, so it can also come first. */
function keepOutput(source: SourceText, lines: readonly number[]): readonly number[] {
  const output = lines.filter((line) => source.wrapping?.isOutputAt(source.lineStart(line)) ?? true)
  return output.length > 0 ? output : lines
}

function readUnkeyed(source: SourceText, lines: readonly number[]): ConsoleRecord[] {
  const separators = new Set(lines.map((line) => BEFORE_JSON.exec(source.line(line))?.[1]))
  const [separator] = separators
  if (separators.size === 1 && separator !== undefined)
    return lines.map((line) => splitRecord(source.text, source.lineStart(line), source.lineEnd(line), separator))
  const records: ConsoleRecord[] = []
  for (const line of lines) {
    const start = source.lineStart(line)
    if (start >= (records.at(-1)?.end ?? 0)) records.push(toValueRecord(source, line, findDocumentEnd(source, start)))
  }
  return records
}

/** The records that start at these lines. With `mayNest`, such a line can also be an indented line of a document. */
function readRecords(source: SourceText, starts: readonly number[], mayNest = false): ConsoleRecord[] {
  const records: ConsoleRecord[] = []
  for (const [i, line] of starts.entries()) {
    const start = source.lineStart(line)
    if (start < (records.at(-1)?.end ?? 0)) continue
    const nested = mayNest ? findDocumentEnd(source, source.text.indexOf('\t', start) + 1) : undefined
    const record = splitRecord(source.text, start, nested ?? findRecordEnd(source, line, starts[i + 1]))
    const value = record.fields.at(-1)?.start ?? record.end
    const isJoined = record.end > source.lineEnd(source.lineAt(value)) && findDocumentEnd(source, value) !== record.end
    records.push(isJoined ? { ...record, isJoined } : record)
  }
  return records
}

/** A record lasts to the next one, unless its value is evidently complete before. Text around the output can follow the last. */
function findRecordEnd(source: SourceText, first: number, next: number | undefined): number {
  let last = first
  while (last + 1 < (next ?? source.lineCount) && !isOtherLine(source, last + 1)) last++
  if (last === first) return source.lineEnd(first)
  for (let line = first; line <= last; line++) {
    const printed = source.line(line)
    const tab = printed.lastIndexOf('\t')
    if (line > first && printed.slice(0, tab + 1).trim() === '') continue
    const start = tab < 0 ? Math.max(0, printed.search(/[{[<]/)) : tab + 1
    const value = printed.slice(start)
    if (value === 'null' || (ESCAPE.test(value) && isEscapedBytes(value))) return source.lineEnd(line)
    const end = findDocumentEnd(source, source.lineStart(line) + start)
    if (end !== undefined && end <= source.lineEnd(last)) return end
  }
  // The trailer has left an empty line. Without it, an empty line is where other text begins.
  const isOpenEnded =
    last + 1 === source.lineCount && !(findTotal(source) > 0 && /\n\r?\n$/.test(source.text.slice(-3)))
  const printed = source.text.slice(source.lineStart(first), source.lineEnd(last))
  const blank = printed.search(isOpenEnded ? /\r?\n[ \r]*(?:\n|$)/ : /(?:\r?\n){1,9}$/)
  return source.lineStart(first) + (blank < 0 ? printed.length : blank)
}

const XML_ROOT = /(?:<\?[^>]{0,200}>\s*)?<([\w:.-]{1,200})/y
const MAX_XML_LENGTH = 1 << 13

/** The end of the JSON or XML that starts here, if a line ends there too. */
function findDocumentEnd(source: SourceText, start: number): number | undefined {
  const { text } = source
  const root = matchAt(XML_ROOT, text, start)?.[1]
  let end: number
  if (root !== undefined) {
    const ahead = text.slice(start, start + MAX_XML_LENGTH)
    const close = new RegExp(`</${root}>(?=\\s*$)|\\n[^\\s<][^\\n]*\\t`, 'm').exec(ahead)
    if (!close?.[0].startsWith('<')) return undefined
    end = start + close.index + close[0].length
  } else {
    const json = text[start] === '{' || text[start] === '[' ? parseLiteral(text, start) : undefined
    if (!json || json.isBroken === true) return undefined
    ;({ end } = json)
  }
  const lineEnd = source.lineEnd(source.lineAt(end))
  return trimEnd(text, end, lineEnd) === end ? lineEnd : undefined
}

/** As the last field, with no escape before it. Its first byte can be a printable one. */
const PYTHON_BYTES = /^[^\\]*\tb(['"]).*\1$/

/** Not in an indented line, a comment or a string literal. */
const hasBareEscape = (line: string): boolean =>
  ESCAPE.test(line) &&
  !PYTHON_BYTES.test(line) &&
  !/^\s|\t(?:#|\/[/*]|--|;|%)|["'`]$/.test(line.slice(0, line.indexOf('\\')))

/** A labelled frame is left to the readers of frames. */
const isFrame = (value: string): boolean =>
  value.startsWith('\\x00') &&
  areFrames(
    Uint8Array.from(value.match(/\\x..|./g)!, (one) =>
      one.length > 1 ? parseInt(one.slice(2), 16) : one.charCodeAt(0),
    ),
  )
