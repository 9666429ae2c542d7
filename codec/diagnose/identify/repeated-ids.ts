/**
 * Chooses the request of a response where several wait with its correlation id. On a connection, that is the oldest.
 * Other text can lack any response, so there it is the oldest for which the response decodes.
 */
import { int32At } from '../../bytes/numbers.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { PendingRequests } from '../../frame/pairing.ts'
import { findUnsizedLayout } from '../recognise/response-layout.ts'
import { decodesCleanly, lacksOnlyItsEnd } from '../severe-problems.ts'
import type { ChunkPart } from '../split/split-chunks.ts'

export interface PendingRequest {
  readonly index: number
  readonly spec: FrameSpec
}

type Pending = PendingRequests<PendingRequest>

/** Bounds the work for each response in a text whose requests all have one id. */
const MAX_COMPARED_REQUESTS = 256

function listRivals(pending: Pending, { connection }: ChunkPart, id: number): PendingRequest[] {
  const oldest = pending.peek(id)
  if (!oldest) return []
  return connection === undefined ? pending.list(id, MAX_COMPARED_REQUESTS) : [oldest]
}

/** Runs a test once for each API and version. */
function oncePerMessage(test: (spec: FrameSpec) => boolean): (request: PendingRequest) => boolean {
  const results = new Map<string, boolean>()
  return ({ spec }) => {
    const key = `${spec.apiKey} ${spec.version}`
    if (!results.has(key)) results.set(key, test(spec))
    return results.get(key)!
  }
}

/** A truncated response fits if it is sound as far as it goes. */
function fitsAsResponse(bytes: Uint8Array, { apiKey, version }: FrameSpec): boolean {
  const layout = decodePlain(bytes, { format: 'size+header+body', side: 'response', apiKey, version })
  const isTruncated = int32At(bytes, 0) > bytes.length - 4
  if (!isTruncated) return decodesCleanly(layout)
  const endsEarly = layout.problems.every(({ code }) => code === 'size-mismatch')
  return lacksOnlyItsEnd(layout) && !endsEarly
}

/** For a response with a size. `latest` is the request directly before it, if no later response has that id. */
export function chooseRequest(pending: Pending, part: ChunkPart, latest?: PendingRequest): PendingRequest | undefined {
  const rivals = listRivals(pending, part, int32At(part.bytes, 4))
  if (rivals.length <= 1) return rivals[0]
  const fits = oncePerMessage((spec) => fitsAsResponse(part.bytes, spec))
  const chosen = [...rivals, ...(latest ? [latest] : [])].find(fits) ?? rivals[0]!
  // Of several attempts at one request, the only response belongs to the last.
  const isEarlierAttempt = latest && latest.spec.apiKey === chosen.spec.apiKey && fits(latest) === fits(chosen)
  return isEarlierAttempt ? latest : chosen
}

/** For a response that begins with its correlation id. Undefined if it fits no request without a size. */
export function chooseUnsizedRequest(pending: Pending, part: ChunkPart): PendingRequest | undefined {
  const { bytes } = part
  const id = int32At(bytes, 0)
  const rivals = bytes.length >= 4 ? listRivals(pending, part, id) : []
  return rivals.find(oncePerMessage((spec) => findUnsizedLayout(bytes, { ...spec, id }) === 'header+body'))
}
