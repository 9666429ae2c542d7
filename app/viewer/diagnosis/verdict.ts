/** Words the first entry of a frame's assessment for the pane's bar. The codec has decided which entry that is. */
import {
  type Assessment,
  bareSpec,
  decodeFrame,
  type DescribedDiagnosis,
  type Diagnostic,
  type Edit,
  entriesOf,
  type Entry,
  findLead,
  formatReaction,
  formatViolationReaction,
  type FrameSpec,
  getApi,
  hasSecrets,
  isAboutRelease,
  isBroken,
  isPart,
  judgeLayout,
  labelValue,
  type Layout,
  type OfferedRepair,
  rankEntries,
  sameBytes,
  smallestFrame,
  specLabel,
  type Splice,
  spliced,
  structureName,
  type Violation,
} from '../../../codec/index.ts'
import { listLayouts } from '../../document/schema-store.ts'
import { withFieldNames, withRowLabels } from '../../text/row-labels.ts'
import { assessState, type JudgedState } from './assess-state.ts'
import { blameTyping, FIX_LENGTHS, type Typed } from './typed-mistake.ts'

/** The bytes and spec that result from following an explanation or its fix. */
export interface NextStep {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
  /** What the fix replaces in the old bytes, if that is known. */
  readonly splices?: readonly Splice[] | undefined
}

/** What the pane's bar shows. */
export interface Headline {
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
  /** The entry that it tells. */
  readonly fault?: Diagnostic | undefined
  /** Set if that entry, or its parts, are told above the tree. */
  readonly mistakes?: readonly Diagnostic[] | undefined
  /** What Apply fix does: replace the bytes and their spec, or make these edits. */
  readonly fix?: NextStep | readonly Edit[] | undefined
}

export interface Evidence {
  /** Null until the worker has responded. */
  readonly diagnosis: DescribedDiagnosis | null
  /** Set if the user typed over lengths or checksums: the same bytes with the correct ones. */
  readonly repaired?: Uint8Array | undefined
  /** Set if the bytes result from typing in the grid. */
  readonly typed?: Typed | undefined
  /** Whether the spec is only a guess, because the bytes do not identify themselves. */
  readonly isGuess?: boolean | undefined
  /** Set if the guess is only between these versions. */
  readonly openVersions?: string | undefined
  /** Whether the frame was found in an input, and so did not begin as a sample. */
  readonly isFound?: boolean | undefined
}

export const WELL_FORMED: Headline = { level: 'ok', title: 'Well-formed' }

/** The first warning about a record key or value that is shown on its own, outside a frame. */
export const findValueWarning = (state: JudgedState): Entry | undefined =>
  state.layout.subject.kind === 'value'
    ? entriesOf(assessState(state), 'problem').find(({ severity, isOfValue }) => severity === 'warning' && isOfValue)
    : undefined

export const afterRepair = (bytes: Uint8Array, { fix, spec }: OfferedRepair): NextStep => ({
  bytes: spliced(bytes, [fix]),
  spec: bareSpec(spec),
  splices: fix.changes,
})

/** Whether the verdict warns or offers a fix, for which a phone's bar has no room. */
export const needsCard = ({ level, fix }: Headline): boolean => level !== 'ok' || fix !== undefined

/** What Apply fix does for an entry. */
export function findFix({ bytes }: Pick<JudgedState, 'bytes'>, { fixes: [fix] }: Entry): Headline['fix'] {
  return fix && 'fix' in fix ? afterRepair(bytes, fix) : fix
}

/** With the names that the rows have on the screen, and without bytes that could be part of a secret. */
const asShown = (layout: Layout, diagnostic: Diagnostic): Diagnostic => ({
  ...diagnostic,
  title: withRowLabels(diagnostic.title),
  text: withFieldNames(diagnostic.text, layout),
  remedy: diagnostic.remedy && withFieldNames(diagnostic.remedy, layout),
  replacement: hasSecrets(layout) ? undefined : diagnostic.replacement,
  parts: diagnostic.parts?.map((part) => asShown(layout, part)),
})

export function judge(state: JudgedState, evidence: Evidence): Headline {
  const assessment = assessState(state, evidence)
  const lead = findLead(assessment, listLayouts(state))
  if (lead?.kind === 'rule') return tellRule(state, assessment, lead, evidence)
  if (lead) return withReaction(tellTyping(state, assessment, evidence) ?? tell(state, assessment, lead), assessment)
  const ofValue = findValueWarning(state)
  if (ofValue) return { level: 'warning', title: ofValue.title }
  const { isGuess, openVersions } = evidence
  return isGuess
    ? { ...WELL_FORMED, title: 'Well-formed.', note: describeGuess(state.spec, openVersions) }
    : WELL_FORMED
}

function tell(state: JudgedState, assessment: Assessment, entry: Entry): Headline {
  const ranked = rankEntries(assessment)
  const isMalformed = ranked.some(({ severity }) => isBroken(severity))
  const fault = asShown(state.layout, entry)
  const fix = findFix(state, entry)
  const hasOtherId = ranked.some((one) => one !== entry && one.code === 'correlation-id')
  const isPossible = fix !== undefined && entry.explanation?.doubt !== undefined
  const isOnlyNote = entry.kind === 'cause' && entry.severity === 'info'
  const told = { title: fault.title, fault, fix }
  if (isMalformed)
    return { ...told, level: 'error', note: hasOtherId ? 'The correlation id does not match either.' : undefined }
  return { ...told, level: isOnlyNote ? 'ok' : 'warning', note: isPossible ? 'This is one possible cause.' : undefined }
}

/** The page knows better than a diagnosis if the user has just typed the mistake. */
function tellTyping(state: JudgedState, assessment: Assessment, { typed, repaired }: Evidence): Headline | undefined {
  if (!typed && !repaired) return undefined
  const ofDecoder = { ...assessment, entries: entriesOf(assessment, 'problem') }
  const worst = findLead(ofDecoder, listLayouts(state))
  if (!worst) return undefined
  const own = tell(state, assessment, worst)
  const fault = { ...own.fault!, parts: undefined }
  const blamed = typed && isBroken(worst.severity) && blameTyping(state.layout, typed, repaired, fault)
  if (blamed)
    return { ...own, fault: { ...fault, parts: [blamed.mistake] }, fix: { spec: state.spec, bytes: blamed.bytes } }
  if (!repaired || worst.fixes.length > 0) return undefined
  return { ...own, fault: { ...fault, remedy: FIX_LENGTHS }, fix: { spec: state.spec, bytes: repaired } }
}

/** Adds what brokers do with a malformed request. */
function withReaction(headline: Headline, assessment: Assessment): Headline {
  const deciding = entriesOf(assessment, 'problem').find((one) => one.reaction)?.reaction
  if (!deciding) return headline
  const { level, note, fault } = headline
  const reaction = formatReaction(deciding, assessment.isMisread)
  if (level === 'error') return { ...headline, note: [reaction, note].filter(Boolean).join(' ') }
  return { ...headline, note: note ?? reaction, fault: { ...fault!, text: `${fault!.text} ${reaction}` } }
}

type RuleEntry = Extract<Entry, { kind: 'rule' }>

function tellRule(state: JudgedState, assessment: Assessment, lead: RuleEntry, { isFound }: Evidence): Headline {
  const { layout } = state
  const rules = entriesOf(assessment, 'rule')
  const smallest = findSmallestInstance(layout)
  // After an edit of the smallest instance, what the user broke matters more than its placeholders.
  const isOwn = ({ code, path }: Entry): boolean =>
    !smallest?.violations.some((other) => other.code === code && other.path === path)
  const entry = (isFound === true ? undefined : rules.find(isOwn)) ?? lead
  const { title, violation } = entry
  const note = formatViolationReaction(violation)
  if (isAboutRelease(entry))
    return { level: 'ok', isCalm: true, title, shortTitle: violation.reaction ? 'Removed' : 'Unstable', note }
  if (smallest && sameBytes(state.bytes, smallest.bytes)) return judgePlaceholders(layout, smallest.violations)
  // A release that is newer than the catalog may accept the version.
  const newer = assessment.entries.find(({ code }) => code === 'newer-version')
  const fault = newer ? { ...entry, text: `${withFieldNames(newer.text, layout)} ${note}` } : entry
  return {
    level: 'warning',
    title,
    shortTitle: violation.reaction && 'Rejected',
    note,
    fault,
    fix: findFix(state, entry),
  }
}

function judgePlaceholders(layout: Layout, violations: readonly Violation[]): Headline {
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

/** The names of APIs, structures and products keep their case, and take no article. */
export const asPartOfSentence = (name: string): string =>
  name
    .replace(/^(?:Text|Record batches)\b/, (words) => words.toLowerCase())
    .replace(/^Integer\b/, 'an integer')
    .replace(/^(?:Record|Metadata record|Floating-point)\b/, (words) => `a ${words.toLowerCase()}`)

export const describeGuess = (spec: FrameSpec, openVersions?: string): string =>
  openVersions
    ? `Only the version is unknown: ${openVersions}, with the same fields.`
    : `Decoding it as ${asPartOfSentence(specLabel(isPart(spec) ? { ...spec, version: undefined } : spec))} is a guess.`
