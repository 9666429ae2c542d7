/** A grid with its tree. */
import type { ReactNode } from 'react'
import { ShownBytesProvider, useDocument, type ShownBytes } from '../document/shown-bytes.ts'
import { Splitter } from '../ui/splitter.tsx'
import { ByteGrid } from './grid/byte-grid.tsx'
import { ObjectTree } from './tree/object-tree.tsx'

export interface BytesAndTreeProps {
  /** Names the grid for screen readers. */
  readonly label: string
  /** What can be done with the tree, in its head. */
  readonly treeTools?: ReactNode
  /** False where the page has a tree of its own. */
  readonly hasTree?: boolean
  /** Shown in place of the tree. */
  readonly insteadOfTree?: ReactNode
  /** What the grid shows: the document, or one of its decompressed batches. */
  readonly inGrid: ShownBytes
}

/** Side by side where the pane is wide, else one above the other. Each scrolls by itself. */
export function BytesAndTree({ inGrid, label, insteadOfTree, hasTree = true }: BytesAndTreeProps) {
  const hasContents = useDocument(inGrid.document, ({ opened }) => opened.length > 0)
  return (
    <div className="parts">
      <div className="parts-inside">
        <div className={hasContents ? 'grid-part is-steady' : 'grid-part'}>
          <ShownBytesProvider key={inGrid.row} value={inGrid}>
            <ByteGrid label={inGrid.row === undefined ? label : `${label}, decompressed`} />
          </ShownBytesProvider>
          <Splitter name="grid-height" label="Grid height" orientation="horizontal" />
        </div>
        <Splitter name="grid-width" label="Grid width" orientation="vertical" />
        {insteadOfTree}
        {hasTree && <ObjectTree hidden={Boolean(insteadOfTree)} />}
      </div>
    </div>
  )
}
