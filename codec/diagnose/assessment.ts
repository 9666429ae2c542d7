/**
 * Joins all that is wrong with a frame into one list. Every view draws this list, and none merges or ranks for itself.
 *
 *     decoder's problems --+
 *     broker's rules ------+
 *     response's rules ----+--> entries, each once, with title, text and fixes --> status, and their order
 *     diagnosis -----------+
 *
 * `assessFrame` gathers all the evidence. The page has it in stages, because its diagnosis comes from a worker and the
 * response's rules load on demand; a long list has no time for a diagnosis. Both pass what they have.
 */
import type { Edit } from '../edit/edit.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { formatProblem } from '../layout/format-problem.ts'
import type { Layout } from '../layout/layout.ts'
import { unmask } from '../layout/masked-problems.ts'
import { bySeverity, isBroken, type Problem, type Severity, worstOf } from '../layout/problem.ts'
import { isValueProblem } from '../nested/values/resolve.ts'
import { VERSION_CODES } from '../rules/frame-rules.ts'
import type { Reaction } from '../rules/reaction.ts'
import type { ResponseMismatch } from '../rules/response/check-response.ts'
import { judgeLayout, type LayoutVerdict } from '../rules/verdict.ts'
import { formatViolationFix, formatViolationReaction, type Violation } from '../rules/violations.ts'
import { isNested, listRepairs, type OfferedRepair, type Remark, type RootCause } from './diagnosis.ts'
import type { DescribedDiagnosis, Diagnostic } from './diagnostic.ts'
import { byOffset, isRecordRemark, remarkOnRecords } from './record-remarks.ts'
import { formatRemark } from './wording/format-remark.ts'
import { titleOfProblem, titleOfRemark } from './wording/titles.ts'

export interface FrameEvidence {
  readonly layout: Layout
  /** Its compressed batches, as far as they are open. */
  readonly decompressed?: readonly Layout[] | undefined
  /** Whether API or version are a guess. No rule is then applied to a body without its header. */
  readonly isGuess?: boolean | undefined
  /** How the frame was found: a log's frame can have stand-ins for its records. */
  readonly spec?: FrameSpec | undefined
  readonly diagnosis?: Partial<DescribedDiagnosis> | undefined
  readonly mismatches?: readonly ResponseMismatch[] | undefined
  /** Whether problems may quote the bytes of a secret. */
  readonly showSecrets?: boolean | undefined
}

/** New bytes, or edits of fields. */
export type EntryFix = OfferedRepair | readonly Edit[]

interface Placed extends Diagnostic {
  readonly code: string
  readonly severity: Severity
  readonly start: number
  readonly end: number
  /** The best comes first. */
  readonly fixes: readonly EntryFix[]
}

export interface CauseEntry extends Placed {
  readonly kind: 'cause'
  readonly cause: RootCause
  /** The row nearest to `path`, which may name a field that is missing. */
  readonly rowPath: string
  readonly fixes: readonly OfferedRepair[]
  /** False for what only explains a note, such as the truncated batch at the end of a Fetch response. */
  readonly isMistake: boolean
}

export interface ProblemEntry extends Placed {
  readonly kind: 'problem'
  readonly problem: Problem
  /** 0 in the frame itself, and from 1 on in its decompressed batches. */
  readonly space: number
  /** Whether it goes away with the cause. */
  readonly isConsequence: boolean
  /** Whether the cause names it as one of its mistakes, so that sentences need not repeat it. */
  readonly isInCause: boolean
  /** Whether it is about a record's key or value, which a broker does not read. */
  readonly isOfValue: boolean
  /** Set for the problem that decides what brokers do with a malformed request. */
  readonly reaction: Reaction | undefined
}

export type Entry =
  | CauseEntry
  | ProblemEntry
  | (Placed & { readonly kind: 'rule'; readonly violation: Violation })
  | (Placed & { readonly kind: 'mismatch'; readonly mismatch: ResponseMismatch })
  | (Placed & { readonly kind: 'remark'; readonly remark: Remark })

export interface Assessment {
  readonly status: LayoutVerdict['status']
  readonly severity: Severity | 'none'
  /** The cause, then the problems, broken rules, mismatches and remarks. */
  readonly entries: readonly Entry[]
  /** Whether a broker that accepts the request reads other values than were meant. */
  readonly isMisread: boolean
}

export const entriesOf = <Kind extends Entry['kind']>(
  { entries }: Pick<Assessment, 'entries'>,
  kind: Kind,
): Extract<Entry, { kind: Kind }>[] => entries.filter((one): one is Extract<Entry, { kind: Kind }> => one.kind === kind)

export function assess(evidence: FrameEvidence): Assessment {
  const { layout, decompressed = [], diagnosis = {}, mismatches = [], showSecrets } = evidence
  const { status, violations, malformed } = applyRules(evidence)
  const cause = findCause(evidence)
  const follows = findConsequences(evidence, cause)
  const namesCrc = cause?.explanation?.also?.some(({ code }) => code === 'crc') === true
  const entries: Entry[] = cause ? [cause] : []
  for (const [space, { problems }] of [layout, ...decompressed].entries())
    for (const found of problems) {
      const problem = showSecrets === true ? unmask(found) : found
      const isOfValue = isValueProblem(problem)
      entries.push({
        ...placeOf(problem, problem.severity),
        kind: 'problem',
        title: titleOfProblem(problem, isOfValue),
        text: formatProblem(problem),
        problem,
        space,
        isConsequence: space === 0 && follows(problem),
        isInCause: namesCrc && problem.code === 'crc-mismatch',
        isOfValue,
        reaction: found === malformed?.problem ? malformed.reaction : undefined,
      })
    }
  entries.push(...violations.map(toRuleEntry), ...mismatches.map((one) => toMismatchEntry(one, cause)))
  const isTold = ({ code }: Remark): boolean => [...violations, ...mismatches].some((one) => one.code === code)
  for (const remark of listRemarks(evidence, cause)) if (!isTold(remark)) entries.push(toRemarkEntry(remark))
  const isMalformed =
    isBroken(diagnosis.severity) || entries.some(({ kind, code }) => kind === 'remark' && code === 'size-missing')
  return {
    status: isMalformed ? 'malformed' : status,
    severity: worstOf([...entries, { severity: diagnosis.severity ?? 'none' }]),
    entries,
    isMisread: diagnosis.isMisread === true,
  }
}

const placeOf = ({ code, path, start, end }: Pick<Placed, 'code' | 'path' | 'start' | 'end'>, severity: Severity) => ({
  code,
  severity,
  path,
  start,
  end,
  fixes: [],
})

const toRuleEntry = (violation: Violation): Entry => ({
  ...placeOf(violation, 'warning'),
  kind: 'rule',
  isRule: true,
  title: violation.rule,
  text: [violation.rule, formatViolationReaction(violation)].filter(Boolean).join(' '),
  remedy: formatViolationFix(violation),
  fixes: violation.fix ? [[violation.fix, ...(violation.moreFixes ?? [])]] : [],
  violation,
})

/** A diagnosis can have found the same mistake, and then knows its fix. */
const toMismatchEntry = (mismatch: ResponseMismatch, cause: CauseEntry | undefined): Entry => ({
  ...placeOf(mismatch, mismatch.race === 'likely' ? 'info' : 'warning'),
  ...(cause?.code === mismatch.code && { fixes: cause.fixes, remedy: cause.remedy }),
  kind: 'mismatch',
  title: mismatch.title,
  text: `${mismatch.title} ${mismatch.rule}`,
  mismatch,
})

const toRemarkEntry = (remark: Remark): Entry => ({
  ...placeOf({ ...remark, start: remark.offset }, remark.severity),
  kind: 'remark',
  title: titleOfRemark(remark),
  text: formatRemark(remark),
  remark,
})

/** No rule is applied to bytes of another protocol, or to a body whose API is only a guess. */
function applyRules({ layout, decompressed, spec, isGuess, diagnosis }: FrameEvidence): LayoutVerdict {
  const verdict = judgeLayout(layout, decompressed, spec)
  const hasHeader = layout.subject.kind === 'frame' && layout.subject.hasHeader !== false
  if (diagnosis?.foreign || (isGuess && !hasHeader))
    return { status: verdict.status === 'malformed' ? 'malformed' : 'valid', violations: [] }
  // A batch header that lacks a field, or has one of the wrong width, breaks rules with values that nobody wrote.
  const hasShiftedBatch = diagnosis?.rootCause?.facts.of === 'batch'
  return hasShiftedBatch
    ? { ...verdict, violations: verdict.violations.filter(({ path }) => !path.includes('batch[')) }
    : verdict
}

const stopsDecoding = ({ problems }: Layout): boolean => problems.some(({ severity }) => isBroken(severity))

function findCause({ layout, diagnosis = {} }: FrameEvidence): CauseEntry | undefined {
  const { rootCause: cause, described, explanations: [best] = [], severity = 'none' } = diagnosis
  if (!cause || !described) return undefined
  const explanation = best?.code === cause.code ? best : undefined
  const isHidden = !cause.problem && isBroken(severity)
  return {
    ...described,
    ...placeOf({ ...cause, start: cause.offset }, severity === 'none' ? 'info' : severity),
    rowPath: described.path,
    kind: 'cause',
    cause,
    explanation,
    fixes: explanation ? listRepairs(explanation) : [],
    isMistake: stopsDecoding(layout) || isHidden || isNested(cause) || cause.code === 'error-35-layout',
  }
}

/** By place, because the diagnosis can have decoded the bytes by itself, and without their values. */
function findConsequences(
  { layout, diagnosis: { consequences = [], problems = [] } = {} }: FrameEvidence,
  cause: CauseEntry | undefined,
): (problem: Problem) => boolean {
  const known = consequences.map((index) => problems[index]!)
  // With a wrong length, a whole batch only seems partial.
  const refutesPartial =
    cause !== undefined && isBroken(cause.severity) && !cause.cause.problem && !stopsDecoding(layout)
  return ({ code, path, start }) =>
    (refutesPartial && code === 'partial-batch') ||
    known.some((one) => one.code === code && one.path === path && one.start === start)
}

/** Those of the diagnosis, with the records of all open batches. With a known mistake, odd values only follow from it. */
function listRemarks(
  { layout, decompressed = [], diagnosis }: FrameEvidence,
  cause: CauseEntry | undefined,
): readonly Remark[] {
  const known = diagnosis?.remarks
  const hasSeenAll = known !== undefined && decompressed.length === 0
  if (hasSeenAll || isBroken(cause?.severity) || stopsDecoding(layout)) return known ?? []
  return [...(known ?? []).filter((one) => !isRecordRemark(one)), ...remarkOnRecords(layout, decompressed)].sort(
    byOffset,
  )
}

/** Whether it only says that a version was removed or is unstable, which is no mistake in the frame. */
export const isAboutRelease = ({ code }: Pick<Entry, 'code'>): boolean =>
  VERSION_CODES.includes(code) && code !== 'future-version'

const RANKS = [
  'mistake',
  'broken',
  'rule',
  'mismatch',
  'cause',
  'problem',
  'remark',
  'release',
  'race',
  'note',
] as const

/** The entries in the order in which they make the verdict. The problems of keys and values make none. */
export function rankEntries({ entries, status }: Assessment): Entry[] {
  const isMismatchToo = ({ code }: Entry): boolean =>
    entries.some((one) => one.kind === 'mismatch' && one.code === code)
  const classify = (entry: Entry): (typeof RANKS)[number] => {
    if (entry.kind === 'rule') return isAboutRelease(entry) ? 'release' : 'rule'
    if (entry.kind === 'mismatch') return entry.severity === 'info' ? 'race' : 'mismatch'
    if (entry.kind === 'cause') {
      const hasOwnRepair = entry.fixes.length > 0 && !isMismatchToo(entry)
      return hasOwnRepair || (entry.isMistake && isBroken(entry.severity)) ? 'mistake' : 'cause'
    }
    if (entry.kind === 'problem' && (isBroken(entry.severity) || (entry.reaction && status === 'malformed')))
      return 'broken'
    return entry.severity === 'info' ? 'note' : entry.kind
  }
  const rankOf = (entry: Entry): number => RANKS.indexOf(classify(entry))
  return entries
    .filter((entry) => entry.kind !== 'problem' || !entry.isOfValue)
    .sort((a, b) => rankOf(a) - rankOf(b) || (a.kind === 'problem' && b.kind === 'problem' ? bySeverity(a, b) : 0))
}
