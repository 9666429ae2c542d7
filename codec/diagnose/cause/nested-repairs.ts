/**
 * Explains the problems inside Kafka's own nested formats, such as an assignment or the value of an offset commit. Each broken
 * value is diagnosed like bytes of its own whose end is known. Its fix then moves into the frame around it:
 *
 *     first broken value -> hypotheses -> explanations -+-> the same mistake in the other values
 *                                                       +-> enclosing lengths, size, checksums -> decode again
 *
 * Only a format with a schema of Kafka's is repaired, so opaque bytes and the values of applications never are.
 * The explanations have the fact `within`, and leave the severity a warning.
 */
import { composeSplices, growthOf, type Splice, spliced } from '../../bytes/byte-arrays.ts'
import { writeCount } from '../../edit/enclosing-lengths.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { opened, REQUEST } from '../../frame/nested-formats.ts'
import type { Layout } from '../../layout/layout.ts'
import { isMeasure, messageOfShape } from '../../layout/shape.ts'
import { type Cause, type Explanation, WHOLE_FRAME_CODES } from '../diagnosis.ts'
import { nullFields, wrongEncoding, wrongValueEncoding } from '../hypotheses/encoding.ts'
import { type FixAttempt, type Hypothesis, locationOf, Probe } from '../hypotheses/probe.ts'
import { checksumChanges } from '../hypotheses/records.ts'
import { surplusBytes } from '../hypotheses/size.ts'
import { valueVersion } from '../hypotheses/value-version.ts'
import { wrongFieldOrder } from '../hypotheses/field-order.ts'
import { afterShortSearch } from './doubts.ts'
import { Meter } from '../meter.ts'
import { plausibility } from '../score/plausibility.ts'
import { decodesCleanly, listSuspectValues } from '../severe-problems.ts'
import { RIVAL_MARGIN } from '../weights.ts'
import { fixOf, withSizeChange } from '../hypotheses/change-bytes.ts'
import { fieldNameOf } from '../../layout/path.ts'
import { tryHypotheses } from './try-attempts.ts'

const HYPOTHESES: readonly Hypothesis[] = [nullFields, wrongEncoding, wrongValueEncoding, wrongFieldOrder, surplusBytes]

/** A fix leaves further values broken. */
const MAX_VALUES = 2000
/** The explanations of the first value that are tried on the others. */
const MAX_CANDIDATES = 4
/** The other values only have to show the same mistake again, for which a short search is enough. */
const READS_PER_OTHER_VALUE = 64
/** More kinds of mistake in one fix would explain any bytes. */
const MAX_CAUSES = 3

interface BrokenValue {
  readonly row: number
  /** The offset of its content in the frame. */
  readonly start: number
  readonly spec: FrameSpec
  /** Its content, decoded by itself. */
  readonly layout: Layout
}

/** The mistakes in one value and their changes, with the offsets and paths of that value. */
interface ValueFix {
  readonly value: BrokenValue
  readonly causes: readonly Cause[]
  readonly changes: readonly Splice[]
}

interface NestedExplanations {
  /** Best first. */
  readonly explanations: readonly Explanation[]
  /** Whether another version explains the first broken value better than any of them. */
  readonly fitsOtherVersion: boolean
}

/** Explains the nested formats of bytes that are otherwise sound. */
export function explainNestedValues(outer: Probe): NestedExplanations {
  // Trying all versions of many values can have used up the frame's budget.
  const probe = outer.withMeter(new Meter(outer.meter.budget))
  const [first, ...others] = listBrokenValues(probe)
  if (!first) return { explanations: [], fitsOtherVersion: true }
  const found = tryHypotheses(probeOf(first, probe.meter), [valueVersion, ...HYPOTHESES])
  const isCutShort = probe.meter.hasRunOut
  const version = found.find(({ code }) => code === 'value-version')
  const fitsOtherVersion = found[0] === version
  // An encoder may have meant the version that it states, and lack a field of it. Other repairs would be chance.
  const repairs = found
    .filter(({ code }) => (fitsOtherVersion ? code === 'field-missing' : code !== 'value-version'))
    .slice(0, MAX_CANDIDATES)
    .map((one): Explanation =>
      version && one.score - version.score < RIVAL_MARGIN ? { ...one, doubt: 'others' } : one,
    )
  const explanations = explainAll(probe, first, others, repairs)
  outer.meter.add(probe.meter)
  return { explanations: isCutShort ? explanations.map(afterShortSearch) : explanations, fitsOtherVersion }
}

const probeOf = ({ spec, layout }: BrokenValue, meter: Meter, hasOneMistake = false): Probe =>
  new Probe(layout.bytes, spec, layout, meter, { isEnclosed: true, hasOneMistake })

/** `found` are the explanations of the first value. */
function explainAll(
  probe: Probe,
  first: BrokenValue,
  others: readonly BrokenValue[],
  found: readonly Explanation[],
): Explanation[] {
  if (found.length === 0) return []
  const choices = others.map((value) => {
    const own = probeOf(value, new Meter().part(READS_PER_OTHER_VALUE), !found[0]!.also)
    return HYPOTHESES.flatMap((hypothesis) => Array.from(hypothesis(own), (attempt) => toValueFix(value, attempt)))
  })
  const candidates = found.map((explanation) => {
    const own: ValueFix = {
      value: first,
      causes: [explanation, ...(explanation.also ?? [])],
      changes: explanation.fix!.changes,
    }
    const alike = choices.map((fixes) => fixes.find((fix) => keyOfFix(fix) === keyOfFix(own)))
    const fixes = [own, ...choices.flatMap(([best], i) => alike[i] ?? best ?? [])]
    return { explanation, fixes, shared: alike.filter(Boolean).length }
  })
  // One encoder wrote all values, so the mistake is the one that most of them show.
  const mostShared = Math.max(...candidates.map(({ shared }) => shared))
  return candidates
    .filter(({ shared }) => shared === mostShared)
    .flatMap(({ explanation, fixes }) => explainInFrame(probe, explanation, withFewCauses(fixes)) ?? [])
}

function listBrokenValues({ opened: layout, meter }: Probe): BrokenValue[] {
  const values: BrokenValue[] = []
  for (const row of listSuspectValues(layout)) {
    const [spec, content, last] = [specOfValue(layout, row), layout.content(row), values.at(-1)]
    const isInBrokenValue = last !== undefined && row < layout.subtreeEnd(last.row)
    if (!spec || !content || isInBrokenValue) continue
    const own = decodePlain(content, spec)
    meter.skim(own)
    if (decodesCleanly(own)) continue
    if (values.push({ row, start: layout.end(row) - content.length, spec, layout: own }) === MAX_VALUES) break
  }
  return values
}

/** How to read the content of a row by itself; undefined if no schema describes it. */
function specOfValue(layout: Layout, row: number): FrameSpec | undefined {
  const shape = layout.shape(row)
  if (shape.format === REQUEST.name) return { format: 'header+body', side: 'request' }
  return messageOfShape(shape) && { format: `reading:${shape.format!}` }
}

function toValueFix(value: BrokenValue, attempt: FixAttempt): ValueFix {
  const { code, facts = {}, also = [], changes = [] } = attempt
  return { value, causes: [{ code, at: locationOf(attempt), facts }, ...also], changes }
}

/** Equal for the places of one wrong line in an encoder. */
const keyOfCause = ({ code, at }: Cause): string =>
  WHOLE_FRAME_CODES.has(code) ? code : `${code} ${fieldNameOf(at.path)}`

const keyOfFix = ({ causes }: ValueFix): string => causes.map(keyOfCause).join()

function withFewCauses(fixes: readonly ValueFix[]): ValueFix[] {
  const keys = new Set(fixes.flatMap(({ causes }) => causes.map(keyOfCause)))
  const kept = new Set([...keys].slice(0, MAX_CAUSES))
  return fixes.filter(({ causes }) => causes.every((cause) => kept.has(keyOfCause(cause))))
}

/** The explanation of the first value, with the fixes of all values, as one of the frame. */
function explainInFrame(probe: Probe, explanation: Explanation, fixes: readonly ValueFix[]): Explanation | undefined {
  const { bytes, spec, opened: layout } = probe
  const inValues = fixes.flatMap(({ value, changes }) =>
    changes.map(({ start, end, bytes: now }) => ({ start: value.start + start, end: value.start + end, bytes: now })),
  )
  const resized = withSizeChange(bytes, [...resizeEnclosing(layout, fixes), ...inValues], spec)
  const sums = checksumChanges(probe.read(spliced(bytes, resized), spec))
  const fixed = spliced(spliced(bytes, resized), sums)
  const after = probe.read(fixed, spec)
  if (!decodesCleanly(after)) return undefined
  const [cause, ...also] = mergeCauses(layout, fixes)
  const hasUnverifiedCause = also.length > (explanation.also?.length ?? 0)
  const doubt = explanation.doubt ?? (hasUnverifiedCause ? 'weak' : undefined)
  return {
    ...spec,
    ...cause!,
    asIs: false,
    ...(also.length > 0 && { also }),
    problems: opened(after).problems.filter(({ severity }) => severity === 'warning'),
    fix: fixOf(bytes, fixed, composeSplices(resized, sums, fixed)),
    fixedSpec: spec,
    ...(doubt && { doubt }),
    score: plausibility(probe.layout) + explanation.score,
  }
}

/** Each mistake once, at its first place in the frame, and with the number of its places in all values. */
function mergeCauses(layout: Layout, fixes: readonly ValueFix[]): Cause[] {
  const merged = new Map<string, Cause>()
  for (const { value, causes } of fixes)
    for (const cause of causes) {
      const key = keyOfCause(cause)
      const known = merged.get(key)
      const places = Number(known?.facts.places ?? 0) + Number(cause.facts.places ?? 1)
      const first = known ?? locateInFrame(layout, value, cause)
      const isCounted = WHOLE_FRAME_CODES.has(cause.code)
      merged.set(key, { ...first, facts: { ...first.facts, places, ...(isCounted && { count: places }) } })
    }
  return [...merged.values()]
}

const locateInFrame = (layout: Layout, { row, start }: BrokenValue, { code, at, facts }: Cause): Cause => ({
  code,
  at: { offset: start + at.offset, end: start + at.end, path: [layout.path(row), at.path].filter(Boolean).join('.') },
  facts: { ...facts, within: layout.shape(row).carries! },
})

/** The changes to all lengths around the values, except for the frame's size. A length can itself grow by a byte. */
function resizeEnclosing(layout: Layout, fixes: readonly ValueFix[]): Splice[] {
  const growths = new Map(fixes.map(({ value, changes }) => [value.row, growthOf(changes)]))
  const enclosing = new Set(fixes.flatMap(({ value }) => layout.lineage(value.row)))
  const changes: Splice[] = []
  const resize = (row: number, growth: number): number => {
    if (growth === 0) return 0
    const bytes = writeCount(layout, row, Number(layout.value(row)) + growth)
    const change = { start: layout.start(row), end: layout.end(row), bytes }
    changes.push(change)
    return growthOf([change])
  }
  // From the last child back: a measure counts all that follows it in its parent, and a prefix only the next row.
  const grow = (parent: number): number => {
    let [total, next] = [growths.get(parent) ?? 0, 0]
    for (const row of layout.children(parent).toReversed()) {
      const { role } = layout.shape(row)
      if (enclosing.has(row)) next = grow(row)
      else next = resize(row, isMeasure(role) ? total : role === 'prefix' ? next : 0)
      total += next
    }
    return total
  }
  grow(0)
  return changes
}
