/** The widths of a tree's columns. They follow the rows, but move nothing from under the pointer. */
import { useMemo, useState, type KeyboardEvent, type MouseEvent, type PointerEvent } from 'react'
import { flushSync } from 'react-dom'
import { isModifier } from '../../ui/keys.ts'
import type { FlatTree } from './flat-tree.ts'
import { measureColumns } from './row-labels.ts'

const isOnAdd = ({ target }: MouseEvent): boolean => (target as Element).closest('.row-add') !== null

/**
 * Within one message and version, a column never narrows. After a click on Add, it widens only at the first key, or once
 * the pointer has left Add. `handlers` go on the element around the tree.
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
    onClickCapture(event: MouseEvent): void {
      if (isOnAdd(event)) setHeld(true)
    },
    onKeyDownCapture({ key }: KeyboardEvent): void {
      if (!isModifier(key)) setHeld(false)
    },
    onPointerMove(event: PointerEvent): void {
      // At once, so that nothing moves between a press and its release.
      if (isHeld && event.buttons === 0 && !isOnAdd(event)) flushSync(() => setHeld(false))
    },
    onPointerLeave: (): void => setHeld(false),
  }
  return { name: shown.name, type: shown.type, isTooNarrow, handlers }
}
