/** Filters that do not fit beside the field, and what can be written in it. */
import { formatNumber } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { MenuContent, type MenuWords } from '../../../ui/menu.tsx'
import type { Counted } from '../../../workers/conversation/types.ts'

const FILTERS: readonly { readonly filter: Counted; readonly label: string; readonly hint?: string }[] = [
  { filter: 'retry', label: 'Retries', hint: 'after an error or no response' },
  { filter: 'slow', label: 'Slow responses', hint: 'latency over 100 ms, except long polls' },
  { filter: 'error', label: 'All error codes', hint: 'including routine ones' },
  { filter: 'throttled', label: 'Throttled', hint: 'the client exceeds a quota' },
  { filter: 'transaction', label: 'Open transactions', hint: 'records held back from read_committed consumers' },
  { filter: 'leader', label: 'Leader changes' },
  { filter: 'coordinator', label: 'Coordinator changes' },
  { filter: 'session', label: 'Fetch sessions' },
]

const WORDS: readonly (readonly [string, string])[] = [
  ['Fetch v11', 'an API, a version'],
  ['topic:orders', 'also group: client: broker: error: connection: id:'],
  ['latency>100ms', 'also size>1MB and time>2s'],
  ['Acks=0 || MaxWaitMs>500', 'any protocol field; either of two filters'],
  ['"kettle"', 'a string in the bytes; -"kettle" excludes it'],
]

export function FilterMenu(words: MenuWords) {
  const conversation = useConversation()
  const counts = useConversationState((state) => state.state?.counts)
  return (
    <MenuContent
      {...words}
      groups={[
        {
          items: FILTERS.map(({ filter, label, hint }) => ({
            label: `${label} ${formatNumber(counts?.[filter] ?? 0)}`,
            ...(hint !== undefined && { hint }),
            onSelect: () => conversation.filter(filter),
          })),
        },
        {
          title: 'Examples',
          items: WORDS.map(([label, hint]) => ({ label, hint, onSelect: () => conversation.filter(label) })),
        },
      ]}
    />
  )
}
