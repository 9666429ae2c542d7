/** Reads log lines that print whole messages: of Kafka's Java client at DEBUG, of Kroxylicious and of kafka-python. */
import { EncodeError } from '../../bytes/encode-error.ts'
import { getApi } from '../../catalog/apis.ts'
import { encodeWithHoles } from '../../frame/encode-frame.ts'
import { messageOf } from '../../frame/header.ts'
import { missing } from '../../message/missing.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { Value } from '../../schema/types.ts'
import { inRange } from '../../schema/versions.ts'
import { readChanged } from '../changed-text.ts'
import type { InputChunk, InputSkip } from '../parsed-input.ts'
import { type FormReader, problemAt, Skips } from '../recovery.ts'
import type { Source } from '../source.ts'
import { asPrinted } from './as-printed.ts'
import { atVersion } from './at-version.ts'
import { type LoggedValue, readLogged } from './logged-value.ts'
import { readProduceSummary } from './produce-summary.ts'
import { withoutLines } from './wrapped-lines.ts'

/** The start of a printed message, and the version that kafka-python adds to its name or prints first; or of a summary. */
const MESSAGE = /\b([A-Z]\w{2,60}?(?:Request|Response))(?:Data|_v(\d{1,3}))?(?=\((?:version=(\d{1,3})\b)?)|\{(?=acks=)/g

/** What is before a message: the header of its frame, or for a response that of its request. */
const HEADERS: readonly RegExp[] = [
  /RequestHeader\(apiKey=\w+, apiVersion=(?<version>\d+), clientId=(?<client>.*), correlationId=(?<id>-?\d+), headerVersion=\d+\)[^()]*$/,
  /RequestHeaderData\(requestApiKey=\d+, requestApiVersion=(?<version>\d+), correlationId=(?<id>-?\d+), clientId=(?:null|'(?<client>.*)')\), body=$/,
  /\)v(?<version>\d+), header=ResponseHeaderData\(correlationId=(?<id>-?\d+)\), body=$/,
  /(?:client_id=(?<client>[^,>]*).*)? (?:Request|Response) (?<id>\d+)(?: \([^()]*\))?: $/,
  /(?:Sending request|Received response)(?: (?<id>\d+))? $/,
]
const SUMMARISED = 'ProduceRequest'
const LONGEST_HEADER = 2000

export const readMessageLog: FormReader = (source, forced) => {
  const log = readChanged(source, asPrinted(source), readWrapped)
  if (log.chunks.length > 0) return { form: 'message-log', chunks: log.chunks, skipped: log.skipped }
  if (forced === undefined) return undefined
  const facts = { expected: 'RequestHeader', actual: '', form: forced }
  return problemAt(source, 'not-this-form', { start: 0, end: 0 }, facts)
}

interface Log {
  readonly chunks: readonly InputChunk[]
  readonly skipped: readonly InputSkip[]
  /** How many messages could be read to their end. */
  readonly whole: number
  readonly hasOthers: boolean
}

/** Some word of a log line that is not broken. */
const HINT = /\b(?:apiKey|clientId|correlationId|headerVersion)=/

function readWrapped(source: Source): Log {
  let best = readLines(source)
  if (!best.hasOthers && (best.whole > 0 || !HINT.test(source.text))) return best
  for (const line of withoutLines(source)) {
    const log = readChanged(source, line, readLines)
    if (log.whole > best.whole) best = log
  }
  return best
}

function readLines(source: Source): Log {
  const { text } = source
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  let end = 0
  let whole = 0
  let hasOthers = false
  const starts = Array.from(text.matchAll(MESSAGE)).filter(({ 1: name = SUMMARISED }) => getApi(name))
  for (const [i, start] of starts.entries()) {
    if (start.index < end) continue
    const from = source.lineStart(source.lineAt(start.index))
    const next = starts[i + 1]?.index ?? text.length
    const nextLine = source.lineStart(source.lineAt(next))
    const limit = next === text.length || nextLine === from ? next : nextLine
    const frame = readFrame(source, start, Math.max(end, from, starts[i - 1]?.index ?? 0), limit)
    if (frame?.isWhole) whole++
    else hasOthers = true
    if (!frame) continue
    skips.addWords(end, frame.start, 'prose')
    for (const comma of frame.commas ?? []) skips.add(comma, comma + 1, 'comma-between-names')
    chunks.push(source.tracksSpans ? { ...frame.chunk, range: { start: frame.start, end: frame.end } } : frame.chunk)
    ;({ end } = frame)
  }
  skips.addWords(end, text.length, 'prose')
  return { chunks, skipped: skips.list(), whole, hasOthers }
}

/**
 * The frame of a message, from the start of its printed header on. Undefined where the line does not say its version or
 * does not fit the schema.
 */
function readFrame(
  source: Source,
  { 0: start, 1: name = SUMMARISED, 2: suffix, 3: first, index }: RegExpExecArray,
  from: number,
  limit: number,
): (Pick<LoggedValue, 'commas' | 'end'> & { start: number; chunk: InputChunk; isWhole: boolean }) | undefined {
  const api = getApi(name)
  const before = source.text.slice(Math.max(from, index - LONGEST_HEADER), index)
  const found = HEADERS.map((pattern) => pattern.exec(before)).find((match) => match !== null)
  const header = found?.groups
  const version = Number(header?.version ?? suffix ?? first ?? NaN)
  if (!api || !header || !inRange(api.versions, version)) return undefined
  const side = name.endsWith('Request') ? 'request' : 'response'
  const message = resolveMessage(messageOf(api, side), version)
  // Only kafka-python does not print a header. It also leaves the client id out, where others print null.
  const isPython = header.version === undefined
  const logged =
    start === '{'
      ? readProduceSummary(source.text, index, before)
      : readLogged(source, index + start.length, limit, message, isPython)
  if (!logged) return undefined
  const correlationId = header.id === undefined ? missing() : Number(header.id)
  const clientId = header.client ?? (isPython ? missing() : null)
  const values =
    side === 'request' ? { correlationId, clientId: clientId === 'null' ? null : clientId } : { correlationId }
  try {
    const frame = { side, apiKey: api.apiKey, version } as const
    const { bytes, holes } = encodeWithHoles({
      ...frame,
      header: values as Value,
      body: atVersion(message, logged.value, logged.open),
    })
    const chunk = { bytes, holes, direction: side === 'request' ? 'client' : 'server', frame } as const
    return { chunk, start: index - found[0].length, end: logged.end, commas: logged.commas, isWhole: !logged.open }
  } catch (error) {
    if (!(error instanceof EncodeError)) throw error
    return undefined
  }
}
