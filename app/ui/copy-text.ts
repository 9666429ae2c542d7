/** Writes text to the clipboard. Falls back to `execCommand` if the browser refuses the Clipboard API. */
import { say, warn } from './messages.ts'

/** Copies `text` and shows a message with the outcome. `what` begins the sentence, such as `The path`. */
export async function copyAndSay(what: string, text: string): Promise<void> {
  if (await copyText(text)) say(`${what} is copied`)
  else warn(`${what} is not copied: this browser does not let the page use the clipboard.`)
}

/** Resolves to whether `text` was copied. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyBySelection(text)
  }
}

/** The `execCommand` method of a document, without the deprecation mark that lib.dom gives it. */
export interface OldDocument {
  readonly execCommand: (command: string, showUi?: boolean, text?: string) => boolean
}

function copyBySelection(text: string): boolean {
  const held = document.activeElement
  const area = document.createElement('textarea')
  area.value = text
  area.className = 'visually-hidden'
  document.body.append(area)
  area.select()
  try {
    // Deprecated, but it is the way that works without the clipboard permission and on plain http.
    return (document as OldDocument).execCommand('copy')
  } catch {
    return false
  } finally {
    area.remove()
    if (held instanceof HTMLElement) held.focus()
  }
}
