/** The verdict on a frame: what the pane's bar says about it, what the inspector adds, and what Apply fix does. */
import { withFieldNames } from '../../text/row-labels.ts'
import {
  bareSpec,
  decodeFrame,
  entriesOf,
  formatProblem,
  formatReaction,
  formatRemark,
  formatViolationFix,
  formatViolationReaction,
  getApi,
  hasSecrets,
  isBroken,
  isValueProblem,
  judgeLayout,
  labelValue,
  rankEntries,
  sameBytes,
  smallestFrame,
  specLabel,
  spliced,
  structureName,
  VERSION_CODES,
  type CauseEntry,
  type Edit,
  type Entry,
  type Explanation,
  type FrameSpec,
  type Layout,
  type OfferedRepair,
  type Problem,
  type Range,
  type Remark,
  type Splice,
  type Violation,
} from '../../../codec/index.ts'
import { listLayouts } from '../../document/schema-store.ts'
import type { Fault, Mistake } from '../../document/shown-bytes.ts'
import type { WorkerDiagnosis } from '../../workers/paste-types.ts'
import { assessState, type JudgedState } from './assess-state.ts'
import { describeBriefly, describeRemarkBriefly, describeValueWarning } from './titles.ts'
import { blameTruncation, blameTyping, findPath, isTruncated, listMistakes, type Typed } from './mistakes.ts'

/** The bytes and spec that result from following an explanation or its fix. */
export interface NextStep {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
  /** What the fix replaces in the old bytes, if that is known. */
  readonly splices?: readonly Splice[] | undefined
}

export interface FrameVerdict {
  readonly level: 'ok' | 'warning' | 'error'
  /** Brokers would not accept the frame, but the user made no mistake. The level is `ok`. */
  readonly isCalm?: true
  /** The frame is the smallest instance, whose zeros and empty strings break rules. */
  readonly hasPlaceholders?: true
  /** The verdict in a few words. */
  readonly title: string
  /** A one-word title for narrow screens. The default depends on `level`. */
  readonly shortTitle?: string | undefined
  /** A second sentence, shown if there is room. */
  readonly note?: string | undefined
  /** Whether its text says which of two frames it is about. */
  readonly namesSide?: true
  readonly fault?: Fault | undefined
  /** The causes of a malformed frame. */
  readonly mistakes?: readonly Mistake[] | undefined
  /** The explanation that they and the fix come from. */
  readonly explanation?: Explanation | undefined
  /** What Apply fix does: replace the bytes and their spec, or make these edits. */
  readonly fix?: NextStep | readonly Edit[] | undefined
}

export interface Evidence {
  /** Null until the worker has responded. */
  readonly diagnosis: WorkerDiagnosis | null
  /** Set if the user typed over lengths or checksums: the same bytes with the correct ones. */
  readonly repaired?: Uint8Array | undefined
  /** Set if the bytes result from typing in the grid. */
  readonly typed?: Typed | undefined
  /** Whether the spec is only a guess, because the bytes do not identify themselves. */
  readonly isGuess?: boolean | undefined
  /** Set if the guess is only between these versions. */
  readonly openVersions?: string | undefined
}

export const WELL_FORMED: FrameVerdict = { level: 'ok', title: 'Well-formed' }

/** The first warning about a record key or value that is shown on its own, outside a frame. */
export const findValueWarning = ({ layout }: JudgedState): Problem | undefined =>
  layout.subject.kind === 'value'
    ? layout.problems.find((problem) => problem.severity === 'warning' && isValueProblem(problem))
    : undefined

export const afterRepair = (bytes: Uint8Array, { fix, spec }: OfferedRepair): NextStep => ({
  bytes: spliced(bytes, [fix]),
  spec: bareSpec(spec),
  splices: fix.changes,
})

/** Whether the verdict warns or offers a fix, for which a phone's bar has no room. */
export const needsCard = ({ level, fix }: FrameVerdict): boolean => level !== 'ok' || fix !== undefined

/** The broken rule, followed by the broker's reaction. */
export const describeViolation = (violation: Violation): string =>
  [violation.rule, formatViolationReaction(violation)].filter(Boolean).join(' ')

export function judge(state: JudgedState, evidence: Evidence): FrameVerdict {
  const assessment = assessState(state, evidence)
  const ranked = rankEntries(assessment)
  const ofBytes = judgeBytes(
    state,
    ranked.filter(({ kind }) => kind !== 'rule'),
    evidence,
  )
  if (ranked[0]?.kind === 'rule' && assessment.status !== 'malformed') {
    const violations = entriesOf(assessment, 'rule').map(({ violation }) => violation)
    const ofRule = judgeViolations(state, violations)
    return ofRule.isCalm && ofBytes.level !== 'ok' ? ofBytes : ofRule
  }
  const deciding = entriesOf(assessment, 'problem').find((one) => one.reaction)
  if (!deciding) return ofBytes
  const verdict = ofBytes.fault ? ofBytes : judgeProblem(state, deciding.problem)
  const { fault, note } = verdict
  const reaction = formatReaction(deciding.reaction!, assessment.isMisread)
  if (verdict.level === 'error') return { ...verdict, note: [reaction, note].filter(Boolean).join(' ') }
  return {
    ...verdict,
    note: note ?? reaction,
    fault: fault && { ...fault, cause: `${fault.cause} ${reaction}` },
  }
}

function judgeViolations(state: JudgedState, violations: readonly Violation[]): FrameVerdict {
  const smallest = findSmallestInstance(state.layout)
  // After an edit of the smallest instance, what the user broke matters more than its placeholders.
  const isOwn = ({ code, path }: Violation): boolean =>
    !smallest?.violations.some((other) => other.code === code && other.path === path)
  const violation = violations.find(isOwn) ?? violations[0]!
  const { code, path, rule, reaction, fix } = violation
  const note = formatViolationReaction(violation)
  if (VERSION_CODES.includes(code) && code !== 'future-version')
    return { level: 'ok', isCalm: true, title: rule, shortTitle: reaction ? 'Removed' : 'Unstable', note }
  if (smallest && sameBytes(state.bytes, smallest.bytes)) return judgePlaceholders(state.layout, violations)
  // A release that is newer than the catalog may accept the version.
  const newer = state.layout.problems.find((problem) => problem.code === 'newer-version')
  const cause = newer ? `${withFieldNames(formatProblem(newer), state.layout)} ${note}` : describeViolation(violation)
  const fault = { path, rule, cause, fix: formatViolationFix(violation) }
  return { level: 'warning', title: rule, shortTitle: reaction && 'Rejected', note, fault, fix: fix && [fix] }
}

function judgePlaceholders(layout: Layout, violations: readonly Violation[]): FrameVerdict {
  const { path, rule, reaction } = violations.find((one) => one.reaction) ?? violations[0]!
  const broker = reaction?.releases === undefined ? 'A broker' : `Kafka ${reaction.releases}`
  const note = reaction ? `${broker} would reject ${namePlaceholder(layout, layout.row(path))}.` : rule
  return { level: 'ok', isCalm: true, hasPlaceholders: true, title: 'Well-formed.', note }
}

/** Such as `the empty GroupId`. */
function namePlaceholder(layout: Layout, row: number): string {
  const name = structureName(layout, row)
  if (layout.value(row) === '') return `the empty ${name}`
  return layout.shape(row).code === 'uuid' ? `the all-zero ${name}` : `${name} ${labelValue(layout, row).text}`
}

const smallestInstances = new Map<string, { readonly bytes: Uint8Array; readonly violations: readonly Violation[] }>()

function findSmallestInstance({ subject: { apiKey = -1, version = 0 } }: Layout) {
  const api = getApi(apiKey)
  if (!api || version < api.versions.lo || version > api.versions.hi) return undefined
  const key = `${apiKey} ${version}`
  if (!smallestInstances.has(key)) {
    const bytes = smallestFrame(api, 'request', version)
    smallestInstances.set(key, { bytes, violations: judgeLayout(decodeFrame(bytes, { side: 'request' })).violations })
  }
  return smallestInstances.get(key)
}

/** Tells the first of the ranked entries, unless the page knows better: the user has just typed the mistake. */
function judgeBytes(
  state: JudgedState,
  ranked: readonly Entry[],
  { diagnosis, repaired, typed, isGuess, openVersions }: Evidence,
): FrameVerdict {
  const entries = ranked.filter(({ kind, severity }) => kind === 'cause' || severity !== 'info')
  const problems = entriesOf({ entries }, 'problem').map(({ problem }) => problem)
  const [worst] = problems
  const ofTyping = typed && worst && isBroken(worst.severity) && blameTyping(state.layout, typed, repaired, worst)
  if (ofTyping) {
    const { mistake, bytes } = ofTyping
    return { ...judgeProblem(state, worst), mistakes: [mistake], fix: { spec: state.spec, bytes } }
  }
  if (worst?.code === 'crc-mismatch' && problems.every(({ code }) => code === worst.code))
    return {
      ...judgeChecksums(state, problems),
      explanation: diagnosis?.explanations.find(({ code }) => code === 'crc'),
    }
  const [lead] = entries
  const verdict =
    lead?.kind === 'cause'
      ? judgeCause(state, lead, diagnosis!, worst)
      : lead?.kind === 'remark'
        ? judgeRemark(state, lead.remark)
        : worst && judgeProblem(state, worst)
  if (verdict?.fault && worst && repaired) {
    const fix = 'Fix lengths and checksums. The other bytes stay as you typed them.'
    // The mistakes of the diagnosis belong to another fix.
    const own = judgeProblem(state, worst)
    return { ...own, fault: { ...own.fault!, fix }, fix: { spec: state.spec, bytes: repaired } }
  }
  if (verdict && !verdict.fix && isTruncated(state.layout))
    return { ...verdict, mistakes: [blameTruncation(state.layout)] }
  if (verdict) return verdict
  const ofValue = findValueWarning(state)
  if (ofValue) return { level: 'warning', title: describeValueWarning(ofValue) }
  return isGuess
    ? { ...WELL_FORMED, title: 'Well-formed.', note: describeGuess(state.spec, openVersions) }
    : WELL_FORMED
}

/** A wrong checksum needs no diagnosis: the decoder has computed the right one. */
function judgeChecksums({ layout }: JudgedState, problems: readonly Problem[]): FrameVerdict {
  const [first] = problems as [Problem]
  const toBytes = (sum: string | number): Uint8Array => Uint8Array.from([24, 16, 8, 0], (by) => Number(sum) >>> by)
  return {
    level: isBroken(first.severity) ? 'error' : 'warning',
    title: problems.length === 1 ? 'The CRC does not match.' : `${problems.length} CRCs do not match.`,
    fault: {
      path: first.path,
      cause: withFieldNames(formatProblem(first), layout),
      fix: `Correct the CRC: write ${first.expected}. No length changes.`,
      change: { before: toBytes(first.actual), after: toBytes(first.expected) },
    },
    fix: problems.map(({ path, expected }): Edit => ({ op: 'set', path, value: Number(expected) })),
  }
}

const judgeRemark = ({ layout }: JudgedState, remark: Remark): FrameVerdict => ({
  level: 'warning',
  title: describeRemarkBriefly(remark),
  fault: { path: findPath(layout, remark.path, remark.offset), cause: withFieldNames(formatRemark(remark), layout) },
})

function judgeCause(
  state: JudgedState,
  { cause, explanation: best, repairs: [repair], severity }: CauseEntry,
  diagnosis: WorkerDiagnosis,
  worst: Problem | undefined,
): FrameVerdict {
  const { causes } = diagnosis
  const finding = diagnosis.finding!
  const problem = cause.problem ?? worst
  const hasOtherId = worst && diagnosis.remarks.some(({ code }) => code === 'correlation-id')
  const { layout, bytes } = state
  // No single change of a rewrite is the mistake.
  const changes = repair && !repair.rewrite ? repair.fix.changes : []
  const change = changes.find(({ start }) => start > 0) ?? changes[0]
  const isMalformed = isBroken(severity) || isBroken(worst?.severity)
  return {
    level: isMalformed ? 'error' : severity === 'warning' ? 'warning' : 'ok',
    title: finding.title ?? (problem ? describeBriefly(layout, problem) : 'The bytes do not decode.'),
    note: hasOtherId
      ? 'The correlation id does not match either.'
      : best?.doubt && repair && !isMalformed
        ? 'This is one possible cause.'
        : undefined,
    fault: {
      path: findPath(layout, finding.path, finding.offset),
      cause: withFieldNames(finding.text, layout),
      fix: finding.remedy && withFieldNames(finding.remedy, layout),
      change: change && showChange(state, change, change.secrets ?? []),
    },
    mistakes: isMalformed && causes ? listMistakes(layout, causes, best?.doubt !== undefined) : undefined,
    explanation: causes && best,
    fix: repair && afterRepair(bytes, repair),
  }
}

/** The bytes before and after a fix, for display; undefined if they could be part of a secret. */
function showChange(state: JudgedState, { start, end, bytes }: Splice, secrets: readonly Range[]): Fault['change'] {
  if (secrets.length > 0 || hasSecrets(state.layout)) return undefined
  return { before: state.bytes.subarray(start, end), after: bytes }
}

function judgeProblem(state: JudgedState, problem: Problem): FrameVerdict {
  const layout = listLayouts(state).find(({ problems }) => problems.includes(problem)) ?? state.layout
  // A broken stream is in the compressed bytes, not in the batch around them.
  const stream = problem.code.startsWith('stream-') ? layout.origin : undefined
  const path = stream ? stream.layout.path(stream.row) : findPath(layout, problem.path, problem.start)
  return {
    level: isBroken(problem.severity) ? 'error' : 'warning',
    title: describeBriefly(layout, problem),
    fault: { path, cause: withFieldNames(formatProblem(problem), state.layout) },
  }
}

/** The names of APIs, structures and products keep their case, and take no article. */
export const asPartOfSentence = (name: string): string =>
  name
    .replace(/^(?:Text|Record batches)\b/, (words) => words.toLowerCase())
    .replace(/^Integer\b/, 'an integer')
    .replace(/^(?:Record|Metadata record|Floating-point)\b/, (words) => `a ${words.toLowerCase()}`)

export const describeGuess = (spec: FrameSpec, openVersions?: string): string =>
  openVersions
    ? `Only the version is unknown: ${openVersions}, with the same fields.`
    : `Decoding it as ${asPartOfSentence(specLabel(spec))} is a guess.`
