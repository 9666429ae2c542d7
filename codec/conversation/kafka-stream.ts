/** Divides what both sides of a connection send into frames, and finds the request of each response. */
import { int32At } from '../bytes/numbers.ts'
import { concat } from '../bytes/byte-arrays.ts'
import { PendingRequests } from '../frame/pairing.ts'
import { type ByteStream, type Origin, type PeerClose, PEERS } from '../net/byte-stream.ts'
import type { Connection, FrameList, NewFrame, Peer } from './frame-list.ts'
import {
  clientIdAt,
  isRequest,
  isRequestStart,
  isResponseStart,
  MOST_BYTES,
  REQUEST_HEAD,
  RESPONSE_HEAD,
  SIZE_LENGTH,
} from './frame-start.ts'

/** Bytes of a frame that the source does not have. */
export interface Gap {
  /** Where they are missing in the bytes that are there. */
  readonly at: number
  readonly length: number
}

/** Gets the bytes of a frame that was added to the list, and where some are missing in them. They can change after the call. */
export type FrameSink = (index: number, bytes: Uint8Array, gaps: readonly Gap[]) => void

export type { Origin }

const NO_GAPS: readonly Gap[] = []
const NO_BYTES: Uint8Array = new Uint8Array(0)
const SASL_HANDSHAKE = 17
/** Bytes of responses that wait for the first request, with so many more for each. */
const MOST_EARLY = 1 << 24
const EARLY_HEAD = 200
/** So many show by their ids what they are. */
const ENOUGH = 8

/** What one side has sent of a frame that is not finished. There are two for each connection, so it is small. */
class Half {
  /** Whether the next byte belongs to a frame, or is the first of one. */
  isInStep = false
  /** Whether the frame was found behind unknown bytes, and nothing confirms it yet. */
  isUnsure = false
  headLength = 0
  /** How long the head is, as far as that is known. */
  headSize = SIZE_LENGTH
  /** The first twelve bytes as numbers: the size; API key and version, or the correlation id of a response; that of a request. */
  first = 0
  second = 0
  third = 0
  /** The whole frame, with its size; 0 until it is known. */
  size = 0
  /** What is still to come after the head. */
  left = 0
  place = 0
  mark = 0
  /** Bytes that are there. */
  length = 0
  gaps: Gap[] | undefined
  parts: Uint8Array[] | undefined

  /** Reads bytes of the head, and returns where it stopped. */
  readHead(data: Uint8Array, from: number, end: number): number {
    let at = from
    while (this.headLength < this.headSize && at < end) {
      const byte = data[at++]!
      if (this.headLength < 4) this.first = (this.first << 8) | byte
      else if (this.headLength < 8) this.second = (this.second << 8) | byte
      else this.third = (this.third << 8) | byte
      this.headLength++
    }
    return at
  }

  reset(): void {
    this.headLength = this.first = this.second = this.third = this.size = this.left = this.length = 0
    this.headSize = SIZE_LENGTH
    this.gaps = this.parts = undefined
  }
}

interface Early {
  readonly frame: NewFrame
  readonly bytes: Uint8Array
  readonly gaps: readonly Gap[]
}

export class KafkaStream implements ByteStream {
  readonly #list: FrameList
  readonly #connection: Connection
  readonly #sink: FrameSink | undefined
  readonly #likelyClient: Peer | undefined
  readonly #halves = [new Half(), new Half()] as const
  /** Whether a request was found. Until then it can be another protocol, and responses wait. */
  #isSure = false
  #early: Early[] = []
  #earlySize = 0
  /** Whether the client has sent something that is no request. */
  #isDoubtful = false
  readonly #pending = new PendingRequests<number>()
  /** Whether tokens can follow without a header, as after SaslHandshake v0 (KIP-43), and how many have no answer. */
  #hasTokens = false
  #tokens = 0

  /** `likelyClient` decides where the bytes can be a request and a response. */
  constructor(list: FrameList, connection: Connection, sink?: FrameSink, likelyClient?: Peer) {
    this.#list = list
    this.#connection = connection
    this.#sink = sink
    this.#likelyClient = likelyClient
  }

  /** Says that the connection begins with the next bytes, and who opened it. */
  begin(client: Peer): void {
    this.#connection.client = client
    for (const half of this.#halves) half.isInStep = true
  }

  /** Takes the next bytes of a side. They may be overwritten afterwards. */
  push(peer: Peer, data: Uint8Array, start: number, end: number, origin: Origin): void {
    const half = this.#halves[peer]
    if (this.#connection.protocol !== undefined) return
    let first = start
    if (half.isUnsure && half.length > 0 && this.#areFrames(peer, data, start, end)) this.#lose(half)
    if (!half.isInStep) {
      first = this.#findFrame(peer, data, start, end)
      half.isInStep = half.isUnsure = first >= 0
      if (first < 0 && peer === this.#connection.client) this.#isDoubtful = true
    }
    /** Where the bytes of the frame begin that are not kept yet. */
    let begun = first
    for (let at = first; at < end && half.isInStep;) {
      if (half.length === 0) {
        half.place = origin.place
        half.mark = (origin.mark + at - start) | 0
        if (this.#connection.clientId === undefined && peer === this.#connection.client)
          this.#connection.clientId = clientIdAt(data, at, end)
      } else if (origin.place < half.place) half.place = origin.place
      const from = at
      const isHead = half.headLength < half.headSize
      if (isHead) at = half.readHead(data, at, end)
      else {
        at = Math.min(end, at + half.left)
        half.left -= at - from
      }
      half.length += at - from
      if (half.headLength < half.headSize) continue
      if (isHead && !this.#readHead(peer, half)) this.#lose(half)
      else if (half.headLength === half.headSize && half.left === 0) {
        if (half.isUnsure && !this.#isBorder(peer, data, at, end)) this.#lose(half)
        else {
          this.#finish(peer, half, origin.time, data.subarray(begun, at))
          begun = at
        }
      }
    }
    if (this.#sink && half.length > 0) (half.parts ??= []).push(data.slice(begun, end))
  }

  /** Passes over bytes of a side that the source does not have. */
  miss(peer: Peer, length: number, time: number): void {
    const half = this.#halves[peer]
    if (!half.isInStep) return
    if (half.size > 0 && half.headLength < half.headSize) {
      // The rest of the head is missing. The size still tells where the next frame begins.
      half.left += half.headSize - half.headLength
      half.headSize = half.headLength
    }
    const inFrame = Math.min(half.left, length)
    if (inFrame > 0) {
      ;(half.gaps ??= []).push({ at: half.length, length: inFrame })
      half.left -= inFrame
      if (half.left === 0) this.#finish(peer, half, time)
    }
    if (length > inFrame) this.#lose(half)
  }

  /** No more bytes come. What is there of the last frames is added. */
  end(time: number, close?: PeerClose): void {
    for (const peer of PEERS) {
      const half = this.#halves[peer]
      if (half.size > 0) this.#finish(peer, half, time)
    }
    this.#decide()
    this.#early = []
    if (!close) return
    const by = close.peer === (this.#connection.client ?? this.#likelyClient) ? 'client' : 'broker'
    this.#connection.closed = { by, reset: close.reset, time: close.time }
  }

  /** Adds the frames that wait if they are responses without a request: each has a higher id than the one before. */
  #decide(): void {
    const ids = this.#early.map(({ frame }) => frame.correlationId)
    const isRising = ids.length > 1 && ids.every((id, i) => i === 0 || id > ids[i - 1]!)
    if (isRising && !this.#isDoubtful && this.#connection.protocol === undefined) this.#beSure()
  }

  /** It is Kafka: adds the frames that have waited for that. */
  #beSure(): void {
    this.#isSure = true
    for (const { frame, bytes, gaps } of this.#early) this.#add(frame, bytes, gaps)
    this.#early = []
  }

  /** The next frame has to be found. */
  #lose(half: Half): void {
    half.reset()
    half.isInStep = false
  }

  /** Reads the size, and later the rest of the head. False if this is not a frame. */
  #readHead(peer: Peer, half: Half): boolean {
    const fromClient = peer === this.#connection.client
    if (half.size === 0) {
      const size = half.first
      // The greeting of TLS can look like a very large request.
      const isGreeting = fromClient && !this.#isSure && isTls(size)
      // Only a token can be empty.
      if (
        !isGreeting &&
        size >= (this.#hasTokens || this.#tokens > 0 ? 0 : RESPONSE_HEAD - SIZE_LENGTH) &&
        size <= MOST_BYTES
      ) {
        half.size = SIZE_LENGTH + size
        half.headSize = Math.min(half.size, fromClient ? REQUEST_HEAD : RESPONSE_HEAD)
        half.left = half.size - half.headSize
        return true
      }
    } else if (!fromClient || this.#isSure) return true
    else if (half.headLength === REQUEST_HEAD && isRequest(half.first, half.second)) {
      this.#beSure()
      return true
    }
    if (fromClient && !this.#isSure) this.#connection.protocol = isTls(half.first) ? 'tls' : 'other'
    return false
  }

  /** Adds a frame; `last` has those of its bytes that are not kept. */
  #finish(peer: Peer, half: Half, time: number, last = NO_BYTES): void {
    const isResponse = peer !== this.#connection.client
    const isToken = isResponse
      ? this.#tokens > 0 && this.#pending.peek(half.second) === undefined
      : this.#hasTokens && (half.headLength < REQUEST_HEAD || !isRequest(half.first, half.second))
    const hasHead = half.headLength === (isResponse ? RESPONSE_HEAD : REQUEST_HEAD) && !isToken
    const frame = {
      connection: this.#connection.index,
      isResponse,
      kind: isToken ? ('sasl-token' as const) : ('message' as const),
      isComplete: half.length === half.size,
      time,
      size: half.size,
      apiKey: hasHead && !isResponse ? half.second >> 16 : -1,
      version: hasHead && !isResponse ? (half.second << 16) >> 16 : -1,
      correlationId: hasHead ? (isResponse ? half.second : half.third) : 0,
      place: half.place,
      mark: half.mark,
    }
    const { parts, gaps = NO_GAPS } = half
    const bytes = parts ? concat([...parts, last]) : last
    half.reset()
    half.isUnsure = false
    if (this.#isSure) this.#add(frame, bytes, gaps)
    else {
      this.#early.push({ frame, bytes: bytes.slice(), gaps })
      this.#earlySize += EARLY_HEAD + bytes.length
      // A single frame can be large, and its id does not tell anything.
      const isTooMuch = this.#earlySize > MOST_EARLY && this.#early.length > 1
      if (isTooMuch || this.#early.length === ENOUGH) this.#decide()
      if (isTooMuch) {
        this.#early = []
        this.#earlySize = 0
      }
    }
  }

  #add(frame: NewFrame, bytes: Uint8Array, gaps: readonly Gap[]): void {
    const index = this.#list.add(frame)
    if (frame.kind === 'sasl-token') this.#tokens += frame.isResponse ? -1 : 1
    else if (frame.isResponse) {
      const request = this.#pending.take(frame.correlationId)
      if (request !== undefined) this.#list.pair(request, index)
    } else {
      // Some clients send the first token before they have the answer.
      this.#hasTokens = frame.apiKey === SASL_HANDSHAKE && frame.version === 0
      this.#pending.add(frame.correlationId, index)
    }
    this.#sink?.(index, bytes, gaps)
  }

  /**
   * Where the next frame begins, after bytes that are not known; -1 if it does not begin here. Mostly that is the start of what
   * was sent at once. Behind it, only whole frames up to the end count, because a few bytes can look like anything.
   */
  #findFrame(peer: Peer, data: Uint8Array, start: number, end: number): number {
    if (this.#isFrameStart(peer, data, start, end)) return start
    const tried = new Set<number>()
    for (let at = start + 1; at + RESPONSE_HEAD <= end; at++) if (this.#areFrames(peer, data, at, end, tried)) return at
    return -1
  }

  /** Whether these bytes are one or more whole frames. `tried` has the places from which they are not. */
  #areFrames(peer: Peer, data: Uint8Array, start: number, end: number, tried?: Set<number>): boolean {
    let at = start
    while (at + RESPONSE_HEAD <= end) {
      const next = at + SIZE_LENGTH + int32At(data, at)
      if (next < at + RESPONSE_HEAD || next > end || tried?.has(at) || !this.#isKnownStart(peer, data, at, end))
        return false
      tried?.add(at)
      at = next
    }
    return at === end
  }

  /** Whether a frame can end here: what is sent at once ends too, or the next frame begins. */
  #isBorder(peer: Peer, data: Uint8Array, at: number, end: number): boolean {
    return end - at < REQUEST_HEAD || this.#isKnownStart(peer, data, at, end)
  }

  /** Whether this can be a frame of a side whose role is known. */
  #isKnownStart(peer: Peer, data: Uint8Array, start: number, end: number): boolean {
    const { client } = this.#connection
    if (client === undefined) return false
    if (client === peer) return isRequestStart(data, start, end, true)
    const list = this.#list
    const request = this.#pending.peek(int32At(data, start + SIZE_LENGTH))
    return request !== undefined && isResponseStart(data, start, end, list.apiKey(request), list.version(request))
  }

  #isFrameStart(peer: Peer, data: Uint8Array, start: number, end: number): boolean {
    if (end - start < RESPONSE_HEAD) return false
    const { client } = this.#connection
    if (client !== undefined && this.#isKnownStart(peer, data, start, end)) return true
    if (client === undefined && isRequestStart(data, start, end, (this.#likelyClient ?? peer) === peer)) {
      this.#connection.client = peer
      return true
    }
    if (client === peer || int32At(data, start) !== end - start - SIZE_LENGTH) return false
    this.#connection.client = peer === 0 ? 1 : 0
    return true
  }
}

/** The start of a handshake record, or of application data. */
const isTls = (first: number): boolean => first >>> 24 >= 0x14 && first >>> 24 <= 0x17 && ((first >> 16) & 0xff) === 3
