/** The one selection and the one hover of the page, from which grid, tree, schema and inspector all draw. */
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { Range } from '../../codec/index.ts'

/** Which part of the page made the selection; a part does not scroll for a selection of its own. With `page`, the user did not ask for it. */
export type SelectionSource = 'grid' | 'tree' | 'fields' | 'schema' | 'link' | 'inspector' | 'page'

/** Identifies a node of a document. Paths survive edits; row numbers do not. */
export interface NodeRef {
  /** The id of the document. */
  readonly document: string
  readonly path: string
}

export interface Selection extends NodeRef {
  /** The part of the page that it was made in. */
  readonly from: SelectionSource
  /** Whether the focus moves to the tree row of the selection (Enter in the grid). */
  readonly focusTree: boolean
  /** If the page selected this by itself: the reason, as a sentence. */
  readonly note?: string
}

/** Bytes of a document, or of one of its compressed rows. */
export interface SelectedBytes extends Range, Pick<NodeRef, 'document'> {
  /** The path of the compressed row whose content has them. */
  readonly row?: string
}

export interface SelectionState {
  /** A new object for every `select`, so that selecting the same row again scrolls to it again. */
  readonly selected: Selection | null
  /** The bytes that are selected in a grid, where these are not simply those of the selected row. */
  readonly range: SelectedBytes | null
  /** The row under the pointer, or null; it never scrolls anything. */
  readonly hovered: NodeRef | null
  /** Selects a row; `focusTree` moves the keyboard to its tree row. */
  readonly select: (document: string, path: string, from: SelectionSource, focusTree?: boolean, note?: string) => void
  /** Marks the row under the pointer; `null` when the pointer leaves `document`. */
  readonly hover: (document: string, path: string | null) => void
  readonly clear: () => void
}

export const createSelectionStore = () =>
  createStore<SelectionState>()((set, get) => ({
    selected: null,
    range: null,
    hovered: null,
    select: (document, path, from, focusTree = false, note) => {
      set({
        selected: { document, path, from, focusTree, ...(note !== undefined && { note }) },
        range: null,
        hovered: null,
      })
    },
    hover: (document, path) => {
      const { hovered } = get()
      if (path === null) {
        if (hovered?.document === document) set({ hovered: null })
      } else if (hovered?.document !== document || hovered.path !== path) set({ hovered: { document, path } })
    },
    clear: () => {
      set({ selected: null, range: null, hovered: null })
    },
  }))

/** The selection of the page. */
export const selectionStore = createSelectionStore()

/** For a pointer that leaves, and for the wheel, which moves the hovered row away from under it. */
export function endHover(): void {
  if (selectionStore.getState().hovered) selectionStore.setState({ hovered: null })
}

/** The documents whose tab the user has chosen. A late result must not lead away from one. */
export const chosenTabs = new WeakSet<object>()

/** The selected rows and bytes that only came with something else, such as an edit. */
const incidental = new WeakSet<Selection | SelectedBytes>()

function findSelected(): Selection | SelectedBytes | null {
  const { selected, range } = selectionStore.getState()
  return range ?? selected
}

/** Call it when the present selection is only where an edit takes place, or where one has led. */
export function markSelectionIncidental(): void {
  const selected = findSelected()
  if (selected) incidental.add(selected)
}

export function isSelectedOnPurpose(): boolean {
  const selected = findSelected()
  return selected !== null && !incidental.has(selected) && !('from' in selected && selected.from === 'page')
}

/**
 * Subscribes to a part of the selection. Pick as little as possible, since the hover changes with every pointer move.
 */
export const useSelection = <T>(pick: (state: SelectionState) => T): T => useStore(selectionStore, pick)
