/** The keys of a small form in a row. Until something is typed there, undo is meant for the document. */
import type { KeyboardEvent } from 'react'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { undoDirection } from '../../ui/keys.ts'
import { announce } from '../../ui/messages.ts'

export function useFormKeys(isTouched: boolean, close: () => void): (event: KeyboardEvent) => void {
  const { document } = useShownBytes()
  return (event) => {
    if (event.key === 'Escape') close()
    const direction = undoDirection(event)
    if (!direction || isTouched) return
    event.preventDefault()
    close()
    if (document[direction]()) announce(direction === 'undo' ? 'Undone' : 'Redone')
  }
}
