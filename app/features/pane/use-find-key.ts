/** Decides whether Ctrl+F opens a pane's Find, or stays the browser's search. */
import { type RefObject, useEffectEvent, useLayoutEffect } from 'react'
import { commandLetter, hasOwnUndo } from '../../ui/keys.ts'
import { isOverlayOpen } from '../../ui/overlay.ts'

/** False in Find itself, and in text boxes other than a value's editor and a box that was just pasted into. */
export function asksForFind(event: KeyboardEvent): boolean {
  if (commandLetter(event) !== 'f' || event.shiftKey || event.defaultPrevented || isOverlayOpen()) return false
  const target = event.target as Element
  if (target.closest('.grid-bar')) return target.closest('[role=search]') === null
  return !hasOwnUndo(target) || target.matches('[data-just-pasted]')
}

/** A pane that is not the page's subject takes the key only while it or its inspector has the focus. */
export function useFindKey(pane: RefObject<HTMLElement | null>, isSubject: boolean, openFind: () => void): void {
  const onKey = useEffectEvent((event: KeyboardEvent): void => {
    if (!asksForFind(event)) return
    const target = event.target as HTMLElement
    const hasFocus = pane.current?.contains(target) === true || target.closest('.inspector') !== null
    if (!isSubject && !hasFocus) return
    event.preventDefault()
    openFind()
  })
  useLayoutEffect(() => {
    const stop = new AbortController()
    addEventListener('keydown', (event) => onKey(event), { signal: stop.signal })
    return () => stop.abort()
  }, [])
}
