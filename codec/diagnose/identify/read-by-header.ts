/** Decodes a part as what its header says: a request, or the response to the request with its correlation id. */
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { hasWrongMagic } from '../hypotheses/batch-magic.ts'
import { type Chosen, requestAt } from '../possible-specs.ts'
import type { Candidate } from '../recognise/candidates.ts'
import { plausibility } from '../score/plausibility.ts'
import { decodesCleanly } from '../severe-problems.ts'
import type { ChunkPart } from '../split/split-chunks.ts'
import { WEAK_SCORE } from '../weights.ts'

/** A clean request, or the response to a known request; undefined where the bytes must be compared with all APIs. */
export function choose(
  request: DecodedCandidate | undefined,
  paired: DecodedCandidate | undefined,
): DecodedCandidate | undefined {
  const isConvincing = request?.clean === true && (request.spec.apiKey !== 0 || request.score > WEAK_SCORE)
  if (isConvincing && (paired?.clean !== true || request.score >= paired.score)) return request
  return paired
}

export function readAsRequest({ bytes, sized }: ChunkPart, chosen: Chosen): DecodedCandidate | undefined {
  if (chosen.side === 'response' || !sized) return undefined
  const named = requestAt(bytes, 4)
  if (!named) return undefined
  const { apiKey, version } = named
  return readCandidate(bytes, { format: 'size+header+body', side: 'request', apiKey, version })
}

/** The frame as the response to the request that has its correlation id. */
export function readAsResponse({ bytes }: ChunkPart, request: FrameSpec | undefined): DecodedCandidate | undefined {
  if (bytes.length < 8 || startsValidRecords(bytes) || hasWrongMagic(bytes)) return undefined
  if (!request) return undefined
  const { apiKey, version } = request
  return readCandidate(bytes, { format: 'size+header+body', side: 'response', apiKey, version })
}

/** A candidate with its rows. */
export interface DecodedCandidate extends Candidate {
  readonly layout: Layout
}

function readCandidate(bytes: Uint8Array, spec: FrameSpec): DecodedCandidate {
  const layout = decodePlain(bytes, spec)
  return { spec, clean: decodesCleanly(layout), score: plausibility(layout), layout }
}
