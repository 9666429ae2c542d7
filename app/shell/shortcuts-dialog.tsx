/** The list of keyboard shortcuts. */
import { Dialog } from '../ui/dialog.tsx'
import './shortcuts-dialog.css'

/** What is pressed, and what it does. */
const SHORTCUTS: readonly { readonly keys: readonly string[]; readonly does: string }[] = [
  { keys: ['/'], does: 'Find an API, a field, an error code or an idea' },
  { keys: ['V', 'Ctrl V'], does: 'Paste bytes: open the box, or open it with what was copied' },
  { keys: ['Ctrl Enter'], does: 'Read the text in the paste box' },
  { keys: [',', '.'], does: 'One version back, one version on' },
  { keys: ['[', ']'], does: 'Select the field before, the field after' },
  { keys: ['u'], does: 'Select what encloses the field' },
  { keys: ['M'], does: 'Show one side of an API alone, or both again' },
  { keys: ['J', 'K'], does: 'In a capture and in the lesson: the next exchange, or the one before' },
  { keys: ['F'], does: 'In a capture: filter the exchanges' },
  { keys: ['P'], does: 'In live traffic: pause the list, or let it go on' },
  { keys: ['Ctrl Z'], does: 'Undo the last edit' },
  { keys: ['Ctrl Shift Z', 'Ctrl Y'], does: 'Redo it' },
  { keys: ['←', '→', '↑', '↓'], does: 'Move in the bytes, the tree or the version stepper' },
  { keys: ['Enter'], does: 'Edit the selected field' },
  { keys: ['0 – f'], does: 'In the bytes: write over them' },
  { keys: ['I', 'T'], does: 'In the bytes: insert, or write text' },
  { keys: ['Shift →', 'Ctrl A'], does: 'In the bytes: select some, or the field and what is around it' },
  { keys: ['Ctrl F', 'G'], does: 'In the bytes: find, or go to an offset' },
  { keys: ['Shift Enter'], does: 'On “+ Add”: add several elements' },
  { keys: ['Esc'], does: 'Leave the editor, the search or the dialog' },
  { keys: ['?'], does: 'Show this list' },
]

// Apple's keyboards have another key for the same work.
const APPLE = /Mac|iPhone|iPad/.test(navigator.userAgent)

/** Open as long as it is mounted. */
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
