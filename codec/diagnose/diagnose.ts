/**
 * Finds out what bytes are, what is wrong with them, and which mistake explains that.
 *
 * A decoder fails where the bytes stop making sense, which is often well after the mistake. So a diagnosis guesses
 * mistakes and tests each guess:
 *
 *   bytes -> recognise -> decode -> hypotheses  -> verify       -> rank     -> root cause
 *            format, API  problems  propose fixes  decode again    by score    the best one, if convincing
 *
 * A hypothesis (hypotheses/) yields attempts such as "insert a tag buffer at offset 0x12". An attempt becomes an
 * explanation only if the bytes then decode cleanly (cause/try-attempts.ts). Its score is the plausibility of the decoded
 * values minus the cost of the mistake, and cause/rank.ts orders them. Without a convincing explanation, the root cause comes from the decoder's first
 * severe problem (root-cause.ts). An explanation with little evidence is only a possible cause (cause/doubts.ts). A `Meter`
 * limits the number of decodes, so that no input takes long.
 */
import { MAX_SIZE_ERROR } from '../input/proof/whole-frames.ts'
import { plainBytes } from '../bytes/plain-bytes.ts'
import { getApi } from '../catalog/apis.ts'
import type { Layout } from '../layout/layout.ts'
import { worstOf } from '../layout/problem.ts'
import { type Candidate, candidatesFor } from './recognise/candidates.ts'
import { type Chosen, requestAt } from './possible-specs.ts'
import { withoutQuotations } from './recognise/foreign.ts'
import { type Diagnosis, type Explanation, type Foreign, isNested, type Remark } from './diagnosis.ts'
import { withDoubts } from './cause/doubts.ts'
import { maskCause, quotesSecret, withSecrets } from './cause/fix-secrets.ts'
import { isMisread } from './cause/misreading.ts'
import { rank } from './cause/rank.ts'
import { explainNestedValues } from './cause/nested-repairs.ts'
import { type Hypothesis, Probe } from './hypotheses/probe.ts'
import { decodesCleanly, isStructural, severeProblems } from './severe-problems.ts'
import {
  onlyErrorCode,
  otherSide,
  otherVersion,
  refusalInLaterLayout,
  wrongFrameVersion,
} from './hypotheses/versions.ts'
import { otherHeaderVersion, wrongCorrelationId } from './hypotheses/header.ts'
import { wrongBatchField } from './hypotheses/batch-fields.ts'
import { wrongMagic } from './hypotheses/batch-magic.ts'
import { nullFields, wrongClientIdLength, wrongEncoding, wrongValueEncoding } from './hypotheses/encoding.ts'
import { littleEndianBatches, provenBatchLengths, wrongChecksum } from './hypotheses/records.ts'
import { noSize, oddSize, oddSizeOf, surplusBytes, wrongSize } from './hypotheses/size.ts'
import { wrongFieldOrder } from './hypotheses/field-order.ts'
import { valueVersion } from './hypotheses/value-version.ts'
import { identify } from './identify/identify.ts'
import { splitChunks } from './split/split-chunks.ts'
import { Meter } from './meter.ts'
import {
  bareSpec,
  type FrameSpec,
  hasHeader,
  hasSize,
  isFrame,
  isPart,
  sameSpec,
  UNRECOGNISED_FORMAT,
  usualHeaderVersion,
} from '../frame/frame-spec.ts'
import { withMarks } from '../frame/choose-format.ts'
import { ALL_ROWS } from '../nested/secrets/echoed-secrets.ts'
import { decodePlain } from '../frame/decode.ts'
import { remarksOn } from './remarks.ts'
import { isCompleteSpec, recognise, type Recognised } from './recognise/recognise.ts'
import { consequencesOf, HIDDEN_BATCH_MISTAKES, isConvincing, rootCauseOf } from './root-cause.ts'
import { strictBreaks } from './hypotheses/strict-break.ts'
import { BATCH_HYPOTHESES, costOf, tryHypotheses, verifyHypotheses } from './cause/try-attempts.ts'
import { MIN_ALTERNATIVE_SCORE } from './weights.ts'

/** How many times one frame may be decoded to explain a mistake. */
export const MAX_READS_PER_FRAME = 1200

const SIZE_MISSING: Remark = { code: 'size-missing', severity: 'warning', offset: 0, end: 0, path: '' }

/** Cheap and likely ones first, because not all can be tried on large inputs. */
const ALL_HYPOTHESES: readonly Hypothesis[] = [
  oddSize,
  wrongSize,
  otherHeaderVersion,
  onlyErrorCode,
  wrongFrameVersion,
  valueVersion,
  ...BATCH_HYPOTHESES,
  nullFields,
  wrongEncoding,
  wrongValueEncoding,
  wrongFieldOrder,
  otherVersion,
  otherSide,
  surplusBytes,
]

/**
 * Diagnoses one frame, record set or value. Never throws on bytes; throws RangeError for a format that does not exist.
 * `known` has the result of an earlier recognition, its layout, and the decode budget.
 */
export function diagnose(
  given: Uint8Array,
  options: Chosen & {
    readonly expectedCorrelationId?: number
    /**
     * The request, if the bytes are its response. It ranks their explanations, and gives them rewrites.
     * @internal
     */
    readonly requestLayout?: Layout | undefined
    /**
     * Whether all of the bytes are masked, so that none may be quoted.
     * @internal
     */
    readonly isMasked?: boolean | undefined
  } = {},
  known?: Recognised & { readonly layout: Layout; readonly reads?: number },
): Diagnosis {
  const { expectedCorrelationId: expectedId, requestLayout, isMasked, ...chosen } = options
  const bytes = plainBytes(given)
  const meter = new Meter().part(known?.reads ?? MAX_READS_PER_FRAME)
  const found = known && sameSpec(known.spec, chosen) ? known : recogniseFirstFrame(bytes, chosen, meter)
  const { sure, candidates } = found
  const foreign = found.foreign && isMasked === true ? withoutQuotations(found.foreign) : found.foreign
  const isDecoded = known && sameSpec(found.spec, known.spec) && !known.layout.subject.readPlain
  const first = meter.count(isDecoded ? known.layout : decodePlain(bytes, found.spec))
  const { spec, layout: plain } = skipOddSize(found.spec, first, meter)
  const probe = new Probe(bytes, spec, plain, meter)
  const hasNoFrame = foreign !== undefined || spec.format === UNRECOGNISED_FORMAT || isPart(spec)
  const lacksSize = lacksSizeBy(spec, chosen)
  const others = candidates.filter((one) => !sameSpec(one.spec, found.spec))
  const request = isRequestOf(requestLayout, plain) ? requestLayout : undefined
  const { opened: layout } = probe
  const proposed =
    hasNoFrame || spec.gap ? [] : withDoubts(probe, explanationsOf(probe, others, chosen, expectedId, request))
  const masked = isMasked === true ? withMarks(layout, [[ALL_ROWS, 'secret']]) : layout
  const explanations = proposed.filter((one) => !quotesSecret(one, masked))
  const causes = explanations.filter(({ doubt }) => doubt !== 'cut')
  const cause = rootCauseOf(plain, causes, foreign, lacksSize)
  const rootCause = cause && maskCause(cause, plain, masked)
  // With a known cause, an odd name is only one of its consequences.
  const isExplained = rootCause !== undefined && rootCause.code === causes[0]?.code
  // A refusal that has its v0 body is only decoded in the wrong version.
  const isTrue = ({ code }: Remark): boolean => code !== 'refused-as-asked' || rootCause?.code !== 'error-35-v0'
  const ofLayout = foreign ? [] : remarksOn(layout, expectedId, !isExplained).filter(isTrue)
  const remarks = lacksSize && !foreign ? [SIZE_MISSING, ...ofLayout] : ofLayout
  const diagnosis: Diagnosis = {
    layout,
    spec: { ...spec, ...namedBy(plain, spec) },
    sure,
    severity: severityOf(layout, causes, remarks, foreign),
    problems: layout.problems,
    ...strictBreaks(plain, foreign),
    ...(rootCause ? { rootCause, consequences: consequencesOf(layout.problems, rootCause, causes[0]) } : {}),
    explanations: explanations.map((one) => withSecrets(one, masked)),
    remarks,
    ...(foreign ? { foreign } : {}),
    steps: meter.steps + layout.steps,
    tried: meter.tried,
  }
  return isMisread(diagnosis) ? { ...diagnosis, isMisread: true } : diagnosis
}

const isRequestOf = (request: Layout | undefined, { subject }: Layout): boolean =>
  subject.side === 'response' && request?.subject.side === 'request' && request.subject.apiKey === subject.apiKey

/** Whether a missing size is a mistake, and not just the part of a frame that was chosen. */
const lacksSizeBy = ({ format, side }: FrameSpec, chosen: Chosen): boolean =>
  format === 'header+body' && (chosen.lacksSize ?? (!chosen.format && side === 'request'))

/** Even with a format chosen by the user, the size may be no int32. Then the frame after that size is decoded. */
function skipOddSize(spec: FrameSpec, layout: Layout, meter: Meter): { spec: FrameSpec; layout: Layout } {
  const asIs = { spec, layout }
  const odd = hasSize(spec) && spec.sizeWidth === undefined ? oddSizeOf(layout.bytes) : undefined
  if (!odd || (decodesCleanly(layout) && requestAt(layout.bytes, odd.width)?.hasClientId !== true)) return asIs
  const behind = { ...spec, sizeWidth: odd.width }
  const other = meter.count(decodePlain(layout.bytes, behind))
  return severeProblems(other).length === 1 ? { spec: behind, layout: other } : asIs
}

/** The API and version that the frame itself states. */
function namedBy(layout: Layout, spec: FrameSpec): Partial<FrameSpec> {
  if (!isFrame(spec)) return {}
  const { apiKey, version, headerVersion } = layout.subject
  return { apiKey, version, ...(hasHeader(spec) ? { headerVersion } : {}) }
}

/** How to read the bytes: as `identifyFrames` reads the first frame in them. The cost is added, but has its own limit. */
function recogniseFirstFrame(bytes: Uint8Array, chosen: Chosen, meter: Meter): Recognised {
  if (isCompleteSpec(chosen) || bytes.length === 0)
    return recognise(bytes, chosen, new Meter(), { framed: false, seen: [] })
  for (const { steps, tried, found } of identify(splitChunks([{ bytes }], chosen), chosen)) {
    meter.add({ steps, tried })
    if (found) return { ...found.frame, spec: bareSpec(found.frame) }
  }
  throw new Error('bytes without a frame')
}

/** The only hypotheses for a frame that lacks many bytes. */
const TRUNCATED_FRAME_HYPOTHESES: readonly Hypothesis[] = [oddSize, wrongSize, otherHeaderVersion]

function explanationsOf(
  probe: Probe,
  others: readonly Candidate[],
  chosen: Chosen,
  expectedId?: number,
  request?: Layout,
): Explanation[] {
  // The encoder has made no mistake.
  if (probe.layout.problems.some(({ code }) => code === 'fits-kafka')) return []
  // Records that decode after a fix of their header leave no room for another cause. Compressed ones may show no problem.
  const inBatchHeader = tryHypotheses(probe, [wrongMagic, wrongBatchField])
  if (inBatchHeader.length > 0) return inBatchHeader
  const severe = severeProblems(probe.layout)
  if (severe.length === 0) return explainSoundBytes(probe, lacksSizeBy(probe.spec, chosen), expectedId)
  if (!severe.some(isStructural)) return tryHypotheses(probe, [wrongChecksum])
  if (probe.spec.sizeWidth !== undefined) return tryHypotheses(probe, [oddSize])
  if (probe.missing > MAX_SIZE_ERROR) return tryHypotheses(probe, TRUNCATED_FRAME_HYPOTHESES)
  const found = [...verifyHypotheses(probe, ALL_HYPOTHESES), ...otherExplanations(probe, others, chosen)]
  const ranked = rank(found, { layout: probe.layout, request })
  return ranked[0] && isConvincing(ranked[0]) ? ranked : [...explainClientId(probe), ...ranked]
}

/** Its own text proves the mistake, however broken the body is. It has a budget of its own, as the last resort. */
function explainClientId(probe: Probe): Explanation[] {
  const meter = new Meter()
  const found = tryHypotheses(probe.withMeter(meter), [wrongClientIdLength], true)
  probe.meter.add(meter)
  return found.map((one) => ({ ...one, score: Math.max(0, one.score) }))
}

/** The mistakes that do not stop decoding. Those of the frame come before those inside its nested formats. */
function explainSoundBytes(probe: Probe, lacksSize: boolean, expectedId?: number): Explanation[] {
  const hypotheses = [
    noSize,
    valueVersion,
    provenBatchLengths,
    littleEndianBatches,
    refusalInLaterLayout,
    wrongCorrelationId(expectedId),
  ]
  const found = tryHypotheses(probe, hypotheses)
  const { explanations: nested, fitsOtherVersion } = explainNestedValues(probe)
  const comesFirst = ({ code }: Explanation): boolean =>
    code === 'size-missing' ? lacksSize : code !== 'value-version' || fitsOtherVersion
  return found.some(comesFirst) ? [...found, ...nested] : [...nested, ...found]
}

/** What else the bytes could be, if they do not fit the requested spec. */
function otherExplanations(probe: Probe, known: readonly Candidate[], chosen: Chosen): Explanation[] {
  const all = new Meter()
  const { side, headerVersion: _, ...rest } = chosen
  // A frame with a reduced budget, as one of very many, is compared only with its known candidates.
  const open =
    (rest.apiKey !== undefined || rest.format !== undefined) && probe.meter.budget.reads === MAX_READS_PER_FRAME
  const candidates = open ? candidatesFor(probe.bytes, side === undefined ? {} : { side }, all, [], false) : known
  probe.meter.add(all)
  return candidates
    .filter(({ clean, isAbsurd, score }) => clean && !isAbsurd && score > MIN_ALTERNATIVE_SCORE)
    .slice(0, 3)
    .map(({ spec, score }) => otherExplanation(probe, spec, score))
}

function otherExplanation({ spec, bytes }: Probe, other: FrameSpec, score: number): Explanation {
  const code = other.format === spec.format ? 'other-api' : 'other-format'
  const api = other.apiKey === undefined ? undefined : getApi(other.apiKey)
  return {
    ...other,
    ...(hasHeader(other) ? { headerVersion: usualHeaderVersion(other) } : {}),
    code,
    ...(api ? { apiName: api.name } : {}),
    asIs: true,
    at: { offset: 0, end: bytes.length, path: '' },
    problems: [],
    facts: {},
    score: score - costOf(code),
  }
}

/** A frame that only seems truncated is an error if a fix shows that all its bytes are there. */
function severityOf(
  layout: Layout,
  explanations: readonly Explanation[],
  remarks: readonly Remark[],
  foreign: Foreign | undefined,
): Diagnosis['severity'] {
  if (foreign) return 'error'
  const worst = worstOf([...layout.problems, ...remarks.filter(({ severity }) => severity !== 'info')])
  if (explanations.some((one) => HIDDEN_BATCH_MISTAKES.has(one.code) && !isNested(one))) return 'error'
  return worst === 'incomplete' && explanations.some(({ fix }) => fix !== undefined) ? 'error' : worst
}
