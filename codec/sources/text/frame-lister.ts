/** Adds the frames that were found in a text to a list, with their connections, times and partners. */
import { int32At } from '../../bytes/numbers.ts'
import type { Connection, FrameKind, FrameList } from '../../conversation/frame-list.ts'
import { maskLogin } from '../../conversation/frame-secrets.ts'
import { clientIdOf, kindOfFormat } from '../../conversation/listed-spec.ts'
import type { FoundFrame } from '../../diagnose/find/found-frame.ts'
import { hasHeader, hasSize } from '../../frame/frame-spec.ts'
import { judgeUnfinished, type UnfinishedFrame } from '../../frame/unfinished-frame.ts'
import { isGuessedRecord } from '../../input/format-input.ts'
import type { ConnectionEnd, InputConnection } from '../../input/model/parsed-input.ts'
import { toLoneValue } from '../../input/secrets/secret-values.ts'
import { ROOT_PATH } from '../../input/model/printed-record.ts'
import { ALL_ROWS } from '../../nested/secrets/echoed-secrets.ts'
import type { ConnectionClose } from '../../net/byte-stream.ts'
import type { ReadOptions } from '../source.ts'
import { addMark } from '../../conversation/unseen.ts'
import { markFromJson } from '../../conversation/unseen-mark.ts'

/** Connections keep their numbers up to here. Each unused number below costs an empty connection. */
const MAX_PRESERVED_ID = 1 << 18

const ALWAYS_LISTED: readonly FrameKind[] = ['message', 'sasl-token', 'record-batch', 'printed-record']

/** For a frame with fewer bytes than its size declares. A guessed API can show only that it is sound so far. */
function judgeShort({ bytes, spec, sure }: Omit<FoundFrame, 'layout'>): UnfinishedFrame | undefined {
  const unfinished = judgeUnfinished(bytes, spec)
  return sure || spec.side === 'request' || unfinished === 'truncated' ? unfinished : undefined
}

/** The size that a frame with gaps states. */
const sizeWithGaps = ({ spec, withRest }: Omit<FoundFrame, 'layout'>): number | undefined =>
  withRest && hasSize(spec) ? Math.max(withRest.bytes.length, 4 + int32At(withRest.bytes, 0)) : undefined

/** Which bytes of a lone value its text shows to be secret. */
function findMarkedPart({ marks = [] }: Pick<FoundFrame, 'marks'>): 'all' | 'named' | undefined {
  const paths = marks.map(([path]) => path)
  if (paths.includes(ALL_ROWS)) return 'all'
  return paths.includes(ROOT_PATH) ? 'named' : undefined
}

export class FrameLister {
  readonly #list: FrameList
  readonly #options: ReadOptions
  readonly #listsAll: boolean
  readonly #firstConnection: number
  readonly #connections = new Map<number | undefined, Connection>()
  /** Placeholder connections, which reserve the numbers that the text has not used yet. */
  readonly #unused = new Set<number>()
  /** The index in the list of each found frame; -1 if it is not listed. */
  readonly #indexes: number[] = []
  /** A frame without a time gets that of the one before. */
  #hasSkipped = false
  #time = 0

  /** With `listsAll`, bytes that are no frame are listed too, so the indexes of the list are those of the found frames. */
  constructor(list: FrameList, options: ReadOptions, listsAll = false) {
    this.#listsAll = listsAll
    this.#list = list
    this.#options = options
    this.#firstConnection = list.connections.length
  }

  /** Must be called for every found frame, in order. */
  add(frame: Omit<FoundFrame, 'layout'>): void {
    const list = this.#list
    const { sink, onRemark } = this.#options
    const { bytes } = frame.withRest ?? frame
    const { spec, correlationId = 0, time, partner, closed } = frame
    const connection = this.connect(frame.connection)
    const isLoneValue = !frame.printed && kindOfFormat(spec.format) === 'printed-record'
    const printed = isLoneValue ? toLoneValue(bytes, findMarkedPart(frame)) : frame.printed
    // A record is listed once, with its value.
    const isExtraKey = printed?.part === 'key' && printed.record.value !== null
    const ownKind = printed ? 'printed-record' : hasHeader(spec) && spec.side ? 'message' : kindOfFormat(spec.format)
    const isListed =
      ownKind !== undefined &&
      !frame.foreign &&
      !isExtraKey &&
      (ALWAYS_LISTED.includes(ownKind) || frame.connection !== undefined)
    if (!isListed && !this.#listsAll) {
      this.#indexes.push(-1)
      if (isExtraKey) return
      list.skip('unframed-bytes', bytes.length)
      // The coverage counts all such bytes.
      if (!this.#hasSkipped)
        onRemark?.(`${String(bytes.length)} bytes are not a complete frame. "wirescope decode" shows them.`)
      this.#hasSkipped = true
      return
    }
    if (frame.newline !== undefined) list.skip('unframed-bytes', frame.newline)
    const kind = isListed ? ownKind : 'other-bytes'
    const { apiKey = -1, version = -1 } = isListed ? spec : {}
    const gaps =
      frame.incomplete?.holes.flatMap(({ at, length }) => (length === undefined ? [] : [{ at, length }])) ??
      frame.withRest?.holes.map(({ at, length = 0 }) => ({ at, length })) ??
      frame.holes.map((at) => ({ at, length: 0 }))
    if (time !== undefined) list.hasTimes = true
    // A dump that just ends has no hole.
    const isShort = isListed && hasSize(spec) && int32At(bytes, 0) + 4 > bytes.length && frame.holes.length === 0
    const unfinished = isShort ? judgeShort(frame) : undefined
    const lacksEnd = unfinished === 'truncated'
    const index = list.add({
      connection: connection.index,
      kind,
      isResponse: spec.side ? spec.side === 'response' : frame.direction === 'server',
      isComplete: frame.holes.length === 0 && !lacksEnd,
      gaps,
      time: (this.#time = time ?? this.#time),
      size: frame.incomplete?.size ?? sizeWithGaps(frame) ?? (lacksEnd ? 4 + int32At(bytes, 0) : bytes.length),
      apiKey,
      version,
      correlationId,
      place: frame.chunk,
      mark: frame.start,
    })
    this.#indexes.push(index)
    if (kind === 'message' && apiKey >= 0 && !frame.sure) {
      list.guessed.add(index)
      list.addCaveat('guessed-api')
    }
    if (isShort && !lacksEnd) list.addCaveat(unfinished === 'wrong-size' ? unfinished : 'truncated-frame')
    // Asking a printed record for its secrets would decode it.
    if (!printed && frame.hasSecrets) list.specsWithSecrets.set(index, spec)
    if (frame.isResponseOmitted) list.loggedAlone.add(index)
    if (spec.holes || spec.hasStandIns) list.omissions?.set(index, { spec, leftOut: frame.leftOut })
    if (frame.omitsRecords || frame.leftOut.length > 0) {
      list.withoutRecords.add(index)
      list.addCaveat('omitted-records')
      // Its holes are those records, which the list has counted as a truncation.
      if (frame.holes.length > 0) list.addCaveat('truncated-frame', -1)
    }
    if (printed && !isExtraKey && isGuessedRecord(printed.record)) list.addCaveat('guessed-record')
    if (printed) list.printed.set(index, printed)
    const request = this.#indexes[partner ?? -1] ?? -1
    if (request >= 0) list.pair(request, index)
    if (request >= 0 && time === undefined && list.hasTimes) list.untimed.add(index)
    if (frame.connection && kind === 'message' && !list.isResponse(index))
      connection.clientId ??= clientIdOf(list, index, maskLogin(list, index, bytes), gaps)
    if (frame.unseen !== undefined)
      addMark(list, markFromJson(frame.unseen), (id) => [this.#connections.get(id) ?? []].flat())
    sink?.(index, bytes, gaps)
    if (closed) this.#close(connection, closed)
    for (const end of frame.ends ?? []) this.#end(end)
  }

  #close(connection: Connection, closed: ConnectionClose): void {
    connection.closed = closed
    this.#options.onClose?.(connection)
  }

  #end(end: ConnectionEnd): void {
    const { time } = end
    const connection = this.connect(end.connection)
    this.#list.endTime = Math.max(this.#list.endTime, time)
    if ('failure' in end) connection.failure = end.failure
    else this.#close(connection, { by: end.by, reset: false, time })
  }

  /** The list's connection for one of the text. Frames without one share a connection. */
  connect(given?: InputConnection): Connection {
    const known = this.#connections.get(given?.id)
    if (known) return known
    const { connections } = this.#list
    const wanted = given && given.id <= MAX_PRESERVED_ID ? this.#firstConnection + given.id : -1
    while (connections.length < wanted) this.#unused.add(this.#list.connect().index)
    const index = this.#unused.delete(wanted) ? wanted : connections.length
    const connection: Connection = {
      index,
      names: [given?.client ?? '', given?.broker ?? ''],
      ...(given && { client: 0 }),
      ...(given?.time !== undefined && { time: given.time }),
    }
    connections[index] = connection
    this.#connections.set(given?.id, connection)
    return connection
  }
}
