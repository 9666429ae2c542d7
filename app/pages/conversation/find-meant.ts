/** Decides whether a pasted frame is shown as it was meant, and finds the rows of its mistakes there. */
import {
  type Diagnostic,
  findPath,
  hasSecrets,
  isMissingRow,
  type Layout,
  layoutAsMeant,
  listRepairs,
  spliced,
} from '../../../codec/index.ts'
import { layoutOf, NO_FORMATS } from '../../document/source.ts'
import type { MeantFrame } from '../../viewer/diagnosis/use-verdicts.ts'
import type { JudgedState } from '../../viewer/diagnosis/assess-state.ts'
import type { Headline } from '../../viewer/diagnosis/verdict.ts'

/** Undefined unless the cause is certain, and its fix leaves no problem. */
export function findMeant(
  { bytes, layout, opened }: JudgedState,
  { fault, mistakes = fault?.parts }: Headline,
  secretsShown = false,
): MeantFrame | undefined {
  // A wrong checksum moves no field.
  if (layout.problems.length > 0 && layout.problems.every(({ code }) => code === 'crc-mismatch')) return undefined
  const explanation = fault?.explanation
  const [repair] = explanation?.problems.length === 0 ? listRepairs(explanation) : []
  if (!repair || !mistakes || mistakes.some(({ hedge }) => hedge)) return undefined
  const { fix, spec } = repair
  const fixed = layoutOf({ bytes: spliced(bytes, fix.changes), spec, formats: NO_FORMATS })
  // A malformed frame masks more than the fixed one would, in case its lengths are wrong.
  if (!secretsShown && (hasSecrets(layout) || hasSecrets(fixed))) return undefined
  const meant = layoutAsMeant(layout, fixed, fix.changes)
  // What was decompressed is shown below the row of its path, so that must be the same bytes.
  if (!meant || opened.some(({ path }) => meant.row(path) >= 0 && !isSameRow(layout, meant, path))) return undefined
  return { meant, mistakes: mistakes.map((one) => ({ ...one, path: findRow(meant, one) })) }
}

function isSameRow(written: Layout, meant: Layout, path: string): boolean {
  const [a, b] = [written.row(path), meant.row(path)]
  return a >= 0 && written.start(a) === meant.start(b) && written.end(a) === meant.end(b)
}

/** The path of the leaf that has the bytes of a mistake, or that lacks them. */
function findRow(meant: Layout, { path, range }: Diagnostic): string {
  if (!range) return findPath(meant, path, 0)
  for (let row = 0; row < meant.rowCount && range.end === range.start; row++)
    if (isMissingRow(meant, row) && meant.start(row) === range.start) return meant.path(row)
  return findPath(meant, '', range.start)
}
