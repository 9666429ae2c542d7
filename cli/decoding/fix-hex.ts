/** The bytes of a fix as hex, with their secrets masked. `bytes` and `secrets` are those before the fix. */
import {
  byOffset,
  type Explanation,
  type Fix,
  hexPairs,
  MASKED_BYTE,
  type Range,
  withoutUnvetted,
} from '../../codec/index.ts'

/** The bytes with the changes made. They are put together from both, so that the secret bytes of each stay masked. */
function changedPairs(
  { changes }: Fix,
  bytes: Uint8Array,
  secrets: readonly Range[],
  showSecrets: boolean,
  { start, end }: Range,
): string[] {
  let at = start
  const pairs = changes.toSorted(byOffset).flatMap((change) => {
    const between = hexPairs(bytes, secrets, at, change.start)
    at = change.end
    return [...between, ...hexPairs(change.bytes, showSecrets ? [] : (change.secrets ?? []))]
  })
  return pairs.concat(hexPairs(bytes, secrets, at, end))
}

/** The new bytes for the range of a fix. The first and last change can begin or end with unchanged bytes outside it. */
export function fixHex(fix: Fix, bytes: Uint8Array, secrets: readonly Range[], showSecrets: boolean): string {
  const start = fix.changes.reduce((min, change) => Math.min(min, change.start), fix.start)
  const end = fix.changes.reduce((max, change) => Math.max(max, change.end), fix.end)
  const pairs = changedPairs(fix, bytes, secrets, showSecrets, { start, end })
  return pairs.slice(fix.start - start, pairs.length - (end - fix.end)).join('')
}

/** The whole frame after a rewrite. A secret can show as one only in the right version. */
export function rewriteHex(
  rewrite: NonNullable<Explanation['rewrite']>,
  bytes: Uint8Array,
  secrets: readonly Range[],
  showSecrets: boolean,
): string {
  const pairs = changedPairs(rewrite.fix, bytes, withoutUnvetted(secrets), showSecrets, { start: 0, end: bytes.length })
  for (const { start, end } of showSecrets ? [] : rewrite.secrets) pairs.fill(MASKED_BYTE, start, end)
  return pairs.join('')
}
