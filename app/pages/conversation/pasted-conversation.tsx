/** A paste with several frames is a conversation, with the filter, the notes and the Save menu of a capture. */
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { Conversation, ConversationProvider } from '../../shell/conversation/conversation-store.ts'
import { usePaste } from '../../shell/paste/paste-store.ts'
import { Chips } from './capture/conversation-list.tsx'
import { ExchangeNotes } from './capture/exchange-view.tsx'
import { FilterField } from './capture/filter-field.tsx'
import { SaveMenu } from './capture/head-parts.tsx'
import { ExchangeList, type ExchangeListProps } from './exchange-list.tsx'

/** The list also has what no conversation holds, such as bytes of another protocol. A filter leaves those out. */
export function PastedConversation({ frames, pairs }: ExchangeListProps) {
  const [conversation] = useState(() => new Conversation())
  const { state, exchange, failure } = useStore(conversation.store)
  const [matching, setMatching] = useState<ReadonlyMap<number, number>>()
  const isEdited = usePaste((paste) => paste.isEdited)
  const selected = usePaste((paste) => paste.selected)
  useEffect(() => {
    conversation.openPaste(frames)
    return () => {
      conversation.close()
      setMatching(undefined)
    }
  }, [conversation, frames])
  useEffect(() => {
    // It rejects only when the conversation has ended.
    if (state?.phase === 'done') conversation.matchingFrames().then(setMatching, () => undefined)
  }, [conversation, state])
  // Notes on misread fields would mislead.
  const hasBrokenFrame = [selected, pairs.get(selected) ?? selected].some((index) => frames[index]?.worst === 'error')
  const first = matching?.get(selected)
  useEffect(() => {
    if (first === undefined) conversation.store.setState({ selected: null, exchange: null })
    else void conversation.select(first)
  }, [conversation, first])
  return (
    <ConversationProvider value={conversation}>
      <div className="paste-tools">
        {failure !== '' && <p className="bad-news">{failure}</p>}
        {state && (
          <>
            <FilterField state={state} />
            <div className="paste-notes" role="group" aria-label="Notes on the exchange" tabIndex={0}>
              {isEdited
                ? 'Filter and Save use the bytes as pasted, without your edits.'
                : exchange && !hasBrokenFrame && <ExchangeNotes row={exchange.row} />}
            </div>
            <Chips state={state} />
            <SaveMenu />
          </>
        )}
      </div>
      <ExchangeList frames={frames} pairs={pairs} matching={state?.filter ? matching : undefined} />
    </ConversationProvider>
  )
}
