/** Scores one reading of bytes: the plausibility of its values, plus how likely its format and API are in a paste. */
import { int32At } from '../../bytes/numbers.ts'
import { type FrameSpec, hasHeader, isFrame } from '../../frame/frame-spec.ts'
import { formatNamed } from '../../frame/nested-formats.ts'
import type { Layout } from '../../layout/layout.ts'
import type { Candidate } from './candidates.ts'
import type { Meter } from '../meter.ts'
import { hasAbsurdValues, plausibility } from '../score/plausibility.ts'
import type { SizeMatch } from '../possible-specs.ts'
import { decodesCleanly, severeProblems } from '../severe-problems.ts'
import {
  API_PRIORS,
  CLEAN_BONUS,
  FORMAT_PRIORS,
  HEADER_PRIORS,
  SIZE_PRIORS,
  VALID_SIZE_PENALTY,
  ZERO_ID_PENALTY,
} from '../weights.ts'

export interface Context {
  readonly bytes: Uint8Array
  readonly meter: Meter
  readonly sizeMatch: SizeMatch
}

export const rankOf = ({ clean, score }: Candidate): number => score + (clean ? CLEAN_BONUS : 0)
export const byRank = (a: Candidate, b: Candidate): number => rankOf(b) - rankOf(a)

/** How likely each format is to be pasted. */
function formatPrior({ format }: FrameSpec, { sizeMatch }: Context): number {
  if (format === 'size+header+body') return SIZE_PRIORS[sizeMatch]
  return unsizedPrior(format) - (sizeMatch === 'whole' ? VALID_SIZE_PENALTY.format : 0)
}

function unsizedPrior(format: FrameSpec['format']): number {
  if (format === 'header+body') return FORMAT_PRIORS.headerAndBody
  if (format === 'body') return FORMAT_PRIORS.body
  if (format.endsWith('-index')) return FORMAT_PRIORS.index
  if (COMMONLY_PASTED_FORMATS.test(format)) return FORMAT_PRIORS.commonlyPasted
  return isKafkaFormat(format) ? FORMAT_PRIORS.ofKafka : FORMAT_PRIORS.other
}

export function isKafkaFormat(format: FrameSpec['format']): boolean {
  const group = formatNamed(format.slice(format.indexOf(':') + 1))?.group
  return group === undefined || KAFKA_FORMAT_GROUPS.has(group)
}

/** Clients log these when a rebalance fails. */
const COMMONLY_PASTED_FORMATS = /:ConsumerProtocol(?:Subscription|Assignment)$/

/** Groups of nested formats that belong to Kafka; some of the others accept nearly any bytes. */
const KAFKA_FORMAT_GROUPS = new Set(['topics', 'groups', 'control'])

export function scoreLayout(context: Context, spec: FrameSpec, layout: Layout, truncated = false): Candidate {
  return {
    spec,
    clean: severeProblems(layout).length === 0 || (decodesCleanly(layout) && !isFrame(spec)),
    score: plausibility(layout, truncated) + priorOf(context, spec),
    ...(decodesCleanly(layout) && hasAbsurdValues(layout) && { isAbsurd: true }),
  }
}

export function priorOf(context: Context, spec: FrameSpec): number {
  const apiPrior = spec.apiKey === undefined ? 0 : (API_PRIORS[spec.apiKey] ?? 0)
  const fromApiKey = spec.side === 'request' && hasHeader(spec) ? headerPrior(spec) : 0
  return formatPrior(spec, context) + apiPrior + fromApiKey + correlationIdPrior(context.bytes, spec)
}

export function correlationIdPrior(bytes: Uint8Array, { format, side }: FrameSpec): number {
  const startsWithId = format === 'header+body' && side === 'response'
  return startsWithId && int32At(bytes, 0) === 0 ? -ZERO_ID_PENALTY : 0
}

function headerPrior({ apiKey, version }: FrameSpec): number {
  if (apiKey !== 0) return HEADER_PRIORS.other
  return version === 0 ? HEADER_PRIORS.zeros : HEADER_PRIORS.zeroKey
}
