/** A row's problem, with the codec's message. */
import type { RuleMark } from '../../document/shown-bytes.ts'
import { withFieldNames, withRowLabels } from '../../text/row-labels.ts'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { formatProblem, formatRowProblem, isBroken, type Layout, type Problem } from '../../../codec/index.ts'

interface RowProblemProps {
  readonly problem: Problem
  readonly layout: Layout
  readonly path: string
}

/** Red only for errors; anything that is merely unusual stays grey. */
export function RowProblem({ problem, layout, path }: RowProblemProps) {
  const sentence = withFieldNames(formatProblem(problem), layout)
  const text = describeBesideRow(problem, layout, path)
  return isBroken(problem.severity) ? (
    <span className="row-problem" title={sentence}>
      {text}
    </span>
  ) : (
    <span className="row-description row-remark">
      <span title={sentence}>{text}</span>
    </span>
  )
}

export const MistakeNumber = ({ number }: { readonly number: number }) => (
  <span className="mistake-number" title={`Mistake ${number}`}>
    {number}
  </span>
)

/** The broker's rule that the row's value breaks. */
export const RowRule = ({ rule }: { readonly rule: string }) => (
  <Phrase as="span" className="row-description row-rule">
    <Icon name="warning" /> {rule}
  </Phrase>
)

/** What a row has to do with the rules that a response breaks. `name` is for a cell, whose note is below its line. */
export function RowMismatch({ marks, name }: { readonly marks: readonly RuleMark[]; readonly name?: string }) {
  const [{ isWrong, label }] = marks as [RuleMark]
  const numbers = new Set(marks.flatMap(({ number }) => number ?? []))
  return (
    <Phrase as="span" className="row-description row-rule is-mismatch">
      {numbers.size === 0 && isWrong && <Icon name="warning" />}
      {[...numbers].map((number) => (
        <MistakeNumber key={number} number={number} />
      ))}{' '}
      {name !== undefined && `${name}: `}
      <b>{label}</b>
    </Phrase>
  )
}

/** The message without the location of its row. A field without a row of its own keeps its name. */
function describeBesideRow(problem: Problem, layout: Layout, path: string): string {
  const [own, row] = [withRowLabels(problem.path), withRowLabels(path)]
  const isBelow = own.startsWith(row) && row !== ''
  const text = withFieldNames(
    formatRowProblem(problem, isBelow ? own.slice(row.length).replace(/^\./, '') : problem.path),
    layout,
  )
  // The root has no name for the sentence to continue.
  return path === '' ? text.replace(/^the /, 'The ') : text
}
