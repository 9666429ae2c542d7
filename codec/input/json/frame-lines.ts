/**
 * Reads frames as JSON Lines: for each an object with at least `dir` (`request` or `response`), `apiKey`, `version` and `hex`.
 * Unlike bytes alone, they say of which API a response is. docs/json-output.md describes the other properties.
 */
import { hexDecode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { Format } from '../../inside/frame-spec.ts'
import type { InputChunk, InputContext, InputHole } from '../parsed-input.ts'
import { type FormReader, problemAt, Skips } from '../recovery.ts'

const FRAME = /^\s*\{.*"hex"\s*:\s*"/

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

/** Only `problems` says where a frame lacks bytes. */
const GAP = /^The input lacks (\d+) bytes? of the frame at offset (\d+)/

type Line = Readonly<Record<string, unknown>>

export const readFrameLines: FormReader = (source, forced) => {
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  for (let line = 0; line < source.lineCount; line++) {
    const text = source.line(line)
    const chunk = FRAME.test(text) ? frameIn(text) : undefined
    if (chunk) chunks.push(chunk)
    // Another text can have many lines.
    else if (forced === undefined && chunks.length === 0 && text.trim() !== '') return undefined
    else skips.addLine(line, 'prose')
  }
  if (chunks.length > 0) return { form: 'frame-lines', chunks, skipped: skips.list() }
  const facts = { expected: '"hex"', actual: '', form: 'frame-lines' } as const
  return forced === undefined ? undefined : problemAt(source, 'not-this-form', { start: 0, end: 0 }, facts)
}

function frameIn(text: string): InputChunk | undefined {
  let line: Line
  try {
    line = JSON.parse(text) as Line
  } catch {
    return undefined
  }
  const { dir, apiKey, apiName, version, hex } = line
  // A masked byte becomes an asterisk, as in a masked capture.
  const bytes = typeof hex === 'string' ? hexDecode(hex.replaceAll('**', '2a')) : null
  if (!bytes || !isInt16OrNull(apiKey) || !isInt16OrNull(version)) return undefined
  // Earlier releases of the page saved a token as a request of API -1.
  const isToken = dir === 'request' && apiKey === -1 && apiName === undefined && bytes.length === int32At(bytes, 0) + 4
  const format = FORMATS.get(isToken ? 'SaslRawToken' : apiName)
  const isTraffic = dir === 'request' || dir === 'response'
  if (!isTraffic && format === undefined) return undefined
  return {
    bytes,
    ...(isTraffic && { direction: dir === 'request' ? 'client' : 'server' }),
    holes: readHoles(line, bytes.length),
    frame: {
      side: isTraffic ? dir : 'request',
      apiKey: apiKey ?? -1,
      version: version ?? -1,
      ...(format && { format }),
      ...(line.complete === false && isCount(line.size) && line.size >= bytes.length && { size: line.size }),
    },
    ...readContext(line),
  }
}

const isInt16OrNull = (value: unknown): value is number | null =>
  value === null || (typeof value === 'number' && value === (value << 16) >> 16)

const isCount = (value: unknown): value is number => typeof value === 'number' && value >= 0 && value === (value | 0)

const toMicroseconds = (seconds: unknown): number | undefined =>
  typeof seconds === 'number' && Number.isFinite(seconds * 1e6) ? Math.round(seconds * 1e6) : undefined

function readHoles({ complete, size, problems }: Line, available: number): InputHole[] {
  if (complete !== false) return []
  const holes: InputHole[] = []
  let missing = isCount(size) ? size - available : 0
  for (const problem of Array.isArray(problems) ? (problems as unknown[]) : []) {
    const gap = typeof problem === 'string' ? GAP.exec(problem) : null
    if (!gap) continue
    const hole = { at: Number(gap[2]), length: Number(gap[1]) }
    if (hole.at > available || hole.at < (holes.at(-1)?.at ?? 0) || hole.length > missing) continue
    holes.push(hole)
    missing -= hole.length
  }
  return holes.length > 0 && missing <= 0 ? holes : [...holes, { at: available }]
}

function readContext({ stream, client, broker, t, closed }: Line): InputContext {
  const time = toMicroseconds(t)
  const { by, reset, t: closedAt } = (closed ?? {}) as Line
  const endpoints = {
    ...(typeof client === 'string' && { client: visibleText(client) }),
    ...(typeof broker === 'string' && { broker: visibleText(broker) }),
  }
  return {
    ...(isCount(stream) && { connection: { id: stream, ...endpoints } }),
    ...(time !== undefined && { time }),
    ...((by === 'client' || by === 'broker') && {
      closed: { by, reset: reset === true, time: toMicroseconds(closedAt) ?? time ?? 0 },
    }),
  }
}
