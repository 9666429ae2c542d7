/** Forwards the bytes from a client to a broker, and remembers which requests expect a response. */
import { int32At, uint16At } from '../../bytes/numbers.ts'
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { headerVersionOf, messageOf, resolveHeader } from '../../frame/header.ts'
import { resolveMessage } from '../../schema/resolve.ts'
import type { ResolvedStruct } from '../../schema/types.ts'
import { splitStruct, isKnownVersion } from './broker-plans.ts'
import { FieldReader } from './field-reader.ts'
import { FramePieces } from './frame-pieces.ts'
import type { PendingRequests } from '../../frame/pairing.ts'
import { perCatalog } from '../../catalog/own-catalog.ts'

export interface WaitingRequest {
  readonly correlationId: number
  readonly apiKey: number
  readonly version: number
}

/** The size, API key, version and correlation id. */
const HEAD_BYTES = 12
/** A version that no broker knows. */
const UNKNOWN_VERSION = 0x7fff

export class RequestStream {
  readonly #frames = new FramePieces(HEAD_BYTES)
  readonly #waiting: PendingRequests<WaitingRequest>
  /** Reads a Produce request up to its field Acks. */
  #acks: FieldReader | undefined

  constructor(waiting: PendingRequests<WaitingRequest>) {
    this.#waiting = waiting
  }

  /**
   * Returns the bytes to forward. It can change `data` in place: an ApiVersions request newer than the catalog gets a
   * version that no broker knows. The broker then lists its versions in a v0 response, and the client retries with an
   * older version.
   */
  push(data: Uint8Array): Uint8Array {
    const { bytes, pieces } = this.#frames.add(data)
    for (const { start, end, isFirst } of pieces) {
      let from = start
      if (isFirst) {
        this.#acks = undefined
        if (end - start < HEAD_BYTES) continue
        this.#begin(bytes, start)
        from += 4
      }
      if (this.#acks && !this.#acks.isDone) this.#acks.read(bytes.subarray(from, end))
    }
    return bytes.subarray(0, pieces.at(-1)?.end ?? 0)
  }

  /** The bytes that are still buffered when the client has finished. */
  end(): Uint8Array {
    return this.#frames.end()
  }

  #begin(bytes: Uint8Array, at: number): void {
    const apiKey = uint16At(bytes, at + 4)
    const version = uint16At(bytes, at + 6)
    const request = { apiKey, version, correlationId: int32At(bytes, at + 8) }
    this.#waiting.add(request.correlationId, request)
    if (apiKey === API.ApiVersions && version > getApi(apiKey)!.versions.hi) {
      bytes[at + 6] = UNKNOWN_VERSION >> 8
      bytes[at + 7] = UNKNOWN_VERSION & 0xff
    }
    if (apiKey === API.Produce && isKnownVersion(apiKey, version)) this.#acks = this.#acksOf(request)
  }

  /** With acks=0, the broker does not respond. */
  #acksOf(request: WaitingRequest): FieldReader {
    return new FieldReader(upToAcks(request.version), {
      field: ({ field, value }) => {
        if (field.name === 'Acks' && value === 0) this.#waiting.cancel(request.correlationId, request)
      },
    })
  }
}

const starts = perCatalog(() => new Map<number, readonly ResolvedStruct[]>())

function upToAcks(version: number): readonly ResolvedStruct[] {
  let start = starts().get(version)
  if (!start) {
    const api = getApi(API.Produce)!
    const message = resolveMessage(messageOf(api, 'request'), version)
    const count = message.fields.findIndex(({ name }) => name === 'Acks') + 1
    start = [resolveHeader('request', headerVersionOf(api, 'request', version)), splitStruct(message, count)[0]]
    starts().set(version, start)
  }
  return start
}
