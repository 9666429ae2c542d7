/** The frames of a list as the JSON Lines that docs/json-output.md documents. Programs depend on the names. */
import type { Range } from '../../bytes/range.ts'
import { visibleJson } from '../../bytes/visible-text.ts'
import { apiName } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { MAX_PENDING } from '../../analysis/exchanges.ts'
import type { FrameFacts } from '../../analysis/facts/frame-facts.ts'
import { topicIndexOf } from '../../analysis/facts/topic-index.ts'
import type { Connection, FrameKind, FrameList } from '../../conversation/frame-list.ts'
import { maskLogin } from '../../conversation/frame-secrets.ts'
import { clientIdOf } from '../../conversation/listed-spec.ts'
import type { Gap } from '../../conversation/kafka-stream.ts'
import { maskHex } from '../../layout/secrets.ts'
import { otherPeer } from '../../net/byte-stream.ts'
import { LineProblems } from './line-problems.ts'
import type { FrameLine } from './line-types.ts'
import { joinMarks, markToJson, type UnseenMark } from '../../conversation/unseen-mark.ts'
import { findOwnVersion } from '../../frame/header.ts'

/** The `apiName` of frames that are not messages. */
const KIND_NAMES: Readonly<Record<Exclude<FrameKind, 'message'>, string>> = {
  'sasl-token': 'SaslRawToken',
  'record-batch': 'RecordBatch',
  'offset-index': 'OffsetIndex',
  'time-index': 'TimeIndex',
  'transaction-index': 'TransactionIndex',
  'producer-snapshot': 'ProducerSnapshot',
  'text-file': 'TextFile',
  'printed-record': 'PrintedRecord',
  'other-bytes': 'OtherBytes',
}

/** What a line says that depends on earlier frames. */
export interface FramePosition {
  /** The number of the frame among the complete ones of its connection; null if it is truncated. */
  readonly n: number | null
  /** The `n` of its request. */
  readonly request: number | null | undefined
  /** The latest client id of the connection. */
  readonly clientId: string
}

/** A frame is `alone` if no response can follow. */
type LineRole = 'request' | 'response' | 'alone'

interface ConnectionEnd {
  readonly closedConnection: number
}

/** A line, or the end of a connection after its lines. */
export type LineEvent = Readonly<Pick<Line, 'frame' | 'role' | 'json'>> | ConnectionEnd

interface Line {
  readonly frame: number
  readonly role: LineRole
  json: string
  /** Whether it is the newest line of an open connection, and so may get `closed`. */
  isHeld: boolean
  mark: UnseenMark | undefined
}

/** Characters that may queue up behind a held line. */
const MAX_QUEUED_CHARACTERS = 1 << 25

const toSeconds = (microseconds: number): number => Math.round(microseconds) / 1e6

/** From the rounded times, so that the lines give the same when they are read again. */
const latencyMsOf = (list: FrameList, frame: number): number | null =>
  list.hasTimes && list.isResponse(frame) && list.partner(frame) >= list.first && !list.untimed.has(frame)
    ? (Math.round(list.time(frame)) - Math.round(list.time(list.partner(frame)))) / 1000
    : null

export class JsonLines {
  lateCloses = 0
  readonly #list: FrameList
  /** By connection. */
  readonly #counts: number[] = []
  readonly #clientIds = new Map<number, string>()
  readonly #lastLines = new Map<number, Line>()
  /** The `n` of requests without a response so far. */
  readonly #numbers = new Map<number, number | null>()
  #oldest = 0
  #next = 0
  readonly #queue: (Line | ConnectionEnd)[] = []
  #queued = 0
  readonly #holdsNewest: boolean
  readonly #problems: LineProblems
  /** The newest line, while it waits for the mark of what is left out after it. */
  #newest: Line | undefined

  constructor(list: FrameList, holdsNewest: boolean) {
    this.#list = list
    this.#holdsNewest = holdsNewest
    this.#problems = new LineProblems(list)
  }

  /** Call it with frames in order. Skipped frames count too, so a frame has the same `n` in every selection. */
  locate(index: number, bytes: Uint8Array, gaps: readonly Gap[]): FramePosition {
    const list = this.#list
    for (let frame = Math.max(this.#next, list.first); frame < index; frame++) this.#count(frame)
    this.#next = index + 1
    const connection = list.connection(index)
    const own = list.isResponse(index) ? '' : (clientIdOf(list, index, maskLogin(list, index, bytes), gaps) ?? '')
    if (own !== '') this.#clientIds.set(connection, own)
    const clientId = this.#clientIds.get(connection) ?? list.connections[connection]!.clientId ?? ''
    return { ...this.#count(index), clientId }
  }

  write(
    index: number,
    bytes: Uint8Array,
    gaps: readonly Gap[],
    secrets: readonly Range[],
    { n, request, clientId }: FramePosition,
    { topics, records, hasMoreRecords, truncatedRecords, errors, isOneWay, isMalformed }: FrameFacts,
    mark: UnseenMark | undefined,
  ): void {
    const list = this.#list
    const stream = list.connection(index)
    const { names, client = 0 } = list.connections[stream]!
    const kind = list.kind(index)
    const isResponse = list.isResponse(index)
    const isMessage = kind === 'message'
    const isTraffic = isMessage || kind === 'sasl-token'
    const isKnown = isMessage && (!isResponse || request !== undefined || list.apiKey(index) >= 0)
    const apiKey = isKnown ? list.apiKey(index) : null
    const complete = list.isComplete(index)
    const side = isResponse ? 'response' : 'request'
    const json = visibleJson({
      stream,
      dir: isTraffic ? side : null,
      n,
      apiKey,
      apiName: !isMessage
        ? KIND_NAMES[kind]
        : apiKey === null
          ? 'Unpaired'
          : getApi(apiKey)
            ? apiName(apiKey, list.version(index))
            : null,
      version: isKnown ? list.version(index) : null,
      schemaFile: apiKey === null ? undefined : findOwnVersion({ apiKey, side, version: list.version(index) })?.file,
      ...(list.guessed.has(index) && { confidence: 'could be' }),
      correlationId: isMessage ? list.correlationId(index) : null,
      request,
      t: list.hasTimes ? toSeconds(list.time(index)) : null,
      hex: maskHex(bytes, secrets),
      size: list.size(index),
      complete,
      ...(gaps.length > 0 && { gaps: gaps.map(({ at, length }) => ({ at, length: length > 0 ? length : null })) }),
      problems: this.#problems.describe(index, bytes, gaps, clientId, isMalformed),
      ...(isTraffic && names[1] !== '' && { client: names[client], broker: names[otherPeer(client)] }),
      clientId: clientId === '' ? null : clientId,
      topics: topicIndexOf(list).resolve(topics),
      records,
      ...(hasMoreRecords === true && { hasMoreRecords }),
      truncatedRecords,
      errors,
      latencyMs: latencyMsOf(list, index),
    } satisfies FrameLine)
    const previous = this.#lastLines.get(stream)
    if (previous) previous.isHeld = false
    const requestRole = isTraffic && !isOneWay ? 'request' : 'alone'
    const line: Line = { frame: index, role: isResponse ? 'response' : requestRole, json, isHeld: isTraffic, mark }
    if (this.#holdsNewest || list.omitted.length > 0) this.#newest = line
    this.#lastLines.set(stream, line)
    this.#queue.push(line)
    this.#queued += json.length
  }

  close({ index, closed }: Connection): void {
    const line = this.#lastLines.get(index)
    this.#lastLines.delete(index)
    this.#clientIds.delete(index)
    if (!line) return
    line.isHeld = false
    this.#queue.push({ closedConnection: index })
    if (!closed) return
    if (line.json === '') this.lateCloses++
    else {
      const t = this.#list.hasTimes ? toSeconds(closed.time) : null
      const property = `,"closed":${JSON.stringify({ by: closed.by, reset: closed.reset, t })}`
      line.json = `${line.json.slice(0, -1)}${property}}`
      this.#queued += property.length
    }
  }

  /** `drainMark` is called only if a line still waits that can carry the mark. */
  release(drainMark: () => UnseenMark | undefined): void {
    if (this.#newest) this.#newest.mark = joinMarks(this.#newest.mark, drainMark())
    this.#newest = undefined
    for (const line of this.#queue) if ('json' in line) line.isHeld = false
  }

  /** Whether a line is still held that can carry a mark. */
  get canMark(): boolean {
    return this.#newest !== undefined
  }

  /** Removes and returns the lines before the first held one. */
  drain(): LineEvent[] {
    const events: LineEvent[] = []
    for (const line of this.#queue) {
      if (!('json' in line)) events.push(line)
      else if (line === this.#newest || (line.isHeld && this.#queued <= MAX_QUEUED_CHARACTERS)) break
      else {
        const json = line.mark ? `${line.json.slice(0, -1)},"unseen":${markToJson(line.mark)}}` : line.json
        events.push({ frame: line.frame, role: line.role, json })
        this.#queued -= line.json.length
        line.json = ''
      }
    }
    this.#queue.splice(0, events.length)
    return events
  }

  /** The same as text. */
  output(): string {
    let text = ''
    for (const event of this.drain()) if ('json' in event) text += `${event.json}\n`
    return text
  }

  #count(index: number): Pick<FramePosition, 'n' | 'request'> {
    const list = this.#list
    const connection = list.connection(index)
    const n = list.isComplete(index) ? (this.#counts[connection] ?? 0) : null
    if (n !== null) this.#counts[connection] = n + 1
    const partner = list.isResponse(index) ? list.partner(index) : -1
    const request = this.#numbers.get(partner)
    this.#numbers.delete(partner)
    if (!list.isResponse(index)) this.#numbers.set(index, n)
    while (this.#numbers.size > MAX_PENDING) this.#numbers.delete(this.#oldest++)
    return { n, request }
  }
}
