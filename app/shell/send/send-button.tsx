/** The Send button of a request, with Ctrl+Enter. Without a broker it shows the command to run. */
import { useEffect, useEffectEvent } from 'react'
import { useBroker } from '../../document/broker-store.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { Button } from '../../ui/button.tsx'
import { say } from '../../ui/messages.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'
import { viewStore } from '../../ui/view-store.ts'
import './send.css'

/** Forms and the paste box have their own use for the key, and it must not send by habit there. */
const OTHER_FIELDS = 'form *, :is(input, textarea):not([data-editor])'

export function SendButton({ onSend }: { readonly onSend: () => void }) {
  const { document: request } = useShownBytes()
  const isEnabled = useBroker((broker) => broker.isEnabled)
  const isPending = useBroker(({ attempts }) => attempts.has(request) && !attempts.get(request)?.result)
  const press = isEnabled ? onSend : () => viewStore.getState().openDialog('send')

  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey, target } = event
    if (key !== 'Enter' || !(ctrlKey || metaKey) || event.isComposing || isOverlayOpen()) return
    if (!(target instanceof Element) || target.matches(OTHER_FIELDS)) return
    event.preventDefault()
    const isInvalid = target.ariaInvalid === 'true'
    // A value's editor gets the key first, to accept what was typed.
    if (isInvalid || !target.matches('[data-editor]')) event.stopPropagation()
    if (isInvalid) say('Not sent: this value does not fit its field')
    // Behind the Response tab of a conversation, neither the request nor a failure would be seen.
    else if (document.querySelector('.broker-bar')?.clientHeight === 0) say('Not sent: show the request first')
    else if (!event.repeat) setTimeout(press)
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKey(event)
    document.addEventListener('keydown', listener, true)
    return () => document.removeEventListener('keydown', listener, true)
  }, [])

  return (
    <Button
      className="send-button"
      look={isEnabled ? 'solid' : 'line'}
      title="Send to a broker (Ctrl+Enter)"
      aria-keyshortcuts="Control+Enter"
      aria-haspopup={isEnabled ? undefined : 'dialog'}
      aria-disabled={isPending}
      // A double click would produce a record twice.
      onClick={(event) => event.detail < 2 && press()}
    >
      Send
    </Button>
  )
}
