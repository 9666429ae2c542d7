/** The dialogs that are the same on every page. Each page draws its own dialog for sharing. */
import { Dialog } from '../ui/dialog.tsx'
import type { DialogName } from '../ui/view-store.ts'
import { ApiDrawer } from './api-drawer.tsx'
import { PasteBox } from '../features/paste/paste-box.tsx'
import { COMPARE_HREF } from '../routing/router.ts'
import { SchemaDialog } from '../features/schemas/schema-dialog.tsx'
import { SendDialog } from '../features/send/send-dialog.tsx'
import { ShortcutsDialog } from './shortcuts-dialog.tsx'

interface SiteDialogProps {
  readonly name: Exclude<DialogName, 'share'>
  /** The API of the page below, or an empty string. */
  readonly current: string
  readonly onClose: () => void
}

/** Renders the dialog with this name. */
export function SiteDialog({ name, current, onClose }: SiteDialogProps) {
  switch (name) {
    case 'apis':
      return <ApiDrawer current={current} onClose={onClose} />
    case 'schemas':
      return <SchemaDialog onClose={onClose} />
    case 'send':
      return <SendDialog onClose={onClose} />
    case 'help':
      return <ShortcutsDialog onClose={onClose} />
    case 'paste':
      return (
        <Dialog title="Paste bytes" onClose={onClose}>
          <PasteBox autoFocus />
          <p className="paste-line">
            <a href={COMPARE_HREF} onClick={onClose}>
              Compare two frames
            </a>
          </p>
        </Dialog>
      )
  }
}
