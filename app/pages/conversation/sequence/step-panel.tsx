/** Beside the diagram: the state after the selected step, and below it the step's deciding bytes. */
import { formatCount, parseFollowed, type SequenceRow } from '../../../../codec/index.ts'
import { useConversationState } from '../../../features/conversation/conversation-store.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import { useSequenceControl } from './sequence-store.ts'
import { StatePanel } from './state-panel.tsx'
import { StepBytes } from './step-bytes.tsx'

interface StepPanelProps {
  readonly step: SequenceRow | undefined
  readonly onOpenFrame: ShowSource
}

export function StepPanel({ step, onOpenFrame }: StepPanelProps) {
  const control = useSequenceControl()
  const follow = useConversationState((open) => open.follow)
  if (!step)
    return (
      <aside className="step-panel is-empty" aria-label="Selected step">
        <p className="step-part">
          Select a step, or press <kbd>J</kbd>, to see the state after it and its bytes. Follow shows only what concerns
          one group, transaction, partition or finding.
        </p>
      </aside>
    )
  const toggle =
    step.kind === 'fold'
      ? `${step.isOpen ? 'Fold' : 'Unfold'} these exchanges`
      : step.kind === 'exchange' && step.count > 1
        ? `Unfold all ${step.count}`
        : `Unfold ${formatCount(step.folded, 'exchange')} before this step`
  return (
    <aside className="step-panel" aria-label="Selected step" tabIndex={0}>
      <h2 className="visually-hidden">Selected step</h2>
      <StatePanel step={step} followed={parseFollowed(follow)} onOpenFrame={onOpenFrame} />
      {step.kind !== 'fold' && step.exchange >= 0 && <StepBytes step={step} onOpenFrame={onOpenFrame} />}
      {step.range && (
        <p className="step-part">
          <button type="button" className="step-link" onClick={() => control.toggle(step)}>
            {toggle}
          </button>
        </p>
      )}
    </aside>
  )
}
