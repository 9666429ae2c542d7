/**
 * Unwraps the entries of structured logs, in JSON or logfmt. An entry becomes its message without escapes, and its time
 * and container are kept as those of a prefix are:
 *
 *     {"log":"00000000  00 00 00 f6\n","stream":"stdout","time":"2026-03-02T10:15:10.100Z"}
 *     time=2026-03-02T10:15:10.100Z level=DEBUG msg="ConsumerRecord(topic = orders, ...)"
 */
import type { Range } from '../../bytes/range.ts'
import { applyTextChanges, type ChangedText, type TextChange } from '../model/changed-text.ts'
import { ZERO_BYTES } from '../proof/proof.ts'
import { isLabelledAsId } from '../proof/not-bytes.ts'
import { lastNotAfter, type LineOrigin, type SourceText } from '../model/source-text.ts'
import { createLeaf, type Literal, type LiteralMember, matchAt, parseLiteral } from '../strings/literal.ts'
import { matchShapes, MAY_HAVE_OBJECTS, SHAPES } from '../printed/shapes.ts'

const MESSAGE_NAMES = '@?(?:formatted|rendered|short_?)?message|msg|@m|log|line|text(?:Payload)?|body|event|_raw'
const MESSAGE_NAME = new RegExp(`^(?:${MESSAGE_NAMES})$`, 'i')
const MESSAGE_MEMBER = new RegExp(`(?:${MESSAGE_NAMES})["']?\\s*[:=]`, 'i')
const TIME_NAME = /^(?:[@_]*(?:realtime_)?time(?:_?stamp)?(?:Millis|UnixNano)?|@?ts?|date(?:time)?|asctime)$/i
const CONTAINER_NAME = /^_?(?:container(?:[._]?(?:name|id))?|docker_id|pod(?:_?name)?|host(?:_?name)?)$/i
/** Besides a time, these tell an entry from a record's value that has a message. */
const ENTRY_NAME = /^(?:(?:log\.|@)?l(?:evel(?:name)?|vl)?|severity\w*|stream|logger\w*)$/i
const DATA_NAME = /(?<![a-z])(?:bytes|hex|data|payload|value|frame|buf|buffer|packet|raw|request|response|record)$/i

/** Records and logged messages, which their readers find only without the escapes of a string. */
const ESCAPED_ENTRY =
  /(?:Consumer|Producer)Record\(topic|deserialize data \[\[|(?:Request|Response)(?:Data|_v\d+|Header)\(|\\"(?:offset|requestHeader|apiKey)\\":/
/** Without any of these, the messages of a log are only sentences. */
const WORTH_UNWRAPPING = new RegExp(
  `${ESCAPED_ENTRY.source}|${ZERO_BYTES.source}|\\S\\\\t\\S|\\\\"| payload: |\\\\\\\\x`,
)
/** The string itself is a literal of bytes. */
const BYTE_ESCAPE = /(?<!\\)(?:\\\\)*\\(?:x0|u000[0-8]|0)/

/** A member, with the start of its name. */
interface Field extends LiteralMember {
  readonly start: number
}

interface Entry extends Range {
  /** The members that hold no others, at any depth. */
  readonly fields: readonly Field[]
  readonly object?: Literal
}

/** `starts` are those of the lines that may be entries. Undefined if there is nothing to unwrap. */
export function withoutEntries({ text }: SourceText, starts: readonly number[]): ChangedText | undefined {
  // Spares other JSON Lines, such as printed records, from being parsed twice.
  const mayHaveContent = starts.length > 0 && (MESSAGE_MEMBER.test(text) || ESCAPED_ENTRY.test(text))
  if (!mayHaveContent) return undefined
  const entries: Entry[] = []
  for (const start of starts)
    for (let at = start, entry; at >= (entries.at(-1)?.end ?? 0) && (entry = parseEntry(text, at)); at = entry.end)
      entries.push(entry)
  const contents = entries.map((entry) => chooseContent(text, entry))
  if (!contents.some((fields) => fields.some(({ value }) => WORTH_UNWRAPPING.test(textOf(text, value)))))
    return undefined
  const changes = entries.flatMap((entry, i) => keepContent(text, entry, contents[i]!))
  const changed = applyTextChanges(text, changes)
  const entryStarts = entries.map(({ start }) => start)
  const originAt = (offset: number): LineOrigin => {
    const at = changed.original(offset)
    const { start, end, fields } = entries[lastNotAfter(entryStarts, at)]!
    return originOf(text, start <= at && at <= end ? fields : [])
  }
  const removed = changes.filter(({ why }) => why !== undefined)
  return { ...changed, removed, wrapping: { terminalLines: [], isOutputAt: () => true, originAt } }
}

const textOf = (text: string, { kind, start, end, isBroken }: Literal): string =>
  kind === 'string' ? text.slice(start + 1, isBroken ? end : end - 1) : text.slice(start, end)

/** An export can be an array of entries. */
const BEFORE_OBJECT = /[ \t,[]{0,40}(?=\{\s{0,40}")/y
const LOGFMT_NAME = /[ \t]{0,40}([\w.@-]{1,80})=/y
const LOGFMT_WORD = /\S*/y

function parseEntry(text: string, start: number): Entry | undefined {
  const before = matchAt(BEFORE_OBJECT, text, start)?.[0]
  if (before !== undefined) {
    const object = parseLiteral(text, start + before.length)
    return { start, end: object.end, fields: listFields(text, object), object }
  }
  const fields: Field[] = []
  let end = start
  for (let name; (name = matchAt(LOGFMT_NAME, text, end));) {
    const at = end + name[0].length
    const word = (): Literal => createLeaf('word', at, at + matchAt(LOGFMT_WORD, text, at)![0].length)
    const value = text[at] === '"' ? parseLiteral(text, at) : word()
    fields.push({ name: name[1]!, value, start: at - name[1]!.length - 1 })
    ;({ end } = value)
  }
  return fields.length > 1 && matchAt(/[ \t]*$/my, text, end) ? { start, end, fields } : undefined
}

const listFields = (text: string, { members }: Literal): Field[] =>
  members.flatMap(({ name, value }) =>
    value.kind === 'object' && !DATA_NAME.test(name)
      ? listFields(text, value)
      : { name, value, start: text.lastIndexOf(name, value.start - name.length) - 1 },
  )

const lengthOf = ({ value }: Field): number => value.end - value.start

const hasEscapedEntry = (text: string, { value }: Field): boolean =>
  value.kind === 'string' && ESCAPED_ENTRY.test(textOf(text, value))

const isMessage = ({ name, value }: Field): boolean => MESSAGE_NAME.test(name) && value.members.length === 0

function mayHoldBytes(text: string, { name, value }: Field): boolean {
  if (DATA_NAME.test(name)) return true
  if (/^[\d.]*$|^.{0,30}\d:\d\d:\d\d.{0,20}$/.test(textOf(text, value)) || CONTAINER_NAME.test(name)) return false
  return ZERO_BYTES.test(textOf(text, value)) && !isLabelledAsId(text, value.start)
}

/** The fields to keep: the message, and others that can hold something. None if the entry is to stay as it is. */
function chooseContent(text: string, { fields, object, start, end }: Entry): Field[] {
  const [message] = fields.filter(isMessage).sort((a, b) => lengthOf(b) - lengthOf(a))
  const escaped = fields.filter((field) => hasEscapedEntry(text, field))
  const isLogged = message && fields.some(({ name }) => TIME_NAME.test(name) || ENTRY_NAME.test(name))
  if (escaped.length === 0 && (!isLogged || BYTE_ESCAPE.test(textOf(text, message.value)))) return []
  const others = fields.filter((field) => field !== message && !escaped.includes(field) && mayHoldBytes(text, field))
  // The other members of such an entry can say what its bytes are.
  if (escaped.length === 0 && others.length > 0) return []
  const mayHaveRecord = object && MAY_HAVE_OBJECTS.test(text.slice(start, end))
  if (mayHaveRecord && matchShapes(text, object, object, SHAPES).length > 0) return []
  return fields.filter((field) => field === message || escaped.includes(field) || others.includes(field))
}

const ESCAPE = /\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g

/** The changes that leave each field on a line of its own. */
function keepContent(text: string, entry: Entry, content: readonly Field[]): TextChange[] {
  const changes: TextChange[] = []
  let from = entry.start
  for (const field of content) {
    const { value } = field
    const isText = isMessage(field) || hasEscapedEntry(text, field)
    const inner = textOf(text, value)
    const start = isText ? value.start + Number(value.kind === 'string') : Math.max(from, field.start)
    changes.push({ start: from, end: start, by: field === content[0] ? '' : '\n', why: 'line-prefix' })
    // Docker keeps the line's own line break.
    const kept = inner.replace(/(?<!\\)((?:\\\\)*)(?:\\r)?\\n$/, '$1')
    for (const { 0: escape, index } of isText && value.kind === 'string' ? kept.matchAll(ESCAPE) : []) {
      const at = start + index
      const by = JSON.parse(`"${escape}"`) as string
      changes.push(by === escape[1] ? { start: at, end: at + 1, by: '' } : { start: at, end: at + escape.length, by })
    }
    from = isText ? start + kept.length : value.end
  }
  if (content.length > 0) changes.push({ start: from, end: entry.end, by: '', why: 'line-prefix' })
  return changes
}

function originOf(text: string, fields: readonly Field[]): LineOrigin {
  const valuesOf = (name: RegExp): string[] =>
    fields.flatMap((field) => (name.test(field.name) ? textOf(text, field.value) : []))
  // Log4j 2 writes an Instant.
  const [[seconds], [nanos = '0']] = [valuesOf(/^epochSecond$/), valuesOf(/^nanoOfSecond$/)]
  const times = seconds === undefined ? valuesOf(TIME_NAME) : [`${seconds}.${nanos.padStart(9, '0')}`]
  return { stamp: times.map(toStamp).join(' '), container: valuesOf(CONTAINER_NAME).join() }
}

/** Seconds since 1970 have ten digits. Further digits are their fraction, with or without a point. */
function toStamp(time: string): string {
  const [, seconds, fraction = ''] = /^(\d{10})\.?(\d*)$/.exec(time.replace(/^(\d)\.(\d+)e\+?0?9$/i, expand)) ?? []
  if (seconds === undefined) return time
  return new Date(Number(seconds) * 1000).toISOString().replace('.000', fraction && `.${fraction.slice(0, 9)}`)
}

const expand = (_: string, first: string, digits: string): string => first + digits.padEnd(9, '0')
