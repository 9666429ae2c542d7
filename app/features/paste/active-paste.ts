/** The paste that was started or shown last. Schemas that were given or borrowed for a text last as long as it has that text. */
import { createStore } from 'zustand/vanilla'
import { schemaStore } from '../../document/schema-store.ts'
import { navigate, PASTE_HREF } from '../../routing/router.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { Paste } from './paste.ts'

export const activePaste = createStore<{ readonly paste?: Paste; readonly text: string }>()(() => ({ text: '' }))

let stopFollowing: (() => void) | undefined

schemaStore.subscribe((now, before) => {
  if (now.sources !== before.sources) activePaste.getState().paste?.applySchemas()
})

export function activate(paste: Paste): void {
  const follow = (): void => activePaste.setState({ paste, text: paste.state.text })
  stopFollowing?.()
  paste.followCatalog()
  stopFollowing = paste.store.subscribe(follow)
  follow()
}

/** Starts reading the first input of a paste, which cannot be undone. */
export function startPaste(input: string | File, paste = new Paste(), isTyped = false): Paste {
  paste.change({ input, pasted: 'all', isEdited: isTyped, foreign: isTyped ? undefined : 'all' })
  paste.history.clear()
  activate(paste)
  return paste
}

/** Goes to the paste page with a new paste. `isTyping`: the user continues in its box. */
export const openPaste = (input: string | File, isTyping = false): void =>
  navigate(PASTE_HREF, { paste: startPaste(input, new Paste(), isTyping), isTyping })

/** Goes to the paste page with bytes that are decoded in a given way. */
export function openBytes(given: Pick<FoundFrame, 'bytes' | 'spec'>): void {
  const found = { start: 0, chunk: 0, sure: true, worst: 'none', hasSecrets: false } as const
  const paste = new Paste()
  paste.restoreFrame({ ...found, candidates: [], holes: [], leftOut: [], ...given })
  navigate(PASTE_HREF, { paste })
}
