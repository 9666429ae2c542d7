/** Filters that do not fit beside the field, and what can be written in it. */
import { numberText } from '../../../ui/number-text.ts'
import { useConversation, useConversationState } from '../../../shell/conversation/conversation-store.ts'
import { MenuContent, type MenuWords } from '../../../ui/menu.tsx'
import type { Counted } from '../../../workers/conversation/types.ts'

const FILTERS: readonly { readonly filter: Counted; readonly label: string; readonly hint?: string }[] = [
  { filter: 'retry', label: 'Retries', hint: 'sent again after an error or without an answer' },
  { filter: 'slow', label: 'Slow answers', hint: 'over 100 ms, except waits for records' },
  { filter: 'throttled', label: 'Throttled', hint: 'the broker asks the client to wait' },
  { filter: 'transaction', label: 'Open transactions', hint: 'records that a consumer does not get yet' },
  { filter: 'leader', label: 'New leaders' },
  { filter: 'coordinator', label: 'New coordinators' },
  { filter: 'session', label: 'Fetch sessions' },
]

const WORDS: readonly (readonly [string, string])[] = [
  ['Fetch v11', 'an API, a version'],
  ['topic:orders', 'also group: client: error: connection: id:'],
  ['>100ms', 'time of the answer; >1MB for a size'],
  ['"kettle"', 'a text in the bytes; -"kettle" leaves it out'],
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
            label: `${label} ${numberText(counts?.[filter] ?? 0)}`,
            ...(hint !== undefined && { hint }),
            onSelect: () => conversation.filter(filter),
          })),
        },
        {
          title: 'You can also write',
          items: WORDS.map(([label, hint]) => ({ label, hint, onSelect: () => conversation.filter(label) })),
        },
      ]}
    />
  )
}
