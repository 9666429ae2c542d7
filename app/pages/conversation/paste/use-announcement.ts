import { useEffect, useRef } from 'react'
import type { ByteDocument } from '../../../document/byte-document.ts'
import { announce } from '../../../ui/messages.ts'

/** Tells screen readers a result of the pasted text, once. Edits of the frame add no speech. */
export function useAnnouncement(document: ByteDocument | undefined, sentence: string | undefined): void {
  const last = useRef<string>(undefined)
  useEffect(() => {
    if (!document || sentence === undefined || sentence === last.current) return
    last.current = sentence
    if (document.store.getState().bytes === document.original.bytes) announce(sentence)
  }, [document, sentence])
}
