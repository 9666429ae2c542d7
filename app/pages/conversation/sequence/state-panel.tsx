/** The state after a step of the Sequence tab. */
import { useEffect, useState } from 'react'
import { type Followed, formatFollowed, type SequenceRow, visibleText } from '../../../../codec/index.ts'
import { useConversation } from '../../../shell/conversation/conversation-store.ts'
import { stepTime } from '../../../viewer/sequence/row-picture.tsx'
import type { StepState } from '../../../workers/conversation/sequence-state.ts'
import { useSequenceControl } from './sequence-store.ts'

interface StatePanelProps {
  /** The state is that after its `stateFrame`. */
  readonly step: SequenceRow
  readonly followed: Followed | undefined
  /** Shows the field that a value is from. */
  readonly onOpenFrame: (frame: number, path: string | undefined) => void
}

export function StatePanel({ step, followed }: StatePanelProps) {
  const conversation = useConversation()
  const current = followed ? formatFollowed(followed) : ''
  const state = useStepState(step, current)
  if (!state) return null
  return (
    // The benchmark waits for these two to be equal.
    <section className="step-part" data-state-frame={state.frame} data-step-frame={step.stateFrame}>
      <h3>
        Step {step.index + 1}
        {step.time !== undefined && <span>at {stepTime(step.time)} s</span>}
      </h3>
      <ul className="step-subjects">
        {state.subjects.map((subject) => {
          const value = formatFollowed(subject)
          return (
            <li key={value}>
              <button
                type="button"
                className="step-link"
                onClick={() => conversation.follow(value === current ? '' : value)}
              >
                {value === current ? 'Stop following' : 'Follow'} {subject.kind} {visibleText(subject.name)}
              </button>
            </li>
          )
        })}
      </ul>
    </section>
  )
}

/** While the worker looks it up, that of the step before. */
function useStepState(step: SequenceRow, follow: string): StepState | undefined {
  const control = useSequenceControl()
  const [state, setState] = useState<StepState>()
  const { stateFrame } = step
  const exchange = step.kind === 'fold' ? -1 : step.exchange
  useEffect(
    () => control.send(async (run) => setState(await run.stateAt(stateFrame, exchange))),
    [control, stateFrame, exchange, follow],
  )
  return state
}
