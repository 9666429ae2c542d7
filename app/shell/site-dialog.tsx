/**
 * The dialogs that are the same on every page, such as the API drawer and the list of shortcuts. Each page draws its own
 * dialog for sharing.
 */
import { pageCommands } from '../routing/page-commands.ts'
import { Dialog } from '../ui/dialog.tsx'
import type { DialogName } from '../ui/view-store.ts'
import { NARROW, useMedia } from '../ui/use-media.ts'
import { DrawerLinks } from './site-links.tsx'
import { ApiGroups } from '../features/apis/api-groups.tsx'
import { KeepOpen } from '../features/apis/sidebar.tsx'
import { SchemaDialog } from '../features/schemas/schema-dialog.tsx'
import { SendDialog } from '../features/send/send-dialog.tsx'
import { keyLabel } from '../ui/keys.ts'
import './site-dialog.css'
import '../features/apis/sidebar.css'

/** What is pressed, and what it does. */
const SHORTCUTS: readonly { readonly keys: readonly string[]; readonly does: string; readonly needsTraffic?: true }[] =
  [
    { keys: ['/'], does: 'Find an API, a field, an error code or a concept' },
    { keys: ['V', 'Ctrl V'], does: 'Open the Decode page, empty or with the text that you copied' },
    { keys: ['Ctrl Enter'], does: 'Send the request to a broker', needsTraffic: true },
    { keys: [',', '.'], does: 'Previous or next version', needsTraffic: true },
    { keys: ['[', ']'], does: 'Previous or next field' },
    { keys: ['u'], does: 'Parent field' },
    { keys: ['M'], does: 'Show one side, or both', needsTraffic: true },
    { keys: ['J', 'K'], does: 'In a list, a story and the lesson: next or previous row or step' },
    { keys: ['F'], does: 'In a list with a filter: go to the filter' },
    { keys: ['='], does: 'In the tree beside such a list: filter by this value' },
    { keys: ['P'], does: 'In live traffic: pause or resume', needsTraffic: true },
    { keys: ['N', 'P'], does: 'In the tree of a comparison: next or previous difference' },
    { keys: ['Ctrl Z'], does: 'Undo the last edit' },
    { keys: ['Ctrl Shift Z', 'Ctrl Y'], does: 'Redo' },
    { keys: ['←', '→', '↑', '↓'], does: 'Move in the bytes, the tree or the version stepper' },
    {
      keys: ['Enter'],
      does: 'Edit the selected value. You can also just type: characters are not shortcuts while a value is selected',
    },
    { keys: ['Shift F10'], does: 'In the tree: open the menu of a row' },
    { keys: ['+', 'Ctrl D', 'Del'], does: 'In the tree: add, duplicate or remove an element' },
    { keys: ['Alt ↑', 'Alt ↓'], does: 'In the tree: move an element' },
    { keys: ['Alt ↓'], does: 'In a field: go to the list of its named values or topics' },
    { keys: ['0 – f'], does: 'In the grid: overwrite bytes' },
    { keys: ['I', 'T'], does: 'In the grid: insert bytes, or write text' },
    { keys: ['Shift →', 'Ctrl A'], does: 'In the grid: extend the selection, or select all bytes' },
    { keys: ['Ctrl F'], does: 'Find a name, a value or bytes in the frame' },
    { keys: ['G'], does: 'In the grid: go to an offset' },
    { keys: ['Shift Enter'], does: 'Add several elements, or copies of a record' },
    { keys: ['Esc'], does: 'Cancel an edit, deselect the field, or close the search or dialog' },
    { keys: ['?'], does: 'Show this list' },
  ]

/** The list of keyboard shortcuts. */
function ShortcutsDialog({ onClose }: { onClose: () => void }) {
  const { isLog = false } = pageCommands()
  const shortcuts = SHORTCUTS.filter(({ needsTraffic }) => !isLog || !needsTraffic)
  return (
    <Dialog title="Keyboard shortcuts" onClose={onClose}>
      <dl className="keys">
        {shortcuts.map(({ keys, does }) => (
          <div key={does}>
            <dt>
              {keys.map((key) => (
                <kbd key={key} translate="no">
                  {keyLabel(key)}
                </kbd>
              ))}
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  )
}

interface ApiDrawerProps {
  readonly current: string
  readonly onClose: () => void
}

/** The list of APIs as a drawer, on a phone with the links of the top bar too. Following a link closes it. */
function ApiDrawer({ current, onClose }: ApiDrawerProps) {
  const isNarrow = useMedia(NARROW)
  return (
    <Dialog title={isNarrow ? 'Pages and APIs' : 'APIs'} shape="drawer" onClose={onClose}>
      <div
        className="api-drawer"
        onClick={(event) => {
          if ((event.target as Element).closest('a')) onClose()
        }}
      >
        {isNarrow && <DrawerLinks />}
        <nav className="sidebar-list" aria-label="All APIs">
          <ApiGroups current={current} />
        </nav>
        {current !== '' && <KeepOpen onChange={onClose} />}
      </div>
    </Dialog>
  )
}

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
  }
}
