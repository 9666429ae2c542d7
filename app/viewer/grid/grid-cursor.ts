/** The caret and range selection of a byte grid. */
import { createStore, type StoreApi } from 'zustand/vanilla'

export interface GridCursor {
  /** The byte at the caret; null before the first click or key. It can be past the last byte, for appending. */
  readonly caret: number | null
  /** The other end of a selected range. Both ends are inclusive. */
  readonly anchor: number | null
  /** Whether the grid has the focus. */
  readonly focused: boolean
}

export const createGridCursor = (): StoreApi<GridCursor> =>
  createStore(() => ({ caret: null, anchor: null, focused: false }))
