/** One quiet line that says what Recent documents lacks of a paste, and offers to keep its text. */
import { useMemo } from 'react'
import { usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { StorageNotice } from '../../../features/recent/storage-notice.tsx'
import { describeWords } from '../../../features/recent/storage-note.ts'
import { Button } from '../../../ui/button.tsx'
import { announce } from '../../../ui/messages.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { showPasteBox } from '../../../features/paste/show-paste-box.ts'
import { placeText } from './stored-paste.ts'
import { openPastes } from './sync-paste.ts'

export function StorageLine({ className }: { readonly className: string }) {
  const paste = usePaste()
  const found = usePasteState((state) => state.found)
  // A text that is being read has the line of the one before, so that nothing moves while the user types.
  const place = usePasteState((state) => placeText(paste, state.status === 'read' ? state : (state.lastRead ?? state)))
  const hasFrames = usePasteState(({ found: now }) =>
    now?.frames.some((one) => !one.isWords || paste.documents.isEdited(one)),
  )
  const secrecy = usePasteState(({ found: now }) => paste.documents.secrecyOf(now))
  const mayKeep = usePasteState(
    ({ found: now }) => now !== null && !now.hasSecretBytes && !paste.documents.hasSecretEdits(now),
  )
  const keep = (): void => {
    paste.keepText()
    announce('The text is kept in Recent documents')
    showPasteBox()
  }
  const stored = describeWords(hasFrames === true, !mayKeep)
  const reason = secrecy ? '' : ', which is too large for this tab’s storage'
  if (!found || place === 'record') return null
  return (
    <p className={`stored-line ${className}`}>
      <Phrase>{place === 'none' && found.hasWords ? `${stored} A reload loses the text${reason}.` : stored}</Phrase>
      {mayKeep && (
        <Button onClick={keep}>{secrecy === 'secret' ? 'Keep the text, with its password' : 'Keep the text'}</Button>
      )}
    </p>
  )
}

/** Says that the paste could not be stored, or that its frame lacks a secret. */
export function PasteStorageNotice() {
  const paste = usePaste()
  const frame = usePasteState((state) => state.found?.frames[state.selected])
  const hasText = usePasteState(({ text }) => text !== '')
  const documents = useMemo(() => (frame ? [paste.documents.of(frame)] : []), [paste, frame])
  const remedy = hasText ? 'To keep it, copy the text, or choose Share for a frame.' : 'To keep it, choose Share.'
  return <StorageNotice page={openPastes.pageOf(paste)} documents={documents} remedy={remedy} tellsMasking={false} />
}
