/** What Decode tells screen readers. The live region can be read again later, so it keeps only what is still true. */
import { useEffect, useRef } from 'react'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { pasteStore } from '../../../features/paste/paste-store.ts'
import { announce, clearAnnouncement } from '../../../ui/messages.ts'
import { onFrameEdit } from '../frame-documents.ts'
import { liveStore } from './live-paste.ts'

/** Tells screen readers a result of the pasted text, once for each paste. Edits of the frame add no speech. */
export function useAnnouncement(document: ByteDocument | undefined, sentence: string | undefined): void {
  const last = useRef<{ readonly document: ByteDocument; readonly sentence: string }>(undefined)
  useEffect(() => {
    if (!document || sentence === undefined) return
    const isSameFrame = document === last.current?.document || liveStore.getState().isTyped
    const isRepeated = isSameFrame && sentence === last.current?.sentence
    last.current = { document, sentence }
    if (!isRepeated && document.store.getState().bytes === document.original.bytes) announce(sentence)
  }, [document, sentence])
}

/** Empties the live region when the input or a frame changes, and in the cleanup function that it returns. */
export function forgetOldAnnouncements(): () => void {
  const stops = [
    onFrameEdit(clearAnnouncement),
    pasteStore.subscribe((now, before) => {
      if (now.text !== before.text || now.found !== before.found) clearAnnouncement()
    }),
  ]
  return () => {
    for (const stop of stops) stop()
    clearAnnouncement()
  }
}
