/**
 * Finds the frames in pasted bytes, and the API, version and side of each. Chunks are first split by their size
 * prefixes. A request then names its own API, a response gets it from the request with its correlation id, and whatever
 * is left is ranked against all APIs (recognise.ts).
 */
import { int32At } from '../bytes/numbers.ts'
import { plainBytes } from '../bytes/plain-bytes.ts'
import { PendingByConnection, type PendingRequests } from '../frame/pairing.ts'
import { type Candidate, candidatesFor, mayBeOtherResponse, rankOf } from './candidates.ts'
import type { Chosen } from './possible-specs.ts'
import { allowed, requestAt } from './possible-specs.ts'
import type { Foreign } from './diagnosis.ts'
import { decodesCleanly } from './severe-problems.ts'
import { Meter } from './meter.ts'
import { plausibility } from './plausibility.ts'
import { isPlainText } from '../nested/row-helpers.ts'
import { SASL_FRAME } from '../nested/sasl/frame.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import type { Layout } from '../layout/layout.ts'
import { decodePlain } from '../frame/decode.ts'
import { hasHeader, hasSize, headerStart, sameSpec, UNRECOGNISED_FORMAT } from '../frame/frame-spec.ts'
import type { Recognised } from './recognise.ts'
import { recognise, startsValidRecords } from './recognise.ts'
import type { SplitPiece } from './split-frames.ts'
import { PROVEN_VALUE, readAsValue, splitValues } from './value-reading.ts'
import { NO_SCHEMAS } from '../nested/values/types.ts'
import { isHandshakeResponse, SASL_HANDSHAKE_V0, splitFrames } from './split-frames.ts'

/** Bytes that belong together, and who sent them if that is known. */
export interface Chunk {
  readonly bytes: Uint8Array
  /** `client` or `server`, or 0 and 1 for two sides if it is not known which is the client. */
  readonly direction?: 'client' | 'server' | 0 | 1
  /** Frames pair only within a connection. */
  readonly connection?: { readonly id: number }
}

/** One frame, or another piece of a chunk. */
export interface IdentifiedFrame extends FrameSpec {
  readonly chunk: number
  readonly start: number
  readonly end: number
  readonly correlationId?: number
  /** For a response, the index of its request among all frames. */
  readonly partner?: number
  /** For a response that does not repeat the correlation id of its request: that id. */
  readonly expectedCorrelationId?: number
  /** Whether the bytes or their request show it; otherwise it is the best of `candidates`. */
  readonly sure: boolean
  /** All candidates, best first, to choose from. */
  readonly candidates: readonly Candidate[]
  readonly foreign?: Foreign
  /** The bytes of a line break after its end. They belong to no frame. */
  readonly newline?: number
}

/** An identified frame with its rows. */
export interface Identified {
  readonly frame: IdentifiedFrame
  /** The rows by which it was recognised, without nested formats; undefined where several candidates were compared. */
  readonly layout?: Layout
}

/** A piece of a chunk, which may be a frame. */
export interface ChunkPart extends SplitPiece {
  readonly chunk: number
  readonly bytes: Uint8Array
  readonly direction: Chunk['direction']
  readonly connection: number | undefined
  /** Whether it is the only piece of its chunk. */
  readonly alone: boolean
  /** Its reading as a key or value, if it is a whole chunk that can be one. */
  readonly value: Candidate | undefined
}

/** All frames in order. What the user chose applies to each of them. */
export function identifyFrames(given: readonly Chunk[], chosen: Chosen = {}): IdentifiedFrame[] {
  const frames: IdentifiedFrame[] = []
  for (const { found } of identify(splitChunks(given, chosen), chosen)) if (found) frames.push(found.frame)
  return frames
}

/** Splits chunks by the sizes in them, without reading the bytes between. */
export function splitChunks(chunks: readonly Chunk[], chosen: Chosen, schemas = NO_SCHEMAS): ChunkPart[] {
  const { format = 'size+header+body' } = chosen
  const isOpen = [chosen.format, chosen.side, chosen.apiKey, chosen.version].every((one) => one === undefined)
  let previous: Uint8Array | undefined
  return chunks.flatMap(({ bytes: given, direction, connection }, chunk) => {
    const bytes = plainBytes(given)
    const whole = bytes.length > 0 && (format !== 'size+header+body' || startsValidRecords(bytes))
    // What was sent over a connection is no key or value, and neither is a request with a client id.
    const mayBeValue = isOpen && !whole && direction === undefined && !connection && !startsRequest(bytes)
    const values = mayBeValue ? splitValues(bytes, schemas) : []
    // One complete value can hold such bytes too.
    const value = mayBeValue ? readAsValue(bytes, schemas) : undefined
    if (values.length > 1 && value!.score <= PROVEN_VALUE)
      return values.map(({ start, end }): ChunkPart => {
        const one = bytes.subarray(start, end)
        const location = { start, end, chunk, direction, connection: undefined }
        return { ...location, sized: false, alone: true, value: readAsValue(one, schemas), bytes: one }
      })
    const pieces: SplitPiece[] = whole
      ? [{ start: 0, end: bytes.length, sized: false }]
      : splitFrames(bytes, chosen, previous, value)
    previous = bytes.subarray(pieces.at(-1)?.start)
    const alone = pieces.length === 1
    return pieces.map((piece) => ({
      ...piece,
      chunk,
      direction,
      connection: connection?.id,
      alone,
      value: alone && !piece.newline ? value : undefined,
      bytes: bytes.subarray(piece.start, piece.end),
    }))
  })
}

const startsRequest = (bytes: Uint8Array): boolean =>
  int32At(bytes, 0) === bytes.length - 4 && requestAt(bytes, 4)?.hasClientId === true

/** One step of `identify`: its cost, and the frame if it found one. */
export interface IdentifyStep {
  /** As in `Layout.steps`. */
  readonly steps: number
  /** How many times the bytes were decoded. */
  readonly tried: number
  readonly found?: Identified
}

/** What earlier parts of the same input imply for later ones. */
export class IdentifyState {
  readonly connections = new PendingByConnection<PendingRequest>()
  /** The senders that are now sending raw SASL tokens, without a header. */
  readonly logins = new Set<string>()
  /** Frames so far. */
  count = 0
}

/** Identifies the parts one after another, when the next one is requested. A frame that names its API is decoded only once. */
export function* identify(
  parts: readonly ChunkPart[],
  chosen: Chosen = {},
  state = new IdentifyState(),
): Generator<IdentifyStep> {
  const clients = new Set<string>()
  const known = new Map<ChunkPart, DecodedCandidate | undefined>()
  // Only all parts together show which of two unnamed sides sends the requests.
  if (chosen.side === undefined && parts.some(({ direction }) => typeof direction === 'number'))
    for (const part of parts) {
      const request = readAsRequest(part, chosen)
      known.set(part, request)
      if (request?.clean === true) clients.add(senderOf(part))
      yield { steps: request?.layout.steps ?? 0, tried: request ? 1 : 0 }
    }
  const { connections, logins } = state
  const recogniser = new CachingRecogniser(parts.some(({ value }) => value && value.score >= PROVEN_VALUE))
  const lastWithId = new Map(parts.map(({ bytes }, i) => [int32At(bytes, 4), i]))
  let previous: PreviousRequest | undefined
  for (const [position, part] of parts.entries()) {
    const index = state.count++
    const pending = connections.of(part.connection)
    const sender = senderOf(part)
    const side = chosen.side ?? sideOf(part, clients)
    const request = side === 'response' ? undefined : known.has(part) ? known.get(part) : readAsRequest(part, chosen)
    known.delete(part)
    const paired = side === 'request' ? undefined : readAsResponse(part, pending)
    const read = choose(request, paired)
    const meter = recogniser.meter.part()
    for (const one of [request, paired]) if (one) meter.count(one.layout)
    const token = !read && logins.has(sender) && chosen.format === undefined ? tokenIn(part) : undefined
    const alone: Recognised = read
      ? { spec: read.spec, sure: read.clean || !requestAt(part.bytes, 4)?.hasClientId, candidates: [candidateOf(read)] }
      : (token ?? recogniser.recognise(part, side === undefined ? chosen : { ...chosen, side }, meter))
    // If no later frame has a request's correlation id, only the next frame can be its response.
    const preceding =
      previous?.connection === part.connection && (lastWithId.get(previous?.id ?? NaN) ?? 0) <= position
        ? previous
        : undefined
    const response =
      preceding && !read && !token && side !== 'request'
        ? asResponseTo(preceding, part.bytes, { ...chosen, side }, alone, meter)
        : undefined
    const found = response ?? alone
    const { spec, sure, candidates, foreign } = found
    const isHandshake = spec.apiKey === SASL_HANDSHAKE_V0.apiKey && spec.version === SASL_HANDSHAKE_V0.version
    if (isHandshake || spec.format === `reading:${SASL_FRAME.name}`) logins.add(sender)
    else if (!token) logins.delete(sender)
    const correlationId = foreign ? undefined : correlationOf(part, spec)
    let partner: number | undefined
    const isRequest = spec.side === 'request' && sure && correlationId !== undefined
    previous = isRequest ? { spec, id: correlationId, connection: part.connection } : undefined
    if (preceding && response) partner = pending.take(preceding.id)?.index
    else if (correlationId !== undefined) {
      if (spec.side === 'request') pending.add(correlationId, { index, spec })
      else if (hasSize(spec) || pending.peek(correlationId)?.spec.apiKey === spec.apiKey)
        partner = pending.take(correlationId)?.index
    }
    const location = { chunk: part.chunk, start: part.start, end: part.end }
    const frame = {
      ...location,
      ...spec,
      ...(!foreign && namedIn(part, spec)),
      correlationId,
      ...(partner !== undefined && { partner }),
      ...(preceding && response && preceding.id !== correlationId && { expectedCorrelationId: preceding.id }),
      sure,
      candidates,
      ...(foreign && { foreign }),
      ...(part.newline !== undefined && { newline: part.newline }),
    }
    yield { steps: meter.steps, tried: meter.tried, found: { frame, ...(read && { layout: read.layout }) } }
  }
}

interface PendingRequest {
  readonly index: number
  readonly spec: FrameSpec
}

interface PreviousRequest {
  readonly spec: FrameSpec
  readonly id: number
  readonly connection: number | undefined
}

/** The bonus for directly following a request, and the larger one if the input also labels the bytes as a response. */
const FOLLOWS_BONUS = 12
const LABELLED_RESPONSE_BONUS = 30

/** The bytes as the faulty response to the request before them, unless they are more plausible as what they are `alone`. */
function asResponseTo(
  preceding: PreviousRequest,
  bytes: Uint8Array,
  chosen: Chosen,
  alone: Recognised,
  meter: Meter,
): Recognised | undefined {
  const rival = alone.spec.format === UNRECOGNISED_FORMAT ? undefined : alone.candidates[0]
  const lacksSize = bytes.length >= 4 && int32At(bytes, 0) === preceding.id && preceding.id !== bytes.length - 4
  const { apiKey, version } = preceding.spec
  const spec: FrameSpec = { format: lacksSize ? 'header+body' : 'size+header+body', side: 'response', apiKey, version }
  if (!allowed(spec, chosen) || (alone.sure && !rival) || rival?.named) return undefined
  const [own] = candidatesFor(bytes, spec, meter)
  if (!own) return undefined
  const isStated = chosen.side === 'response'
  const isWhole = int32At(bytes, 0) === bytes.length - 4
  // Bytes too short for a header are no evidence against it.
  const isLikely =
    lacksSize ||
    bytes.length <= 8 ||
    (rival ? mayBeChance(rival, spec) : isWhole) ||
    (rival
      ? rankOf(own) + (isStated ? LABELLED_RESPONSE_BONUS : FOLLOWS_BONUS) >= rankOf(rival)
      : isStated || own.score > 0)
  const others = alone.candidates.filter((other) => !sameSpec(other.spec, spec))
  return isLikely ? { spec, sure: lacksSize || isStated, candidates: [own, ...(isStated ? [] : others)] } : undefined
}

/** Whether a rival is too weak to rule out the response: it has the same API, or it may fit by chance. */
function mayBeChance(rival: Candidate, { apiKey }: FrameSpec): boolean {
  const { spec, score } = rival
  if (!hasHeader(spec)) return score < WEAK_SCORE
  return spec.side === 'request'
    ? spec.apiKey === 0 && score < WEAK_SCORE
    : spec.apiKey === apiKey || mayBeOtherResponse(rival)
}

/** Names one direction of one connection. */
const senderOf = ({ connection, direction }: Pick<ChunkPart, 'connection' | 'direction'>): string =>
  `${String(connection)} ${String(direction)}`

/** Reads a part as the raw SASL token that follows SaslHandshake v0; undefined if the login is over. */
function tokenIn({ bytes, sized }: ChunkPart): Recognised | undefined {
  if (requestAt(bytes, 4)?.hasClientId === true || isHandshakeResponse(bytes)) return undefined
  const hasSize = sized || (bytes.length >= 4 && int32At(bytes, 0) === bytes.length - 4)
  return { spec: { format: hasSize ? 'reading:sasl-frame' : 'reading:sasl' }, sure: true, candidates: [] }
}

/** The decode budget for all parts together. Each part always gets a few reads. */
const TOTAL_BUDGET = { reads: 12_000, bytes: 40_000_000 }
/** Longer parts are rarely repeated, so they are not cached. */
const MAX_CACHED_BYTES = 256
const MAX_RECENT_SPECS = 8

/** Recognises parts without their requests. Earlier results are cached and tried first, so similar parts are cheap. */
class CachingRecogniser {
  readonly #known = new Map<string, Recognised>()
  #seen: readonly FrameSpec[] = []
  readonly meter = new Meter(TOTAL_BUDGET)

  /** `hasValues`: whether another part is a key or value, so that plain text is one too. */
  constructor(readonly hasValues: boolean) {}

  recognise(part: ChunkPart, chosen: Chosen, meter: Meter): Recognised {
    const { bytes, alone, sized } = part
    // The cache key leaves out the correlation id of a response.
    const key =
      alone || bytes.length > MAX_CACHED_BYTES
        ? undefined
        : [chosen.side, ...bytes.subarray(0, 4), ...bytes.subarray(requestAt(bytes, 4) ? 4 : 8)].join()
    const same = key === undefined ? undefined : this.#known.get(key)
    if (same) return same
    const isKey = this.hasValues && part.value && isPlainText(bytes)
    const value = isKey ? { ...part.value, score: PROVEN_VALUE } : part.value
    const framed = sized && (!alone || part.newline !== undefined)
    const found = recognise(bytes, chosen, meter, { framed, seen: this.#seen, value })
    this.meter.use(meter)
    if (key !== undefined) this.#known.set(key, found)
    if (found.candidates[0]?.clean === true)
      this.#seen = [found.spec, ...this.#seen.filter((spec) => !sameSpec(spec, found.spec))].slice(0, MAX_RECENT_SPECS)
    return found
  }
}

/** Requests go in one direction and responses in the other. */
function sideOf({ connection, direction }: ChunkPart, clients: ReadonlySet<string>): Chosen['side'] {
  if (direction === 'client') return 'request'
  if (direction === 'server') return 'response'
  if (direction === undefined) return undefined
  const isClient = clients.has(senderOf({ connection, direction }))
  if (isClient === clients.has(senderOf({ connection, direction: direction === 0 ? 1 : 0 }))) return undefined
  return isClient ? 'request' : 'response'
}

/** A response that begins with zeros can decode as a Produce request, but with a score below this. */
const WEAK_SCORE = 40

/** A clean request, or the response to a known request; undefined where the bytes must be compared with all APIs. */
function choose(
  request: DecodedCandidate | undefined,
  paired: DecodedCandidate | undefined,
): DecodedCandidate | undefined {
  const isConvincing = request?.clean === true && (request.spec.apiKey !== 0 || request.score > WEAK_SCORE)
  if (isConvincing && (paired?.clean !== true || request.score >= paired.score)) return request
  return paired
}

function readAsRequest({ bytes, sized }: ChunkPart, chosen: Chosen): DecodedCandidate | undefined {
  if (chosen.side === 'response' || !sized) return undefined
  const named = requestAt(bytes, 4)
  if (!named) return undefined
  const { apiKey, version } = named
  return readCandidate(bytes, { format: 'size+header+body', side: 'request', apiKey, version })
}

/** The frame as the response to the request that has its correlation id. */
function readAsResponse({ bytes }: ChunkPart, pending: PendingRequests<PendingRequest>): DecodedCandidate | undefined {
  if (bytes.length < 8 || startsValidRecords(bytes)) return undefined
  const request = pending.peek(int32At(bytes, 4))?.spec
  if (!request) return undefined
  const { apiKey, version } = request
  return readCandidate(bytes, { format: 'size+header+body', side: 'response', apiKey, version })
}

/** A candidate with its rows. */
interface DecodedCandidate extends Candidate {
  readonly layout: Layout
}

const candidateOf = ({ spec, clean, score }: DecodedCandidate): Candidate => ({ spec, clean, score })

function readCandidate(bytes: Uint8Array, spec: FrameSpec): DecodedCandidate {
  const layout = decodePlain(bytes, spec)
  return { spec, clean: decodesCleanly(layout), score: plausibility(layout), layout }
}

/** The API and version in a request header, where nothing after them can be decoded. */
function namedIn({ bytes }: ChunkPart, spec: FrameSpec): Partial<FrameSpec> {
  const at = headerStart(spec)
  if (spec.side !== 'request' || !hasHeader(spec) || spec.apiKey !== undefined || bytes.length < at + 4) return {}
  const both = int32At(bytes, at)
  return { apiKey: both >> 16, version: (both << 16) >> 16 }
}

function correlationOf({ bytes }: Pick<ChunkPart, 'bytes'>, spec: FrameSpec): number | undefined {
  const at = headerStart(spec) + (spec.side === 'request' ? 4 : 0)
  return hasHeader(spec) && bytes.length >= at + 4 ? int32At(bytes, at) : undefined
}
