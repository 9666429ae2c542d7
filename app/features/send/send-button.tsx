/** The Send button of a request, with Ctrl+Enter. Without a broker there is only the key, and an item in the pane's menu. */
import { useId } from 'react'
import { brokerStore, useBroker } from '../../document/broker-store.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { Button } from '../../ui/button.tsx'
import { Icon } from '../../ui/icons.tsx'
import { keyLabel } from '../../ui/keys.ts'
import { say } from '../../ui/messages.ts'
import { usePageKeys } from '../../ui/use-page-keys.ts'
import { viewStore } from '../../ui/view-store.ts'
import type { Headline } from '../../viewer/diagnosis/verdict.ts'
import './send.css'

/** The elements in which Ctrl+Enter does not send. Forms and the paste box have their own use for the key. */
const OTHER_FIELDS = 'form *, :is(input, textarea):not([data-editor])'

function isNoSendKey({ key, ctrlKey, metaKey, isComposing, target }: KeyboardEvent): boolean {
  const isCommandEnter = key === 'Enter' && (ctrlKey || metaKey) && !isComposing
  return !isCommandEnter || !(target instanceof Element) || target.matches(OTHER_FIELDS)
}

/** Sends the request, or without a broker shows the command to run. */
export const sendOrExplain = (onSend: () => void): void =>
  brokerStore.getState().isEnabled ? onSend() : viewStore.getState().openDialog('send')

interface SendButtonProps {
  readonly request: ByteDocument
  readonly onSend: () => void
  readonly verdict: Headline
}

export function SendButton({ request, onSend, verdict }: SendButtonProps) {
  const isEnabled = useBroker((broker) => broker.isEnabled)
  const isPending = useBroker(({ attempts }) => attempts.has(request) && !attempts.get(request)?.result)
  const verdictId = useId()
  const press = (): void => sendOrExplain(onSend)

  const onKey = (event: KeyboardEvent): void => {
    const target = event.target as Element
    event.preventDefault()
    const isInvalid = target.ariaInvalid === 'true'
    // A value's editor gets the key first, to accept what was typed.
    if (isInvalid || !target.matches('[data-editor]')) event.stopPropagation()
    if (isInvalid) say('Not sent: this value does not fit its field')
    else if (!event.repeat) setTimeout(press)
  }
  usePageKeys(onKey, isNoSendKey, 'first')

  if (!isEnabled) return null
  const { level, isCalm, title, note } = verdict
  // The button has its own verdict mark, because the pane's verdict can be that of the response.
  const summary = `Request: ${[title, note].filter(Boolean).join(level === 'ok' ? '. ' : ' ')}`
  return (
    <>
      <span id={verdictId} className="send-verdict" role="img" aria-label={summary} title={summary} data-level={level}>
        <Icon name={isCalm ? 'info' : level} />
      </span>
      <Button
        aria-describedby={verdictId}
        className="send-button"
        variant="solid"
        title={`Send to a broker (${keyLabel('Ctrl+Enter')})`}
        aria-keyshortcuts="Control+Enter"
        aria-disabled={isPending}
        // Ignore the second click of a double click, which would produce a record twice.
        onClick={(event) => event.detail < 2 && press()}
      >
        Send
      </Button>
    </>
  )
}
