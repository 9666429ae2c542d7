/** The heading of a log with its menu of partitions, and the common filters. Both only edit the filter. */
import {
  formatCount,
  formatNumber,
  narrowFilter,
  quoteFilterValue,
  sumOf,
  visibleText,
} from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Menu, MenuContent, type MenuLabels } from '../../../ui/menu.tsx'
import type { BatchState } from '../../../workers/conversation/log/log-transactions.ts'
import type { LogState, PartitionLog } from '../../../workers/conversation/log/stored-log.ts'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { FileHead } from '../capture/file-head.tsx'
import { FilterField } from '../capture/filter-field.tsx'
import { describeSegments } from './describe-log.ts'

interface LogProps {
  readonly state: ConversationState
  readonly log: LogState
}

const LOG_TERM = /(?:^|\s)(log:(?:"(?:[^"]|"")*"|\S+))/
const termOf = ({ name }: PartitionLog): string => `log:${quoteFilterValue(name)}`

/** The partition that the filter names, or else all. */
export function chosenPartitions({ partitions }: LogState, filter: string): readonly PartitionLog[] {
  const term = /\|\|/.test(filter.replace(/\(.*\)/, '')) ? undefined : LOG_TERM.exec(filter)?.[1]
  const named = partitions.filter((one) => termOf(one) === term)
  return named.length > 0 ? named : partitions
}

/** Replaces or removes the filter's partition. */
export function withPartition(filter: string, partition: PartitionLog | undefined): string {
  const rest = filter.replace(LOG_TERM, '').trim()
  return partition ? narrowFilter(rest, termOf(partition)) : rest
}

const TERMS = {
  filter: [
    'offset=',
    'key=',
    'value=',
    'offset:',
    'key:',
    'value:',
    'header:',
    'is:',
    'log:',
    'topic:',
    'partition:',
    'size>',
  ],
  field: ['producerId=', 'producerEpoch=', 'baseSequence=', 'partitionLeaderEpoch=', 'recordCount=', 'magic='],
}

const CHIPS: readonly { readonly is: BatchState; readonly label: string }[] = [
  { is: 'marker', label: 'Markers' },
  { is: 'aborted', label: 'Aborted' },
  { is: 'open', label: 'Open' },
]

export function LogHead({ state, log }: LogProps) {
  const chosen = chosenPartitions(log, state.filter)
  // Segments without their folder can be parts of one partition.
  const noun = chosen.some(({ partition }) => partition < 0) ? 'log' : 'partition'
  const name = chosen.length > 1 ? formatCount(chosen.length, noun) : visibleText(chosen[0]?.name ?? state.name)
  const names = { is: CHIPS.map(({ is }) => is), log: log.partitions.map((one) => one.name) }
  const progress = state.phase === 'reading' ? '' : `${(state.searched * 100).toFixed(0)}% analysed`
  const parts = {
    title:
      log.partitions.length > 1 ? (
        <Menu label={name} name={`${name}: choose a partition`} Open={PartitionMenu} />
      ) : (
        name
      ),
    counts: log.isFinal ? chosen.length > 0 && describeSegments(chosen) : progress,
    filter: (
      <FilterField
        state={state}
        placeholder="Filter by offset, producer, key or any field"
        vocabulary={{ terms: TERMS, names }}
      />
    ),
  }
  return <FileHead state={state} parts={parts} />
}

function PartitionMenu(labels: MenuLabels) {
  const conversation = useConversation()
  const log = useConversationState((open) => open.state?.log)
  const filter = useConversationState((open) => open.filter)
  if (!log) return null
  const chosen = chosenPartitions(log, filter)
  const toItem = (partition?: PartitionLog) => ({
    label: partition ? visibleText(partition.name) : 'All partitions',
    isName: partition !== undefined,
    hint: partition && formatCount(partition.batches, 'batch', 'batches'),
    isCurrent: partition === (chosen.length === 1 ? chosen[0] : undefined),
    onSelect: () => {
      conversation.deselect()
      conversation.filter(withPartition(filter, partition))
    },
  })
  return (
    <MenuContent {...labels} align="start" groups={[{ items: [toItem()] }, { items: log.partitions.map(toItem) }]} />
  )
}

export function LogChips({ state: { filter }, log }: LogProps) {
  const conversation = useConversation()
  const chosen = chosenPartitions(log, filter)
  const partition = chosen.length < log.partitions.length ? chosen[0] : undefined
  const rest = withPartition(filter, undefined)
  const chips = CHIPS.map((chip) => ({ ...chip, count: sumOf(chosen, (one) => one[chip.is]) })).filter(
    ({ count }) => count > 0,
  )
  if (chips.length === 0) return null
  return (
    <div className="list-chips" role="group" aria-label="Common filters">
      <div>
        <button
          type="button"
          aria-pressed={rest === ''}
          onClick={() => conversation.filter(withPartition('', partition))}
        >
          All
        </button>
        {chips.map(({ is, label, count }) => (
          <button
            key={is}
            type="button"
            aria-pressed={rest === `is:${is}`}
            onClick={() => {
              conversation.filter(withPartition(rest === `is:${is}` ? '' : `is:${is}`, partition))
              conversation.showList()
            }}
          >
            {label} <b>{formatNumber(count)}</b>
          </button>
        ))}
      </div>
    </div>
  )
}
