/** The first tab of a capture: its findings, timeline and tables, for the exchanges that match the filter. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { type LabelledRow, labelSoftware, labelTables, timeRangeOf } from '../../../../../codec/index.ts'
import { schemaStore } from '../../../../document/schema-store.ts'
import { currentUrl } from '../../../../routing/browser-history.ts'
import { ClientComparison, UpgradeCheck } from '../../../../features/compare/clients.tsx'
import { useConversation, useConversationState } from '../../../../features/conversation/conversation-store.ts'
import { findSample } from '../../../../features/conversation/samples.ts'
import type { ShowSource } from '../../../../features/state/state-value.tsx'
import type { OverviewData as OverviewData } from '../../../../workers/conversation/types.ts'
import { EmptyListNote, type TabProps } from '../conversation-list.tsx'
import { Phrase } from '../../../../ui/phrase.tsx'
import { Tabs } from '../../../../ui/tabs.tsx'
import { ClientDetails, ProfileNote } from './client-details.tsx'
import { Findings } from './findings.tsx'
import { PartitionTable } from './partition-table.tsx'
import { GroupTable, TrafficTable } from './tables.tsx'
import { Timeline } from './timeline.tsx'
import './overview.css'

/** `children` replace the tables of traffic. */
export function Overview({ state, onOpen, errors, children }: TabProps & { readonly children?: ReactNode }) {
  const conversation = useConversation()
  const overview = useConversationState((open) => open.overview)
  const files = useConversationState((open) => open.files)
  // `files` is a dependency because other files have another worker.
  useEffect(() => {
    conversation.watchOverview(true)
    return () => conversation.watchOverview(false)
  }, [conversation, files])
  const [lead, holdLead] = useHeldHeight(timeRangeOf(state.filter) !== undefined)
  const renderSchemaLine = useStore(schemaStore, ({ renderCaptureLine }) => renderCaptureLine)
  if (!overview) return null
  // Live traffic is never final, but its overview keeps up with it.
  const isPartial = !overview.isFinal && !state.tap
  const sample = findSample(new URLSearchParams(currentUrl().search).get('capture') ?? '')
  const showField: ShowSource = (frame, path, record) => {
    conversation.showList()
    conversation.showField(frame, path, record)
    onOpen()
  }
  return (
    <div className="overview" aria-busy={isPartial}>
      {sample && (
        <Phrase as="p" className="overview-sample">
          <b>{sample.title}</b> {sample.why}
        </Phrase>
      )}
      {renderSchemaLine?.(overview.tables.apis)}
      <div ref={lead} className="overview-lead">
        {(state.matches > 0 || overview.findings.length > 0) && (
          <Findings isPartial={isPartial} overview={overview} state={state} />
        )}
        {errors}
      </div>
      {overview.timeline && (
        <Timeline {...overview.timeline} findings={overview.findings} isPartial={isPartial} onSelecting={holdLead} />
      )}
      {state.matches === 0 ? (
        <EmptyListNote state={state} />
      ) : (
        (children ?? <Breakdown overview={overview} state={state} onShow={showField} />)
      )}
    </div>
  )
}

/**
 * Keeps the timeline in place although the findings above it change: they cannot grow while a range is being selected,
 * and cannot shrink until it is cleared.
 */
function useHeldHeight(hasRange: boolean) {
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!hasRange) element.current?.style.removeProperty('min-height')
  }, [hasRange])
  const hold = (isSelecting: boolean): void => {
    const { style } = element.current!
    if (isSelecting) style.minHeight = `${element.current!.getBoundingClientRect().height}px`
    style.maxHeight = isSelecting ? style.minHeight : ''
    style.overflowY = isSelecting ? 'clip' : ''
  }
  return [element, hold] as const
}

const CLIENT_TABS = [
  { id: 'compare', title: 'Compare', minClients: 2 },
  { id: 'upgrade', title: 'Upgrade', minClients: 1 },
]

/** Undefined if nothing is known of the client but its figures. */
function renderClient({ tables, profiles }: OverviewData, index: number): ReactNode {
  const { id, software, version, activity } = tables.clients[index]!
  const label = software === null ? null : labelSoftware({ name: software, version: version ?? '' })
  const profile = profiles.find((one) => one.id === id && one.software === label)
  const isOnly = profiles.length === 1
  const hasTraits = profile !== undefined && (isOnly || Object.keys(profile.settings).length > 0)
  return hasTraits || activity.length > 0 ? (
    <ClientDetails lines={activity} profile={profile} isOnly={isOnly} />
  ) : undefined
}

interface BreakdownProps extends Pick<TabProps, 'state'> {
  readonly overview: OverviewData
  readonly onShow: ShowSource
}

function Breakdown({ overview, state, onShow }: BreakdownProps) {
  const [chosen, choose] = useState('')
  const tables = useMemo(() => labelTables(overview.tables), [overview.tables])
  const counted = [
    ...tables.map(({ title, rows }) => ({ id: title, title: `${title}s`, count: rows.length })),
    { id: 'Partition', title: 'Partitions', count: overview.partitions.length },
    { id: 'Group', title: 'Groups', count: overview.groups.length },
  ].filter(({ count }) => count > 0)
  const { profiles } = overview
  const tabs = [...counted, ...CLIENT_TABS.filter(({ minClients }) => profiles.length >= minClients)]
  const tab = tabs.find(({ id }) => id === chosen) ?? tabs[0]
  if (!tab) return null
  const table = tables.find(({ title }) => title === tab.id)
  const hasNotes = overview.tableNotes.length > 0 && counted.some(({ id }) => id === tab.id)
  const renderRow = (row: LabelledRow): ReactNode => renderClient(overview, table!.rows.indexOf(row))
  return (
    <section>
      <Tabs
        className="capture-tabs"
        label="Traffic by"
        panel="overview-table"
        tabs={tabs}
        value={tab.id}
        onChange={choose}
      />
      <div id="overview-table" className="overview-table" role="tabpanel" aria-label={tab.title}>
        {table && <TrafficTable {...table} renderDetails={table.title === 'Client' ? renderRow : undefined} />}
        {tab.id === 'Partition' && (
          <PartitionTable
            partitions={overview.partitions}
            isCounted={!state.coverage.truncated['omitted-records']}
            onShow={onShow}
          />
        )}
        {tab.id === 'Group' && <GroupTable groups={overview.groups} scale={overview.timeline?.scale} onShow={onShow} />}
        {tab.id === 'compare' && (
          <>
            <ClientComparison a={profiles} b={profiles} />
            <ProfileNote hasLink />
          </>
        )}
        {tab.id === 'upgrade' && <UpgradeCheck clients={profiles} />}
      </div>
      {hasNotes && (
        <p className="overview-more">
          <small>{overview.tableNotes.join(' ')}</small>
        </p>
      )}
    </section>
  )
}
