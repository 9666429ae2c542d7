/** The words for a string, bytes or records of which the input has only the start. */
import { hexEncode } from '../../bytes/hex.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import type { Layout } from '../../layout/layout.ts'
import { findPartialContent } from '../../layout/partial-content.ts'
import { MASK } from '../../layout/secrets.ts'

interface PartialFormat {
  readonly showSecrets: boolean
  /** Formats bytes as text; null if they are none. */
  readonly formatText: (bytes: Uint8Array) => string | null
  readonly maxHexBytes: number
}

/** `41 of 268 bytes: "{\"item\":"…`. Undefined for a row that has all its content. */
export function formatPartialValue(layout: Layout, row: number, format: PartialFormat): string | undefined {
  const partial = layout.isWhole(row) ? undefined : findPartialContent(layout.tape, row)
  if (!partial) return undefined
  const { bytes, length } = partial
  const { secret, startOf } = layout.shape(row)
  const count = `${bytes.length} of ${formatQuantity(length, 'byte')}`
  if (secret === true && !format.showSecrets) {
    // After an earlier mistake, what is read as the length can be a part of the secret.
    const isLengthMasked = layout.end(row) - layout.start(row) > bytes.length
    return `${isLengthMasked ? 'truncated' : count}: ${MASK}`
  }
  if (!startOf || bytes.length === 0) return count
  return `${count}: ${format.formatText(bytes) ?? `${hexEncode(bytes.subarray(0, format.maxHexBytes), ' ')} `}…`
}
