/** Shares the page of an API: a link to both sides, and each of them as an embed or a picture. */
import { useState } from 'react'
import { SIDES } from '../../../codec/index.ts'
import { FILLING_LABELS } from '../../document/examples.ts'
import { selectionStore } from '../../document/selection.ts'
import { useIsBoth } from '../../features/pane/pane-view.ts'
import { ShareDialog } from '../../features/share/share-dialog.tsx'
import { withRowLabels } from '../../text/row-labels.ts'
import { currentLink } from './current-link.ts'
import { useExchange, type EditorExchange } from './exchange.ts'
import { shownSide } from './pane.tsx'

/** The Share dialog for both sides of the editor. */
export function SharePage({ onClose }: { readonly onClose: () => void }) {
  const exchange = useExchange()
  const [shown] = useState(() => SIDES.map((side) => shownSide(exchange, side)))
  const link = (showSecrets: boolean) => ({
    ...currentLink(exchange, undefined, showSecrets),
    what: describeLink(exchange),
  })
  const current = SIDES.indexOf(exchange.store.getState().shownSide)
  const isBoth = useIsBoth(exchange.view, SIDES.length)
  return <ShareDialog shown={shown} current={current} isBoth={isBoth} link={link} onClose={onClose} />
}

/** A sentence that says what the link shows. */
function describeLink(exchange: EditorExchange): string {
  const own = SIDES.filter(exchange.hasOwnBytes)
  const what = own.length === 0 ? FILLING_LABELS[exchange.store.getState().filling] : `your ${own.join(' and ')}`
  const { selected } = selectionStore.getState()
  const field = selected && withRowLabels(selected.path).replace(/^body\./, '')
  return `The link opens version ${exchange.version()} with ${what}${field ? ` and ${field} selected` : ''}.`
}
