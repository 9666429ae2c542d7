/** The library's verdict on bytes: `judgeLayout` with the cause and fix of a diagnosis. */
import { nearestRow } from '../edit/edit.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { hasHeader } from '../frame/frame-spec.ts'
import { openAllCompressed } from '../frame/open-compressed.ts'
import { formatProblem } from '../layout/format-problem.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken } from '../layout/problem.ts'
import { isValueProblem } from '../nested/values/resolve.ts'
import { formatReaction, type Reaction } from '../rules/reaction.ts'
import { judgeLayout, type LayoutVerdict } from '../rules/verdict.ts'
import { formatViolation } from '../rules/violations.ts'
import { diagnose } from './diagnose.ts'
import type { Diagnosis, Fix, RootCause } from './diagnosis.ts'
import { formatRootCause } from './wording/format-diagnosis.ts'
import { isMisread } from './cause/misreading.ts'

export interface Verdict extends Pick<LayoutVerdict, 'status' | 'violations'> {
  /** What brokers do with the request, if it is not valid and that is known. */
  readonly reaction?: Reaction
  /** For a malformed frame: the mistake, and the bytes that correct it. */
  readonly cause?: RootCause
  readonly fix?: Fix
  /** The verdict in a few sentences. */
  readonly message: string
}

/** No rule is applied to bytes of another protocol, or to a body whose API is only a guess. */
export function judgeDiagnosis(
  { layout, spec, sure, foreign, severity, remarks, rootCause }: Diagnosis,
  decompressed: readonly Layout[],
  foundAs?: FrameSpec,
): LayoutVerdict {
  const verdict = withoutShiftedFields(judgeLayout(layout, decompressed, foundAs), rootCause)
  const isMalformed =
    verdict.status === 'malformed' || isBroken(severity) || remarks.some(({ code }) => code === 'size-missing')
  if (!foreign && (sure || hasHeader(spec))) return isMalformed ? { ...verdict, status: 'malformed' } : verdict
  return { status: isMalformed ? 'malformed' : 'valid', violations: [] }
}

/** A batch header that lacks a field, or has one of the wrong width, breaks rules with values that nobody wrote. */
const withoutShiftedFields = (verdict: LayoutVerdict, cause: RootCause | undefined): LayoutVerdict =>
  cause?.facts.of === 'batch'
    ? { ...verdict, violations: verdict.violations.filter(({ path }) => !path.includes('batch[')) }
    : verdict

/** A problem inside a nested format leaves the frame around it well-formed, but its reader still fails. */
function describeNestedProblem(spaces: readonly Layout[]): string | undefined {
  for (const layout of spaces)
    for (const problem of layout.problems) {
      const row = problem.severity === 'warning' && !isValueProblem(problem) ? nearestRow(layout, problem.path) : -1
      const carrier = row < 0 ? undefined : layout.lineage(row).findLast((at) => layout.shape(at).carries !== undefined)
      if (carrier !== undefined)
        return `The frame is well-formed, but the content of ${layout.path(carrier)} is not. ${formatProblem(problem)}`
    }
  return undefined
}

/** Would a broker accept these bytes? `chosen` says what they are, as in `diagnose`. Never rejects because of the bytes. */
export async function judgeFrame(bytes: Uint8Array, chosen: Partial<FrameSpec> = {}): Promise<Verdict> {
  const diagnosis = diagnose(bytes, chosen)
  const spaces = await openAllCompressed(diagnosis.layout)
  const { status, violations, malformed } = judgeDiagnosis(diagnosis, spaces.slice(1))
  const reaction = malformed?.reaction ?? violations.find((one) => one.reaction)?.reaction
  const cause = status === 'malformed' ? diagnosis.rootCause : undefined
  const [best] = diagnosis.explanations
  const fix = cause && best?.code === cause.code ? best.fix : undefined
  const problem = malformed?.problem ?? spaces.flatMap(({ problems }) => problems).find((one) => isBroken(one.severity))
  const sentences = [
    cause ? formatRootCause(cause, best) : problem && formatProblem(problem),
    malformed && formatReaction(malformed.reaction, isMisread(diagnosis)),
    ...violations.map(formatViolation),
    status === 'malformed' ? undefined : describeNestedProblem(spaces),
  ]
  const message = sentences.filter(Boolean).join(' ') || 'Well-formed, and no known rule is broken.'
  return { status, violations, ...(reaction && { reaction }), ...(cause && { cause }), ...(fix && { fix }), message }
}
