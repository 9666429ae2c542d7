/** Puts the entries of an assessment into words. */
import { joinAdvice } from '../layout/advice.ts'
import type { Severity } from '../layout/problem.ts'
import { formatReaction, type Reaction } from '../rules/reaction.ts'
import { formatMismatch } from '../rules/response/check-response.ts'
import { formatViolation } from '../rules/violations.ts'
import type { Assessment, CauseEntry, Entry } from './assessment.ts'
import type { Explanation } from './diagnosis.ts'
import { explanationTitle, statesDoubt } from './wording/format-diagnosis.ts'

/** With its place, and without what brokers do with a malformed request. */
export function formatEntry(entry: Entry): string {
  if (entry.kind === 'rule') return formatViolation(entry.violation)
  return entry.kind === 'mismatch' ? formatMismatch(entry.mismatch) : joinAdvice(entry)
}

/** A cause that stands alone, with its doubt or its label. */
export function formatLabelledCause(entry: CauseEntry, isGuess = false): string {
  const text = formatEntry(entry)
  const isOnlySymptom = !entry.explanation && entry.cause.problem !== undefined
  return isOnlySymptom || statesDoubt(text) ? text : `${isGuess ? 'Likely cause' : 'Cause'}: ${text}`
}

/** Only the name and the place of a cause, without any value. */
export function formatCauseTitle(explanation: Explanation): string {
  const { doubt, at } = explanation
  const place = at.path === '' ? '' : `, at ${at.path}`
  return `${doubt ? 'Possible cause' : 'Cause'}: ${explanationTitle(explanation)}${place}.`
}

/** One thing that is wrong with a frame, or unusual. docs/json-output.md documents the names. */
export interface ReportedProblem {
  /** The number of the decompressed batch that it is in, from 1. Absent in the frame itself. */
  readonly space?: number
  readonly code: string
  readonly severity: Severity
  readonly start: number
  readonly end: number
  readonly path: string
  readonly expected: string | number | null
  readonly actual: string | number | null
  readonly message: string
  /** What brokers do with the request, if that is known. */
  readonly reaction?: Reaction
  /** The field of the request that a response does not match. */
  readonly request?: { readonly start: number; readonly end: number; readonly path: string }
}

function reportEntry(entry: Entry, isMisread: boolean): ReportedProblem {
  const { code, severity, start, end, path } = entry
  const common = { code, severity, start, end, path, expected: null, actual: null, message: formatEntry(entry) }
  if (entry.kind === 'problem') {
    const { space, problem, reaction } = entry
    const reported = { ...(space > 0 && { space }), ...common, expected: problem.expected, actual: problem.actual }
    return reaction
      ? { ...reported, message: `${common.message} ${formatReaction(reaction, isMisread)}`, reaction }
      : reported
  }
  if (entry.kind === 'rule' && entry.violation.reaction) return { ...common, reaction: entry.violation.reaction }
  const asked = entry.kind === 'mismatch' ? entry.mismatch.request : undefined
  return asked ? { ...common, request: { start: asked.start, end: asked.end, path: asked.path } } : common
}

/** All entries but the cause. */
export const reportProblems = ({ entries, isMisread }: Assessment): ReportedProblem[] =>
  entries.filter(({ kind }) => kind !== 'cause').map((entry) => reportEntry(entry, isMisread))
