/** Undo, redo, and the way back to what both sides began with; and whether the edits are not kept. */
import { memo } from 'react'
import { useStore } from 'zustand'
import { IconButton } from '../../ui/button.tsx'
import { announce } from '../../ui/messages.ts'
import { FILLING_WORDS } from '../../document/examples.ts'
import { useEdited, useExchange, useExchangeState } from './exchange.ts'

/** The three buttons; what there is nothing to do for is disabled. */
export const HistoryButtons = memo(function HistoryButtons() {
  const { history, reset } = useExchange()
  const { canUndo, canRedo } = useStore(history.store)
  const requestEdited = useEdited('request')
  const responseEdited = useEdited('response')
  const hasSecrets = useExchangeState((state) => state.hasSecrets)
  const filling = useExchangeState((state) => state.filling)
  const act = (what: () => void, words: string) => () => {
    what()
    announce(words)
  }
  return (
    <div className="history" role="group" aria-label="Edits">
      {hasSecrets && <p>Not added to recent documents: it holds a password or a token</p>}
      <IconButton icon="undo" label="Undo" disabled={!canUndo} onClick={act(history.undo, 'Undone')} />
      <IconButton icon="redo" label="Redo" disabled={!canRedo} onClick={act(history.redo, 'Redone')} />
      <IconButton
        icon="reset"
        label="Reset"
        disabled={!requestEdited && !responseEdited}
        onClick={act(reset, `Both sides are ${FILLING_WORDS[filling]} again`)}
      />
    </div>
  )
})
