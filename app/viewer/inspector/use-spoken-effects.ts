/** Tells screen readers what else an edit changed, once it is finished. The inspector shows the same to others. */
import { useEffect } from 'react'
import type { ByteDocument, LastEdit } from '../../document/byte-document.ts'
import { announce } from '../../ui/messages.ts'
import { findSideEffects, SIDE_EFFECTS_TITLE, type SideEffect } from './side-effects.ts'

/** Several views can show one document. */
const spoken = new WeakSet<LastEdit>()

function describeEffect({ name, before, after, isChecksum }: SideEffect): string {
  if (isChecksum) return `${name} recomputed`
  return before === undefined ? `${name} ${after}` : `${name} from ${before} to ${after}`
}

export function useSpokenEffects({ store }: ByteDocument): void {
  useEffect(
    () =>
      store.subscribe((state) => {
        const { lastEdit, isTyping, layout, opened } = state
        // The grid has its own speech for bytes that are typed.
        if (!lastEdit || isTyping || lastEdit.op === 'write' || spoken.has(lastEdit)) return
        const isDecompressing = opened.some((row) => row.layout && row.layout.origin?.layout.bytes !== layout.bytes)
        if (isDecompressing) return
        spoken.add(lastEdit)
        const effects = findSideEffects(lastEdit, state)
        if (effects.length > 0) announce(`${SIDE_EFFECTS_TITLE}: ${effects.map(describeEffect).join(', ')}.`)
      }),
    [store],
  )
}
