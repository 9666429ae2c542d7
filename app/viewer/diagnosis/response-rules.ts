/** The rules for a response. They load on demand, because the editor needs them only once a response is edited. */
import { type Assessment, entriesOf } from '../../../codec/index.ts'
import type { RuleMark } from '../../document/shown-bytes.ts'
import type { JudgedFrame } from './use-verdicts.ts'
import { findFix, type Headline } from './verdict.ts'

export { checkResponse } from '../../../codec/index.ts'
export { MismatchBar, MismatchButton } from './mismatch-bar.tsx'

const MISMATCHED: Headline = {
  level: 'warning',
  title: 'Well-formed, but the response does not match its request.',
  shortTitle: 'Mismatch',
  namesSide: true,
}

const INCONSISTENT: Headline = { ...MISMATCHED, title: 'Well-formed, but the response contradicts itself.' }

/** The frame with the marks of the broken rules. A response also gets their verdict. */
export function withMismatches(frame: JudgedFrame, isResponse: boolean, assessment: Assessment): JudgedFrame {
  const entries = entriesOf(assessment, 'mismatch')
  const mismatches = entries.map(({ mismatch }) => mismatch)
  // A remark leaves the verdict as it is, and marks no row as wrong.
  const lead = entries.find(({ severity }) => severity !== 'info')
  // The same mistake in many partitions is told once, and marked in each.
  const told = mismatches.filter((one) => one === mismatches.find(({ title }) => title === one.title))
  if (!lead) return isResponse ? { ...frame, mismatches: told } : frame
  const ruleMarks = mismatches.flatMap((one): RuleMark | [] => {
    const field = isResponse ? one : one.request
    const number = told.length > 1 ? told.findIndex(({ title }) => title === one.title) + 1 : undefined
    return field ? { path: field.path, label: field.label, number, isWrong: isResponse, wrongPath: one.path } : []
  })
  if (!isResponse) return { ...frame, shown: { ...frame.shown, ruleMarks } }
  const isOwnFault = frame.getCheck?.() === 'itself' || mismatches.every(({ kind }) => kind === 'reference')
  const verdict = {
    ...(isOwnFault ? INCONSISTENT : MISMATCHED),
    fix: findFix(frame.shown.document.store.getState(), lead),
  }
  return {
    ...frame,
    mismatches: told,
    firstWarning: lead.mismatch,
    verdict,
    shown: { ...frame.shown, fault: undefined, ruleMarks },
  }
}
