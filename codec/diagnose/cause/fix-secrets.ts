/** Keeps secrets out of a diagnosis: marks the new bytes of fixes and rewrites, and masks the numbers of its cause. */
import { placeSplices, spliced } from '../../bytes/byte-arrays.ts'
import type { Range } from '../../bytes/range.ts'
import { decodeAs } from '../../frame/decode.ts'
import type { Layout } from '../../layout/layout.ts'
import { maskNumbers } from '../../layout/masked-problems.ts'
import type { Problem } from '../../layout/problem.ts'
import { hasSecrets, overlaps, secretsIn, withoutUnvetted } from '../../layout/secrets.ts'
import { type Explanation, type Fix, isMove, type RootCause } from '../diagnosis.ts'
import { severeProblems } from '../severe-problems.ts'

/** Whether it takes masked bytes for a wrong number, and would quote them. A real length or count has a zero byte. */
export function quotesSecret({ at: { offset }, facts }: Explanation, broken: Layout): boolean {
  const isLarge = [facts.stated, facts.found].some((number) => Math.abs(Number(number)) > 0xffff)
  return (
    isLarge && overlaps(secretsIn(broken), offset, offset + 1) && !broken.bytes.subarray(offset, offset + 4).includes(0)
  )
}

/** The cause comes from a layout without marks, and has the numbers of its first problem. */
export function maskCause(cause: RootCause, plain: Layout, broken: Layout): RootCause {
  const secrets = secretsIn(broken)
  const quotes = ({ expected, actual }: Problem): boolean => actual === cause.actual || expected === cause.expected
  const source = cause.problem ?? (secrets.length === 0 ? undefined : severeProblems(plain).find(quotes))
  const masked = source && maskNumbers(source, secrets)
  if (!masked?.unmasked) return cause
  const { expected, actual } = cause
  return {
    ...cause,
    expected: expected === source!.expected ? masked.expected : expected,
    actual: actual === source!.actual ? masked.actual : actual,
    ...(cause.problem && { problem: masked }),
    unmasked: { expected, actual },
  }
}

/** `broken` is the frame before any fix, with its nested formats. */
export function withSecrets(explanation: Explanation, broken: Layout): Explanation {
  const { fix, fixedSpec, rewrite } = explanation
  const mark = (one: Fix, secrets: readonly Range[], masked = secretsIn(broken)): Fix => {
    const movesMasked = isMove(explanation.code) && one.changes.some(({ start, end }) => overlaps(masked, start, end))
    return markChanges(one, movesMasked ? [{ start: 0, end: Infinity }] : secrets, masked)
  }
  const fixed = fix && fixedSpec && hasSecrets(broken) && decodeAs(spliced(broken.bytes, fix.changes), fixedSpec)
  // A rewrite has read every byte, so it judges those that the broken frame left unread.
  const rewriteFix = rewrite && mark(rewrite.fix, rewrite.secrets, withoutUnvetted(secretsIn(broken)))
  return {
    ...explanation,
    ...(fixed && { fix: mark(fix, secretsIn(fixed)) }),
    ...(rewriteFix && { rewrite: { ...rewrite, fix: rewriteFix } }),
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
