/**
 * Scores the evidence that a layout is the right one: readable names, known codes, valid checksums. Zeros are neutral.
 */
import { int64At } from '../../bytes/numbers.ts'
import type { Layout } from '../../layout/layout.ts'
import type { ProblemCode } from '../../layout/problem.ts'
import type { NodeShape } from '../../layout/shape.ts'
import { contentStart } from '../../layout/read-value.ts'
import { isText, scoreBool, scoreInteger, scoreText, scoreUuid } from './value-scores.ts'
import {
  ABSURD_VALUES,
  CLASSIC_LENGTH_BONUS,
  ENTRY_BONUS,
  MAX_RAW_BYTES_PENALTY,
  MAX_UNDECODED_PENALTY,
  PROBLEM_PENALTIES,
  SEVERITY_PENALTIES,
  UNKNOWN_TAG_PENALTY,
} from '../weights.ts'

/** Problems of bytes that end too early. */
export const TRUNCATION_CODES = new Set<ProblemCode>([
  'truncated',
  'length-exceeds',
  'count-exceeds',
  'partial-batch',
  'size-mismatch',
])

/**
 * Roughly in bits; positive if the bytes fit better than chance. With `allowTruncation`, an early end costs nothing.
 */
export function plausibility(layout: Layout, allowTruncation = false): number {
  let score = evidence(layout)
  for (const { code, severity } of layout.problems)
    if (!allowTruncation || !TRUNCATION_CODES.has(code))
      score -= PROBLEM_PENALTIES[code] ?? SEVERITY_PENALTIES[severity]
  // A truncated last batch gets no points, because nothing in it is verified.
  if (!allowTruncation)
    score -= layout.problems.filter(({ code }) => code === 'partial-batch').length * entryBonus(layout).batch
  return score
}

const entryBonus = ({ problems }: Layout): { readonly batch: number; readonly message: number } =>
  problems.every(({ code }) => code !== 'crc-mismatch') ? ENTRY_BONUS.verified : ENTRY_BONUS.unverified

/** The score of the decoded values alone, without penalties for problems. */
export function evidence(layout: Layout): number {
  const { gain, loss } = weighValues(layout).all
  return gain - loss
}

/** The points that the implausible values lose. */
export const implausibility = (layout: Layout): number => weighValues(layout).all.loss

/** Large values of these are less likely, but real: one is a counter and the other random. */
const ANY_VALUE_FIELDS = new Set(['correlationId', 'SessionId'])

/** Whether the implausible values outweigh the others, as when text is read as numbers. */
export function hasAbsurdValues(layout: Layout): boolean {
  const { gain, loss } = weighValues(layout).judged
  return loss >= ABSURD_VALUES.minLoss && loss > gain * ABSURD_VALUES.shareOfGain
}

/** Whether any one value is implausible, however many others make sense. */
export function hasImplausibleValue(layout: Layout): boolean {
  return weighValues(layout).judged.hasOddValue || hasCountAsStatus(layout)
}

/**
 * In shifted bytes, the count of one element reads as 1, or as 2 if it is compact. Hardly any throttle time is that short,
 * and the errors with these codes concern a partition, not a whole response.
 */
const hasCountAsStatus = (layout: Layout): boolean =>
  ['body.ThrottleTimeMs', 'body.ErrorCode']
    .map((path) => layout.row(path))
    .some((row) => row >= 0 && [1, 2].includes(Number(layout.value(row))))

/** The points of the plausible values, those against the others, and whether a decoded value is among the others. */
class Points {
  gain = 0
  loss = 0
  hasOddValue = false

  add(points: number, { role }: NodeShape): void {
    if (points < 0) this.loss -= points
    else this.gain += points
    this.hasOddValue ||= points < 0 && role !== 'undecoded'
  }
}

/** `judged` leaves out the fields that can have any value. */
type Weights = Readonly<Record<'all' | 'judged', Points>>

/** A layout is asked several questions, and can have a million rows. */
const weighed = new WeakMap<Layout, Weights>()

function weighValues(layout: Layout): Weights {
  const known = weighed.get(layout)
  if (known) return known
  const weights = { all: new Points(), judged: new Points() }
  const { bytes, tape, rowCount } = layout
  const bonus = entryBonus(layout)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  for (let row = 0; row < rowCount; row++) {
    const shape = tape.shape(row)
    let points = 0
    if (shape.role === 'batch' || shape.role === 'message') points = bonus[shape.role]
    else if (layout.isLeaf(row)) {
      points = leafScore(shape, bytes, view, layout.start(row), layout.end(row))
      if (shape.code === 'rawBytes' && layout.subject.kind === 'value')
        points -= unexplained(layout.end(row) - layout.start(row))
    }
    if (points === 0) continue
    weights.all.add(points, shape)
    if (!ANY_VALUE_FIELDS.has(shape.name)) weights.judged.add(points, shape)
  }
  weighed.set(layout, weights)
  return weights
}

/** A layout with many undecoded bytes explains little. */
const unexplained = (length: number): number => Math.min(MAX_RAW_BYTES_PENALTY, Math.floor(length / 16))

function leafScore(shape: NodeShape, bytes: Uint8Array, view: DataView, start: number, end: number): number {
  if (shape.role === 'tagData') return -UNKNOWN_TAG_PENALTY
  if (shape.role === 'undecoded') return -Math.min(MAX_UNDECODED_PENALTY, end - start)
  if (end <= start || shape.region === 'record' || shape.region === 'batch') return 0
  switch (shape.code) {
    case 'bool':
      return scoreBool(view.getUint8(start))
    case 'int8':
      return scoreInteger(shape.name, 1, view.getInt8(start))
    case 'int16':
      return scoreInteger(shape.name, 2, view.getInt16(start))
    case 'int32':
      if (shape.role === 'count' || shape.role === 'measure') return view.getInt32(start) > 0 ? CLASSIC_LENGTH_BONUS : 0
      return scoreInteger(shape.name, 4, view.getInt32(start))
    case 'int64':
      return scoreInteger(shape.name, 8, int64At(bytes, start))
    case 'string':
    case 'compactString':
      return textScore(shape, bytes, start, end)
    case 'bytes':
    case 'compactBytes':
      // Text counts as in a string, because it confirms the length. Binary content is neutral.
      return Math.max(0, textScore(shape, bytes, start, end))
    case 'uuid':
      return scoreUuid(bytes, start)
    default:
      return 0
  }
}

function textScore(shape: NodeShape, bytes: Uint8Array, start: number, end: number): number {
  const from = contentStart(shape, bytes, start)
  if (from < 0) return shape.code === 'string' ? CLASSIC_LENGTH_BONUS : 0
  const points = scoreText(bytes, from, end)
  // The length may be one more character of the text before it.
  return [start - 1, start, from - 1].every((at) => isText(bytes[at]!)) ? Math.min(0, points) : points
}
