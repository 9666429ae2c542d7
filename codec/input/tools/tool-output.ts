/** Reads the records that kcat, the REST proxy, AWS Lambda, Python, Java and the console consumer print, by their structure. */
import { applyTextChanges, type ChangedText, readChanged, type TextChange } from '../changed-text.ts'
import type { InputChunk, InputForm } from '../parsed-input.ts'
import { type FormReader, Skips } from '../form-reader.ts'
import { SourceText } from '../source-text.ts'
import { REPLACEMENT_IN_TEXT } from '../strings/escapes.ts'
import { parseConsoleLines } from './console-lines.ts'
import { JAVA_START, parseJavaRecord } from './java-record.ts'
import { findMember, isNullLiteral, type Literal, parseLiteral } from './literal.ts'
import { isBase64, toWindows1252 } from './printed-bytes.ts'
import { type RecordShape, SHAPES } from './shapes.ts'
import { toRecordChunks } from './to-record.ts'

const MAY_HAVE_OBJECTS = /\b(?:value|payload|timestampType|data)["']?\s?[:=]|ConsumerRecord\(/
const MAY_HAVE_LINES = /\t|^(?:CreateTime|LogAppendTime|Partition|Offset):|^NO_TIMESTAMP|^Processed a total|^\\x/m
/** What is left of a record that cannot be parsed. */
const RECORD_START = /^(?:ConsumerRecord\(topic|\{\s*["'](?:topic|key|value)["']\s*:)/

interface Found {
  readonly literal: Literal
  /** Undefined for a truncated or malformed record. */
  readonly shape: RecordShape | undefined
  /** The outermost object around it. */
  readonly outer: Literal
}

export const readToolOutput: FormReader = (source, forced) => {
  // A web page can turn all spaces into no-break spaces.
  const isFromWeb = source.text.includes('ConsumerRecord(topic\xa0=')
  const found = readRecords(
    isFromWeb ? new SourceText(source.text.replaceAll('\xa0', ' '), source.tracksSpans) : source,
    forced,
  )
  const nested = found ? undefined : unquoteRecords(source.text)
  return nested ? readChanged(source, nested, (inner) => readRecords(inner, forced)) : found
}

const QUOTED_RECORD = /ConsumerRecord\(topic|\\"offset\\":/

/** Only the JSON strings that hold records, without their escapes: a structured log has them in its message. */
function unquoteRecords(text: string): ChangedText | undefined {
  if (!QUOTED_RECORD.test(text)) return undefined
  const changes: TextChange[] = []
  let from = 0
  const visit = ({ kind, start, end, members, isBroken }: Literal): void => {
    for (const { value } of members) visit(value)
    const content = kind === 'string' && isBroken !== true ? text.slice(start + 1, end - 1) : ''
    if (!QUOTED_RECORD.test(content)) return
    changes.push({ start: from, end: start + 1, by: '\n' })
    for (const { 0: escape, index } of content.matchAll(/\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g)) {
      const at = start + 1 + index
      changes.push({ start: at, end: at + escape.length, by: JSON.parse(`"${escape}"`) as string })
    }
    from = end - 1
  }
  for (const literal of parseObjects(text)) visit(literal)
  return changes.length > 0
    ? applyTextChanges(text, [...changes, { start: from, end: text.length, by: '' }])
    : undefined
}

const readRecords: FormReader = (source, forced) => {
  const found = findRecords(source, forced)
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  let form: InputForm | undefined
  let end = 0
  const skipTo = (start: number): void => {
    if (/[\p{L}\p{N}]/u.test(source.text.slice(end, start))) skips.addTrimmed(end, start, 'prose')
  }
  for (const { literal, shape, outer } of found) {
    skipTo(outer.start)
    end = outer.end
    const parts = shape && toRecordChunks(source, literal, shape)
    if (parts) {
      form ??= shape.form
      chunks.push(...parts)
    } else skips.addTrimmed(literal.start, literal.end, 'damaged-record')
  }
  skipTo(source.text.length)
  // Damaged records alone are no proof: any truncated JSON can look like one.
  if (found.length > 0) form ??= forced
  return form && { form, chunks, skipped: skips.list() }
}

function findRecords(source: SourceText, forced: InputForm | undefined): Found[] {
  const { text } = source
  const allowed = SHAPES.filter(({ form }) => forced === undefined || form === forced)
  const consoleShape = allowed.find(({ name }) => name === 'console')
  // A value on such a line can itself look like a record.
  const lines =
    consoleShape && (forced ?? MAY_HAVE_LINES.test(text)) ? parseConsoleLines(source, forced !== undefined) : []
  if (lines.length > 0)
    return lines.map((literal) => ({
      literal,
      shape: literal.isBroken === true ? undefined : consoleShape,
      outer: literal,
    }))
  if (!MAY_HAVE_OBJECTS.test(text)) return []
  const outers = parseObjects(text)
  const match = (shapes: readonly RecordShape[]): Found[] =>
    outers.flatMap((outer) => matchShapes(text, outer, outer, shapes))
  const found = match(allowed)
  if (forced !== undefined) return found
  if (found.some(({ shape }) => shape?.form === 'kcat-json') && isLatin1(text))
    return match(allowed.filter(({ form }) => form !== 'kcat-json'))
  const ambiguous = found.filter(({ shape }) => shape?.form === 'rest-proxy' && shape.encoding === 'base64')
  const encoded = ambiguous.filter(({ literal }) => hasBase64Parts(text, literal))
  return encoded.length * 2 > ambiguous.length || ambiguous.length === 0
    ? found
    : match(allowed.filter(({ form, encoding }) => form !== 'rest-proxy' || encoding !== 'base64'))
}

/** The outermost objects, wherever they are in the text. */
function parseObjects(text: string): Literal[] {
  const literals: Literal[] = []
  const starts = /\{|ConsumerRecord\(/g
  for (let start; (start = starts.exec(text));) {
    const literal = (text.startsWith(JAVA_START, start.index) ? parseJavaRecord : parseLiteral)(text, start.index)
    literals.push(literal)
    starts.lastIndex = Math.max(literal.end, starts.lastIndex)
  }
  return literals
}

function matchShapes(
  text: string,
  literal: Literal,
  outer: Literal,
  shapes: readonly RecordShape[],
  parent = '',
): Found[] {
  const { kind, members, isBroken, start } = literal
  const shape = kind === 'object' ? shapes.find((one) => hasShape(text, literal, one, parent)) : undefined
  if (shape && isBroken !== true) return [{ literal, shape, outer }]
  if (shape || (isBroken === true && RECORD_START.test(text.slice(start, start + 100))))
    return [{ literal, shape: undefined, outer }]
  const inside = members.flatMap(({ name, value }) =>
    value.members.length > 0 ? matchShapes(text, value, outer, shapes, kind === 'array' ? parent : name) : [],
  )
  // A document that ends between two records.
  const isTruncated = isBroken === true && literal === outer && inside.length > 0 && inside.at(-1)!.shape !== undefined
  return isTruncated
    ? [...inside, { literal: { ...literal, start: inside.at(-1)!.literal.end - 1 }, shape, outer }]
    : inside
}

function hasShape(
  text: string,
  literal: Literal,
  { name = '', needs, parent, encoding }: RecordShape,
  within: string,
): boolean {
  const find = (path: string): Literal | undefined => path.split('.').reduce<Literal | undefined>(findMember, literal)
  if (literal.name !== name || (parent ?? within) !== within || !needs.every(find)) return false
  const type = encoding === 'typed' ? find(needs[0]!) : undefined
  return !type || /^.(?:BINARY|STRING|JSON|AVRO|PROTOBUF|JSONSCHEMA).$/.test(text.slice(type.start, type.end))
}

/** Other tools print the same members with text in them, and a timestamp, which the REST proxy does not. */
function hasBase64Parts(text: string, record: Literal): boolean {
  const parts = ['key', 'value']
    .flatMap((name) => findMember(record, name) ?? [])
    .filter((part) => !isNullLiteral(text, part))
  const isUnlikeText = ({ start, end }: Literal): boolean =>
    /=.$|^.AAAA|^(?=.*[G-Z])(?=.*[g-z])(?=.*[\d+/]).{18}/.test(text.slice(start, end))
  return (
    parts.every((part) => isBase64(text, part)) &&
    (!findMember(record, 'timestamp') || parts.length === 0 || parts.some(isUnlikeText))
  )
}

/** In binary data: C1 controls, escaped bytes, and runs of signs and letters that no language has. */
const LATIN1_SIGNS =
  /[\x80-\x9f]|\\u00[89a-f][\da-f]|[^\0-\x7f]{4}|[\xa0\xa4\xa6\xa8\xac\xad\xaf\xb4\xb6\xb8\u02c6\u02dc]\\u000/i

/** Whether kcat's bytes were turned into characters, as by an editor that opened the output as Latin-1 or Windows-1252. */
function isLatin1(text: string): boolean {
  const lines = text.split('\n').filter((line) => line.includes('"payload"'))
  return (
    !lines.some((line) => REPLACEMENT_IN_TEXT.test(line)) &&
    lines.some((line) => /\\u00[01]/.test(line) && LATIN1_SIGNS.test(line)) &&
    lines.every((line) => (line.match(/[^\0-\xff]/g) ?? []).every((char) => toWindows1252(char.charCodeAt(0)) >= 0))
  )
}
