/** What a keystroke means on any keyboard layout, and what its keys are called on this system. */
import { useIsHydrated } from './use-is-hydrated.ts'

export type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey'>

/**
 * Whether a keystroke types a character. Many layouts need Option or AltGr for characters such as `[`, and Windows
 * reports AltGr as Ctrl with Alt. Alt with a plain letter or digit belongs to the browser.
 */
export function isCharacter({ key, altKey, ctrlKey, metaKey }: Keystroke): boolean {
  if (metaKey || !/^.$/u.test(key)) return false
  return altKey ? !/[a-z\d ]/i.test(key) : !ctrlKey
}

/** The lower-case letter that is pressed with Ctrl or Command. On a layout that is not Latin, the key's position decides. */
export function commandLetter({ key, code, altKey, ctrlKey, metaKey }: Keystroke): string | undefined {
  if (!(ctrlKey || metaKey) || altKey) return undefined
  if (/^\p{Script=Latin}$/u.test(key)) return key.toLowerCase()
  return /^[\p{L}\p{M}]$/u.test(key) ? /^Key(\w)$/.exec(code)?.[1]?.toLowerCase() : undefined
}

/** Other clicks on a link are for the browser: a new tab, a new window or a download. */
export const isPlainClick = (click: Omit<Keystroke, 'key' | 'code'> & Pick<MouseEvent, 'button'>): boolean =>
  click.button === 0 && !(click.altKey || click.ctrlKey || click.metaKey || click.shiftKey)

/** Whether the key only modifies the next one. */
export const isModifier = (key: string): boolean => /^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/.test(key)

export function undoDirection(keystroke: Keystroke): 'undo' | 'redo' | undefined {
  const letter = commandLetter(keystroke)
  if (letter === 'z') return keystroke.shiftKey ? 'redo' : 'undo'
  return letter === 'y' && !keystroke.shiftKey ? 'redo' : undefined
}

/** The `keyCode` of every keystroke that an input method has processed. */
const IME_KEY_CODE = 229

/**
 * Whether a keystroke belongs to an input method. Safari ends the composition before it sends the Enter that confirms it
 * (WebKit bug 165004), so `isComposing` is not enough.
 */
export const isComposing = (event: { readonly isComposing: boolean; readonly keyCode: number }): boolean =>
  event.isComposing || event.keyCode === IME_KEY_CODE

/** Whether the target is a text field or a select, which handles characters itself. */
export function isTextField(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false
  if (target.isContentEditable || target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement)
    return true
  return target instanceof HTMLInputElement && !['checkbox', 'radio', 'button', 'range'].includes(target.type)
}

/** Whether undo is left to the browser: in a search or a form, but not in a list or in the editor of a value. */
export const hasOwnUndo = (target: EventTarget | null): boolean =>
  isTextField(target) && !(target as HTMLElement).matches('select, [data-editor]')

const APPLE_KEYS: Readonly<Record<string, string>> = { Ctrl: '⌘', Alt: '⌥', Del: 'fn ⌫' }

/** Names keys such as `Ctrl D` or `Ctrl+C` as this system's keyboard does. */
export function keyLabel(keys: string): string {
  const isApple = /Mac|iPhone|iPad/.test(navigator.userAgent)
  return isApple ? keys.replace(/\w+/g, (key) => APPLE_KEYS[key] ?? key) : keys
}

/** `keyLabel` for prerendered text, which cannot know the system. */
export const useKeyLabel = (keys: string): string => (useIsHydrated() ? keyLabel(keys) : keys)
