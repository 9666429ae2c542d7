/**
 * Verifies attempts: one becomes an explanation only if the bytes, with or without its fix, decode cleanly to the end.
 */
import { composeSplices, offsetBefore, placeSplices, spliced } from '../../bytes/byte-arrays.ts'
import { crc32c } from '../../bytes/crc32c.ts'
import { getApi } from '../../catalog/apis.ts'
import type { Layout } from '../../layout/layout.ts'
import { fixOf, isEffective, withSizeChange } from '../hypotheses/change-bytes.ts'
import { type Cause, type Fix, type Explanation, type ExplanationCode } from '../diagnosis.ts'
import { isWeak } from './doubts.ts'
import { withLeadPerElement, type WithMisfit, withNeighbours } from './equal-fits.ts'
import { hidesMissingContent } from './missing-content.ts'
import { rank } from './rank.ts'
import { decodesCleanly, severeProblems, lacksOnlyItsEnd } from '../severe-problems.ts'
import { wrongBatchField } from '../hypotheses/batch-fields.ts'
import { wrongMagic } from '../hypotheses/batch-magic.ts'
import { recordNumbers } from '../hypotheses/record-numbers.ts'
import {
  provenBatchLengths,
  littleEndianBatches,
  wrongBatchLength,
  wrongChecksum,
  wrongRecordCount,
} from '../hypotheses/records.ts'
import { sizeCause } from '../hypotheses/size.ts'
import { hasAbsurdValues, implausibility, plausibility } from '../score/plausibility.ts'
import type { FixAttempt, Hypothesis } from '../hypotheses/probe.ts'
import { locationOf, Probe } from '../hypotheses/probe.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { hasHeader, hasSize, usualHeaderVersion } from '../../frame/frame-spec.ts'
import { DEFAULT_MISTAKE_COST, MISTAKE_COSTS, SIZE_AGREES_BONUS } from '../weights.ts'

export const costOf = (code: ExplanationCode): number => MISTAKE_COSTS[code] ?? DEFAULT_MISTAKE_COST

/** Mistakes inside record batches. They are independent of those in the frame around them. */
export const BATCH_HYPOTHESES: readonly Hypothesis[] = [
  wrongChecksum,
  wrongMagic,
  provenBatchLengths,
  littleEndianBatches,
  wrongBatchField,
  wrongBatchLength,
  wrongRecordCount,
  // Last, because it can use up a small budget.
  recordNumbers,
]

/** The explanations that fit, best first. */
export const tryHypotheses = (probe: Probe, hypotheses: readonly Hypothesis[], isFollowUp = false): Explanation[] =>
  rank(verifyHypotheses(probe, hypotheses, isFollowUp))

/** The explanations that fit, each once. */
export function verifyHypotheses(probe: Probe, hypotheses: readonly Hypothesis[], isFollowUp = false): Explanation[] {
  const tried: Tried[] = []
  for (const hypothesis of hypotheses)
    for (const attempt of hypothesis(probe)) {
      if (!probe.meter.mayTry) break
      const explanation = tryAttempt(probe, attempt, isFollowUp)
      if (explanation) tried.push(explanation)
    }
  const found = new Map<string, Tried>()
  for (const explanation of withNeighbours(withLeadPerElement(tried))) {
    const key = keyOf(explanation)
    const known = found.get(key)
    if (!known || explanation.score > known.score) found.set(key, explanation)
  }
  return Array.from(found.values(), ({ fixed: _, misfit: __, ...explanation }) => explanation)
}

/** The identity of an explanation: what it corrects, or how it reads the bytes. */
function keyOf({ fixed, side, apiKey, version, headerVersion, format }: Tried): string {
  if (!fixed) return [format, side, apiKey, version, headerVersion].join()
  return [fixed.length, crc32c(fixed, 0, fixed.length)].join()
}

/** An explanation with the corrected bytes, which distinguish it from others. */
type Tried = WithMisfit & { readonly fixed?: Uint8Array }

/** These say only that the bytes fit something else, which means nothing if the values are absurd. */
const OTHER_READINGS = new Set<ExplanationCode>(['other-version', 'other-side'])

function tryAttempt(probe: Probe, attempt: FixAttempt, isFollowUp: boolean): Tried | undefined {
  const { bytes } = probe
  const { code, spec, cost = costOf(code) } = attempt
  const usual = usualHeaderVersion(spec)
  const asIs = attempt.asIs === true ? (readCleanly(probe, bytes, spec) ?? readTruncated(probe, spec)) : undefined
  // Only a header of another version can be both: correct with that version, and corrected for the usual one.
  if (attempt.asIs === true && !asIs && !attempt.changes) return undefined
  const fixedSpec = attempt.fixedSpec ?? { ...spec, headerVersion: undefined }
  const repaired = attempt.changes && repair(probe, attempt, fixedSpec, isFollowUp)
  if (!asIs && !repaired) return undefined
  const shown = repaired?.layout ?? asIs!
  if (hidesMissingContent(attempt, probe.layout, shown)) return undefined
  const isAbsurd = (OTHER_READINGS.has(code) || attempt.isRare === true) && hasAbsurdValues(shown)
  if (isAbsurd && OTHER_READINGS.has(code)) return undefined
  const api = spec.apiKey === undefined ? undefined : getApi(spec.apiKey)
  const headerVersion = hasHeader(spec) ? (asIs ? (spec.headerVersion ?? usual) : usual) : undefined
  const totalCost = cost + (repaired?.cost ?? 0)
  return {
    ...spec,
    // A request header gives the version where the caller chose only the API.
    ...(hasHeader(spec) && { version: spec.version ?? shown.subject.version }),
    headerVersion,
    code,
    ...(api ? { apiName: api.name } : {}),
    asIs: asIs !== undefined,
    at: locationOf(attempt),
    ...(repaired && repaired.also.length > 0 && { also: repaired.also }),
    problems: severeProblems(shown),
    ...(repaired ? { fix: repaired.fix, fixedSpec, fixed: repaired.fixed } : {}),
    ...(isWeak(attempt, cost, shown) && { doubt: 'weak' }),
    ...(isAbsurd && { doubt: 'values' }),
    facts: attempt.facts ?? {},
    score: plausibility(shown, !decodesCleanly(shown)) - totalCost - (attempt.defaultsScore ?? 0),
    misfit: totalCost + implausibility(shown),
  }
}

/** Decodes the bytes; undefined unless that ends exactly at the last byte without an error. */
function readCleanly(probe: Probe, bytes: Uint8Array, spec: FrameSpec): Layout | undefined {
  if (!probe.meter.mayTry) return undefined
  const layout = probe.read(bytes, spec)
  return decodesCleanly(layout) ? layout : undefined
}

/** The layout of a frame without its end, where a header of another version explains all that is there. */
function readTruncated(probe: Probe, spec: FrameSpec): Layout | undefined {
  if (probe.missing === 0 || probe.isTruncated || spec.headerVersion === undefined || !probe.meter.mayTry)
    return undefined
  const layout = probe.read(probe.bytes, spec)
  return lacksOnlyItsEnd(layout) ? layout : undefined
}

interface Repaired {
  readonly fixed: Uint8Array
  readonly layout: Layout
  readonly fix: Fix
  readonly also: readonly Cause[]
  /** The cost of the further corrections, which is added to that of the attempt. */
  readonly cost: number
}

/** Applies the changes of an attempt, then corrects the size and the batches. */
function repair(probe: Probe, attempt: FixAttempt, spec: FrameSpec, isFollowUp: boolean): Repaired | undefined {
  const { bytes, meter } = probe
  const size = judgeSize(probe, attempt, spec)
  let changes = withSizeChange(bytes, attempt.changes!, spec)
  if (!size || changes.length === 0 || !meter.mayTry) return undefined
  let fixed = spliced(bytes, changes)
  let layout = probe.read(fixed, spec)
  // A shorter batch length must not turn the rest of the batch into another, partial one.
  if (attempt.code === 'batch-length' && countLeftovers(layout) > countLeftovers(probe.layout)) return undefined
  const causes = [...(attempt.also ?? []), ...size.causes, ...(attempt.checksum ? [attempt.checksum] : [])]
  let { cost } = size
  const isBrokenOnlyInRecords =
    layout.problems.length > 0 && severeProblems(layout).every(({ path }) => /records/i.test(path))
  const [next] =
    isBrokenOnlyInRecords && !isFollowUp
      ? tryHypotheses(
          new Probe(fixed, spec, layout, meter),
          attempt.also?.length ? [wrongChecksum] : BATCH_HYPOTHESES,
          true,
        )
      : []
  if (next?.fix) {
    const placed = placeSplices(changes)
    for (const { code, at, facts } of [next, ...(next.also ?? [])]) {
      const offset = offsetBefore(placed, at.offset)
      const known = causes.findIndex((one) => one.code === 'crc' && code === 'crc')
      if (known >= 0) causes[known] = withMorePlaces(causes[known]!, facts)
      else if (code !== attempt.code)
        causes.push({ code, at: { ...at, offset, end: offset + at.end - at.offset }, facts })
    }
    cost += costOf(next.code)
    fixed = spliced(fixed, next.fix.changes)
    // A size can come back to what was written.
    changes = composeSplices(changes, next.fix.changes, fixed).filter((change) => isEffective(bytes, change))
    layout = probe.read(fixed, spec)
  }
  // The batches confirm the length of their field, whatever is wrong inside them.
  const isLengthConfirmed = attempt.code === 'records-length' && isBrokenOnlyInRecords && !attempt.also?.length
  const isConfirmed = decodesCleanly(layout) || attempt.isPartial === true || isLengthConfirmed
  return isConfirmed ? { fixed, layout, fix: fixOf(bytes, fixed, changes), also: causes, cost } : undefined
}

const withMorePlaces = (cause: Cause, { places }: Cause['facts']): Cause => ({
  ...cause,
  facts: { ...cause.facts, places: Number(cause.facts.places) + Number(places) },
})

const countLeftovers = ({ problems }: Layout): number =>
  problems.filter(({ code }) => code === 'partial-batch' || code === 'zero-padding').length

/** What the frame's size says about an attempt: it confirms it, is one more mistake, or rules it out. */
function judgeSize(
  probe: Probe,
  { code, changes = [], also = [] }: FixAttempt,
  spec: FrameSpec,
): { causes: Cause[]; cost: number } | undefined {
  const { bytes } = probe
  if (!hasSize(spec) || changes.some(({ start }) => start < 4) || probe.int32(0) === bytes.length - 4)
    return { causes: [], cost: 0 }
  if (withSizeChange(bytes, changes, spec).length === changes.length) return { causes: [], cost: -SIZE_AGREES_BONUS }
  const cause = sizeCause(bytes)
  const isLittleEndian = [{ code }, ...also].some((one) => one.code.includes('little-endian'))
  if (cause.code === 'size-little-endian' && isLittleEndian) return { causes: [], cost: 0 }
  // A size that is too large for no known reason means that the frame is truncated.
  if (also.length > 0 || (cause.code === 'size-off' && probe.missing > 0)) return undefined
  return { causes: [cause], cost: costOf(cause.code) }
}
