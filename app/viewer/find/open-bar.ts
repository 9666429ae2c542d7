/** The page's one open bar, Find or Go to. It belongs to a frame, and so outlives a switch to its decompressed bytes. */
import { createStore } from 'zustand/vanilla'

export interface OpenBar {
  /** The id of the document. */
  readonly document: string
  readonly kind: 'find' | 'go'
  /** Called if the user closes it from within. */
  readonly onClosed?: (() => void) | undefined
}

/** A new object for every `openBar`, so that a bar that is already open takes the focus again. */
export const barStore = createStore<{ readonly open: OpenBar | null }>(() => ({ open: null }))

export const openBar = (document: string, kind: OpenBar['kind'], onClosed?: () => void): void =>
  barStore.setState({ open: { document, kind, onClosed } })

/** Returns whether the document had one. */
export function closeBar(document: string): boolean {
  const isOpen = barStore.getState().open?.document === document
  if (isOpen) barStore.setState({ open: null })
  return isOpen
}
