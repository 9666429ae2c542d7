/** Writes text to the clipboard. Falls back to `execCommand` if the browser refuses the Clipboard API. */
import { say, warn } from './messages.ts'

/** Copies `text` and shows a message with the outcome. `what` begins the sentence, such as `The path`; `form` ends it. */
export async function copyAndSay(what: string, text: string, form?: string): Promise<void> {
  if (await copyText(text)) say(form === undefined ? `${what} is copied` : `${what} is copied as ${form}`)
  else warn(`${what} is not copied: this browser does not let the page use the clipboard.`)
}

/** Resolves to whether `text` was copied. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyByCommand(text)
  }
}

/** The `execCommand` method of a document, without the deprecation mark that lib.dom gives it. */
export interface OldDocument {
  readonly execCommand: (command: string, showUi?: boolean, text?: string) => boolean
}

/**
 * The way that works on plain HTTP and without the clipboard permission. The text is handed to the command's own event,
 * so neither the focus nor the selection has to move, which an open dialog would prevent.
 */
function copyByCommand(text: string): boolean {
  let isWritten = false
  const write = (event: ClipboardEvent): void => {
    // The page's own listeners would copy the selected bytes.
    event.stopImmediatePropagation()
    event.preventDefault()
    event.clipboardData?.setData('text/plain', text)
    isWritten = event.clipboardData !== null
  }
  const stop = new AbortController()
  const options = { capture: true, signal: stop.signal }
  addEventListener('copy', write, options)
  // Without this, WebKit runs the command only if something is selected.
  addEventListener('beforecopy', (event) => event.preventDefault(), options)
  try {
    return (document as OldDocument).execCommand('copy') && isWritten
  } catch {
    return false
  } finally {
    stop.abort()
  }
}
