/** The table of a run of pasted records. A conversation of its own lists them. */
import { type CSSProperties, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { Conversation, ConversationProvider } from '../../../features/conversation/conversation-store.ts'
import { usePaste } from '../../../features/paste/paste.ts'
import { RecordFilter, RecordsView } from '../../../features/records/records-view.tsx'
import { currentEntry, replaceUrl } from '../../../routing/browser-history.ts'
import type { RecordRow } from '../../../workers/conversation/record-list.ts'
import { countRecords, type FoundFrame, type PasteItem } from '../../../workers/paste-types.ts'

interface PastedRecordsProps {
  readonly frames: readonly FoundFrame[]
  readonly run: PasteItem
  /** The index of the last frame of the selected record. */
  readonly shown: number
}

export function PastedRecords({ frames, run, shown }: PastedRecordsProps) {
  const paste = usePaste()
  const [conversation] = useState(() => new Conversation())
  const failure = useStore(conversation.store, (open) => open.failure)
  const records = useMemo(() => frames.slice(run.index, run.index + run.count), [frames, run])
  const count = countRecords(records)
  const hasFilter = count > 1
  // Must end before the conversation closes, which clears its filter.
  useEffect(
    () =>
      conversation.store.subscribe(({ filter }, before) => {
        if (filter !== before.filter) replaceUrl({}, { recordFilter: filter })
      }),
    [conversation],
  )
  useEffect(() => () => conversation.close(), [conversation])
  useEffect(() => conversation.openPaste(records, currentEntry()?.recordFilter), [conversation, records])
  // A filter without its input could no longer be cleared.
  useEffect(() => {
    if (!hasFilter && conversation.store.getState().filter !== '') conversation.filter('')
  }, [conversation, hasFilter])
  const show = ({ exchange }: RecordRow): void => paste.select(run.index + exchange)
  return (
    <div className="paste-side" style={{ '--rows': count } as CSSProperties}>
      <ConversationProvider value={conversation}>
        {failure !== '' && <p className="error-note">{failure}</p>}
        <RecordsView isPasted shown={shown - run.index} onPreview={show} onOpen={show}>
          {hasFilter && <RecordFilter placeholder="Filter" />}
        </RecordsView>
      </ConversationProvider>
    </div>
  )
}
