/** Lets a widget that has taken a paste, and finds later that it was not meant, hand the text on to the page. */
const listeners = new Set<(text: string) => void>()

/** Treats a text as if it were pasted outside any field. Returns false on a page that takes no pastes, such as an embed. */
export function pasteOnPage(text: string): boolean {
  for (const listener of listeners) listener(text)
  return listeners.size > 0
}

export function onPagePaste(listener: (text: string) => void, signal: AbortSignal): void {
  listeners.add(listener)
  signal.addEventListener('abort', () => listeners.delete(listener))
}
