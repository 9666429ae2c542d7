/** Keeps the keys that are pressed while the part of the page that they are meant for is not there yet. */
import type { OldDocument } from './copy-text.ts'

const KEYS = /^(.|Enter|Escape|Tab|Backspace|Delete|Insert|Home|End|Page.*|Arrow.*)$/

/** Other keys are the browser's, or belong to the method by which a text is composed. */
const isForPage = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  ctrlKey || metaKey ? /^[adfz]$/i.test(key) : KEYS.test(key)

const waits = new Set<Promise<unknown>>()
const keys: KeyboardEvent[] = []

/**
 * Keeps the keys that are pressed until `ready` is settled, and before them `first`. Then they are pressed again, one after
 * the other, where the keyboard is by then. A press of the pointer forgets them, and so does a failure, and Escape where no
 * other key came before it.
 */
export function keepKeys(ready: Promise<unknown>, first?: KeyboardEvent): void {
  if (first && !isForPage(first)) return
  if (first) {
    first.preventDefault()
    keys.unshift(first)
  }
  waits.add(ready)
  addEventListener('keydown', keep, true)
  addEventListener('pointerdown', forgetKeys, true)
  ready.then(() => {
    waits.delete(ready)
    next()
  }, forgetKeys)
}

function keep(event: KeyboardEvent): void {
  if (!event.isTrusted) return
  if (event.key === 'Escape' && (keys.at(-1)?.key ?? 'Escape') === 'Escape') forgetKeys()
  else if (isForPage(event)) {
    event.preventDefault()
    event.stopPropagation()
    keys.push(event)
  }
}

/** Leaves the keys to the page again. */
export function forgetKeys(): void {
  waits.clear()
  keys.length = 0
  removeEventListener('keydown', keep, true)
  removeEventListener('pointerdown', forgetKeys, true)
}

/** Presses the next key once the page has drawn what arrived, or what the key before has done. */
function next(): void {
  setTimeout(() => {
    if (waits.size > 0) return
    const key = keys.shift()
    if (!key) return forgetKeys()
    pressKey(key)
    next()
  })
}

/** What a field of text does with keys that are not letters, and with letters and Ctrl. */
const COMMANDS: Readonly<Record<string, string>> = {
  a: 'selectAll',
  z: 'undo',
  Z: 'redo',
  Backspace: 'delete',
  Delete: 'forwardDelete',
}

/** A key that is pressed by a script does nothing by itself, so this does what the browser would do with it. */
function pressKey(key: KeyboardEvent): void {
  const focused = document.activeElement ?? document.body
  if (!focused.dispatchEvent(new KeyboardEvent('keydown', key))) return
  const isLetter = key.key.length === 1 && !key.ctrlKey && !key.metaKey
  const command = isLetter ? 'insertText' : COMMANDS[key.key]
  if (focused instanceof HTMLInputElement && key.key === 'Enter') focused.form?.requestSubmit()
  else if (focused instanceof HTMLButtonElement && /^(Enter| )$/.test(key.key)) focused.click()
  else if (command !== undefined) (document as OldDocument).execCommand(command, false, key.key)
}
