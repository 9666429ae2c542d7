/** Decides whether Ctrl+F opens a pane's Find, or stays the browser's search. */
import type { RefObject } from 'react'
import { commandLetter, hasOwnUndo } from '../../ui/keys.ts'
import { usePageKeys } from '../../ui/use-page-keys.ts'

/** True for all other keys, in Find itself, and in text boxes other than a value's editor and a box that was just pasted into. */
export function isNoFindKey(event: KeyboardEvent): boolean {
  if (commandLetter(event) !== 'f' || event.shiftKey) return true
  const target = event.target as Element
  if (target.closest('.grid-bar')) return target.closest('[role=search]') !== null
  return hasOwnUndo(target) && !target.matches('[data-just-pasted]')
}

/** A pane that is not the page's subject takes the key only while it or its inspector has the focus. */
export function useFindKey(pane: RefObject<HTMLElement | null>, isSubject: boolean, openFind: () => void): void {
  const onKey = (event: KeyboardEvent): void => {
    const target = event.target as HTMLElement
    const hasFocus = pane.current?.contains(target) === true || target.closest('.inspector') !== null
    if (!isSubject && !hasFocus) return
    event.preventDefault()
    openFind()
  }
  usePageKeys(onKey, isNoFindKey, 'last')
}
