/** Reads the records that tools and clients print, by their structure. `shapes.ts` lists them. */
import type { InputChunk, InputForm } from '../model/parsed-input.ts'
import type { PrintedNote } from '../model/printed-record.ts'
import { type FormReader, type ReaderResult, Skips } from '../model/form-reader.ts'
import { SourceText } from '../model/source-text.ts'
import { judgeStrings } from './base64-parts.ts'
import { detectCodePage } from '../printed/code-pages.ts'
import { parseConsoleLines } from './console-lines.ts'
import { parseDumpLog } from './dump-log.ts'
import {
  JAVA_START,
  parseJavaRecord,
  parseProducerRecord,
  parseSpringError,
  PRODUCER_START,
  SPRING_START,
} from '../printed/java-record.ts'
import { type Literal, parseLiteral } from '../strings/literal.ts'
import { type Found, matchShapes, MAY_HAVE_OBJECTS, type RecordShape, SHAPES } from '../printed/shapes.ts'
import { toRecordChunks } from './to-record.ts'

/** The records, and what was guessed for all of them. */
type RecordFinder = (source: SourceText, forced?: InputForm) => { found: Found[]; note?: PrintedNote | undefined }

/** For the tools that print lines instead of objects. */
const inLines =
  (form: InputForm, parse: (source: SourceText, isForced: boolean) => Literal[]): RecordFinder =>
  (source, forced) => {
    const shape = SHAPES.find((one) => one.form === form)
    const lines = (forced ?? form) === form ? parse(source, forced !== undefined) : []
    return { found: lines.map((literal) => ({ literal, shape: literal.isBroken ? undefined : shape, outer: literal })) }
  }

/** A value on a line can itself look like a record, so objects come last. */
export const RECORD_READERS: readonly FormReader[] = [
  inLines('dump-log', parseDumpLog),
  inLines('console-consumer', parseConsoleLines),
  findObjects,
].map((find) => (source, forced) => readRecords(withPlainSpaces(source), find, forced))

/** The records of one tool. */
export const readToolOutput: FormReader = (source, forced) =>
  RECORD_READERS.reduce<ReaderResult>((found, read) => found ?? read(source, forced), undefined)

/** A web page can turn all spaces into no-break spaces. */
const FROM_WEB_PAGE = /erRecord\(topic(?:\xa0=|=[\w.-]+,\xa0)|t\xa0deserialize\xa0|\xa0valueSize:\xa0/

const withPlainSpaces = (source: SourceText): SourceText =>
  source.text.includes('\xa0') && FROM_WEB_PAGE.test(source.text)
    ? new SourceText(source.text.replaceAll('\xa0', ' '), source.tracksSpans)
    : source

function readRecords(source: SourceText, find: RecordFinder, forced: InputForm | undefined): ReaderResult {
  const { found, note } = find(source, forced)
  if (found.length === 0) return undefined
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
    const parts = shape && toRecordChunks(source, literal, shape, note)
    if (parts) {
      form ??= shape.form
      chunks.push(...(shape.form === form ? parts : parts.map((part) => ({ ...part, form: shape.form }))))
    } else skips.addTrimmed(literal.start, literal.end, 'damaged-record')
  }
  skipTo(source.text.length)
  // Damaged records alone are no proof: any truncated JSON can look like one.
  form ??= forced
  return form && { form, chunks, skipped: skips.list() }
}

function findObjects({ text }: SourceText, forced?: InputForm): ReturnType<RecordFinder> {
  const allowed = SHAPES.filter(({ form }) => forced === undefined || form === forced)
  if (!MAY_HAVE_OBJECTS.test(text)) return { found: [] }
  const outers = parseObjects(text)
  const matchWithout = (isExcluded: (shape: RecordShape) => boolean): Found[] => {
    const shapes = allowed.filter((shape) => !isExcluded(shape))
    return outers.flatMap((outer) => matchShapes(text, outer, outer, shapes))
  }
  const found = matchWithout(() => false)
  if (forced !== undefined) return { found }
  const codePage = found.some(({ shape }) => shape?.form === 'kcat-json') ? detectCodePage(text) : undefined
  if (codePage === 'unknown') return { found, note: 'utf-8' }
  if (codePage)
    return {
      found: matchWithout(({ form, encoding }) => form.startsWith('kcat') && encoding !== codePage),
      note: 'code-page',
    }
  const ambiguous = found.flatMap(({ shape, literal }) => (shape && mayBeText(shape) ? literal : []))
  if (ambiguous.length === 0) return { found }
  const { isBase64, isGuess } = judgeStrings(text, ambiguous)
  if (isBase64) return { found, note: isGuess ? 'base64' : undefined }
  return { found: matchWithout(mayBeText), note: isGuess ? 'not-base64' : undefined }
}

const mayBeText = ({ form, encoding }: RecordShape): boolean => form === 'rest-proxy' && encoding === 'base64'

/** The outermost objects, wherever they are in the text. */
function parseObjects(text: string): Literal[] {
  const literals: Literal[] = []
  const starts = new RegExp(`\\{|ConsumerRecord\\(|ProducerRecord\\(topic=|${SPRING_START.source}`, 'g')
  for (let start; (start = starts.exec(text));) {
    const literal = parseObject(text, start.index, start[0])
    literals.push(literal)
    starts.lastIndex = Math.max(literal.end, starts.lastIndex)
  }
  return literals
}

function parseObject(text: string, at: number, opening: string): Literal {
  if (opening === PRODUCER_START) return parseProducerRecord(text, at)
  if (opening.startsWith('Can')) return parseSpringError(text, at, at + opening.length)
  return text.startsWith(JAVA_START, at) ? parseJavaRecord(text, at) : parseLiteral(text, at)
}

/** How a record starts, for the tools whose values can have line breaks. */
const RECORD_LINES = [
  JAVA_START,
  PRODUCER_START,
  '| offset: ',
  '\nCreateTime:',
  '\nLogAppendTime:',
  '\nPartition:',
  '\nOffset:',
]
/** A shorter text comes from a pipe that is idle, so its last record is complete. */
const MIN_SPLIT_LENGTH = 1 << 19
const MAX_OPEN_LENGTH = 1 << 16

/** The start of the last line with a record that may continue after this part of a text; undefined if there is none. */
export function findOpenRecord(text: string, sectionLength = text.length): number | undefined {
  const from = Math.max(0, text.length - MAX_OPEN_LENGTH)
  const tail = text.slice(from)
  const isUnclosed = tail.includes(JAVA_START) && !/\)\s*$/.test(tail.slice(-80))
  if (!isUnclosed && sectionLength < MIN_SPLIT_LENGTH) return undefined
  const start = Math.max(...RECORD_LINES.map((line) => tail.lastIndexOf(line)))
  return start < 0 ? undefined : text.lastIndexOf('\n', from + start) + 1
}
