/** Adds the frames of one connection to the list: tells raw SASL tokens from messages, and pairs each response with its request. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import { API } from '../catalog/api-keys.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { PendingRequests } from '../frame/pairing.ts'
import { responseSpec } from '../frame/response-spec.ts'
import { findMessageEnd } from '../frame/unfinished-frame.ts'
import type { FrameList } from './frame-list.ts'
import { isRequest, REQUEST_HEAD, RESPONSE_HEAD, SIZE_LENGTH } from './frame-start.ts'
import type { FrameHead } from './probation.ts'
import type { Gap } from './partial-frame.ts'

export interface PlacedFrame extends FrameHead {
  readonly place: number
  readonly mark: number
  readonly gaps?: readonly Gap[] | undefined
}

export class FramePairer {
  readonly #list: FrameList
  readonly #connection: number
  readonly #pending = new PendingRequests<number>()
  /** Whether raw SASL tokens may follow, as after SaslHandshake v0 (KIP-43), and how many still await a response. */
  #hasTokens = false
  #pendingTokens = 0

  constructor(list: FrameList, connection: number) {
    this.#list = list
    this.#connection = connection
  }

  /** Whether the next frame of either side can be a token. */
  get mayGetToken(): boolean {
    return this.#hasTokens || this.#pendingTokens > 0
  }

  expectTokens(): void {
    this.#hasTokens = true
  }

  dropPendingTokens(): void {
    this.#pendingTokens = 0
  }

  /** The index of the request with this id that awaits a response. */
  findRequest(correlationId: number): number | undefined {
    return this.#pending.peek(correlationId)
  }

  /** How to read a message that is not listed yet; undefined for a response to no known request, and for a token. */
  findSpec(bytes: Uint8Array, isResponse: boolean): Partial<FrameSpec> | undefined {
    if (!isResponse) {
      const isToken = this.#hasTokens && !isRequest(int32At(bytes, 0), int32At(bytes, SIZE_LENGTH))
      return isToken ? undefined : { side: 'request', apiKey: uint16At(bytes, 4), version: uint16At(bytes, 6) }
    }
    const request = this.#pending.peek(int32At(bytes, SIZE_LENGTH))
    if (request === undefined) return undefined
    return responseSpec({ apiKey: this.#list.apiKey(request), version: this.#list.version(request) }, bytes)
  }

  /**
   * The size that a frame should have, given the rest of its segment from the header at `start` on. It is larger than `size`
   * if no frame follows there, and a whole message reaches to the next frame or to the end of the segment.
   */
  correctSize(size: number, data: Uint8Array, start: number, end: number, isResponse: boolean): number {
    if (size < 0 || start + size > end || this.#isBoundary(data, start + size, end, isResponse)) return size
    // The size itself can be in an earlier segment.
    const head = new Uint8Array(REQUEST_HEAD)
    new DataView(head.buffer).setInt32(0, end - start)
    head.set(data.subarray(start, start + REQUEST_HEAD - SIZE_LENGTH), SIZE_LENGTH)
    const spec = this.findSpec(head, isResponse)
    const messageEnd = spec ? findMessageEnd(data.subarray(0, end), start, end - start, spec) : -1
    const isTooSmall = messageEnd > start + size && this.#isBoundary(data, messageEnd, end, isResponse)
    return isTooSmall ? messageEnd - start : size
  }

  /** Whether the rest of a segment is exactly a response without its size, and no response with one. */
  isUnsizedResponse(data: Uint8Array, start: number, end: number): boolean {
    const request = end - start >= RESPONSE_HEAD ? this.#pending.peek(int32At(data, start)) : undefined
    if (request === undefined || this.#isBoundary(data, start, end, true)) return false
    const spec = { side: 'response', apiKey: this.#list.apiKey(request), version: this.#list.version(request) } as const
    return findMessageEnd(data.subarray(0, end), start, end - start, spec) === end
  }

  #isBoundary(data: Uint8Array, at: number, end: number, isResponse: boolean): boolean {
    if (end - at < RESPONSE_HEAD) return at === end
    const second = int32At(data, at + SIZE_LENGTH)
    return isResponse ? this.#pending.peek(second) !== undefined : isRequest(int32At(data, at), second)
  }

  /** Returns the frame's index in the list. */
  add(frame: PlacedFrame, isResponse: boolean, time: number): number {
    const { size, headLength, second } = frame
    const isToken = isResponse
      ? this.#pendingTokens > 0 && this.#pending.peek(second) === undefined
      : this.#hasTokens && (headLength < REQUEST_HEAD || !isRequest(size - SIZE_LENGTH, second))
    const hasHead = headLength >= (isResponse ? RESPONSE_HEAD : REQUEST_HEAD) && !isToken
    const apiKey = hasHead && !isResponse ? second >> 16 : -1
    const version = hasHead && !isResponse ? (second << 16) >> 16 : -1
    const correlationId = hasHead ? (isResponse ? second : frame.third) : 0
    const index = this.#list.add({
      connection: this.#connection,
      isResponse,
      kind: isToken ? 'sasl-token' : 'message',
      isComplete: frame.length === size,
      gaps: frame.gaps?.filter(({ at }) => at < frame.length),
      time,
      size,
      apiKey,
      version,
      correlationId,
      place: frame.place,
      mark: frame.mark,
    })
    if (isToken) this.#pendingTokens += isResponse ? -1 : 1
    else if (isResponse) {
      const request = this.#pending.take(correlationId)
      if (request !== undefined) this.#list.pair(request, index)
    } else {
      // Some clients send the first token before they have the response. After v1, a token without a header is a common mistake.
      this.#hasTokens = apiKey === API.SaslHandshake
      this.#pending.add(correlationId, index)
    }
    return index
  }
}
