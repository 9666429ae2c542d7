/** The state after a step of the Sequence tab, and what can be followed from it. */
import { useRef, useState } from 'react'
import {
  type Followed,
  formatFollowed,
  type PartitionRef,
  type SequenceRow,
  visibleText,
} from '../../../../codec/index.ts'
import { useConversation } from '../../../features/conversation/conversation-store.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import { StateView } from '../../../features/state/state-view.tsx'
import { useMaxCells, useOpenedFold, useStateQuery } from '../../../features/state/use-state-query.ts'

interface StatePanelProps {
  /** The selected step. The panel shows the state after its `stateFrame`. */
  readonly step: SequenceRow
  readonly followed: Followed | undefined
  /** Shows the field that a value is from. */
  readonly onOpenFrame: ShowSource
}

export function StatePanel({ step, followed, onOpenFrame }: StatePanelProps) {
  const conversation = useConversation()
  const root = useRef<HTMLDivElement>(null)
  const frame = step.stateFrame
  const [chosen, choose] = useState<{ readonly frame: number; readonly partition: PartitionRef }>()
  const partition = chosen?.frame === frame ? chosen.partition : undefined
  const [range, onRange] = useOpenedFold(JSON.stringify([frame, partition]))
  const query = {
    frame,
    exchange: step.kind === 'fold' ? -1 : step.exchange,
    isWhole: step.kind === 'exchange',
    followed,
    partition,
    range,
    maxCells: useMaxCells(root),
  }
  const state = useStateQuery(JSON.stringify(query), () => conversation.callSequence((run) => run.stateAt(query)))
  const onPartition = (next: PartitionRef): void => {
    choose({ frame, partition: next })
    // The clicked partition's row leaves the table, so the panel takes the focus.
    root.current?.closest('aside')?.focus({ preventScroll: true })
  }
  const current = followed ? formatFollowed(followed) : ''
  return (
    // The benchmark waits for these two to be equal.
    <div ref={root} className="step-part step-state" data-state-frame={state?.frame} data-step-frame={frame}>
      {state && <StateView state={state} onShow={onOpenFrame} onPartition={onPartition} onRange={onRange} />}
      <ul className="step-subjects">
        {state?.subjects.map((subject) => {
          const value = formatFollowed(subject)
          return (
            <li key={value}>
              <button
                type="button"
                className="step-link"
                onClick={() => conversation.follow(value === current ? '' : value)}
              >{`${value === current ? 'Stop following' : 'Follow'} ${subject.kind} ${visibleText(subject.name)}`}</button>
            </li>
          )
        })}
      </ul>
    </div>
  )
}
