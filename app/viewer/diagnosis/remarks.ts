/** What there is to say about a frame besides its verdict and its causes. */
import {
  type Entry,
  type Explanation,
  listRepairs,
  type OfferedRepair,
  rankEntries,
  sameBytes,
  UNRECOGNISED_FORMAT,
} from '../../../codec/index.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import { assessState, type JudgedState } from './assess-state.ts'
import type { JudgedFrame } from './use-verdicts.ts'
import { afterRepair } from './verdict.ts'

export interface FrameRemark {
  readonly text: string
  readonly path: string
  /** Undefined in decompressed bytes. */
  readonly offset: number | undefined
}

/** The entries of the assessment that neither the verdict, a cause nor the bar of mismatches has told. */
export function listRemarks(frame: JudgedFrame, state: JudgedState): FrameRemark[] {
  if (state.spec.format === UNRECOGNISED_FORMAT) return []
  const { title, note, fault, mistakes = [] } = frame.verdict
  const told = [title, note, fault?.text, ...mistakes.map(({ text }) => text)].join(' ')
  const describeUntold = (entry: Entry): string | undefined => {
    if (entry.kind === 'cause' || (entry.kind === 'problem' && entry.isInCause)) return undefined
    if (entry.kind === 'mismatch') return frame.mismatches ? undefined : entry.text
    if (entry.kind === 'rule') {
      const isVerdict = entry.title === title && (!fault || entry.path === fault.path)
      return isVerdict ? undefined : entry.text
    }
    const text = withFieldNames(entry.text, state.layout)
    return told.includes(text) ? undefined : text
  }
  const remarks = rankEntries(assessState(state, frame)).flatMap((entry): FrameRemark | [] => {
    const text = describeUntold(entry)
    const isDecompressed = entry.kind === 'problem' && entry.space > 0
    return text === undefined ? [] : { text, path: entry.path, offset: isDecompressed ? undefined : entry.start }
  })
  return [...new Map(remarks.map((one) => [`${one.path} ${one.text}`, one])).values()]
}

/** The explanations that the verdict has not taken. */
export function listOtherExplanations({ verdict, diagnosis }: JudgedFrame, { bytes }: JudgedState): Explanation[] {
  const { fix, fault } = verdict
  const isTaken = (repair: OfferedRepair): boolean =>
    fix !== undefined && 'bytes' in fix && sameBytes(afterRepair(bytes, repair).bytes, fix.bytes)
  const hasSameFix = (one: Explanation): boolean => listRepairs(one).length > 0 && listRepairs(one).every(isTaken)
  return diagnosis?.explanations.filter((one) => one !== fault?.explanation && !hasSameFix(one)) ?? []
}
