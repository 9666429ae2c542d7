/** The area for messages, and the live region for screen readers. */
import { useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton } from './button.tsx'
import { closeMessage, messageStore, type Message } from './messages.ts'
import './message-area.css'

/** How long a message stays, in milliseconds: time to notice it, and time for each character. */
const readingTime = (text: string): number => 3000 + 60 * text.length

export function MessageArea() {
  const { text, count } = useStore(messageStore, ({ announced }) => announced)
  const message = useStore(messageStore, ({ open }) => open.at(-1))
  return (
    <>
      <div className="visually-hidden" role="status">
        {text !== '' && <span key={count}>{text}</span>}
      </div>
      {/* In the page from the start: what arrives together with its live region is not read. */}
      <div className="messages" role="status">
        {message && <ShownMessage key={message.id} message={message} />}
      </div>
    </>
  )
}

/** One message. It does not time out while it is hovered or focused. */
function ShownMessage({ message }: { readonly message: Message }) {
  const { id, text, isWarning, progress, actions, onClose } = message
  const [held, setHeld] = useState(false)
  const cameFrom = useRef<EventTarget | null>(null)
  useEffect(() => {
    if (isWarning || progress !== undefined || held) return
    const timer = setTimeout(() => closeMessage(id), readingTime(text))
    return () => clearTimeout(timer)
  }, [id, text, isWarning, progress, held])
  const close = (then?: () => void): void => {
    if (cameFrom.current instanceof HTMLElement) cameFrom.current.focus({ preventScroll: true })
    closeMessage(id)
    then?.()
  }
  return (
    <div
      className={isWarning ? 'message is-warning' : 'message'}
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={(event) => {
        setHeld(true)
        if (!event.currentTarget.contains(event.relatedTarget)) cameFrom.current = event.relatedTarget
      }}
      onBlur={() => setHeld(false)}
    >
      <p>{text}</p>
      {progress !== undefined && <progress value={progress} aria-label={text} />}
      {actions.map(({ label, run }) => (
        <Button key={label} variant="line" onClick={() => close(run)}>
          {label}
        </Button>
      ))}
      <IconButton icon="close" label="Close the message" onClick={() => close(onClose)} />
    </div>
  )
}
