/** The mistake that only the page knows: bytes that the user has just typed in the grid. */
import {
  type Diagnostic,
  findPath,
  hasSecrets,
  hexDigits,
  hexText,
  isBroken,
  type Layout,
  sameBytes,
  type Splice,
} from '../../../codec/index.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import { prefixLength } from '../grid/leaves.ts'

/** Longer changes are left to the diagnosis. */
const MAX_TYPED_BYTES = 16

export const FIX_LENGTHS = 'Fix lengths and checksums. The other bytes stay as you typed them.'

/** The layout before bytes were typed in the grid, and what was written over it. */
export interface Typed {
  readonly base: Layout
  readonly change: Splice
}

/**
 * The mistake of typing over bytes of a frame that was intact, and the bytes that correct it. This needs no search, which
 * could find another cause that fits too. `repaired` has the typed bytes with the right lengths and checksums.
 */
export function blameTyping(
  layout: Layout,
  { base, change: { start, end, bytes: written } }: Typed,
  repaired: Uint8Array | undefined,
  problem: Diagnostic,
): { readonly mistake: Diagnostic; readonly bytes: Uint8Array } | undefined {
  const isOverwrite = written.length === end - start && layout.bytes.length === base.bytes.length
  if (!isOverwrite || written.length > MAX_TYPED_BYTES || base.problems.some(({ severity }) => isBroken(severity)))
    return undefined
  const old = base.bytes.subarray(start, end)
  const isSecret = hasSecrets(base) || hasSecrets(layout)
  const row = base.at(start)
  const path = withFieldNames(base.path(row), base)
  const isLength = base.content(row) !== undefined && start < base.start(row) + prefixLength(base, row)
  const bytes = repaired ?? base.bytes
  const isUndone = sameBytes(bytes, base.bytes)
  const mistake: Diagnostic = {
    title: `You typed ${isSecret ? 'over the bytes' : `${hexText(written)} over ${hexText(old)}`} at 0x${hexDigits(start)}.`,
    text: `That is ${isLength ? 'the length of' : 'in'} ${path}. Decoding now fails. ${problem.text}`,
    remedy: isUndone ? `Restore ${isSecret ? 'the bytes' : hexText(old)}.` : FIX_LENGTHS,
    path: findPath(layout, base.path(row), start),
    range: { start, end },
    replacement: isUndone && !isSecret ? old : undefined,
  }
  return { mistake, bytes }
}
