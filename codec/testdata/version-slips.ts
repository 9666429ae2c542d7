/**
 * Trials with an encoder that gains a version and forgets several conditions at once.
 * They are made from the rows of a layout, without the diagnosis's table of mistakes. For tests and benchmarks only.
 */
import { sameBytes, spliced } from '../bytes/byte-arrays.ts'
import type { Diagnosis } from '../diagnose/diagnosis.ts'
import { allPaths } from '../layout/all-paths.ts'
import type { Layout } from '../layout/layout.ts'
import { isSure, layoutOf, seededPick, type SoundFrame, type Trial } from './diagnosis-trials.ts'
import { encodeFaulty, type MistakeKind } from './faulty-encoder.ts'
import { namesField, withoutIndexes } from './loop-trials.ts'
import { isBodyField, isString } from './slip-trials.ts'

export interface VersionSlip {
  readonly name: string
  /** The share in percent of first causes that must be right. */
  readonly goal: number
  /** The mistakes of one encoder; none if the frame has no place for them. */
  readonly draw: (layout: Layout, pick: <T>(all: readonly T[]) => T) => MistakeKind[]
  readonly isRight: (trial: Trial, diagnosis: Diagnosis) => boolean
}

/** An omitted struct would be several fields, and omitted records are no slip of version. */
function isLaterField(layout: Layout, row: number): boolean {
  const { field, code } = layout.shape(row)
  if (!field || !isBodyField(layout, row) || field.tag >= 0 || /struct|records/i.test(code)) return false
  const isFilledArray = layout.subtreeEnd(row) > row + 2
  const parent = layout.lineage(row).findLast((at) => at !== row && layout.shape(at).role === 'field')
  const since =
    parent === undefined ? layout.subject.schema!.validVersions : layout.shape(parent).field?.schema.versions
  return !isFilledArray && field.schema.versions!.lo > (since?.lo ?? 0)
}

const omitTwoLaterFields: VersionSlip['draw'] = (layout, pick) => {
  const paths = Array.from(allPaths(layout), withoutIndexes)
  const later = [...new Set(paths.filter((_, row) => isLaterField(layout, row)))]
  if (later.length < 2) return []
  const first = pick(later)
  return [first, pick(later.filter((path) => path !== first))].map((name) => ({
    name,
    fault: 'omit',
    everywhere: true,
    applies: (_, row) => paths[row] === name || paths[row] === `${name}.length`,
  }))
}

const fixedBy = ({ broken }: Trial, { rootCause, explanations: [best] }: Diagnosis): Uint8Array | undefined =>
  best?.fix && best.code === rootCause?.code ? spliced(broken, best.fix.changes) : undefined

const restores: VersionSlip['isRight'] = (trial, diagnosis) =>
  sameBytes(fixedBy(trial, diagnosis) ?? trial.broken, trial.bytes)

/** The values are lost, so the cause must be two missing fields and name both, alone or among their neighbours. */
const namesBothFields: VersionSlip['isRight'] = (trial, diagnosis) => {
  const [best] = diagnosis.explanations
  const causes = best && fixedBy(trial, diagnosis) ? [best, ...(best.also ?? [])] : []
  if (causes.length !== 2 || causes.some(({ code }) => code !== 'field-missing')) return false
  return trial.mistakes.split(' + ').every((field) => causes.some((cause) => namesField({ field }, cause)))
}

const isClassicString = (layout: Layout, row: number): boolean =>
  isString(layout, row) && layout.shape(row).code === 'string' && layout.path(row).startsWith('body')
const isClassicCount = (layout: Layout, row: number): boolean =>
  layout.shape(row).words === 'array.count' && layout.shape(row).code === 'int32'

export const VERSION_SLIPS: readonly VersionSlip[] = [
  { name: 'two later fields missing in every element', goal: 75, draw: omitTwoLaterFields, isRight: namesBothFields },
  {
    name: 'compact lengths in one kind of field',
    goal: 95,
    draw: (_, pick) => [
      { name: 'compact', fault: 'compact', everywhere: true, applies: pick([isClassicString, isClassicCount]) },
    ],
    isRight: restores,
  },
]

function isWholeInSomeVersion({ known }: SoundFrame, broken: Uint8Array): boolean {
  return Array.from({ length: known.version + 1 }, (_, version) => version).some((version) => {
    // A request states its version in bytes 6 and 7.
    const bytes = known.side === 'request' ? broken.with(7, version) : broken
    return layoutOf({ bytes, known: { ...known, version } }).problems.length === 0
  })
}

/** A draw is repeated if the result is a valid frame of this or an earlier version. */
export function* generateVersionSlips(
  frames: readonly SoundFrame[],
  { draw }: VersionSlip,
  count: number,
  seed: number,
): Generator<Trial> {
  const pick = seededPick(seed)
  for (let made = 0; made < count;) {
    const frame = pick(frames)
    const layout = layoutOf(frame)
    const kinds = draw(layout, pick)
    const broken = kinds.length > 0 ? encodeFaulty(layout, kinds, pick) : undefined
    if (!broken || isWholeInSomeVersion(frame, broken)) continue
    made++
    yield { ...frame, broken, mistakes: kinds.map(({ name }) => name).join(' + ') }
  }
}

export function judgeVersionSlip(
  { isRight }: VersionSlip,
  trial: Trial,
  diagnosis: Diagnosis,
): 'none' | 'right' | 'hedged' | 'sure' {
  const { rootCause, explanations } = diagnosis
  if (isRight(trial, diagnosis)) return 'right'
  if (!rootCause || explanations[0]?.code !== rootCause.code) return 'none'
  return isSure(diagnosis) ? 'sure' : 'hedged'
}