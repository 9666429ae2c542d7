/** What is wrong with a row, in the words of the codec. */
import { withRowLabels } from '../../text/row-labels.ts'
import { Icon } from '../../ui/icons.tsx'
import { formatProblem, isBroken, type Problem } from '../../../codec/index.ts'

/** Signal red only for what stops or contradicts the reading; what is merely odd stays grey. */
export function RowProblem({ problem, path }: { readonly problem: Problem; readonly path: string }) {
  const sentence = withRowLabels(formatProblem(problem))
  const words = inPlace(sentence, withRowLabels(path))
  return isBroken(problem.severity) ? (
    <span className="row-problem" title={sentence}>
      {words}
    </span>
  ) : (
    <span className="row-words">
      <span title={sentence}>{words}</span>
    </span>
  )
}

/** The broker's rule that the row's value breaks. */
export const RowRule = ({ rule }: { readonly rule: string }) => (
  <span className="row-words row-rule">
    <Icon name="warning" /> {rule}
  </span>
)

/** Beside its row a sentence need not say where it is, but a field without a row of its own is named. */
function inPlace(sentence: string, path: string): string {
  const said = sentence.replace(/^At 0x[0-9a-f]+(?:, |: )/, '')
  if (path === '') return said.replace(/^the /, 'The ')
  return said.startsWith(path) ? said.slice(path.length).replace(/^[. ]/, '') : said
}
