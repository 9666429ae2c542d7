/** Marks the new bytes of fixes and rewrites that are a password or a token. */
import { placeSplices, spliced } from '../../bytes/byte-arrays.ts'
import type { Range } from '../../bytes/range.ts'
import { decodeAs } from '../../frame/decode.ts'
import type { Layout } from '../../layout/layout.ts'
import { hasSecrets, overlaps, secretsIn } from '../../layout/secrets.ts'
import { type Explanation, type Fix, isMove } from '../diagnosis.ts'

/** `broken` is the frame before any fix, with its nested formats. */
export function withSecrets(explanation: Explanation, broken: Layout): Explanation {
  const { fix, fixedSpec, rewrite } = explanation
  const mark = (one: Fix, secrets: readonly Range[]): Fix => {
    const masked = secretsIn(broken)
    const movesMasked = isMove(explanation.code) && one.changes.some(({ start, end }) => overlaps(masked, start, end))
    return markChanges(one, movesMasked ? [{ start: 0, end: Infinity }] : secrets, masked)
  }
  const fixed = fix && fixedSpec && hasSecrets(broken) && decodeAs(spliced(broken.bytes, fix.changes), fixedSpec)
  return {
    ...explanation,
    ...(fixed && { fix: mark(fix, secretsIn(fixed)) }),
    ...(rewrite && { rewrite: { ...rewrite, fix: mark(rewrite.fix, rewrite.secrets) } }),
  }
}

/**
 * `secrets` are those after the fix, and `masked` those before it. A change can move a field, so all its bytes count as
 * secret if it replaces any that are masked.
 */
function markChanges(fix: Fix, secrets: readonly Range[], masked: readonly Range[]): Fix {
  const changes = placeSplices(fix.changes).map(({ change, after }) => {
    const inside = (overlaps(masked, change.start, change.end) ? [after] : secrets)
      .map(({ start, end }) => ({
        start: Math.max(start, after.start) - after.start,
        end: Math.min(end, after.end) - after.start,
      }))
      .filter(({ start, end }) => start < end)
    return inside.length === 0 ? change : { ...change, secrets: inside }
  })
  return { ...fix, changes }
}
