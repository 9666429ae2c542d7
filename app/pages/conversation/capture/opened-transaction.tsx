/** Says how the transaction of the opened record ended. Only other frames show that, so the tree cannot. */
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { selectionStore } from '../../../document/selection.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import type { BatchTransaction } from '../../../workers/conversation/read-exchange.ts'

interface OpenedTransactionProps {
  /** The first frame of the exchange. */
  readonly exchange: number
  readonly document: ByteDocument
}

/** Where the batch of the selected row begins; undefined outside a batch. */
function useSelectedBatch(document: ByteDocument): number | undefined {
  return useStore(selectionStore, ({ selected }) => {
    const [path] = (selected?.document === document.id && /^.*?\bbatch\[\d+\]/.exec(selected.path)) || []
    const { layout } = document.store.getState()
    const row = path === undefined ? -1 : layout.row(path)
    return row < 0 ? undefined : layout.start(row)
  })
}

export function OpenedTransaction({ exchange, document }: OpenedTransactionProps) {
  const conversation = useConversation()
  const lateEndings = useConversationState(({ state }) => state?.lateEndings)
  const [known, setKnown] = useState<{ readonly exchange: number; readonly batches: readonly BatchTransaction[] }>()
  const start = useSelectedBatch(document)
  const isInBatch = start !== undefined
  useEffect(() => {
    if (!isInBatch) return undefined
    const stop = new AbortController()
    void conversation
      .readTransactions(exchange)
      .then((batches) => stop.signal.aborted || setKnown({ exchange, batches }))
    return () => stop.abort()
  }, [conversation, exchange, isInBatch, lateEndings])
  const mark = known?.exchange === exchange ? known.batches.find((one) => one.start === start)?.mark : undefined
  return (
    mark !== undefined && (
      <span>
        Transaction <b>{mark}</b>
        {' · '}
      </span>
    )
  )
}
