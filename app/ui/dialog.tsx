/**
 * A modal dialog with a title and a close button. Import it only from lazily loaded parts, because it pulls in Radix.
 */
import { useState, type ReactNode } from 'react'
import * as Radix from '@radix-ui/react-dialog'
import { IconButton } from './button.tsx'
import { useOverlay } from './overlay.ts'
import './dialog.css'

interface DialogProps {
  readonly title: string
  /** `drawer` is at the left edge and has the full height. */
  readonly shape?: 'box' | 'drawer' | 'wide'
  readonly onClose: () => void
  readonly children: ReactNode
}

/**
 * The dialog is open as long as it is mounted. Radix traps the focus and returns it. Radix's overlay is left out
 * because it writes a style element, which the page's security policy refuses.
 */
export function Dialog({ title, shape = 'box', onClose, children }: DialogProps) {
  useOverlay()
  // Without a trigger of its own Radix does not know where the focus came from.
  const [opener] = useState(() => document.activeElement)
  return (
    <Radix.Root open onOpenChange={(open) => open || onClose()}>
      <Radix.Portal>
        <div className="dialog-shade" />
        <Radix.Content
          className={`dialog dialog-${shape}`}
          aria-describedby={undefined}
          onInteractOutside={(event) => {
            // A message can be closed, and its actions used, without closing the dialog.
            if ((event.detail.originalEvent.target as Element).closest('.message')) event.preventDefault()
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault()
            // Return the focus to the opener, unless it has moved on, such as to the heading of the page that the
            // dialog led to.
            const isFree = document.activeElement === document.body
            if (isFree && opener instanceof HTMLElement) opener.focus({ preventScroll: true })
          }}
        >
          <div className="dialog-head">
            <Radix.Title className="dialog-title">{title}</Radix.Title>
            <Radix.Close asChild>
              <IconButton icon="close" label="Close" />
            </Radix.Close>
          </div>
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  )
}
