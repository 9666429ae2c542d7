/** What Decode tells screen readers. The live region can be read again later, so it keeps only what is still true. */
import { useEffect, useRef } from 'react'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { type Paste, useOptionalPaste } from '../../../features/paste/paste.ts'
import { announce, clearAnnouncement } from '../../../ui/messages.ts'

/** Tells screen readers a result of the pasted text, once for each paste. Edits of the frame add no speech. */
export function useAnnouncement(document: ByteDocument | undefined, sentence: string | undefined): void {
  const paste = useOptionalPaste()
  const last = useRef<{ readonly document: ByteDocument; readonly sentence: string }>(undefined)
  useEffect(() => {
    if (!document || sentence === undefined) return
    const isSameFrame = document === last.current?.document || paste?.state.isTyped
    const isRepeated = isSameFrame && sentence === last.current?.sentence
    last.current = { document, sentence }
    if (!isRepeated && document.store.getState().bytes === document.original.bytes) announce(sentence)
  }, [paste, document, sentence])
}

/** Empties the live region when the input or a frame changes, and in the cleanup function that it returns. */
export function forgetOldAnnouncements({ store }: Paste): () => void {
  const stop = store.subscribe((now, before) => {
    if (now.text !== before.text || now.found !== before.found || now.revision !== before.revision) clearAnnouncement()
  })
  return () => {
    stop()
    clearAnnouncement()
  }
}
