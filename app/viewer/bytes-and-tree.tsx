/** A grid with its tree, for a frame and for the content of a compressed batch. */
import type { ReactNode, RefObject } from 'react'
import { ByteGrid } from './grid/byte-grid.tsx'
import { ObjectTree } from './tree/object-tree.tsx'

export interface BytesAndTreeProps {
  /** Names the grid for screen readers. */
  readonly label: string
  /** What can be done with the tree, in its head. */
  readonly treeTools?: ReactNode
  /** Shown in place of the tree. */
  readonly insteadOfTree?: ReactNode
  /** Gets the element that scrolls the bytes. */
  readonly grid: RefObject<HTMLDivElement | null>
}

/** Side by side where the pane is wide, else one above the other. Each scrolls by itself. */
export function BytesAndTree({ grid, label, treeTools, insteadOfTree }: BytesAndTreeProps) {
  return (
    <div className="parts">
      <div className="parts-inside">
        <ByteGrid label={label} scroller={grid} />
        {insteadOfTree}
        <ObjectTree tools={treeTools} hidden={Boolean(insteadOfTree)} />
      </div>
    </div>
  )
}
