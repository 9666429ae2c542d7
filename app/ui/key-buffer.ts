/** Buffers keystrokes while the part of the page that they are meant for is loading, and then replays them. */
import type { OldDocument } from './copy-text.ts'

const KEYS = /^(.|Enter|Escape|Tab|Backspace|Delete|Insert|Home|End|Page.*|Arrow.*)$/

/** Other keys belong to the browser or to an input method. */
const isForPage = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  ctrlKey || metaKey ? /^[adfz]$/i.test(key) : KEYS.test(key)

const waits = new Set<Promise<unknown>>()
const keys: KeyboardEvent[] = []

/**
 * Buffers `first` and all further keystrokes until `ready` settles, and then replays them in order on the focused
 * element. They are discarded on a pointer press, on a failure, and on an Escape that no other key precedes.
 */
export function bufferKeys(ready: Promise<unknown>, first?: KeyboardEvent): void {
  if (first && !isForPage(first)) return
  if (first) {
    first.preventDefault()
    keys.unshift(first)
  }
  waits.add(ready)
  addEventListener('keydown', bufferKey, true)
  addEventListener('pointerdown', discardKeys, true)
  ready.then(() => {
    waits.delete(ready)
    replayNext()
  }, discardKeys)
}

function bufferKey(event: KeyboardEvent): void {
  if (!event.isTrusted) return
  if (event.key === 'Escape' && (keys.at(-1)?.key ?? 'Escape') === 'Escape') discardKeys()
  else if (isForPage(event)) {
    event.preventDefault()
    event.stopPropagation()
    keys.push(event)
  }
}

/** Discards the buffer and stops buffering. */
export function discardKeys(): void {
  waits.clear()
  keys.length = 0
  removeEventListener('keydown', bufferKey, true)
  removeEventListener('pointerdown', discardKeys, true)
}

/** Replays the next key once the page has rendered the loaded part, or the effect of the previous key. */
function replayNext(): void {
  setTimeout(() => {
    if (waits.size > 0) return
    const key = keys.shift()
    if (!key) return discardKeys()
    pressKey(key)
    replayNext()
  })
}

/** The editing commands for Ctrl with a letter, and for keys that are not characters. */
const COMMANDS: Readonly<Record<string, string>> = {
  a: 'selectAll',
  z: 'undo',
  Z: 'redo',
  Backspace: 'delete',
  Delete: 'forwardDelete',
}

/** A synthetic key event has no default action, so this performs it. */
function pressKey(key: KeyboardEvent): void {
  const focused = document.activeElement ?? document.body
  if (!focused.dispatchEvent(new KeyboardEvent('keydown', key))) return
  const isLetter = key.key.length === 1 && !key.ctrlKey && !key.metaKey
  const command = isLetter ? 'insertText' : COMMANDS[key.key]
  if (focused instanceof HTMLInputElement && key.key === 'Enter') focused.form?.requestSubmit()
  else if (focused instanceof HTMLButtonElement && /^(Enter| )$/.test(key.key)) focused.click()
  else if (command !== undefined) (document as OldDocument).execCommand(command, false, key.key)
}
