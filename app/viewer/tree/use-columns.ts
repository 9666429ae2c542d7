/** The widths of a tree's columns. They follow the rows, but move nothing from under the pointer. */
import { useMemo, useState, type MouseEvent } from 'react'
import type { FlatTree } from './flat-tree.ts'
import { measureColumns } from './row-labels.ts'

/**
 * Within one message and version, a column never narrows. After a click on Add, it widens only once the pointer has left the
 * tree. `handlers` go on the element around the tree.
 */
export function useColumns(flat: FlatTree, lines: readonly number[]) {
  const needed = useMemo(() => measureColumns(flat, lines), [flat, lines])
  const { kind, apiKey, version } = flat.layout.subject
  const listing = [kind, apiKey, version, flat.isCompact].join()
  const [shown, setShown] = useState({ ...needed, listing })
  const [isHeld, setHeld] = useState(false)
  const isTooNarrow = needed.name > shown.name || needed.type > shown.type
  if (listing !== shown.listing) setShown({ ...needed, listing })
  else if (isTooNarrow && !isHeld)
    setShown({ name: Math.max(needed.name, shown.name), type: Math.max(needed.type, shown.type), listing })
  const handlers = {
    onClickCapture({ target }: MouseEvent): void {
      if ((target as Element).closest('.row-add')) setHeld(true)
    },
    onPointerLeave: (): void => setHeld(false),
  }
  return { name: shown.name, type: shown.type, handlers }
}
