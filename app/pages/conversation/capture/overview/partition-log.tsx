/** The offset strip of one partition, at the end of the conversation. */
import { useRef } from 'react'
import type { PartitionRef } from '../../../../../codec/index.ts'
import { useConversation } from '../../../../features/conversation/conversation-store.ts'
import { ShowSourceContext, type ShowSource } from '../../../../features/state/state-value.tsx'
import { OffsetStripView, type OffsetStripViewProps } from '../../../../features/state/strip-view.tsx'
import { useMaxCells, useOpenedFold, useStateQuery } from '../../../../features/state/use-state-query.ts'
import './partition-log.css'

interface PartitionLogProps extends PartitionRef, Pick<OffsetStripViewProps, 'selected' | 'firstOpen'> {
  readonly onShow: ShowSource
  readonly minCellWidth?: number
}

export function PartitionLog({ topic, partition, cluster, onShow, minCellWidth, ...marks }: PartitionLogProps) {
  const conversation = useConversation()
  const root = useRef<HTMLDivElement>(null)
  const maxCells = useMaxCells(root, minCellWidth)
  const [range, onRange] = useOpenedFold(`${partition} ${topic}`)
  const strip = useStateQuery(JSON.stringify([topic, partition, cluster, maxCells, range]), () =>
    conversation.offsetStrip({ topic, partition, cluster }, { maxCells, range }),
  )
  return (
    <div ref={root} className="partition-log">
      <ShowSourceContext value={onShow}>
        {strip && (
          <OffsetStripView strip={strip} onRange={onRange} hasWideCells={minCellWidth !== undefined} {...marks} />
        )}
      </ShowSourceContext>
    </div>
  )
}
