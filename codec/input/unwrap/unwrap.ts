/**
 * Removes what logs, terminals and chats put around a program's output. Every reader sees the result.
 *
 * Colours go first. Each further layer moves the start or end of lines inwards, so lines keep their numbers:
 *
 *     > app-1  | 2026-03-02T10:15:10Z     00000000: 0000 0036
 *     quote, known prefixes,          indentation
 *
 * Only what has a known shape is removed, because any other text at the start of a line may be a record's key. Nothing is
 * removed from a record's value. An entry of a structured log becomes its message (`log-entries.ts`), which is unwrapped again.
 */
import type { Range } from '../../bytes/range.ts'
import {
  applyTextChanges,
  type ChangedText,
  readChanged,
  type ReadResult,
  type TextChange,
} from '../model/changed-text.ts'
import { byStart, subtract } from '../model/claims.ts'
import { ZERO_BYTES } from '../proof/proof.ts'
import { CHARACTER_CELLS } from '../cleanup/quotation-marks.ts'
import { isSpace, type LineOrigin, skipSpace, SourceText, type Wrapping } from '../model/source-text.ts'
import { findSizedValues } from '../printed/java-record.ts'
import { KNOWN_PREFIXES, type KnownPrefix, nameContainer } from './known-prefixes.ts'
import { withoutEntries } from './log-entries.ts'

/** `areValues`: the user says that the text is the console consumer's, so a line that looks like a log's is a value. */
type Step = (source: SourceText, areValues: boolean) => ChangedText | undefined

/** Each works on the result of the one before. */
const STEPS: readonly Step[] = [withoutColours, withoutQuoteMarks, withoutLineWrapping]
/** A shipper's entry can hold Docker's, and that one the application's. */
const MAX_ENTRY_DEPTH = 3

/** The layers of a text from the outside in. Each is a change to the result of the one before. */
function peel(pasted: SourceText, areValues: boolean): ChangedText[] {
  const layers: ChangedText[] = []
  let source = pasted
  const apply = (layer: ChangedText | undefined): boolean => {
    if (layer) source = new SourceText(layers[layers.push(layer) - 1]!.text)
    return layer !== undefined
  }
  for (let depth = 0; ; depth++) {
    for (const step of STEPS) apply(step(source, areValues))
    if (areValues || depth === MAX_ENTRY_DEPTH || !apply(withoutStructure(source, layers.at(-1)?.wrapping)))
      return layers
  }
}

/** Reads a text without its wrapping. Positions in the result are those of `source`. */
export function readUnwrapped<T extends ReadResult | undefined>(
  source: SourceText,
  read: (source: SourceText) => T,
  areValues = false,
): T {
  const readInside = (text: SourceText, [layer, ...inner]: readonly ChangedText[]): T =>
    layer ? readChanged(text, layer, (changed) => readInside(changed, inner)) : read(text)
  return readInside(source, peel(source, areValues))
}

/** A text without its wrapping, for callers that are no `FormReader`. */
export function unwrapText(text: string): ChangedText {
  const layers = peel(new SourceText(text), false)
  const original = (offset: number): number => layers.reduceRight((at, layer) => layer.original(at), offset)
  return { text: layers.at(-1)?.text ?? text, original }
}

const MAY_HAVE_ENTRIES = /^[ \t,[]{0,40}\{\s{0,40}"|^[ \t]{0,40}[\w.@-]{1,80}=/m

/** Beside the console consumer's records or above its trailer, a JSON log entry is a value. */
function withoutStructure(source: SourceText, wrapping: Wrapping | undefined): ChangedText | undefined {
  const { text } = source
  if (!MAY_HAVE_ENTRIES.test(text)) return undefined
  const lines = linesOf(source)
  const isConsumed = wrapping?.terminalLines.some((line) => /Processed a total of [1-9]|console-consumer/.test(line))
  if (isConsumed || lines.some((line) => matchLength(RECORD_LABEL, text, line) > 0)) return undefined
  return withoutEntries(
    source,
    lines.map(({ start }) => start),
  )
}

const ESCAPE = '\u001b'
/** Codes with parameters such as colours, titles, and the single letters that choose characters. */
const TERMINAL_CODE = new RegExp(
  `${ESCAPE}(?:\\[[0-?]{0,99}[ -/]{0,9}[@-~]|\\][^\\u0007${ESCAPE}\\n]{0,999}\\u0007|[()][0-9A-Z])`,
  'g',
)

/** A labelled record of the console consumer. What `grep --color` adds has a code that erases the rest of the line. */
const COLOURED_RECORD = new RegExp(
  `^(?:CreateTime|LogAppendTime|Partition|Offset):-?\\d+\\t(?!.*${ESCAPE}\\[K).*`,
  'gm',
)

function withoutColours({ text }: SourceText): ChangedText | undefined {
  if (!text.includes(ESCAPE)) return undefined
  const toRange = ({ 0: all, index }: RegExpExecArray): Range => ({ start: index, end: index + all.length })
  const values = [...findSizedValues(text), ...Array.from(text.matchAll(COLOURED_RECORD), toRange)].sort(byStart)
  const codes = subtract(Array.from(text.matchAll(TERMINAL_CODE), toRange), values)
  return applyTextChanges(
    text,
    codes.map((code) => ({ ...code, by: '' })),
  )
}

/** A line that is not blank, and the part of it that is still content. */
interface Line {
  readonly lineStart: number
  readonly lineEnd: number
  start: number
  end: number
  /** What the part before `start` is reported as. Marks and white space are not reported. */
  why?: 'line-prefix' | 'prose'
  /** Output starts at a command or an opening fence, and ends at a trailer. */
  boundary?: 'start' | 'end'
  /** The prefixes that name its container. */
  container?: string
}

/** Prefixes nest, as in a logger's line in a container's log with timestamps. */
const MAX_PREFIX_DEPTH = 3

/** Without the lines that continue a value whose size is stated. */
function linesOf(source: SourceText): Line[] {
  const values = findSizedValues(source.text)
  const lines: Line[] = []
  for (let line = 0, next = 0; line < source.lineCount; line++) {
    const [start, end] = [source.lineStart(line), source.lineEnd(line)]
    while (next < values.length && values[next]!.end < start) next++
    const isInValue = (values[next]?.start ?? Infinity) < start
    if (!isInValue && skipSpace(source.text, start, end) < end)
      lines.push({ lineStart: start, lineEnd: end, start, end })
  }
  return lines
}

function withoutLineWrapping(source: SourceText, areValues: boolean): ChangedText | undefined {
  // A web page can turn any space into a no-break space.
  const text = source.text.replaceAll('\u00a0', ' ')
  const lines = linesOf(source)
  if (/```|~~~|\{(?:code|noformat)[:}]/.test(text)) removeFences(text, lines)
  if (isCommentedOut(text)) for (const line of lines) line.start += matchLength(COMMENT_MARK, text, line)
  for (let depth = 0, isWrapped = /[:|\]]|-\w{5} /.test(text); isWrapped && depth < MAX_PREFIX_DEPTH; depth++)
    isWrapped = KNOWN_PREFIXES.filter((prefix) => removePrefix(text, lines, prefix, areValues)).length > 0
  const terminalLines = removeTerminalLines(text, lines)
  removeIndentation(text, lines)
  const changes = lines.flatMap(changesOf)
  if (changes.length === 0 || !lines.some((line) => hasContent(text, line))) return undefined
  const changed = applyTextChanges(source.text, changes)
  const byStartOfLine = new Map(lines.map((line) => [line.lineStart, line]))
  const originAt = (offset: number): LineOrigin => {
    const lineStart = source.lineStart(source.lineAt(changed.original(offset)))
    const { start = lineStart, container } = byStartOfLine.get(lineStart) ?? {}
    return { stamp: text.slice(lineStart, start), container: container === undefined ? '' : nameContainer(container) }
  }
  const [first, last] = findOutputLines(source, lines)
  const isOutputAt = (offset: number): boolean => {
    const line = source.lineAt(changed.original(offset))
    return line >= first && line <= last
  }
  const wrapping = { terminalLines, isOutputAt, originAt }
  return { ...changed, wrapping, removed: changes.filter(({ why }) => why !== undefined) }
}

function findOutputLines(source: SourceText, lines: readonly Line[]): [first: number, last: number] {
  const trailers = lines.filter(({ boundary }) => boundary === 'end')
  const [firstEnd = 0, lastEnd = source.text.length] = [trailers[0]?.lineStart, trailers.at(-1)?.lineStart]
  const start = lines.findLast(({ boundary, lineStart }) => boundary === 'start' && lineStart < firstEnd)
  return [source.lineAt(start?.lineStart ?? 0), source.lineAt(lastEnd)]
}

function changesOf({ lineStart, lineEnd, start, end, why }: Line): TextChange[] {
  const changes: TextChange[] = []
  if (start > lineStart) changes.push({ start: lineStart, end: start, by: '', ...(why && { why }) })
  if (end < lineEnd) changes.push({ start: end, end: lineEnd, by: '' })
  return changes
}

/** How much a sticky pattern matches at the start of a line's content. */
function matchLength(pattern: RegExp, text: string, { start, end }: Range): number {
  pattern.lastIndex = start
  return start < end && pattern.test(text) ? Math.min(pattern.lastIndex, end) - start : 0
}

const hasContent = (text: string, { start, end }: Line): boolean => skipSpace(text, start, end) < end

/** The `>` of a quoted reply, perhaps after the author's initials or as an arrow. */
const REPLY_MARK = '(?:[A-Za-z]{1,9}|[-=]{1,2})?>[ \\u00a0]?'
const QUOTE_MARKS = new RegExp(`[ \\t]{0,9}(?:${REPLY_MARK})+`, 'y')
const UNQUOTED_LINE = new RegExp(`^[ \\t]*(?!${REPLY_MARK})\\S`, 'm')

/**
 * A quoted reply has `>` on some or all lines. If there is also `<`, the marks say who sent the bytes.
 */
const isQuoted = (text: string): boolean =>
  text.includes('>') && (!UNQUOTED_LINE.test(text) || (/^>(?: |.*\r?\n>)/m.test(text) && !/^[ \t]*</m.test(text)))

function withoutQuoteMarks(source: SourceText): ChangedText | undefined {
  const { text } = source
  if (!isQuoted(text)) return undefined
  const lines = linesOf(source)
  if (hasBareRecord(text, lines, QUOTE_MARKS)) return undefined
  for (const line of lines) line.start += matchLength(QUOTE_MARKS, text, line)
  const changes = lines.flatMap(changesOf)
  // The marks are alike, so one report is enough.
  const removed = changes.slice(0, 1).map((change): TextChange => ({ ...change, why: 'line-prefix' }))
  return { ...applyTextChanges(text, changes), removed }
}

const RECORD_LABEL = /(?:CreateTime|LogAppendTime|Partition|Offset):-?\d|NO_TIMESTAMP/y
/** A line of the console consumer: it has labels, or begins with a printed value or with a key before one. */
const RECORD_LINE = new RegExp(`${RECORD_LABEL.source}|(?:[^\\t\\n ]{0,200}\\t)?\\\\x[\\dA-F]{2}`, 'y')

/** Whether a record stands without this prefix. What looks like it on other lines is then part of a value, or a log entry. */
const hasBareRecord = (text: string, lines: readonly Line[], prefix: RegExp): boolean =>
  lines.some((line) => matchLength(RECORD_LINE, text, line) > 0 && matchLength(prefix, text, line) === 0)

/** Markdown's fence has a line of its own. Those of Slack and Jira can be directly before the first line and after the last. */
const OPENING_FENCE =
  /[ \t]{0,9}(?:(?:`{3,9}|~{3,9})[\w+-]{0,14}[ \t]{0,9}$|`{3,9}|\{(?:code|noformat)(?::[^{}\n]{0,200})?\})/my
const CLOSING_FENCE = /(?:`{3,9}|^[ \t]*~{3,9}| ?\{(?:code|noformat)\})[ \t]{0,9}$/
const MAX_FENCE_LENGTH = 30

function removeFences(text: string, lines: readonly Line[]): void {
  let isOpen = false
  for (const line of lines) {
    if (!isOpen) {
      const length = matchLength(OPENING_FENCE, text, line)
      // After a record outside any fence, backticks are part of values.
      if (length === 0 && matchLength(RECORD_LINE, text, line) > 0) return
      line.start += length
      isOpen = length > 0
      if (isOpen) line.boundary = 'start'
    }
    const closing =
      isOpen && CLOSING_FENCE.exec(text.slice(Math.max(line.start, line.end - MAX_FENCE_LENGTH), line.end))
    if (!closing) continue
    line.end -= closing[0].length
    isOpen = false
  }
}

const COMMENT_MARK = /[ \t]{0,9}(?:#|\/\/) ?/y
const isCommentedOut = (text: string): boolean => /^\s*(?:#|\/\/)/.test(text) && !/^[ \t]*(?!#|\/\/)\S/m.test(text)

/** Returns whether any line had the prefix. */
function removePrefix(text: string, lines: readonly Line[], prefix: KnownPrefix, areValues: boolean): boolean {
  const { pattern, mustRepeat, isNumbered, isSyslog, of } = prefix
  const prefixed = lines.filter((line) => matchLength(pattern, text, line) > 0)
  if (prefixed.length === 0 || hasBareRecord(text, lines, pattern)) return false
  const isBeforeOutput = (line: Line): boolean => precedesOutput(text, line, pattern)
  const mayBeValues =
    (of === 'logger' || isNumbered || isSyslog) && (areValues || prefixed.length <= findBareTotal(text, lines))
  if (mayBeValues && !prefixed.some(isBeforeOutput)) return false
  if (isNumbered && !hasLineNumbers(text, lines, pattern)) return false
  if (mustRepeat) {
    const names = prefixed.map((line) =>
      text
        .slice(line.start, line.start + matchLength(pattern, text, line))
        .trim()
        .replace(/-$/, ':'),
    )
    if (new Set(names).size * 2 > names.length && !prefixed.every(isBeforeOutput)) return false
  }
  for (const line of prefixed) {
    const end = line.start + matchLength(pattern, text, line)
    if (of === 'container') line.container = (line.container ?? '') + text.slice(line.start, end)
    line.start = end
    line.why = 'line-prefix'
  }
  return true
}

/** A log's prefix or entry, a record that has its own key, the first row of a dump, or a frame's size. */
const AFTER_LINE_NUMBER = [
  ...KNOWN_PREFIXES.flatMap(({ pattern, of }) => (of ? pattern : [])),
  RECORD_LABEL,
  /.{0,80}?(?:\blevel(?:=|": ?")|erRecord\(|"partition":|"log":)|(?:\s{0,9}0x|\|)?(?:0000(?::| {2})|0{6,8}[:|\s])/y,
  /0000[\da-fA-F]{12}|00 00 |AAA[A-P][\w+/]{7}/y,
]
/** Lines are numbered from 1. */
const ADDRESS_ZERO = /[ \t]{0,16}0+[:-]/y

/**
 * Line numbers rise within each file, until another search begins. So can keys and addresses: without a file's name, what
 * follows them decides.
 */
function hasLineNumbers(text: string, lines: readonly Line[], prefix: RegExp): boolean {
  const lastNumbers = new Map<string, number>()
  let isCertain = false
  let [rises, restarts] = [0, 0]
  for (const line of lines) {
    const start = line.start + matchLength(prefix, text, line)
    const [, file, number] = /^\s*(.*?)[:-]?(\d+).$/.exec(text.slice(line.start, start)) ?? []
    if (file === undefined) {
      if (matchLength(ADDRESS_ZERO, text, line) > 0) return false
      continue
    }
    if (Number(number) <= (lastNumbers.get(file) ?? 0)) restarts++
    else if (lastNumbers.has(file)) rises++
    lastNumbers.set(file, Number(number))
    isCertain ||= file !== '' || AFTER_LINE_NUMBER.some((one) => matchLength(one, text, { ...line, start }) > 0)
  }
  return isCertain && rises >= 2 * restarts
}

/** The number of records that the console consumer reports in a line without a prefix; 0 if there is none. */
function findBareTotal(text: string, lines: readonly Line[]): number {
  const trailer = text.includes('Processed a total') && lines.findLast((line) => matchLength(TRAILER, text, line) > 0)
  return trailer ? Number(/total of (\d+)/.exec(text.slice(trailer.start, trailer.end))?.[1] ?? 0) : 0
}

/** What no value begins with: labels of the console consumer, a line of kafka-topics.sh, the first row of a dump. */
const START_OF_OUTPUT = /(?:CreateTime|LogAppendTime|Partition|Offset):\d|Topic: |0{4,8}:? |[^\t\n]{1,200}\t\\x/y

const precedesOutput = (text: string, line: Line, prefix: RegExp): boolean =>
  matchLength(START_OF_OUTPUT, text, { ...line, start: line.start + matchLength(prefix, text, line) }) > 0

/** The prompts of sh, zsh, PowerShell and cmd. */
const PROMPT =
  /(?:[ \t]{1,9}(?=\S+ [A-Za-z.]{2}))?(?:\([\w.-]{1,40}\) )?(?:(?:\[?[\w.-]{1,40}@[\w.-]{1,64}(?:[: ][^\s$#%]{0,120})?\]? ?|(?:ba|z)?sh-[\d.]{1,5})[$#%](?: |$)|(?:[~/]\S{0,120} ?)?[$❯➜](?: (?= ?[A-Za-z./])|$)|(?:PS )?[A-Z]:\\[^>\n]{0,200}> ?)/my
/** What the console consumer and kcat print when they stop, and the echo of Ctrl+C. */
const TRAILER =
  /[ \t]{0,9}(?:(?:\^C)?(?:Processed a total of \d+ messages?|% Reached end of topic .{1,400})|\^C)[ \t]*$/my

/** Removes commands and trailers, and returns them. A command such as `echo ... | nc` can hold a frame, and then stays. */
function removeTerminalLines(text: string, lines: readonly Line[]): string[] {
  const removed: string[] = []
  let isContinued = false
  let isInValue = false
  for (const line of lines) {
    // Until the consumer stops, a line after a labelled record belongs to its value.
    const mayBeCommand: boolean = !isInValue || line === lines.at(-1)
    const isCommand: boolean = isContinued || (mayBeCommand && matchLength(PROMPT, text, line) > 0)
    const isTerminalLine: boolean = isCommand || matchLength(TRAILER, text, line) > 0
    isInValue = !isTerminalLine && (isInValue || matchLength(RECORD_LABEL, text, line) > 0)
    if (!isTerminalLine) continue
    const content = text.slice(line.start, line.end)
    const isRemoved: boolean = !(isCommand && ZERO_BYTES.test(content))
    isContinued = isRemoved && isCommand && / \\\s*$/.test(content)
    if (!isRemoved) continue
    removed.push(content.trim())
    line.start = line.end
    line.why = 'prose'
    if (isCommand) line.boundary = 'start'
    // kcat goes on after the end of a partition.
    else if (!content.includes('% Reached end')) line.boundary = 'end'
  }
  return removed
}

const INDENTATION = /[ \t]+/y
/** Words, as in the text above and below an indented block. */
const SENTENCE = /(?:\p{L}[\p{L}'’]*[,.!?]? \p{L}{1,30}[,.:!?]?(?: [^\s\\{}]+)*|\p{Lu}\p{Ll}+[,.:!?]?) *$/muy

const INDENTED_RECORD = new RegExp(`[ \\t]+(?:${RECORD_LINE.source})`, 'y')

/** Removes the indentation that all lines have in common, apart from the words around them. */
function removeIndentation(text: string, lines: readonly Line[]): void {
  const indented = lines.filter((line) => matchLength(INDENTATION, text, line) > 0 && hasContent(text, line))
  if (indented.length === 0) return
  const isOutput = (line: Line): boolean =>
    matchLength(INDENTATION, text, line) === 0 && hasContent(text, line) && matchLength(SENTENCE, text, line) === 0
  const hasRecords = indented.some((line) => matchLength(INDENTED_RECORD, text, line) > 0)
  // In the rows of `od -c`, spaces are bytes.
  if ((hasRecords ? hasBareRecord(text, lines, INDENTATION) : lines.some(isOutput)) || CHARACTER_CELLS.test(text))
    return
  const width = indented.reduce((least, line) => Math.min(least, matchLength(INDENTATION, text, line)), Infinity)
  for (const line of indented) line.start += width
}

const MARK = new RegExp(`${TERMINAL_CODE.source}|(?:${REPLY_MARK})|${OPENING_FENCE.source}`, 'my')

/** The first offset from `at` on that is no white space, colour, quotation or fence. Those are not listed as skipped. */
export function skipMarks(text: string, at: number, end: number): number {
  for (let start = at; ;) {
    const length = matchLength(MARK, text, { start, end }) || Number(start < end && isSpace(text.charCodeAt(start)))
    if (length === 0) return start
    start += length
  }
}

/** Whether a line that stands among a program's output is a log entry or a sentence. */
export function isAside(text: string): boolean {
  const line = { start: 0, end: text.length }
  return [SENTENCE, ...KNOWN_PREFIXES.flatMap(({ pattern, isNumbered }) => (isNumbered ? [] : pattern))].some(
    (one) => matchLength(one, text, line) > 0,
  )
}
