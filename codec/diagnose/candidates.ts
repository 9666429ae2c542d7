/**
 * Ranks the ways to decode unknown bytes: every format, API and version that fits, by the evidence for it.
 *
 * A request header names its API and version, and a record batch has a checksum, so those give few candidates. A
 * response or a bare body names nothing, so it is decoded as every version of every API, within the budget of a
 * `Meter`. Scores are in points, roughly bits of evidence:
 *
 *     plausibility of the values   readable strings, known error codes, valid checksums
 *   + prior                        how common the format and the API are; whether the size prefix matches
 *   = score
 *   + CLEAN_BONUS                  if decoding ends exactly at the last byte
 *   = rank
 *
 * Unless one candidate is convincing, broken ones are scored again as they would be after their best fix. So a Metadata
 * response with one mistake can beat an unrelated message that fits by chance. The best candidate is only called sure
 * if it leads the next by more than `SURE_MARGIN`.
 */
import { int32At } from '../bytes/numbers.ts'
import { spliced } from '../bytes/byte-arrays.ts'
import { API } from '../catalog/api-keys.ts'
import { getApi } from '../catalog/apis.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken } from '../layout/problem.ts'
import { int16Bytes, int32Bytes } from './change-bytes.ts'
import { decodesCleanly, graveOf } from './grave.ts'
import { mayFit } from './may-fit.ts'
import type { Meter } from './meter.ts'
import { CUT, evidence, plausibility } from './plausibility.ts'
import type { Chosen } from './possible-specs.ts'
import {
  allowed,
  BARE,
  hasSwappedSize,
  mayBeNewer,
  openSpecs,
  recordSpecs,
  requestAt,
  requestSpecs,
  SIZED,
  startsPartialBatch,
} from './possible-specs.ts'
import { findRepairable, scoreRepaired } from './repaired-specs.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { decodePlain } from '../frame/decode.ts'
import { formatNamed } from '../frame/nested-formats.ts'
import { hasHeader, hasSize, headerStart, isFrame, sameSpec } from '../frame/frame-spec.ts'

/** One way to read the bytes. */
export interface Candidate {
  readonly spec: FrameSpec
  /** Whether it uses up all bytes without an error. */
  readonly clean: boolean
  /** The evidence for it, roughly in bits. */
  readonly score: number
  /** Whether it would be clean if the size were right, or if the end were there. */
  readonly nearly?: true
  /** Whether the bytes name the API and version themselves, in a request header with a client id. */
  readonly named?: true
}

/** On large input, every spec decodes only this prefix, and only the best ones go on to decode all bytes. */
const START = 2048
const WHOLE = 32
const MOST_CANDIDATES = 400

/** The most common APIs, with points as in `plausibility`. */
const OFTEN: Readonly<Record<number, number>> = {
  18: 6,
  3: 5,
  1: 5,
  0: 5,
  10: 3,
  11: 2,
  12: 2,
  8: 2,
  9: 2,
  2: 2,
  22: 1,
}

/** How the first four bytes, read as a size, compare with the number of bytes after them. */
export type Extent =
  | 'whole' // as many bytes follow
  | 'cut' // fewer bytes follow, but enough to recognise the frame
  | 'near' // nearly as many follow: it counts itself, or a few bytes were lost or added on the way
  | 'none' // hardly a size

/** Largest difference between a size and the bytes after it that still counts as a wrong size. */
export const OFF = 8
/** The fraction of a frame that must be present to recognise it by its size, unless a header identifies it. */
const LEAST_PART = 1 / 16

export function extentOf(bytes: Uint8Array): Extent {
  const rest = bytes.length - 4
  const size = rest < 0 ? -1 : int32At(bytes, 0)
  if (size === rest) return 'whole'
  if (hasSwappedSize(bytes)) return 'near'
  if (size < 4 || rest < 4) return 'none'
  if (Math.abs(size - rest) <= OFF) return 'near'
  const named = requestAt(bytes, 4)
  const least = named?.signed === true && named.apiKey > 0 ? 0 : size * LEAST_PART
  return size > rest && size <= MAX_FRAME_BYTES && rest >= least ? 'cut' : 'none'
}

interface Context {
  readonly bytes: Uint8Array
  readonly meter: Meter
  readonly extent: Extent
}

/** How likely each format is to be pasted. */
function formatPrior({ format }: FrameSpec, { extent }: Context): number {
  const sized = extent === 'whole'
  if (format === 'size+header+body') return sized ? 24 : extent === 'none' ? -10 : 12
  const beside = sized ? -20 : 0
  if (format === 'header+body') return beside
  if (format === 'body') return beside - 8
  // An index fits only if all its entries ascend, which rarely happens by chance.
  if (format.endsWith('-index')) return beside + 30
  if (OFTEN_PASTED.test(format)) return beside + 10
  const group = formatNamed(format.slice(format.indexOf(':') + 1))?.group
  return beside - (group === undefined || OF_KAFKA.has(group) ? 2 : 16)
}

/** Clients log these when a rebalance fails. */
const OFTEN_PASTED = /:ConsumerProtocol(?:Subscription|Assignment)$/

/** Groups of nested formats that belong to Kafka; some of the others accept nearly any bytes. */
const OF_KAFKA = new Set(['topics', 'groups', 'control'])

/** The candidates that fit, best first. If none fits, the closest ones. `seen`: specs of earlier frames, to try first. */
export function candidatesFor(
  bytes: Uint8Array,
  chosen: Chosen,
  meter: Meter,
  seen: readonly FrameSpec[] = [],
  repairs = true,
): Candidate[] {
  const context = { bytes, meter, extent: extentOf(bytes) }
  if (chosen.format !== undefined && !isFrame({ format: chosen.format }))
    return [candidate(context, { ...chosen, format: chosen.format })]
  const known = chosen.apiKey !== undefined && chosen.version !== undefined
  const candidates = [
    ...[...requestSpecs(bytes)].filter((spec) => allowed(spec, chosen)).flatMap((spec) => fromHeader(context, spec)),
    ...[...recordSpecs(bytes)]
      .filter((spec) => allowed(spec, chosen))
      .map((spec) => candidate(context, spec))
      .filter(({ score }) => context.extent !== 'whole' || score > BESIDE_SIZE),
  ]
  const before = seen.filter((spec) => allowed(spec, chosen))
  // Only a response that reads to its last byte can be more likely than a request with a client id.
  const named = context.extent !== 'whole' && candidates.some((one) => one.named)
  if (known || (context.extent !== 'none' && !named)) {
    candidates.push(...fitting(context, new Set([...before, ...openSpecs(chosen, SIZED)]), known))
    if (!known && chosen.side !== 'request') candidates.push(...withHeaderTags(context))
  }
  if (known || !candidates.some(({ clean, spec, score }) => hasSize(spec) && (clean || score > FRAMED)))
    candidates.push(...fitting(context, openSpecs(chosen, BARE), known))
  candidates.sort(byWorth)
  const ranked = repairs ? withRepaired(context, candidates, chosen).sort(byWorth) : candidates
  // Next to a request with a client id, a lower-ranked response is a coincidence.
  return ranked[0]?.named ? ranked.filter((one) => one.named) : ranked.slice(0, MOST_CANDIDATES)
}

/** An exact fit with this score needs no comparison with repaired responses. */
const CONVINCING = 30
/** For longer responses, repairs are not tried with every API. */
const MAX_GUESSED_BYTES = 4096
const MAX_REPAIRED = 6

/** Lets broken candidates compete by what they are after their best fix. The candidates are sorted. */
function withRepaired(context: Context, candidates: Candidate[], chosen: Chosen): Candidate[] {
  const { bytes, meter, extent } = context
  const [best] = candidates
  if (best?.named || (best?.clean && hasSize(best.spec) && best.score >= CONVINCING)) return candidates
  const isKnown = chosen.apiKey !== undefined && chosen.version !== undefined
  // With the API known and the size right, only an exact fit of another part of a frame could compete.
  const sized = candidates.filter(({ spec }) => hasSize(spec))
  const isFramed = isKnown && (extent === 'whole' || hasSwappedSize(bytes)) && !candidates.some(({ clean }) => clean)
  if (isFramed && sized.length === 1 && candidates.length > 1) return sized
  // Bytes that fit as they are outweigh a fix that needs another size too.
  const isSizeDoubtful =
    isKnown &&
    extent !== 'whole' &&
    !hasSwappedSize(bytes) &&
    candidates.some(({ clean, score }) => clean && score >= 0)
  const prior = (spec: FrameSpec): number => priorOf(context, spec)
  const repaired = (spec: FrameSpec): number =>
    scoreRepaired(bytes, spec, meter) + prior(spec) + (hasSize(spec) && isSizeDoubtful ? 0 : CLEAN) - BROKEN
  const broken = candidates.filter(({ clean, nearly }) => !clean && (isKnown || !nearly)).slice(0, MAX_REPAIRED)
  const scored = candidates.map((one) =>
    broken.includes(one) ? { ...one, score: Math.max(one.score, repaired(one.spec)) } : one,
  )
  const isSettled = isKnown || (best?.clean === true && best.score >= CONVINCING)
  if (isSettled || bytes.length > MAX_GUESSED_BYTES || !(extent === 'whole' || extent === 'near')) return scored
  const others = [...openSpecs(chosen, SIZED)].filter((spec) => !candidates.some((one) => sameSpec(one.spec, spec)))
  const guesses = findRepairable(bytes, others, prior, meter).map((spec) => ({
    spec,
    clean: false,
    score: repaired(spec) - GUESSED,
  }))
  // Beside an exact fit, a guess needs evidence of its own, and not only fewer oddities.
  const hasFit = best?.clean === true && hasSize(best.spec) && best.score > 0
  return [...scored, ...guesses.filter(({ spec, score }) => score > (hasFit ? prior(spec) + CLEAN : 0))]
}

/** Penalties for needing any fix, and for being one of hundreds of responses, some of which always fit after a fix. */
const BROKEN = 2
const GUESSED = 6

/** If a frame with a size scores higher, formats without a size are not tried. */
const FRAMED = 24

/** Points for reading to the last byte. They are limited, because some formats accept nearly any bytes. */
const CLEAN = 14
export const worth = ({ clean, score }: Candidate): number => score + (clean ? CLEAN : 0)
export const byWorth = (a: Candidate, b: Candidate): number => worth(b) - worth(a)

/** Score that a record or value needs where the first bytes are also a correct frame size. */
const BESIDE_SIZE = -10

/** How much higher than the next score the best one must be to be sure. */
const AHEAD = 12

/** Whether the first candidate is certain, not only the best of several guesses. */
export const isSure = ([best, next]: readonly Candidate[]): boolean =>
  best !== undefined &&
  (best.clean || best.named === true) &&
  best.score > 0 &&
  (next === undefined || worth(best) - worth(next) > AHEAD)

/** A response does not name its API. With less evidence, it can as well be another response with one mistake. */
const MIN_SURE_RESPONSE = 56

export const mayBeOtherResponse = ({ spec, score }: Candidate): boolean =>
  spec.side === 'response' && hasHeader(spec) && score - (hasSize(spec) ? FRAMED : 0) < MIN_SURE_RESPONSE

/** Whether bytes that decode cleanly without a size could equally be a truncated frame, or one with a wrong size. */
export const mayBeCut = ([best, ...others]: readonly Candidate[]): boolean =>
  best?.clean === true && others.some((other) => other.nearly === true && worth(best) - worth(other) <= AHEAD)

/** Without a size, longer lengths are taken as misread rather than as truncated. */
const MAX_UNSIZED = 65_536

/** Candidates for the specs that decode the bytes to their end, or for all specs if `keepAll` is set. */
function fitting(context: Context, specs: Iterable<FrameSpec>, any: boolean): Candidate[] {
  const { bytes, meter, extent } = context
  const found: Candidate[] = []
  const worthy = bytes.length > START ? bestOfStart(context, specs) : specs
  const size =
    extent === 'near' || (any && extent === 'none') ? [{ start: 0, end: 4, bytes: int32Bytes(bytes.length - 4) }] : []
  const mayBeTruncated = !hasSwappedSize(bytes)
  const mended = spliced(bytes, size)
  for (const spec of worthy) {
    if (!meter.mayTry) break
    const isSized = hasSize(spec) && extent !== 'whole'
    const shown = isSized ? mended : bytes
    if (!any && !mayFit(shown, spec, isSized && mayBeTruncated ? int32At(bytes, 0) : undefined)) {
      meter.spend(0)
      continue
    }
    const layout = meter.count(decodePlain(shown, spec))
    const fits = decodesCleanly(layout)
    const cut =
      !fits &&
      (isSized
        ? mayBeTruncated && isCut(layout, int32At(bytes, 0))
        : any && !hasSize(spec) && isCut(layout, MAX_UNSIZED))
    if (!fits && !cut && !any) continue
    const judgement = judged(context, spec, layout, cut)
    // For a known API, a body that reads to its last byte outweighs a wrong size, and a truncated one fits too easily.
    const bonus = !any ? 0 : isSized && fits ? CLEAN : cut ? -BROKEN : 0
    const one = { ...judgement, score: judgement.score + bonus }
    found.push(isSized ? { ...one, clean: false, ...((fits || cut) && { nearly: true }) } : one)
  }
  return found
}

/** ApiVersions responses with the tag buffer of header v1, which they never have: the most common mistake of new brokers. */
function withHeaderTags(context: Context): Candidate[] {
  const { bytes } = context
  if (bytes[8] !== 0) return []
  const { lo, hi } = getApi(API.ApiVersions)!.versions
  const specs = Array.from({ length: hi - lo + 1 }, (_, i): FrameSpec => {
    return { format: 'size+header+body', side: 'response', apiKey: API.ApiVersions, version: hi - i, headerVersion: 1 }
  })
  return fitting(context, specs, false).map(({ spec: { headerVersion: _, ...spec }, score }) => {
    return { spec, clean: false, score: score + CLEAN - TAGS }
  })
}

const TAGS = 4

/** Whether only the end of the frame is missing: all lengths are possible in a frame of this size. */
const isCut = (layout: Layout, size: number): boolean =>
  graveOf(layout).every(({ code, actual }) => CUT.has(code) && Number(actual) <= size)

/** Points for the header of a truncated batch, in place of those for its checksum. */
const BATCH_START = 80

function candidate(context: Context, spec: FrameSpec): Candidate {
  const one = judged(context, spec, context.meter.count(decodePlain(context.bytes, spec)))
  const isPartial = spec.format === 'recordset' && startsPartialBatch(context.bytes)
  return isPartial ? { ...one, score: one.score + BATCH_START } : one
}

function judged(context: Context, spec: FrameSpec, layout: Layout, cut = false): Candidate {
  return {
    spec,
    clean: graveOf(layout).length === 0 || (decodesCleanly(layout) && !isFrame(spec)),
    score: plausibility(layout, cut) + priorOf(context, spec),
  }
}

function priorOf(context: Context, spec: FrameSpec): number {
  const often = spec.apiKey === undefined ? 0 : (OFTEN[spec.apiKey] ?? 0)
  const says = spec.side === 'request' && hasHeader(spec) ? saysOf(spec) : 0
  return formatPrior(spec, context) + often + says
}

/** A valid API key and version at the right offset is strong evidence, unless they are zeros. */
const saysOf = ({ apiKey, version }: FrameSpec): number => (apiKey === 0 ? (version === 0 ? 0 : 6) : 20)

/** The penalty for a broken body after a valid request header, and the minimum score that the header keeps. */
const MISTAKE = 12
const HEADER = 10
/** A body with more evidence than this is unlikely to fit by chance. */
const MUCH = 40

/**
 * The request that a header names. A broken or missing body says nothing against a header with a client id, but a version
 * that is not known needs a body that fits a known one.
 */
function fromHeader(context: Context, spec: FrameSpec): Candidate[] {
  const { bytes, meter, extent } = context
  const layout = meter.count(decodePlain(bytes, spec))
  const signed = requestAt(bytes, headerStart(spec))?.signed === true
  if (decodesCleanly(layout)) return [{ ...judged(context, spec, layout), ...(signed && { named: true }) }]
  const cut = hasSize(spec) && extent !== 'whole' && isCut(layout, int32At(bytes, 0))
  if (!signed) {
    const { score } = judged(context, spec, layout, cut)
    // In a frame of the right size, a valid header outweighs one invalid field, also without a client id.
    const isValid = hasSize(spec) && extent === 'whole' && (requestAt(bytes, 4)?.apiKey ?? 0) > 0
    return [
      {
        spec,
        clean: false,
        score: isValid ? Math.max(score, Math.max(0, evidence(layout)) + priorOf(context, spec) - BROKEN) : score,
      },
    ]
  }
  const known = getApi(spec.apiKey ?? -1)?.versions
  const isKnown = known !== undefined && spec.version! <= known.hi
  const nearest = isKnown ? layout : ofKnownVersion(context, spec)
  if (!nearest && !mayBeNewer(spec)) return []
  const shown = evidence(nearest ?? layout) - MISTAKE
  // Small correlation ids of responses look like API 0, so there the body must be that of the request.
  const says = spec.apiKey !== 0 || (cut && shown > MUCH)
  const score = (says ? Math.max(HEADER, shown) : shown) + priorOf(context, spec)
  const named = says && hasSize(spec) && extent !== 'none'
  return [{ spec, clean: false, score, ...(named && { named }) }]
}

/** The layout under the newest known version that the bytes fit. */
function ofKnownVersion({ bytes, meter }: Context, spec: FrameSpec): Layout | undefined {
  const { lo, hi } = getApi(spec.apiKey ?? -1)!.versions
  const at = headerStart(spec) + 2
  for (let version = hi; version >= lo && meter.mayTry; version--) {
    const other = spliced(bytes, [{ start: at, end: at + 2, bytes: int16Bytes(version) }])
    const layout = meter.count(decodePlain(other, { ...spec, version }))
    if (decodesCleanly(layout)) return layout
  }
  return undefined
}

/** The specs that fit the start of the bytes best. */
function bestOfStart(context: Context, specs: Iterable<FrameSpec>): FrameSpec[] {
  const { bytes, meter } = context
  const start = bytes.subarray(0, START)
  const length = Math.max(bytes.length, context.extent === 'none' ? 0 : int32At(bytes, 0))
  return [...specs]
    .flatMap((spec) => {
      if (!meter.mayTry || !mayFit(start, spec, length)) return []
      const layout = decodePlain(start, spec)
      meter.skim(layout)
      const fits = layout.problems.every(
        ({ code, severity, actual }) => !isBroken(severity) || (CUT.has(code) && Number(actual) <= length),
      )
      return fits ? [{ spec, score: judged(context, spec, layout, true).score }] : []
    })
    .sort((a, b) => b.score - a.score)
    .slice(0, WHOLE)
    .map(({ spec }) => spec)
}
