/** A line at the foot of a page that stays until it is dismissed or no longer true. */
import type { ReactNode } from 'react'
import { IconButton } from './button.tsx'
import './notice.css'

interface NoticeProps {
  readonly text: string | null
  readonly onDismiss: () => void
  /** What it offers after the text. */
  readonly children?: ReactNode
}

/** Without a text it is an empty alert, so that screen readers announce the next one. */
export function Notice({ text, onDismiss, children }: NoticeProps) {
  return (
    <div role="alert" className={text === null ? undefined : 'notice'}>
      {text !== null && (
        <>
          <p>{text}</p>
          {children}
          <IconButton icon="close" label="Dismiss" onClick={onDismiss} />
        </>
      )}
    </div>
  )
}
