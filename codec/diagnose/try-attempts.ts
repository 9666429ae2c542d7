/** Tries explanations one by one: one is kept only if the bytes, with or without its fix, decode cleanly to the last byte. */
import { spliced } from '../bytes/byte-arrays.ts'
import { crc32c } from '../bytes/crc32c.ts'
import { getApi } from '../catalog/apis.ts'
import type { Layout } from '../layout/layout.ts'
import { fixOf, withSize } from './change-bytes.ts'
import type { Fix, Explanation, ExplanationCode } from './diagnosis.ts'
import { decodesCleanly, graveOf, lacksOnlyItsEnd } from './grave.ts'
import { plausibility } from './plausibility.ts'
import type { Attempt, Hypothesis, Probe } from './probe.ts'
import { placeOf } from './probe.ts'
import type { FrameSpec } from '../inside/frame-spec.ts'
import { hasHeader, hasSize, usualHeaderVersion } from '../inside/frame-spec.ts'

/** How unlikely each mistake is, with points as in `plausibility`. */
const COSTS: Record<ExplanationCode, number> = {
  crc: 0,
  'error-35-v0': 0,
  'error-35-cut': 2,
  'header-tags-surplus': 4,
  'header-tags-missing': 4,
  'size-counts-itself': 3,
  'size-off': 4,
  'size-missing': 4,
  'size-twice': 0,
  'size-form': 0,
  'size-little-endian': 3,
  'header-little-endian': 6,
  'records-length': 6,
  'batch-length': 6,
  'record-count': 6,
  'frame-version': 6,
  'value-version': 6,
  'null-marker': 7,
  'tags-missing': 8,
  'tag-count-missing': 9,
  'tags-surplus': 8,
  'tags-missing-everywhere': 8,
  'no-plus-one': 8,
  'no-plus-one-everywhere': 9,
  'zigzag-forgotten': 8,
  'record-number': 8,
  'record-length-off': 8,
  'header-count-missing': 8,
  'classic-body': 9,
  'flexible-body': 9,
  'other-version': 9,
  'classic-length': 10,
  'compact-length': 10,
  'length-form': 11,
  'little-endian-everywhere': 12,
  'little-endian-length': 13,
  'other-side': 14,
  'client-id-missing': 16,
  'zigzag-length': 16,
  'other-format': 20,
  'other-api': 22,
}
/** Mistakes that a writer makes everywhere: the number of bytes that they change shows nothing. */
const PERVASIVE = new Set<ExplanationCode>([
  'tags-missing-everywhere',
  'no-plus-one-everywhere',
  'classic-body',
  'flexible-body',
  'little-endian-everywhere',
  'zigzag-forgotten',
  'record-number',
  'record-length-off',
  'header-count-missing',
  'error-35-cut',
  'size-missing',
])
/** Points where the size is already right after the fix: then only the fixed place was wrong. */
const SIZE_AGREES = 6
/** The largest number of explanations with the same code. */
const MOST_OF_A_CODE = 4
const MOST_EXPLANATIONS = 16

/** The explanations that fit, best first. */
export function tryHypotheses(probe: Probe, hypotheses: readonly Hypothesis[]): Explanation[] {
  const found = new Map<string, Tried>()
  for (const hypothesis of hypotheses)
    for (const attempt of hypothesis(probe)) {
      if (!probe.meter.mayTry) break
      const explanation = tryAttempt(probe, attempt)
      if (!explanation) continue
      const key = keyOf(explanation)
      const known = found.get(key)
      if (!known || better(explanation, known)) found.set(key, explanation)
    }
  return ranked(Array.from(found.values(), ({ fixed: _, ...explanation }) => explanation))
}

/** Of two explanations with the same change, the one with a single mistake is better. */
function better(explanation: Explanation, known: Explanation): boolean {
  const [one, other] = [PERVASIVE.has(explanation.code), PERVASIVE.has(known.code)]
  return one === other ? explanation.score > known.score : other
}

/** Best first, with a limit for each code. */
export function ranked(explanations: readonly Explanation[]): Explanation[] {
  const counts = new Map<ExplanationCode, number>()
  return explanations
    .toSorted((a, b) => b.score - a.score)
    .filter(({ code }) => {
      const count = (counts.get(code) ?? 0) + 1
      counts.set(code, count)
      return count <= MOST_OF_A_CODE
    })
    .slice(0, MOST_EXPLANATIONS)
}

/** The identity of an explanation: what it corrects, or how it reads the bytes. */
function keyOf({ fixed, side, apiKey, version, headerVersion, format }: Tried): string {
  if (!fixed) return [format, side, apiKey, version, headerVersion].join()
  return [fixed.length, crc32c(fixed, 0, fixed.length)].join()
}

/** An explanation with the corrected bytes, which distinguish it from others. */
type Tried = Explanation & { readonly fixed?: Uint8Array }

function tryAttempt(probe: Probe, attempt: Attempt): Tried | undefined {
  const { bytes } = probe
  const { code, spec } = attempt
  const usual = usualHeaderVersion(spec)
  const asIs = attempt.asIs === true ? (cleanly(probe, bytes, spec) ?? cutOff(probe, spec)) : undefined
  // Only a header of another version can be both: correct with that version, and corrected for the usual one.
  if (attempt.asIs === true && !asIs && !attempt.changes) return undefined
  const fixedSpec = attempt.fixedSpec ?? { ...spec, headerVersion: undefined }
  const mended = attempt.changes && mend(probe, attempt.changes, fixedSpec)
  if (!asIs && !mended) return undefined
  const shown = mended?.layout ?? asIs!
  const changed = mended && !PERVASIVE.has(code) ? Math.min(8, mended.changed / 2) : 0
  const api = spec.apiKey === undefined ? undefined : getApi(spec.apiKey)
  const headerVersion = hasHeader(spec) ? (asIs ? (spec.headerVersion ?? usual) : usual) : undefined
  return {
    ...spec,
    // A request header gives the version where the caller chose only the API.
    ...(hasHeader(spec) && { version: spec.version ?? shown.subject.version }),
    headerVersion,
    code,
    ...(api ? { apiName: api.name } : {}),
    asIs: asIs !== undefined,
    at: placeOf(attempt),
    problems: graveOf(shown),
    ...(mended ? { fix: mended.fix, fixedSpec, fixed: mended.fixed } : {}),
    facts: attempt.facts ?? {},
    score: plausibility(shown, !decodesCleanly(shown)) - COSTS[code] - changed + (mended?.sizeAgrees ? SIZE_AGREES : 0),
  }
}

/** The layout, where reading uses up all bytes. */
function cleanly(probe: Probe, bytes: Uint8Array, spec: FrameSpec): Layout | undefined {
  if (!probe.meter.mayTry) return undefined
  const layout = probe.read(bytes, spec)
  return decodesCleanly(layout) ? layout : undefined
}

/** The layout of a frame without its end, where a header of another version explains all that is there. */
function cutOff(probe: Probe, spec: FrameSpec): Layout | undefined {
  if (probe.missing === 0 || probe.isCutOff || spec.headerVersion === undefined || !probe.meter.mayTry) return undefined
  const layout = probe.read(probe.bytes, spec)
  return lacksOnlyItsEnd(layout) ? layout : undefined
}

interface Mended {
  readonly fixed: Uint8Array
  readonly layout: Layout
  readonly fix: Fix
  readonly changed: number
  readonly sizeAgrees: boolean
}

function mend(probe: Probe, changes: NonNullable<Attempt['changes']>, spec: FrameSpec): Mended | undefined {
  const { bytes } = probe
  const all = withSize(bytes, changes, spec)
  // Where bytes seem to be missing, a change must explain the size too, unless that counts itself: otherwise the frame is
  // only cut off.
  const countsItself = probe.missing === 4 && !probe.isCutOff
  if (probe.missing > 0 && !countsItself && all.length > changes.length) return undefined
  const fixed = spliced(bytes, all)
  const layout = cleanly(probe, fixed, spec)
  if (!layout) return undefined
  const fix = fixOf(bytes, fixed, all)
  if (all.length === 0) return undefined
  const changed = changes.reduce((sum, { start, end, bytes: put }) => sum + Math.max(end - start, put.length), 0)
  const touchesSize = changes.some(({ start }) => start < 4)
  return {
    fixed,
    layout,
    fix,
    changed,
    sizeAgrees: hasSize(spec) && !touchesSize && all.length === changes.length && fixed.length !== bytes.length,
  }
}
