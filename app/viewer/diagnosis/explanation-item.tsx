/** One explanation of broken bytes: what it means, and the ways to follow it. */
import { withRowLabels } from '../../text/row-labels.ts'
import {
  bareSpec,
  explanationTitle,
  formatExplanation,
  specWords,
  type Explanation,
  type Layout,
} from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { afterFix, type NextStep } from './verdict.ts'
import { FixPreview } from './fix-preview.tsx'

interface ExplanationItemProps {
  readonly explanation: Explanation
  readonly layout: Layout
  /** The sentence above the list, which is not repeated. */
  readonly said: string | undefined
  readonly onStep: (next: NextStep) => void
}

export function ExplanationItem({ explanation, layout, said, onStep }: ExplanationItemProps) {
  const { fix, asIs, problems } = explanation
  const sentence = withRowLabels(formatExplanation(explanation))
  const { bytes } = layout
  return (
    <li>
      <div className="explanation-words">
        <b>{explanationTitle(explanation)}</b>
        {sentence !== said && <p>{sentence}</p>}
        <small>
          {specWords(explanation)}
          {problems.length === 0 ? ', decodes to the last byte' : `, ${String(problems.length)} problems remain`}
          {!asIs && fix ? ' after the fix' : ''}
        </small>
      </div>
      <div className="explanation-acts">
        {asIs && (
          <Button look="line" onClick={() => onStep({ bytes, spec: bareSpec(explanation) })}>
            Decode this way
          </Button>
        )}
        {fix && (
          <Button look="line" onClick={() => onStep(afterFix(bytes, explanation))}>
            Apply fix
          </Button>
        )}
      </div>
      <div className="explanation-fix">{fix && <FixPreview layout={layout} fix={fix} />}</div>
    </li>
  )
}
