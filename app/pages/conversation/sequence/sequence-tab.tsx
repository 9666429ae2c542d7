/** The Sequence tab of any conversation: the diagram, and beside it the selected step. */
import { useEffect } from 'react'
import { formatCount, parseFollowed, type SequenceRow } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { closeShare, useShare } from '../../../features/share/use-share.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import { Button } from '../../../ui/button.tsx'
import { SequenceLegend } from '../../../viewer/sequence/row-picture.tsx'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { useChoicesInUrl } from './choices-in-url.ts'
import { EmptyListNote } from '../capture/conversation-list.tsx'
import { SequenceRows } from './sequence-rows.tsx'
import { useSequenceChoice, useSequenceControl } from './sequence-store.ts'
import { ShareSequence } from './share-sequence.tsx'
import { StatePanel } from './state-panel.tsx'
import { StepBytes } from './step-bytes.tsx'
import './sequence-tab.css'

interface StepPanelProps {
  readonly step: SequenceRow | undefined
  readonly onOpenFrame: ShowSource
}

/** Beside the diagram: the state after the selected step, and below it the step's deciding bytes. */
function StepPanel({ step, onOpenFrame }: StepPanelProps) {
  const control = useSequenceControl()
  const follow = useConversationState((open) => open.follow)
  if (!step)
    return (
      <aside className="step-panel is-empty" aria-label="Selected step">
        <p className="step-part">
          Select a step, or press <kbd translate="no">J</kbd>, to see its bytes and the state that it leads to. Use
          Follow to show only what concerns one group, transaction, partition or finding.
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

export { SequenceMenus } from './sequence-menus.tsx'

export interface SequenceTabProps {
  readonly state: ConversationState
  /** Leaves the tab to show a whole frame. */
  readonly onOpenFrame: ShowSource
}

export function SequenceTab({ state, onOpenFrame }: SequenceTabProps) {
  const sequence = useConversationState((open) => open.sequence)
  const isSharing = useShare((sequence?.count ?? 0) > 0)
  useSequence()
  return (
    <div className="sequence-tab" aria-busy={sequence?.isFinal !== true && !state.tap}>
      <section className="sequence-diagram" aria-label="Sequence diagram">
        {sequence && <SequenceRows sequence={sequence} isLive={state.tap !== undefined} onOpenFrame={onOpenFrame} />}
        {sequence?.count === 0 && (sequence.isFinal || state.tap) && <NoSteps state={state} />}
        <p className="sequence-legend">
          <SequenceLegend hasFailures />
          <span className="sequence-hint">A fast response is shown after the →. “+2” means two hidden requests.</span>
          <span className="sequence-keys">
            <kbd translate="no">J</kbd>
            <kbd translate="no">K</kbd> to step
          </span>
        </p>
      </section>
      <StepPanel step={sequence?.step} onOpenFrame={onOpenFrame} />
      {isSharing && sequence && <ShareSequence sequence={sequence} onClose={closeShare} />}
    </div>
  )
}

/** Has the worker lay out the diagram while the tab is open, and keeps the step on the selected exchange. */
function useSequence(): void {
  const conversation = useConversation()
  const control = useSequenceControl()
  useChoicesInUrl(control)
  const follow = useConversationState((open) => open.follow)
  const folds = useSequenceChoice((choices) => choices.folds)
  const hidden = useSequenceChoice((choices) => choices.hidden)
  const expanded = useSequenceChoice((choices) => choices.expanded)
  useEffect(
    () => control.send((run) => run.watch({ follow: parseFollowed(follow), folds, hidden, expanded })),
    [control, follow, folds, hidden, expanded],
  )
  useEffect(() => {
    conversation.overrideStep(control.move)
    return () => {
      conversation.overrideStep(undefined)
      control.send((run) => run.watch(undefined))
      control.store.setState({ wanted: null })
      conversation.store.setState({ sequence: null })
    }
  }, [conversation, control])
  const selected = useConversationState((open) => open.selected)
  const scope = useConversationState(({ sequence, isLive }) =>
    sequence?.isFinal === true || isLive ? sequence?.scope : undefined,
  )
  useEffect(() => {
    const { step, sequence } = conversation.store.getState()
    const isOwn = step?.exchange === selected && sequence?.step !== undefined
    if (selected === null || scope === undefined) return
    if (isOwn) control.store.setState({ wanted: { row: sequence.step.index } })
    else control.reveal(step?.exchange === selected ? step.frame : selected)
  }, [conversation, control, selected, scope])
}

function NoSteps({ state }: { readonly state: ConversationState }) {
  const conversation = useConversation()
  const control = useSequenceControl()
  const follow = useConversationState((open) => open.follow)
  const hasHidden = useSequenceChoice(({ hidden }) => hidden.length > 0)
  if (state.rows === 0) return <EmptyListNote state={state} />
  const showAll = (): void => {
    conversation.follow('')
    control.store.setState({ hidden: [] })
  }
  return (
    <div className="list-empty">
      {follow === '' && !hasHidden ? (
        <p>There are no requests or responses to draw.</p>
      ) : (
        <>
          <p>
            {hasHidden
              ? 'The clients and brokers that are shown exchange no requests with each other.'
              : 'No exchange in the list concerns the subject that you chose under Follow.'}
          </p>
          <Button variant="line" onClick={showAll}>
            Show all
          </Button>
        </>
      )}
    </div>
  )
}
