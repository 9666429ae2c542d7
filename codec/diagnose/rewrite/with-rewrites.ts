/** Adds to the diagnosis of a response what only its request can tell: the fix for a layout of another version. */
import { sameBytes, type Splice, spliced } from '../../bytes/byte-arrays.ts'
import type { Range } from '../../bytes/range.ts'
import { API } from '../../catalog/api-keys.ts'
import { decodeAs, decodePlain } from '../../frame/decode.ts'
import { bareSpec, type FrameSpec, hasHeader, hasSize } from '../../frame/frame-spec.ts'
import type { Layout } from '../../layout/layout.ts'
import { secretsIn } from '../../layout/secrets.ts'
import { checkResponse, expectedVersion, fieldAt, isReadable } from '../../rules/response/check-response.ts'
import { fixOf } from '../hypotheses/change-bytes.ts'
import { withDoubts } from '../cause/doubts.ts'
import { consequencesOf, rootCauseOf } from '../root-cause.ts'
import { tryHypotheses } from '../cause/try-attempts.ts'
import type { Diagnosis, Explanation, FixChange } from '../diagnosis.ts'
import { Probe } from '../hypotheses/probe.ts'
import { otherVersion } from '../hypotheses/versions.ts'
import { Meter } from '../meter.ts'
import { RIVAL_MARGIN } from '../weights.ts'
import { listChangedFields } from './changed-fields.ts'
import { rewriteResponse } from './rewrite-response.ts'

const isOtherLayout = ({ code, side, apiKey, fix }: Explanation): boolean =>
  side === 'response' && !fix && (code === 'other-version' || (code === 'error-35-v0' && apiKey !== API.ApiVersions))

export function withRewrites(diagnosis: Diagnosis, request: Layout): Diagnosis {
  const { layout, spec, problems } = diagnosis
  const isPair = request.subject.side === 'request' && request.subject.apiKey === spec.apiKey
  if (!isPair || !diagnosis.explanations.some(isOtherLayout)) return diagnosis
  // The request settles the API, so "Other API" with that API only repeats "Other version".
  const distinct = diagnosis.explanations
    .filter(({ code, apiKey, side }) => code !== 'other-api' || apiKey !== spec.apiKey || side !== spec.side)
    .map((one) => (isOtherLayout(one) ? { ...one, ...rewriteAs(one, layout, request) } : one))
  const explanations = withRivalRewrites(weighAgain(rankByRequest(distinct, layout, request), diagnosis))
  const causes = explanations.filter(({ doubt }) => doubt !== 'cut')
  const rootCause = rootCauseOf(layout, causes, undefined)
  const consequences = rootCause && consequencesOf(problems, rootCause, causes[0])
  return { ...diagnosis, explanations, ...(rootCause && { rootCause, consequences }) }
}

/**
 * Moves behind the other version what the request speaks against: another API, or a fix that breaks more rules. A rewrite
 * also wins a tie, because it reads the bytes as they are.
 */
function rankByRequest(explanations: readonly Explanation[], { bytes }: Layout, request: Layout): Explanation[] {
  const end = explanations.findIndex(isOtherLayout) + 1
  const { rewrite, score: ownScore } = explanations[end - 1]!
  const countMismatches = (fixed: Uint8Array, spec: FrameSpec): number =>
    checkResponse(decodePlain(fixed, spec), request).length
  const allowed = rewrite && end > 1 ? countMismatches(rewrite.bytes, rewrite.spec) : Infinity
  const isRefuted = ({ code, fix, fixedSpec, score }: Explanation): boolean => {
    if (!fix || !fixedSpec) return code === 'other-api'
    return (
      (rewrite !== undefined && score <= ownScore) || countMismatches(spliced(bytes, fix.changes), fixedSpec) > allowed
    )
  }
  const refuted = explanations.slice(0, end).filter(isRefuted)
  return [...explanations.slice(0, end).filter((one) => !refuted.includes(one)), ...refuted, ...explanations.slice(end)]
}

/** The doubt of the first explanation, among the rivals that are left. */
function weighAgain([best, ...others]: readonly Explanation[], { layout, spec }: Diagnosis): readonly Explanation[] {
  const probe = new Probe(layout.bytes, bareSpec(spec), layout, new Meter())
  // That doubt has replaced any that the explanation has by itself.
  const isDoubtedByRivals = isOtherLayout(best!) && best!.doubt === 'others'
  const alone = isDoubtedByRivals && tryHypotheses(probe, [otherVersion]).find((one) => one.version === best!.version)
  if (!alone) return withDoubts(probe, [best!, ...others])
  const { doubt: _, ...rest } = best!
  return withDoubts(probe, [{ ...rest, ...alone }, ...others])
}

/** Versions that fit about equally are one cause, unless they read the bytes as different values. */
function withRivalRewrites(explanations: readonly Explanation[]): readonly Explanation[] {
  const [best, ...others] = explanations
  if (!best?.rewrite) return explanations
  const isRival = ({ rewrite, score }: Explanation): boolean =>
    rewrite !== undefined && best.score - score < RIVAL_MARGIN && !sameBytes(rewrite.bytes, best.rewrite!.bytes)
  return others.some(isRival) ? [{ ...best, doubt: 'others' }, ...others] : explanations
}

function rewriteAs(
  explanation: Explanation,
  misread: Layout,
  request: Layout,
): Pick<Explanation, 'rewrite' | 'noRewrite'> {
  const ownSpec = { ...bareSpec(explanation), headerVersion: undefined }
  const response = decodePlain(misread.bytes, ownSpec)
  const version = expectedVersion(response, request)
  const isKnown = version !== undefined && request.subject.schema !== undefined && request.subject.readAs === undefined
  if (!isKnown || version === explanation.version || !isReadable(fieldAt(response, 'body'))) return {}
  const result = rewriteResponse(response, request, version)
  if ('reason' in result) return { noRewrite: { ...result, version } }
  const spec = bareSpec({ ...ownSpec, version })
  const firstPart = hasHeader(spec) ? 'header' : 'body'
  const bytes = result.layout.bytes.slice(hasSize(spec) ? 0 : result.layout.start(result.layout.row(firstPart)))
  const secrets = secretsIn(decodeAs(bytes, spec))
  const changes = markSecrets(listChangedFields(response, decodePlain(bytes, spec)), secrets, secretsIn(misread))
  return { rewrite: { spec, bytes, secrets, fix: fixOf(misread.bytes, bytes, changes), filled: result.filled } }
}

/** A change can move a field. So all its bytes count as secret if it replaces any that are masked. */
function markSecrets(changes: readonly Splice[], secrets: readonly Range[], masked: readonly Range[]): FixChange[] {
  let growth = 0
  return changes.map((change) => {
    const [from, { length }] = [change.start + growth, change.bytes]
    growth += length - (change.end - change.start)
    const replacesMasked = masked.some(({ start, end }) => start < change.end && change.start < end)
    const inside = (replacesMasked ? [{ start: from, end: from + length }] : secrets)
      .map(({ start, end }) => ({ start: Math.max(0, start - from), end: Math.min(length, end - from) }))
      .filter(({ start, end }) => start < end)
    return inside.length === 0 ? change : { ...change, secrets: inside }
  })
}
