/** What there is to say about a frame besides its verdict and its causes. */
import {
  type Explanation,
  formatProblem,
  listRepairs,
  type OfferedRepair,
  sameBytes,
  UNRECOGNISED_FORMAT,
} from '../../../codec/index.ts'
import { withRowLabels } from '../../text/row-labels.ts'
import type { JudgedFrame } from './use-verdicts.ts'
import { afterRepair, describeViolation, type JudgedState, judgeState, listProblems } from './verdict.ts'

export interface FrameRemark {
  readonly text: string
  readonly path: string
  /** Undefined in decompressed bytes. */
  readonly offset: number | undefined
}

/** Broken rules, problems and remarks, each once, and without those that the verdict or a cause has told. */
export function listRemarks(
  { verdict, diagnosis, isGuess, mismatches = [] }: JudgedFrame,
  state: JudgedState,
): FrameRemark[] {
  if (state.spec.format === UNRECOGNISED_FORMAT) return []
  const { title, note, fault, mistakes = [] } = verdict
  const told = [title, note, fault?.cause, ...mistakes.map(({ text }) => text)].join(' ')
  const { violations } = judgeState(state, isGuess)
  const isVerdict = (rule: string, path: string): boolean => rule === title && (!fault || path === fault.path)
  const remarks: FrameRemark[] = [
    ...violations
      .filter(({ rule, path }) => !isVerdict(rule, path))
      .map((one) => ({ text: describeViolation(one), path: one.path, offset: one.start })),
    ...[
      ...listProblems(state).map((one) => ({
        text: withRowLabels(formatProblem(one)),
        path: one.path,
        offset: state.layout.problems.includes(one) ? one.start : undefined,
      })),
      ...(diagnosis?.remarks ?? [])
        .filter(({ code }) => ![...violations, ...mismatches].some((one) => one.code === code))
        .map(({ text, path, offset }) => ({ text: withRowLabels(text), path, offset })),
    ].filter(({ text }) => !told.includes(text)),
  ]
  return [...new Map(remarks.map((one) => [`${one.path} ${one.text}`, one])).values()]
}

/** The explanations that the verdict has not taken. */
export function listOtherExplanations({ verdict, diagnosis }: JudgedFrame, { bytes }: JudgedState): Explanation[] {
  const { fix, explanation: taken } = verdict
  const isTaken = (repair: OfferedRepair): boolean =>
    fix !== undefined && 'bytes' in fix && sameBytes(afterRepair(bytes, repair).bytes, fix.bytes)
  const hasSameFix = (one: Explanation): boolean => listRepairs(one).length > 0 && listRepairs(one).every(isTaken)
  return diagnosis?.explanations.filter((one) => one !== taken && !hasSameFix(one)) ?? []
}
