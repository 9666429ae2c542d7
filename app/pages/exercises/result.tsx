/**
 * The Check and Reset buttons, and the verdict. A wrong solution shows its cause; location and bytes come on request.
 */
import { useState, type ReactNode } from 'react'
import { articleHref } from '../../text/reference/articles.ts'
import { Button } from '../../ui/button.tsx'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { EXERCISE_PAGES } from './exercises.ts'
import type { SolutionMistake } from './mistake.ts'

interface ExerciseResultProps {
  readonly id: string
  /** Undefined until the present solution is checked. */
  readonly verdict: { readonly mistake: SolutionMistake | undefined } | undefined
  /** One correct solution, in hex. */
  readonly solution: string | undefined
  readonly onCheck: () => void
  readonly onReset: () => void
  /** More buttons, placed between Check and Reset. */
  readonly children?: ReactNode
}

export function ExerciseResult({ id, verdict, solution, onCheck, onReset, children }: ExerciseResultProps) {
  const next = EXERCISE_PAGES[EXERCISE_PAGES.findIndex((page) => page.id === id) + 1]
  return (
    <div className="exercise-actions">
      <Button variant="solid" onClick={onCheck}>
        Check
      </Button>
      {children}
      <Button variant="line" onClick={onReset}>
        Reset
      </Button>
      <div role="status" aria-label="Result">
        {verdict?.mistake && <Hints key={verdict.mistake.cause} mistake={verdict.mistake} solution={solution} />}
        {verdict && !verdict.mistake && (
          <p className="exercise-solved" data-region="response">
            <b>Correct.</b>{' '}
            {next ? (
              <a href={articleHref('exercises', next.id)}>Next: {next.title}</a>
            ) : (
              <>
                That was the last stage. Next, connect a real client, and watch it through{' '}
                <a href={articleHref('manual', 'tap')}>the tap</a>.
              </>
            )}
          </p>
        )}
      </div>
    </div>
  )
}

function Hints({ mistake, solution }: { readonly mistake: SolutionMistake; readonly solution: string | undefined }) {
  const { cause, location, fix } = mistake
  const [step, setStep] = useState(0)
  const hasBytes = fix !== undefined || solution !== undefined
  // One button serves all steps, so that it keeps the focus.
  const labels = ['Show where', ...(hasBytes ? ['Show the bytes'] : []), 'Hide hints']
  return (
    <>
      <p className="error-note">
        <b>Not yet.</b> {cause}
      </p>
      {location !== undefined && (
        <div className="exercise-steps">
          {step > 0 && <p>{location}</p>}
          {step > 1 && fix !== undefined && <p>{fix}</p>}
          {step > 1 && solution !== undefined && (
            <>
              <p>One correct solution:</p>
              <CopiedLine what="The solution" text={solution} />
            </>
          )}
          <Button variant="line" onClick={() => setStep((step + 1) % labels.length)}>
            {labels[step]}
          </Button>
        </div>
      )}
    </>
  )
}
