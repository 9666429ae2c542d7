/**
 * The Check and Reset buttons, and the verdict. A wrong solution shows its cause; location and bytes come on request.
 */
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { Button } from '../../ui/button.tsx'
import { CopiedLine } from '../../ui/copied-line.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { findNextAfter } from './exercises.ts'
import type { SolutionMistake } from './mistake.ts'

interface DiagnosisProps {
  /** Whether the frame's pane shows causes. The hints do not repeat them. */
  readonly showsCauses: boolean
  /** Tells whether the learner has asked for the last hint, which may give the solution away. */
  readonly onReveal: (isRevealed: boolean) => void
}

interface ExerciseResultProps extends DiagnosisProps {
  readonly id: string
  /** Undefined until the present solution is checked. */
  readonly verdict: { readonly mistake: SolutionMistake | undefined } | undefined
  /** One correct solution, in hex. */
  readonly solution: string | undefined
  /** What the check cannot judge. A solution is then not called correct. */
  readonly unchecked?: ReactNode
  readonly onCheck: () => void
  readonly onReset: () => void
  /** More buttons, placed between Check and Reset. */
  readonly children?: ReactNode
}

export function ExerciseResult({
  id,
  verdict,
  solution,
  unchecked,
  onCheck,
  onReset,
  children,
  ...diagnosis
}: ExerciseResultProps) {
  const next = findNextAfter(id)
  const result = useScrollToNew(verdict)
  return (
    <div className="exercise-actions">
      <Button variant="solid" onClick={onCheck}>
        Check
      </Button>
      {children}
      <Button variant="line" onClick={onReset}>
        Reset
      </Button>
      <div ref={result} role="status" aria-label="Result">
        {verdict?.mistake && (
          <Hints key={verdict.mistake.cause} mistake={verdict.mistake} solution={solution} {...diagnosis} />
        )}
        {verdict && !verdict.mistake && (
          <p className="exercise-solved" data-region="response">
            {unchecked ?? <b>Correct.</b>} {next && <a href={next.href}>{`Next: ${next.name}`}</a>}
          </p>
        )}
      </div>
    </div>
  )
}

/** Each check scrolls its verdict into view. One that only returns, as after an undo, does not. */
function useScrollToNew(verdict: ExerciseResultProps['verdict']) {
  const element = useRef<HTMLDivElement>(null)
  const last = useRef(verdict)
  useEffect(() => {
    if (!verdict || verdict === last.current) return undefined
    // A pane that appears with the verdict has to take its height first.
    const request = requestAnimationFrame(() => element.current?.scrollIntoView({ block: 'nearest' }))
    last.current = verdict
    return () => cancelAnimationFrame(request)
  }, [verdict])
  return element
}

interface HintsProps extends DiagnosisProps, Pick<ExerciseResultProps, 'solution'> {
  readonly mistake: SolutionMistake
}

function Hints({ mistake, solution, showsCauses, onReveal }: HintsProps) {
  const { cause, location, fix } = mistake
  const [step, setStep] = useState(0)
  const hasBytes = fix !== undefined || solution !== undefined
  const isRevealed = hasBytes && step > 1
  useEffect(() => {
    onReveal(isRevealed)
    return () => onReveal(false)
  }, [isRevealed, onReveal])
  // One button serves all steps, so that it keeps the focus.
  const labels = ['Show where', ...(hasBytes ? ['Show the bytes'] : []), 'Hide hints']
  return (
    <>
      <Phrase as="p" className="error-note">
        <b>Not yet.</b> {cause}
      </Phrase>
      {location !== undefined && (
        <div className="exercise-steps">
          {step > 0 && <p>{location}</p>}
          {isRevealed && (showsCauses ? <p>The frame below shows each cause and its fix.</p> : fix && <p>{fix}</p>)}
          {isRevealed && solution !== undefined && (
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
