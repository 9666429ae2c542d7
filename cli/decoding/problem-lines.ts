/** The problems of a frame in sentences, shown below the tree and below the bytes. */
import type { Entry, Explanation, Fix, OfferedRepair, Severity } from '../../codec/index.ts'
import {
  describePrinted,
  describeRecognition,
  entriesOf,
  explanationTitle,
  findSameRewrite,
  findSecrets,
  formatEntry,
  formatExplanation,
  formatForeign,
  formatFrameSize,
  formatQuantity,
  formatReaction,
  DEPENDS_ON_READING,
  formatRewrite,
  getApi,
  groupCandidates,
  hexDigits,
  hexPairs,
  isBroken,
  isFixTold,
  listRepairs,
  rankEntries,
  UNRECOGNISED_FORMAT,
  statesDoubt,
  withShortPaths,
} from '../../codec/index.ts'
import type { Ink, Paint } from '../process/colours.ts'
import { correctedLines } from './corrected-request.ts'
import type { DiagnosedFrame } from './decode-frames.ts'
import { rewriteHex } from './fix-hex.ts'
import { listOwnVersions, nameOf, otherFits, type OtherFit } from './other-fits.ts'

const INKS: Readonly<Record<Severity, Ink>> = { error: 'error', incomplete: 'error', warning: 'warning', info: 'dim' }

/** Whether the frame could be one of Kafka's: it is not of another protocol, and its API is known. */
export const isRecognised = ({ found, diagnosis: { foreign, spec } }: DiagnosedFrame): boolean =>
  !foreign &&
  spec.format !== UNRECOGNISED_FORMAT &&
  (found.sure || getApi(spec.apiKey ?? -1) !== undefined || !spec.format.endsWith('body'))

/** The line above a frame: what it is and how large. */
export function formatHeading(frame: DiagnosedFrame, paint: Paint, showSecrets = false): string {
  const { index, count, bytes, found, diagnosis } = frame
  const number = count === 1 ? '' : `Frame ${index + 1}${count === undefined ? '' : ` of ${count}`}: `
  const size = formatQuantity(bytes.length, 'byte')
  if (found.printed) return paint('bold', describePrinted(found.printed, showSecrets))
  if (diagnosis.foreign) return paint('bold', `${number}not Kafka, ${size}`)
  const name = nameOf(diagnosis.spec, groupCandidates(listOwnVersions(found))[0]?.versions)
  const id = found.correlationId === undefined ? '' : `, correlation id ${found.correlationId}`
  if (!isRecognised(frame)) return paint('bold', `${number}not recognised, ${size}`)
  const guess = found.sure ? '' : number === '' ? 'Could be ' : 'could be '
  return paint('bold', `${number}${guess}${name}${id}, ${formatFrameSize(diagnosis.layout, diagnosis.explanations[0])}`)
}

/** Problems, their root cause, and what would fit. */
export function formatProblems(frame: DiagnosedFrame, paint: Paint, showSecrets: boolean): string[] {
  const { diagnosis, spaces, found, assessment, request } = frame
  const { explanations, foreign, layout } = diagnosis
  const line = (severity: Severity, text: string): string => `${paint(INKS[severity], severity)}: ${text}`
  // A mismatch also names a field of the request.
  const describe = (entry: Entry): string =>
    withShortPaths(formatEntry(entry), layout, ...(entry.kind === 'mismatch' && request ? [request] : []))
  const linesOf = (entries: readonly Entry[]): string[] => entries.map((one) => line(one.severity, describe(one)))
  if (foreign) return [line('error', formatForeign(foreign))]
  const secrets = showSecrets ? [] : findSecrets(layout, spaces)
  const others = otherFits({ found, diagnosis, spaces })
  const problems = entriesOf(assessment, 'problem')
  const cause = entriesOf(assessment, 'cause').find(({ isMistake }) => isMistake)
  const mistake = cause ? withoutEnd(describe(cause), problems.map(describe)) : ''
  const label = found.sure && !found.isTextGuessed ? 'Cause' : 'Likely cause'
  const sentenceOf = (explanation: Explanation): string => withShortPaths(formatExplanation(explanation), layout)
  const isPrinted = (explanation: Explanation): boolean => sentenceOf(explanation) === mistake
  // The cause has told such a fix already.
  const untold = explanations.filter((one) => !(isPrinted(one) && isFullyTold(one)))
  const offered = [
    ...untold.map((explanation, i) => [
      `${paint('bold', explanationTitle(explanation))}${isPrinted(explanation) ? '' : `: ${sentenceOf(explanation)}`}`,
      ...repairLines(untold, i, layout.bytes, secrets, showSecrets),
    ]),
    ...others.slice(0, MAX_ALTERNATIVES).map(({ what, why }) => [`${paint('bold', what)}: ${why}`]),
  ]
  const recognition = describeRecognition(found)
  const isOwnLine = (one: Entry): boolean =>
    one.kind === 'problem' ? !one.isConsequence && !one.isInCause : one.kind !== 'cause'
  const ranked = [...rankEntries(assessment), ...problems.filter(({ isOfValue }) => isOfValue)].filter(isOwnLine)
  const firstOther = ranked.findIndex(({ kind }) => kind !== 'problem')
  const rest = firstOther < 0 ? [] : ranked.splice(firstOther)
  const afterRules = rest.splice(rest.findLastIndex(({ kind }) => kind === 'rule') + 1)
  const independent = linesOf(ranked)
  const folded = foldConsequences(
    problems.filter(({ isConsequence, severity }) => isConsequence && isBroken(severity)).map(describe),
    paint,
  )
  return [
    ...(recognition === undefined ? [] : [recognition]),
    ...(mistake === '' ? [] : [statesDoubt(mistake) ? mistake : `${paint('bold', label)}: ${mistake}`]),
    ...(mistake === '' ? [...independent, ...folded] : [...folded, ...independent]),
    ...(cause && found.isTextGuessed ? [DEPENDS_ON_READING] : []),
    ...problems.flatMap(({ reaction }) => (reaction ? formatReaction(reaction, assessment.isMisread) : [])),
    ...linesOf(rest),
    ...(secrets.length === 0 ? correctedLines(frame) : []),
    ...linesOf(afterRules),
    ...(offered.length === 0
      ? []
      : [untold.length < explanations.length ? 'Alternatives:' : 'Fixes and alternatives:']),
    ...offered.flatMap((texts, i) => texts.map((text, j) => (j === 0 ? `  ${i + 1}. ${text}` : `     ${text}`))),
    ...moreText(others.slice(MAX_ALTERNATIVES)),
  ]
}

const MAX_CONSEQUENCES = 2

/** The errors that only follow from the cause, indented below it. */
function foldConsequences(lines: readonly string[], paint: Paint): string[] {
  const more = lines.length - MAX_CONSEQUENCES
  const shown = lines.slice(0, MAX_CONSEQUENCES).map((text) => `  ${paint('dim', 'resulting error:')} ${text}`)
  return more > 0 ? [...shown, `  and ${more} more (--format json lists more)`] : shown
}

/** Removes the last sentence of the text if it is among those already printed. */
function withoutEnd(text: string, sentences: readonly string[]): string {
  const end = sentences.find((sentence) => text.endsWith(sentence)) ?? ''
  return text.slice(0, text.length - end.length).trim()
}

const MAX_ALTERNATIVES = 5

/**
 * Counts the alternatives that are not listed. One API can fit in several ways: as a request, a response, or a bare
 * body.
 */
function moreText(others: readonly OtherFit[]): string[] {
  if (others.length === 0) return []
  const apis = new Set(others.flatMap(({ spec }) => spec.apiKey ?? []))
  const what = apis.size < others.length ? 'possibilities' : others.length === 1 ? 'API' : 'APIs'
  return [`  and ${others.length} more ${what} (--format json lists more)`]
}

/** Whether its sentence leaves nothing to list. A rewrite is offered in contrast to the fix, so both are listed. */
const isFullyTold = (explanation: Explanation): boolean => isFixTold(explanation) && !explanation.rewrite

/** The repairs of one explanation. Versions with the same layout have the same rewrite, which is printed once. */
function repairLines(
  explanations: readonly Explanation[],
  index: number,
  bytes: Uint8Array,
  secrets: Parameters<typeof hexPairs>[1],
  showSecrets: boolean,
): string[] {
  if (isFullyTold(explanations[index]!)) return []
  return listRepairs(explanations[index]!).flatMap((repair, place) => {
    const { rewrite } = repair
    const changes = fixText(repair, bytes, secrets, showSecrets)
    if (!rewrite) return changes
    const label = `As v${rewrite.spec.version!}`
    const first = findSameRewrite(explanations, rewrite)
    if (first < index) return `${label}: the same bytes as in ${first + 1}`
    // A rewrite can change more places than anyone would correct by hand.
    const whole =
      rewrite.bytes.length > MAX_REWRITE_BYTES ? [] : [`${label}: ${rewriteHex(rewrite, bytes, secrets, showSecrets)}`]
    return [...(place > 0 ? [formatRewrite(rewrite)] : []), ...changes, ...whole]
  })
}

/** The bytes that a fix changes, and the new bytes. */
function fixText(
  { fix: { changes } }: OfferedRepair,
  bytes: Uint8Array,
  secrets: Parameters<typeof hexPairs>[1],
  showSecrets: boolean,
): string[] {
  const shown = changes.slice(0, MAX_CHANGES).map((change) => changeText(change, bytes, secrets, showSecrets))
  const more = changes.length - MAX_CHANGES
  return more > 0 ? [...shown, `and ${formatQuantity(more, 'more change')} (--format json has the whole fix)`] : shown
}

const MAX_REWRITE_BYTES = 1024
const MAX_CHANGES = 8
const MAX_CHANGE_BYTES = 16

/** One byte that reads as another number in decimal. */
const LIKE_DECIMAL = /^[1-9]\d$/

function changeText(
  change: Fix['changes'][number],
  bytes: Uint8Array,
  secrets: Parameters<typeof hexPairs>[1],
  showSecrets: boolean,
): string {
  const { start, end } = change
  const [before, after] = [bytes.subarray(start, end), change.bytes]
  const same =
    Math.max(before.length, after.length) > MAX_CHANGE_BYTES ? sameAtEnds(before, after) : { first: 0, last: 0 }
  const at = `0x${hexDigits(start + same.first)}`
  const old = truncateHex(hexPairs(bytes, secrets, start + same.first, end - same.last))
  const put = truncateHex(
    hexPairs(after, showSecrets ? [] : (change.secrets ?? []), same.first, after.length - same.last),
  )
  const base = [old, put].some((hex) => LIKE_DECIMAL.test(hex)) ? ' (hex)' : ''
  if (old === '') return `At ${at} insert ${put}${base}`
  return put === '' ? `At ${at} remove ${old}${base}` : `At ${at} write ${put} instead of ${old}${base}`
}

/** How many unchanged bytes a long change shows before the first difference and after the last. */
const CONTEXT_BYTES = 2

/** How many bytes at both ends of a long change are not shown, because they do not change. */
function sameAtEnds(before: Uint8Array, after: Uint8Array): { first: number; last: number } {
  const shorter = Math.min(before.length, after.length)
  let first = 0
  while (first < shorter && before[first] === after[first]) first++
  let last = 0
  while (last < shorter - first && before.at(-1 - last) === after.at(-1 - last)) last++
  return { first: Math.max(0, first - CONTEXT_BYTES), last: Math.max(0, last - CONTEXT_BYTES) }
}

const truncateHex = (pairs: readonly string[]): string =>
  pairs.slice(0, MAX_CHANGE_BYTES).join(' ') + (pairs.length > MAX_CHANGE_BYTES ? ` ... (${pairs.length} bytes)` : '')
