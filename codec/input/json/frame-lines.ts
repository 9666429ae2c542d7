/**
 * Reads frames as JSON Lines: for each an object with at least `dir` (`request` or `response`), `apiKey`, `version` and `hex`.
 * An array of them is read too, and so is what `wirescope encode` takes: `side`, `header` and `body`.
 * Unlike bytes alone, they say of which API a response is. docs/json-output.md describes the other properties.
 */
import { hexDecode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { judgeUnfinished } from '../../frame/unfinished-frame.ts'
import { decodeAs } from '../../frame/decode.ts'
import type { Format } from '../../frame/frame-spec.ts'
import { startsWithHeader } from '../../frame/omitted-size.ts'
import type { Layout } from '../../layout/layout.ts'
import { parseExactJson } from '../../message/exact-json.ts'
import type { InputChunk, InputContext, InputHole } from '../model/parsed-input.ts'
import { type FormReader, problemAt, Skips } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { detectEdit, encodeFields } from './frame-fields.ts'
import { checkNumbers, isCount, isInt16, isSeconds, type Line } from './line-numbers.ts'

/** The `apiName` of what is not a request or response. */
const FORMATS: ReadonlyMap<unknown, Format> = new Map<unknown, Format>([
  ['SaslRawToken', 'reading:sasl-frame'],
  ['RecordBatch', 'recordset'],
  ['OffsetIndex', 'reading:offset-index'],
  ['TimeIndex', 'reading:time-index'],
  ['TransactionIndex', 'reading:transaction-index'],
  ['ProducerSnapshot', 'value:ProducerSnapshot'],
  ['TextFile', 'reading:text'],
])

/** Files that were saved before lines had `gaps` have only this sentence in `problems`. */
const GAP = /^The input lacks (?:(\d+)|an unknown number of) bytes? of the frame at offset (\d+)/

const mayHoldFrame = (text: string): boolean => text.includes('"apiKey"') && /"(?:hex|body)"\s*:/.test(text)

export const readFrameLines: FormReader = (source, forced) => {
  if (forced === undefined && !mayHoldFrame(source.text)) return undefined
  const elements = parseElements(source.text)
  const all = elements.map(frameIn)
  if (all.length > 0 && all.every((chunk) => chunk !== undefined))
    return {
      form: 'frame-lines',
      chunks: withSpans(source, withExtent(all, 0, source.text.length)),
      skipped: [],
    }
  if (
    all.some((chunk) => chunk !== undefined) ||
    elements.some(({ body, hex }) => body !== undefined && hex === undefined)
  )
    return problemAt(
      source,
      'json-frame',
      { start: 0, end: 0 },
      { expected: 'frame', actual: `element ${all.indexOf(undefined) + 1} of this JSON` },
    )
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  for (let line = 0; line < source.lineCount; line++) {
    const text = source.line(line)
    const [start, end] = [text.indexOf('{'), text.lastIndexOf('}') + 1]
    const json = text.slice(start, end)
    const at = source.lineStart(line)
    const found = mayHoldFrame(json) ? parseElements(`[${json}]`).map(frameIn) : []
    if (found.length > 0 && found.every((chunk) => chunk !== undefined))
      for (const chunk of withExtent(found, at + start, at + end)) chunks.push(chunk)
    else skips.addLine(line, 'prose')
  }
  if (chunks.length > 0) return { form: 'frame-lines', chunks: withSpans(source, chunks), skipped: skips.list() }
  if (forced === undefined && /"side"\s*:/.test(source.text) && !source.text.includes('"hex"'))
    return problemAt(
      source,
      'json-frame',
      { start: 0, end: 0 },
      { expected: 'frame', actual: 'this JSON is malformed or' },
    )
  const details = { expected: '"hex"', actual: '', form: 'frame-lines' } as const
  return forced === undefined ? undefined : problemAt(source, 'not-this-form', { start: 0, end: 0 }, details)
}

const withExtent = (chunks: readonly InputChunk[], start: number, end: number): InputChunk[] =>
  chunks.map((chunk) => ({ ...chunk, extent: { start, end } }))

/** Each frame is in the next `hex` of its length, or else in the next `body`. */
function withSpans({ text, tracksSpans }: SourceText, chunks: InputChunk[]): InputChunk[] {
  if (!tracksSpans) return chunks
  const values = text.matchAll(text.includes('"hex"') ? /"hex"\s*:\s*"([^"]*)/g : /"body"\s*:/g)
  return chunks.map((chunk) => {
    const length = 2 * chunk.bytes.length
    for (let value = values.next().value; value; value = values.next().value) {
      const end = value.index + value[0].length
      if (value[1] === undefined) return { ...chunk, range: { start: end, end: text.length } }
      if (value[1].length === length)
        return { ...chunk, spans: Array.from({ length }, (_, i) => end - length + i + (i % 2)) }
    }
    return chunk
  })
}

/** The elements of an array or of `frames`, or a single object. None if the text is not JSON. */
function parseElements(text: string): Line[] {
  try {
    // Only a body has integers beyond 2^53.
    const json: unknown = text.includes('"body"') ? parseExactJson(text) : JSON.parse(text)
    return [(json as Line).frames ?? json].flat().map((element) => Object(element) as Line)
  } catch {
    return []
  }
}

function frameIn(given: Line): InputChunk | undefined {
  const { line, oddNumbers } = checkNumbers(given)
  const chunk = 'dir' in line || !('side' in line) ? readListed(line) : readDecoded(line)
  return chunk && oddNumbers.length > 0 ? { ...chunk, oddNumbers } : chunk
}

/** A frame as `wirescope decode` prints it. Its `hex` has priority, because the body of a broken frame is incomplete. */
function readDecoded(line: Line): InputChunk | undefined {
  const { side, apiKey, version, hex, confidence } = line
  if (hex === undefined) return encodeFields(line)
  // Of all that has no side, only a raw SASL token begins with its size.
  const apiName = side === null ? 'SaslRawToken' : undefined
  const chunk = readListed({ dir: side, apiKey, apiName, version, hex, confidence })
  if (!chunk || int32At(chunk.bytes, 0) + 4 !== chunk.bytes.length) return undefined
  return hasUnreadEdit(line, chunk) ? { ...chunk, hasUnreadEdit: true } : chunk
}

function hasUnreadEdit(line: Line, { bytes, frame }: InputChunk): boolean {
  if (!line.body) return false
  const decode = (): Layout => decodeAs(bytes, { ...frame, format: 'size+header+body' })
  return detectEdit(encodeFields(line)?.bytes, { bytes, decode, hasHeader: Boolean(line.header) }) === 'edited'
}

/** A frame as `wirescope frames` prints it. */
function readListed(line: Line): InputChunk | undefined {
  const { dir, apiKey, apiName, version, hex } = line
  // A masked byte becomes an asterisk, as in a masked capture.
  const bytes = typeof hex === 'string' ? hexDecode(hex.replaceAll('**', '2a')) : null
  if (!bytes || !isInt16OrNull(apiKey) || !isInt16OrNull(version)) return undefined
  // Earlier releases of the page saved a token as a request of API -1.
  const isToken = dir === 'request' && apiKey === -1 && apiName === undefined && bytes.length === int32At(bytes, 0) + 4
  const format = FORMATS.get(isToken ? 'SaslRawToken' : apiName) ?? (omitsSize(line, bytes) ? 'header+body' : undefined)
  const isTraffic = dir === 'request' || dir === 'response'
  if (!isTraffic && format === undefined) return undefined
  const holes = readHoles(line, bytes.length)
  const lacksOnlyEnd = holes.length === 1 && holes[0]!.length === undefined
  const hasWrongSize =
    lacksOnlyEnd &&
    isTraffic &&
    judgeUnfinished(bytes, { side: dir, apiKey: apiKey ?? -1, version: version ?? -1 }) === 'wrong-size'
  const isTruncated = line.complete === false && !hasWrongSize
  return {
    bytes,
    ...(isTraffic && { direction: dir === 'request' ? 'client' : 'server' }),
    holes: isTruncated ? holes : [],
    frame: {
      side: isTraffic ? dir : 'request',
      apiKey: apiKey ?? -1,
      version: version ?? -1,
      ...(format && { format }),
      ...(line.confidence === 'could be' && { isApiGuessed: true }),
      ...(isTruncated && isCount(line.size) && line.size >= bytes.length && { size: line.size }),
    },
    ...readContext(line),
  }
}

/** A frame with endpoints was sent as it is. One with gaps has a gap in place of its size. */
function omitsSize({ dir, apiKey, version, correlationId, client, complete }: Line, bytes: Uint8Array): boolean {
  if (client !== undefined || complete === false) return false
  if (dir === 'response') return typeof correlationId === 'number' && startsWithHeader(bytes, correlationId)
  return dir === 'request' && isInt16(apiKey) && isInt16(version) && startsWithHeader(bytes, (apiKey << 16) | version)
}

const isInt16OrNull = (value: unknown): value is number | null => value === null || isInt16(value)

const toMicroseconds = (seconds: unknown): number | undefined =>
  isSeconds(seconds) ? Math.round(seconds * 1e6) : undefined

function listGaps({ gaps, problems }: Line): Required<Pick<InputHole, 'at' | 'length'>>[] {
  if (Array.isArray(gaps))
    return (gaps as unknown[]).flatMap((gap) => {
      const { at, length } = Object(gap) as Line
      return isCount(at) ? { at, length: isCount(length) ? length : 0 } : []
    })
  return (Array.isArray(problems) ? (problems as unknown[]) : []).flatMap((problem) => {
    const gap = typeof problem === 'string' ? GAP.exec(problem) : null
    return gap ? { at: Number(gap[2]), length: Number(gap[1] ?? 0) } : []
  })
}

function readHoles(line: Line, available: number): InputHole[] {
  const { complete, size } = line
  if (complete !== false) return []
  const holes: InputHole[] = []
  let missing = isCount(size) ? size - available : 0
  for (const hole of listGaps(line)) {
    if (hole.at > available || hole.at < (holes.at(-1)?.at ?? 0) || hole.length > missing) continue
    holes.push(hole)
    missing -= hole.length
  }
  return holes.length > 0 && missing <= 0 ? holes : [...holes, { at: available }]
}

function readContext({ stream, client, broker, t, closed, unseen }: Line): InputContext {
  const time = toMicroseconds(t)
  const { by, reset, t: closedAt } = (closed ?? {}) as Line
  const endpoints = {
    ...(typeof client === 'string' && { client: visibleText(client) }),
    ...(typeof broker === 'string' && { broker: visibleText(broker) }),
  }
  return {
    ...(isCount(stream) && { connection: { id: stream, ...endpoints } }),
    ...(time !== undefined && { time }),
    ...(unseen !== undefined && unseen !== null && { unseen }),
    ...((by === 'client' || by === 'broker') && {
      closed: { by, reset: reset === true, time: toMicroseconds(closedAt) ?? time ?? 0 },
    }),
  }
}
