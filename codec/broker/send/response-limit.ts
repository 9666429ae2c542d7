/** What is read of a response costs memory for each element, and 60 MB of zeros can be ten million of them. */
import { formatNumber } from '../../bytes/quantities.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'

/** About 300,000 partitions of a Metadata response. Most records of a large frame get no rows. */
const MAX_ROWS = 5_000_000
/** No message has so many rows in fewer bytes. */
const MIN_BYTES = MAX_ROWS / 8

/** A phrase that says by how much a response is too large to read; undefined if it is not. */
export function findExcessFields(response: Uint8Array, spec: FrameSpec): string | undefined {
  const count = response.length < MIN_BYTES ? 0 : decodePlain(response, spec).rowCount
  return count > MAX_ROWS ? `${formatNumber(count)} fields, over the limit of ${formatNumber(MAX_ROWS)}` : undefined
}
