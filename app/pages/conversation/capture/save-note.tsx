/** Warns in the Save menu that a filtered part may lack the overview's findings, and says what to keep. */
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { useStateQuery } from '../../../features/state/use-state-query.ts'
import { Phrase } from '../../../ui/phrase.tsx'

/** The overview is computed only while it is shown, so this asks the worker, and only while the menu is open. */
export function SaveNote() {
  const conversation = useConversation()
  const search = useConversationState(({ state }) => `${state?.isFiltering} ${state?.filter}`)
  const isLog = useConversationState(({ state }) => state?.log !== undefined)
  const findings = useStateQuery(search, () => conversation.spanFindings())
  if (!findings) return null
  const { keepUntil } = findings
  return (
    <Phrase as="p" className="menu-footer">
      <strong>This part may lack the overview’s findings.</strong>
      {isLog
        ? ' They can rest on other batches. '
        : ' Many need the earlier Metadata and group joins, so keep the start. '}
      {keepUntil === undefined ? (
        'To be sure, clear the filter.'
      ) : (
        <>
          The filter <code translate="no">{`time<${keepUntil}s`}</code> has all their steps.
        </>
      )}
    </Phrase>
  )
}
