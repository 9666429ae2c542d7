/** Reads JSON logs of requests and responses, with or without a log prefix: a broker's, and Kroxylicious' protocol log. */
import { getApi } from '../../catalog/apis.ts'
import { parseExactJson } from '../../message/exact-json.ts'
import { millisToMicros, readLineTime } from '../logs/line-context.ts'
import type { RequestLogEntry } from '../model/parsed-input.ts'
import { type FormReader, problemAt, Skips } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'

const KEY = '"requestHeader"'

/** How far before the key to look for the entry's opening brace: other keys may come first. */
const MAX_SEARCH_DISTANCE = 4000

export const readRequestLog: FormReader = (source, forced) => {
  const { text } = source
  if (forced === undefined && !text.includes(KEY) && !text.includes('"header"')) return undefined
  const skips = new Skips(source)
  const documents: RequestLogEntry[] = []
  let end = 0
  let floor = 0
  const keys = Array.from(
    text.matchAll(/"requestHeader"\s*:|"header"\s*:(?=\s*\{[^{}]{0,999}"(?:REQUEST|RESPONSE)")/g),
    ({ index }) => index,
  )
  for (const [i, at] of keys.entries()) {
    const start = openingBefore(text, Math.max(floor, at - MAX_SEARCH_DISTANCE), at)
    floor = at + KEY.length
    if (start === undefined) continue
    // A truncated entry is never closed. It ends before the next one, which keeps the time linear.
    const found = { start, end: endOfObject(text, start, keys[i + 1] ?? text.length) }
    const entry =
      text.charCodeAt(found.end - 1) === CLOSE
        ? toEntry(source, text.slice(found.start, found.end), found.start)
        : undefined
    if (!entry) continue
    floor = Math.max(floor, found.end)
    skips.add(end, found.start, 'prose')
    documents.push({ ...entry, extent: found, ...(source.tracksSpans && { range: found }) })
    ;({ end } = found)
  }
  const [document] = documents
  if (document) {
    skips.add(end, text.trimEnd().length, 'prose')
    return { form: 'request-log', chunks: [], skipped: skips.list(), document, documents }
  }
  if (forced === undefined) return undefined
  const at = Math.max(0, text.indexOf(KEY))
  return problemAt(source, 'not-this-form', { start: at, end: at }, { expected: KEY, actual: '', form: 'request-log' })
}

/** The opening brace of the object that has the key directly in it: the last one before the key that is not closed before it. */
function openingBefore(text: string, from: number, key: number): number | undefined {
  let depth = 0
  for (let at = key - 1; at >= from; at--) {
    const char = text[at]
    if (char === '}') depth++
    else if (char === '{' && depth-- === 0) return at
  }
  return undefined
}

const QUOTE = 0x22
const BACKSLASH = 0x5c
const OPEN = 0x7b
const CLOSE = 0x7d

/** The offset after the brace that closes an object, or `limit`. */
function endOfObject(text: string, start: number, limit: number): number {
  let depth = 0
  let quoted = false
  for (let at = start; at < limit; at++) {
    const code = text.charCodeAt(at)
    if (quoted) {
      if (code === BACKSLASH) at++
      else if (code === QUOTE) quoted = false
    } else if (code === QUOTE) quoted = true
    else if (code === OPEN) depth++
    else if (code === CLOSE && --depth === 0) return at + 1
  }
  return limit
}

function toEntry(source: SourceText, json: string, start: number): RequestLogEntry | undefined {
  let parsed: unknown
  try {
    parsed = parseExactJson(json)
  } catch {
    return undefined
  }
  if (typeof parsed !== 'object' || parsed === null) return undefined
  const time = readLineTime(source, start)
  if (!('requestHeader' in parsed)) {
    const connection = findSessionId(source.text, start, start + json.length)
    const entry = toProxyEntry(parsed, source.lineAt(start) + 1)
    return connection === undefined ? entry : { ...entry, connection, logged: { time, connection } }
  }
  const { requestHeader, request, response, connection, totalTimeMs } = parsed as {
    requestHeader: unknown
    request?: unknown
    response?: unknown
    connection?: unknown
    totalTimeMs?: unknown
  }
  if (typeof requestHeader !== 'object' || requestHeader === null) return undefined
  const entry = {
    requestHeader,
    request,
    line: source.lineAt(start) + 1,
    ...(typeof connection === 'string' && {
      connection,
      logged: { time, connection, age: millisToMicros(totalTimeMs) },
    }),
  }
  return response === undefined || response === null ? entry : { ...entry, response }
}

const SESSION_ID = /\bsessionId"?[=:] ?"?([\w-]+)/

/** The log pattern puts it after the entry or before it, on the same line. Inside the entry it would be a fetch session. */
function findSessionId(text: string, start: number, end: number): string | undefined {
  const after = text.slice(end, end + MAX_SEARCH_DISTANCE).split('\n', 1)[0]!
  const before = text.slice(Math.max(0, start - MAX_SEARCH_DISTANCE), start)
  return (SESSION_ID.exec(after) ?? SESSION_ID.exec(before.slice(before.lastIndexOf('\n') + 1)))?.[1]
}

/** Kroxylicious logs each frame by itself, with the API's name as in `ApiKeys`, and without bodies that hold credentials. */
function toProxyEntry(
  { header, payload = null }: { header?: unknown; payload?: unknown },
  line: number,
): RequestLogEntry {
  const { type, apiKey, apiVersion, correlationId, clientId } = Object(header) as Record<string, unknown>
  const requestApiKey = typeof apiKey === 'string' ? (getApi(apiKey.replaceAll('_', ''))?.apiKey ?? apiKey) : apiKey
  const requestHeader = { requestApiKey, requestApiVersion: apiVersion, correlationId, clientId }
  const side = type === 'RESPONSE' ? 'response' : 'request'
  return { requestHeader, request: undefined, [side]: payload, side, line }
}
