/** Shares the diagram of the Sequence tab, or a range of its steps: as a picture, or as Mermaid text. */
import { useEffect, useState } from 'react'
import {
  capitalise,
  type Diagram,
  formatNumber,
  MAX_EXPORTED_ROWS,
  parseFollowed,
  visibleText,
  withUsedLanes,
} from '../../../../codec/index.ts'
import { useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import type { SequenceState } from '../../../workers/conversation/sequence-run.ts'
import { useSequenceControl, useStepRange } from './sequence-store.ts'
import { ShareDiagram } from './share-diagram.tsx'

/** For a long diagram, the default range is this many steps from the selected one. */
const FIRST_STEPS = 30

interface ShareSequenceProps {
  readonly sequence: SequenceState
  readonly onClose: () => void
}

/** The Share dialog for a sequence diagram. */
export function ShareSequence({ sequence, onClose }: ShareSequenceProps) {
  const { count, step } = sequence
  const control = useSequenceControl()
  const followed = parseFollowed(useConversationState((open) => open.follow))
  const selected = step?.index ?? 0
  const [start, end] =
    useStepRange(sequence) ??
    (count > MAX_EXPORTED_ROWS ? [selected, Math.min(count, selected + FIRST_STEPS) - 1] : [0, count - 1])
  const [from, setFrom] = useState(String(start + 1))
  const [to, setTo] = useState(String(end + 1))
  const [first, last] = [Math.max(1, Math.floor(Number(from))), Math.min(count, Math.floor(Number(to)))]
  const problem = !(last >= first)
    ? 'There is no step in this range.'
    : last - first >= MAX_EXPORTED_ROWS
      ? `At most ${MAX_EXPORTED_ROWS} steps can be shared. Choose fewer, or narrow the diagram with the filter or Follow.`
      : undefined
  const [diagram, setDiagram] = useState<Diagram>()
  useEffect(() => {
    let isCurrent = true
    if (problem === undefined)
      control.send(async (run) => {
        const next = await run.diagram(first - 1, last)
        if (isCurrent) setDiagram(withUsedLanes(next))
      })
    return () => void (isCurrent = false)
  }, [control, first, last, problem])
  const subject = followed && `${followed.kind} ${visibleText(followed.name)}`
  const isPart = first > 1 || last < count
  const steps = isPart && `steps ${formatNumber(first)} to ${formatNumber(last)} of ${formatNumber(count)}`
  return (
    <ShareDiagram
      title="Share the sequence"
      name={followed ? `sequence-${followed.kind}-${followed.name}` : 'sequence'}
      caption={capitalise([subject, steps].filter(Boolean).join(', '))}
      diagram={problem === undefined ? diagram : undefined}
      onClose={onClose}
    >
      <div className="share-choices share-options">
        <label>
          From step{' '}
          <input type="number" min={1} max={count} value={from} onChange={({ target }) => setFrom(target.value)} />
        </label>
        <label>
          to step <input type="number" min={1} max={count} value={to} onChange={({ target }) => setTo(target.value)} />
        </label>
        <Phrase as="span">
          of {formatNumber(count)}
          {step && `; step ${formatNumber(step.index + 1)} is selected`}. Shift-click in the diagram selects a range.
        </Phrase>
      </div>
      {problem !== undefined && (
        <p className="share-warning" role="alert">
          {problem}
        </p>
      )}
    </ShareDiagram>
  )
}
