/** Finds the messages to encode in a JSON text: bodies, frames in the JSON of `decode` or `frames`, entries of a request log. */
import type { LoggedFrame, ParsedInput, TextSection, Side } from '../../codec/index.ts'
import {
  countSkippedLines,
  describeInvalidUtf8,
  InputError,
  encodeLogEntry,
  isInputProblem,
  parseExactJson,
  parseInput,
  findDamagedLines,
  readSections,
} from '../../codec/index.ts'
import { SECTION_LENGTH } from '../input/open-file.ts'
import { isObject, type JsonObject } from './json-object.ts'
import { ListedFrames } from './listed-frames.ts'

interface Described {
  /** The same for a request and its response: their connection, if it is known, and the correlation id. */
  readonly exchange?: string
  /** The user's schema that it was decoded with. */
  readonly schemaFile?: string
}

/** One message to encode. The options must give the values that are missing here. */
export interface BodyDocument extends Described {
  readonly kind: 'body'
  readonly body: unknown
  readonly header?: unknown
  readonly apiKey?: number
  readonly version?: number
  readonly side?: Side
  /** The bytes that `decode` read the body from. */
  readonly hex?: string
  /** The CRC-32C, the rows and the problems that it printed for them. */
  readonly hexCrc?: number
  readonly nodes?: readonly JsonObject[]
  readonly problems?: readonly JsonObject[]
}

/** A frame that is already encoded. */
export interface LoggedDocument extends LoggedFrame, Described {
  readonly kind: 'logged'
  /** Why the bytes are not those that were sent. */
  readonly warning?: string
  /** What it lacks, as a clause. */
  readonly missing?: string
  /** Whether the schema of `schemaFile` was not given, so that its fields are unknown. */
  readonly lacksSchema?: boolean
  /** False for a SASL token, and for the parts of a log directory. */
  readonly isMessage?: boolean
  readonly lacksSize?: boolean
  /** The version that its line was changed to. `version` is that of the bytes. */
  readonly editedVersion?: number
  /** The other properties of its line that do not agree with the bytes. */
  readonly unread?: readonly string[]
}

export type Document = BodyDocument | LoggedDocument

export interface DocumentSection {
  readonly documents: readonly Document[]
  /** Lines of a request log that have no entry. */
  readonly skippedLines: number
  readonly damagedLines: readonly number[]
}

/** Refuses to make bytes of characters that were not UTF-8, and so are unknown. */
export class Utf8Check {
  /** The first line that was not UTF-8. */
  line: number | undefined

  readonly onInvalid = (line: number): void => {
    this.line = line
  }

  /** Throws InputError if a line was invalid. */
  refuseInvalid(): void {
    if (this.line !== undefined) throw new InputError(describeInvalidUtf8(this.line))
  }

  /** For a frame from a log, whose other lines can have any characters. */
  checkLogged(bytes: Uint8Array): void {
    if (this.line !== undefined && Buffer.from(bytes).includes('\ufffd')) this.refuseInvalid()
  }
}

/** One JSON text, or one on each line. Throws EncodeError if the text is not JSON, and InputError if it is not UTF-8. */
export async function* readJsonDocuments(
  text: AsyncIterable<string>,
  utf8?: Utf8Check,
): AsyncGenerator<DocumentSection> {
  let isLog = false
  let entries = 0
  const listed = new ListedFrames()
  const parse = (
    section: TextSection,
  ): ({ values: unknown[]; log?: ParsedInput } & Omit<DocumentSection, 'documents'>) | undefined => {
    const { text } = section.source
    const log = parseInput(text.includes('"requestHeader"') ? text : '', { form: 'request-log' })
    isLog ||= !isInputProblem(log)
    const damagedLines = findDamagedLines(text, log).map((line) => section.line + line)
    if (isLog) {
      const skippedLines = Math.max(0, countSkippedLines(section.source, log) - damagedLines.length)
      return { values: [], ...(!isInputProblem(log) && { log }), skippedLines, damagedLines }
    }
    utf8?.refuseInvalid()
    const values = parseValues(section)
    return values && { values, skippedLines: 0, damagedLines }
  }
  const { head, texts } = await peekText(text)
  // No section can end inside one JSON text, and seeking such an end takes longer than parsing it.
  const isOneText = INDENTED_JSON.test(head) && !head.includes('"requestHeader"')
  for await (const { values, log, ...lines } of readSections(texts, parse, isOneText ? Infinity : SECTION_LENGTH)) {
    const documents = values.flatMap((one) => framesIn(one, listed))
    for (const entry of log?.documents ?? []) {
      entries++
      for (const frame of await encodeLogEntry(entry)) {
        utf8?.checkLogged(frame.bytes)
        documents.push({ kind: 'logged', ...frame, exchange: `entry ${entries}` })
      }
    }
    yield { documents, ...lines }
  }
}

const INDENTED_JSON = /^\s*[{[][ \t]*\r?\n/

async function peekText(text: AsyncIterable<string>): Promise<{ head: string; texts: AsyncIterable<string> }> {
  const rest = text[Symbol.asyncIterator]()
  const first = await rest.next()
  const head = first.done ? '' : first.value
  async function* texts(): AsyncGenerator<string> {
    yield head
    yield* { [Symbol.asyncIterator]: () => rest }
  }
  return { head, texts: texts() }
}

/** Parses a section as JSON Lines or as one JSON text. Undefined if it is only the start of such a text. */
function parseValues({ source, line, isLast }: TextSection): unknown[] | undefined {
  if (line === 0 && INDENTED_JSON.test(source.text)) return isLast ? [parseExactJson(source.text)] : undefined
  const lines = Array.from({ length: source.lineCount }, (_, i) => source.line(i).trim())
  const [first = '', second = ''] = lines.filter((text) => text !== '')
  if (line > 0 || (first.startsWith('{') && first.endsWith('}') && second.startsWith('{')))
    return lines.flatMap((text, i) => (text === '' ? [] : [parseExactJson(text, '', line + i + 1)]))
  return isLast ? [parseExactJson(source.text)] : undefined
}

function framesIn(json: unknown, listed: ListedFrames): Document[] {
  if (Array.isArray(json) && json.length > 0 && json.every(isObject))
    return json.flatMap((one) => framesIn(one, listed))
  if (!isObject(json)) return [{ kind: 'body', body: json }]
  if (Array.isArray(json.frames)) return json.frames.flatMap((one) => framesIn(one, listed))
  if ('dir' in json && 'hex' in json && !('body' in json)) return [listed.read(json)]
  const { apiKey, version, side, header, body, hex, hexCrc, nodes, problems, schemaFile } = json
  const isFrame = 'header' in json && 'body' in json
  if (!isFrame) return [{ kind: 'body', body: json }]
  return [
    {
      kind: 'body',
      body,
      ...(typeof hex === 'string' && { hex }),
      ...(typeof hexCrc === 'number' && { hexCrc }),
      ...(Array.isArray(nodes) && { nodes: nodes.filter(isObject) }),
      ...(Array.isArray(problems) && { problems: problems.filter(isObject) }),
      ...(typeof schemaFile === 'string' && { schemaFile }),
      ...(isObject(header) && { header, exchange: String(header.correlationId) }),
      ...(typeof apiKey === 'number' && { apiKey }),
      ...(typeof version === 'number' && { version }),
      ...((side === 'request' || side === 'response') && { side }),
    },
  ]
}
