/** Locates the mistake: where the best explanation applies its fix, or else the field that caused the first problem. */
import { int32At } from '../bytes/numbers.ts'
import { areFrames } from '../input/proof/whole-frames.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken, MAX_FRAME_BYTES, type Problem } from '../layout/problem.ts'
import { type Foreign, type Explanation, isNested, type RootCause } from './diagnosis.ts'
import { severeProblems } from './severe-problems.ts'
import { sizeCause } from './hypotheses/size.ts'
import { TRUNCATION_CODES } from './score/plausibility.ts'
import { splitFrames } from './split/split-frames.ts'
import { batchLengthOf, brokenPath, entriesBefore, isEntryLengthProblem } from './hypotheses/strict-break.ts'
import { MIN_CAUSE_SCORE } from './weights.ts'

/** The mistake behind the problems of a layout; undefined if nothing is wrong. */
export function rootCauseOf(
  layout: Layout,
  explanations: readonly Explanation[],
  foreign: Foreign | undefined,
  lacksSize = false,
): RootCause | undefined {
  if (foreign) {
    const { size = layout.bytes.length, follow = 0 } = foreign.facts
    const end = Math.min(4, layout.bytes.length)
    return { code: 'foreign', offset: 0, end, path: 'size', expected: follow, actual: size, facts: foreign.facts }
  }
  const severe = severeProblems(layout)
  const [best] = explanations
  const isReadable =
    best && (NON_FATAL_CODES.has(best.code) || isNested(best) || (lacksSize && best.code === 'size-missing'))
  if (best && (severe.length > 0 || isReadable) && isConvincing(best)) return fromExplanation(best, severe)
  if (isSizeTooSmall(layout, severe)) {
    const { code, at, facts } = sizeCause(layout.bytes)
    return { code, ...at, expected: facts.rest!, actual: facts.size!, facts }
  }
  const problem =
    noFrame(severe) ??
    severe[0] ??
    layout.problems.find(({ code }) => code === 'zero-padding' || code === 'partial-batch')
  return problem && fromProblem(layout, problem)
}

/** Whether the fields need more bytes than the size allows, while bytes that are no frame follow it. */
function isSizeTooSmall({ bytes, subject }: Layout, severe: readonly Problem[]): boolean {
  if (subject.kind !== 'frame' || subject.hasSize !== true || !severe.some(({ code }) => TRUNCATION_CODES.has(code)))
    return false
  const end = 4 + int32At(bytes, 0)
  return severe.some(({ code, start }) => code === 'trailing-bytes' && start === end) && !areFrames(bytes)
}

/** The indexes of the problems that would go away with the cause. `best` is the first explanation. */
export function consequencesOf(
  problems: readonly Problem[],
  { problem: own, code }: RootCause,
  best?: Explanation,
): number[] {
  const isSame = (a: Problem, b: Problem): boolean => a.code === b.code && a.path === b.path
  const follows = (problem: Problem): boolean => {
    if (own) return own.severity === 'incomplete' && problem.severity === 'incomplete' && !isSame(problem, own)
    if (!problems.some(({ severity }) => isBroken(severity))) return false
    if (problem.code === 'crc-mismatch' && best?.code === code && best.also?.some((one) => one.code === 'crc'))
      return false
    const remains = best?.code === code && best.problems.some((left) => isSame(left, problem))
    return (
      !remains &&
      (isBroken(problem.severity) || (problem.severity === 'info' && problem.start >= (best?.at.offset ?? 0)))
    )
  }
  return problems.flatMap((problem, i) => (follows(problem) ? [i] : []))
}

/** In a batch that is compressed, or that only seems truncated, these errors do not stop decoding. */
export const HIDDEN_BATCH_MISTAKES: ReadonlySet<Explanation['code']> = new Set([
  'batch-length',
  'little-endian-everywhere',
  'field-missing',
  'integer-width',
])

/** All mistakes that do not stop decoding. */
const NON_FATAL_CODES = new Set<Explanation['code']>([
  ...HIDDEN_BATCH_MISTAKES,
  'value-version',
  'correlation-id',
  'error-35-layout',
])

/** With a size that no broker accepts, an unknown API shows that no frame begins here. */
const noFrame = ([size, api]: readonly Problem[]): Problem | undefined =>
  size?.code === 'size-mismatch' && Number(size.actual) > MAX_FRAME_BYTES && api?.code === 'unknown-api'
    ? api
    : undefined

/** An explanation with a low score is shown with the others, but is not used as the cause. */
export const isConvincing = ({ score, code }: Explanation): boolean =>
  score > MIN_CAUSE_SCORE && code !== 'other-api' && code !== 'other-format' && code !== 'other-side'

function fromExplanation({ code, at, facts }: Explanation, severe: readonly Problem[]): RootCause {
  const { expected = '', actual = '' } = severe[0] ?? {}
  const [problem] = severe
  return {
    code,
    ...at,
    expected: facts.right ?? expected,
    actual: facts.found ?? actual,
    facts,
    ...(code === 'crc' && problem ? { problem } : {}),
  }
}

function fromProblem(layout: Layout, problem: Problem): RootCause {
  const { code, path, start, end, expected, actual } = problem
  const cause = { code, offset: start, end, path: brokenPath(problem), expected, actual, facts: {}, problem }
  switch (code) {
    case 'partial-batch': {
      const { offset, path: at } = batchLengthOf(layout, problem)
      return { ...cause, offset, end: offset + 4, path: at }
    }
    case 'record-length':
      return isEntryLengthProblem(problem)
        ? { ...cause, path: `${path || 'records'}.batch[${entriesBefore(layout, path, start)}].batchLength` }
        : cause
    case 'trailing-bytes': {
      const pieces = layout.subject.kind === 'frame' ? splitFrames(layout.bytes) : []
      const frames = pieces.every(({ sized }) => sized) ? pieces.length : 1
      return frames > 1 && start === pieces[0]?.end ? { ...cause, facts: { frames } } : cause
    }
    case 'zero-padding':
      return { ...cause, path: path || 'records' }
    case 'record-count':
      return { ...cause, ...rangeOf(layout, `${path}.recordCount`, cause) }
    case 'length-exceeds': {
      const size = /^(.*_tags\[\d+\])\.data$/.exec(path)?.[1]
      return size === undefined ? cause : { ...cause, ...rangeOf(layout, `${size}.size`, cause) }
    }
    default:
      return cause
  }
}

function rangeOf(layout: Layout, path: string, otherwise: Pick<RootCause, 'offset' | 'end' | 'path'>) {
  const row = layout.row(path)
  return row < 0
    ? { offset: otherwise.offset, end: otherwise.end, path: otherwise.path }
    : { offset: layout.start(row), end: layout.end(row), path }
}
