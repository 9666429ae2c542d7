/** The offset strip of one partition, at the end of the conversation. */
import { useRef, useState } from 'react'
import { type PartitionRef, visibleText } from '../../../../../codec/index.ts'
import { useConversation } from '../../../../features/conversation/conversation-store.ts'
import { ShowSourceContext, type ShowSource } from '../../../../features/state/state-value.tsx'
import { OffsetStripView } from '../../../../features/state/strip-view.tsx'
import { useMaxCells, useOpenedFold, useStateQuery } from '../../../../features/state/use-state-query.ts'
import type { OverviewData } from '../../../../workers/conversation/types.ts'
import './partition-log.css'

export function PartitionLog({ topic, partition, onShow }: PartitionRef & { readonly onShow: ShowSource }) {
  const conversation = useConversation()
  const root = useRef<HTMLDivElement>(null)
  const maxCells = useMaxCells(root)
  const [range, onRange] = useOpenedFold(`${partition} ${topic}`)
  const strip = useStateQuery(JSON.stringify([topic, partition, maxCells, range]), () =>
    conversation.offsetStrip({ topic, partition }, { maxCells, range }),
  )
  return (
    <div ref={root} className="partition-log">
      <ShowSourceContext value={onShow}>
        {strip && <OffsetStripView strip={strip} onRange={onRange} />}
      </ShowSourceContext>
    </div>
  )
}

interface LogOverviewProps {
  readonly logs: OverviewData['logs']
  readonly onShow: ShowSource
}

/** The overview of log segments, one partition at a time. */
export function LogOverview({ logs, onShow }: LogOverviewProps) {
  const [chosen, choose] = useState('')
  const log = logs.find(({ name }) => name === chosen) ?? logs[0]!
  return (
    <section className="log-overview" aria-labelledby="log-title">
      <h2 id="log-title">
        Offsets of{' '}
        {logs.length === 1 ? (
          visibleText(log.name)
        ) : (
          <select aria-label="Partition" value={log.name} onChange={({ target }) => choose(target.value)}>
            {logs.map(({ name }) => (
              <option key={name} value={name}>
                {visibleText(name)}
              </option>
            ))}
          </select>
        )}
      </h2>
      <PartitionLog topic={log.topic} partition={log.partition} onShow={onShow} />
    </section>
  )
}
