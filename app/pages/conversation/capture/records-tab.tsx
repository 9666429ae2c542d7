/** The Records tab of a capture. A row opens its exchange at the bytes of the record. */
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { RecordsView } from '../../../features/records/records-view.tsx'
import type { RecordRow } from '../../../workers/conversation/record-list.ts'
import type { TabProps } from './conversation-list.tsx'

export function RecordsTab({ onOpen }: TabProps) {
  const conversation = useConversation()
  const hasSelection = useConversationState(({ selected }) => selected !== null)
  const select = (record: RecordRow): void =>
    void conversation.select(record.exchange, undefined, { isResponse: record.isResponse, path: undefined, record })
  return (
    <RecordsView
      onPreview={hasSelection ? select : undefined}
      onOpen={(row) => {
        select(row)
        onOpen()
      }}
    />
  )
}
