/** The records of one frame, in a dialog. A conversation of its own lists them, so large frames do not block the page. */
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { ByteDocument } from '../../document/byte-document.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { revealRecord } from '../../viewer/values/reveal-record.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { Conversation, ConversationProvider } from '../conversation/conversation-store.ts'
import { RecordFilter, RecordsView } from './records-view.tsx'

export interface FrameRecordsProps {
  readonly document: ByteDocument
  /** The other frame of the exchange: a Produce response has the offsets. */
  readonly partner?: ByteDocument | undefined
}

function toFrames(documents: readonly ByteDocument[]): FoundFrame[] {
  const states = documents.map(({ store }) => store.getState())
  if (states[0]!.spec.side === 'response') states.reverse()
  return states.map(({ bytes, spec }, i) => ({
    bytes,
    spec,
    start: 0,
    chunk: i,
    sure: true,
    candidates: [],
    holes: [],
    leftOut: [],
    worst: 'none',
    hasSecrets: false,
    ...(i === 1 && { partner: 0 }),
  }))
}

export function FrameRecords({ document, partner, onClose }: FrameRecordsProps & { readonly onClose: () => void }) {
  const [conversation] = useState(() => new Conversation())
  useEffect(() => {
    conversation.openPaste(toFrames(partner ? [document, partner] : [document]))
    return () => conversation.close()
  }, [conversation, document, partner])
  const { state, failure } = useStore(conversation.store)
  return (
    <Dialog title="Records" shape="wide" onClose={onClose}>
      <ConversationProvider value={conversation}>
        <RecordFilter />
        {failure !== '' && <p className="records-note error-note">{failure}</p>}
        {state && (
          <RecordsView
            onOpen={(row) => {
              onClose()
              void revealRecord(document, row)
            }}
          />
        )}
      </ConversationProvider>
    </Dialog>
  )
}
