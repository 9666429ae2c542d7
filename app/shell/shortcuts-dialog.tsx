/** The list of keyboard shortcuts. */
import { Dialog } from '../ui/dialog.tsx'
import './shortcuts-dialog.css'

/** What is pressed, and what it does. */
const SHORTCUTS: readonly { readonly keys: readonly string[]; readonly does: string }[] = [
  { keys: ['/'], does: 'Find an API, a field, an error code or a concept' },
  { keys: ['V', 'Ctrl V'], does: 'Paste bytes: open the box, or open it with what was copied' },
  { keys: ['Ctrl Enter'], does: 'Send the request to a broker. In the paste box: decode the text' },
  { keys: [',', '.'], does: 'Previous or next version' },
  { keys: ['[', ']'], does: 'Previous or next field' },
  { keys: ['u'], does: 'Parent field' },
  { keys: ['M'], does: 'Show one side, or both' },
  { keys: ['J', 'K'], does: 'In a capture, a story and the lesson: next or previous exchange or step' },
  { keys: ['F'], does: 'In a capture: filter the exchanges' },
  { keys: ['='], does: 'In the tree of a capture: filter by this value' },
  { keys: ['P'], does: 'In live traffic: pause or resume' },
  { keys: ['Ctrl Z'], does: 'Undo the last edit' },
  { keys: ['Ctrl Shift Z', 'Ctrl Y'], does: 'Redo' },
  { keys: ['←', '→', '↑', '↓'], does: 'Move in the bytes, the tree or the version stepper' },
  { keys: ['Enter'], does: 'Edit the selected field' },
  { keys: ['Shift F10'], does: 'In the tree: open the menu of a row' },
  { keys: ['Ins', 'Ctrl D', 'Del'], does: 'In the tree: add, duplicate or remove an element' },
  { keys: ['Alt ↑', 'Alt ↓'], does: 'In the tree: move an element' },
  { keys: ['Alt ↓'], does: 'In a field: go to the list of its named values or topics' },
  { keys: ['0 – f'], does: 'In the grid: overwrite bytes' },
  { keys: ['I', 'T'], does: 'In the grid: insert, or write text' },
  { keys: ['Shift →', 'Ctrl A'], does: 'In the grid: extend the selection' },
  { keys: ['Ctrl F', 'G'], does: 'In the grid: find, or go to an offset' },
  { keys: ['Shift Enter'], does: 'On “+ Add”: add several elements' },
  { keys: ['Esc'], does: 'Leave the editor, the search or the dialog' },
  { keys: ['?'], does: 'Show this list' },
]

// Apple keyboards use Command instead of Ctrl.
const APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent)

export function ShortcutsDialog({ onClose }: { onClose: () => void }) {
  return (
    <Dialog title="Keyboard shortcuts" onClose={onClose}>
      <dl className="keys">
        {SHORTCUTS.map(({ keys, does }) => (
          <div key={does}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{APPLE ? key.replace('Ctrl', '⌘') : key}</kbd>
              ))}
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  )
}
