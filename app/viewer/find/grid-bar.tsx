/** Below a frame's bytes: Find or Go to, while it is open. */
import { type KeyboardEvent, useEffect, useLayoutEffect, useRef } from 'react'
import { useStore } from 'zustand'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { isComposing } from '../../ui/keys.ts'
import { NARROW } from '../../ui/use-media.ts'
import type { GridEditor } from '../grid/grid-editor.ts'
import { FindBar } from './find-bar.tsx'
import { GoBar } from './go-bar.tsx'
import { barStore, closeBar } from './open-bar.ts'
import './grid-bar.css'

export interface BarGrid {
  /** Null until the grid is measured. */
  readonly editor: GridEditor | null
  /** Switches the grid to the content of the compressed row at this path, or to the wire. */
  readonly showContent: (path: string | undefined) => void
  /** Whether the tree beside it lists lengths and counts too. */
  readonly isEveryField: boolean
  /** The frame's name, if another one is in view beside it. */
  readonly sideName: string | undefined
}

export function GridBar(grid: BarGrid) {
  const { editor } = grid
  const { id } = useShownBytes().document
  const open = useStore(barStore, (state) => (state.open?.document === id ? state.open : null))
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => () => void closeBar(id), [id])
  useLayoutEffect(() => {
    const input = element.current?.querySelector('input')
    if (matchMedia(NARROW).matches) input?.closest('.frame-pane')?.scrollIntoView()
    input?.focus()
    input?.select()
  }, [open])
  useEffect(() => {
    if (!open) return
    // The bar leaves the bytes less room.
    const observer = new ResizeObserver(() => editor?.showCaret())
    observer.observe(element.current!)
    return () => observer.disconnect()
  }, [open, editor])
  if (!open) return null

  const close = (): void => {
    editor?.getView().element?.focus({ preventScroll: true })
    closeBar(id)
    open.onClosed?.()
  }
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || isComposing(event.nativeEvent)) return
    event.preventDefault()
    event.stopPropagation()
    close()
  }
  return (
    <div ref={element} className="grid-bar" onKeyDown={closeOnEscape}>
      {open.kind === 'find' ? <FindBar {...grid} onClose={close} /> : <GoBar editor={editor} onClose={close} />}
    </div>
  )
}
