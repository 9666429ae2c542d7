/** One quiet line that says what Recent documents has of a paste, and offers to keep or unmask its text. */
import { useMemo } from 'react'
import { usePaste, usePasteState } from '../../../features/paste/paste.ts'
import { StorageNotice } from '../../../features/recent/storage-notice.tsx'
import { describeWords } from '../../../features/recent/storage-note.ts'
import { Button } from '../../../ui/button.tsx'
import { announce } from '../../../ui/messages.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { showPasteBox } from '../../../features/paste/show-paste-box.ts'
import { useView, viewStore } from '../../../ui/view-store.ts'
import { countRecords, type FoundFrame } from '../../../workers/paste-types.ts'
import { listKept, placeText } from './stored-paste.ts'
import { openPastes } from './sync-paste.ts'

const KEEP_LABELS = {
  secret: 'Keep the text, with its password',
  unvetted: 'Keep the text, unmasked',
  none: 'Keep the text',
}

export function StorageLine({ className, hasBox = false }: { readonly className: string; readonly hasBox?: boolean }) {
  const paste = usePaste()
  const { documents } = paste
  // A text that is being read has the line of the one before, so that nothing moves while the user types.
  const pasted = usePasteState((state) => (state.status === 'read' || !state.lastRead ? state : state.lastRead))
  const secretsShown = useView((view) => view.secretsShown)
  const { found, keeping } = pasted
  if (!found) return null
  const place = placeText(paste, pasted)
  const hasMasks = paste.showText(pasted).masks.length > 0
  if (place === 'record' && !hasMasks) return null
  const isWhole = place === 'record' && keeping === 'approved'
  const mayKeep = !isWhole && !found.hasSecretBytes && !documents.hasSecretEdits(found)
  const keep = (): void => {
    paste.keepText()
    announce('The text is kept in Recent documents')
    showPasteBox()
  }
  const kept = listKept(found.frames.map((frame) => [frame, documents.find(frame)?.store.getState()]))
  const stored =
    place === 'record'
      ? `Recent documents has the text${isWhole ? ', unmasked' : ', masked'}.`
      : describeKept(kept.map(([frame]) => frame))
  const loss =
    place === 'none' && found.hasWords ? ' A reload loses the text, which is too large for this tab’s storage.' : ''
  return (
    <p className={`stored-line ${className}`}>
      <Phrase>{stored + loss}</Phrase>
      {mayKeep && (
        <Button onClick={keep}>{KEEP_LABELS[documents.secrecyOf(found) ?? (hasMasks ? 'secret' : 'none')]}</Button>
      )}
      {hasMasks && hasBox && (
        <Button onClick={() => viewStore.getState().showSecrets(!secretsShown)}>
          {secretsShown ? 'Mask text' : 'Show masked text'}
        </Button>
      )}
    </p>
  )
}

function describeKept(frames: readonly FoundFrame[]): string {
  const words = frames.filter(({ isWords }) => isWords)
  const isMasked = frames.some(({ hasSecrets }) => hasSecrets)
  if (words.length === 0) return describeWords(frames.length > 0, isMasked)
  const noun = words.some(({ printed }) => printed) ? 'record' : 'value'
  const edited = countRecords(words) > 1 ? `each ${noun} that you edited, whole` : `the whole ${noun} that you edited`
  const bytes = words.length < frames.length ? 'the bytes and ' : ''
  return `Recent documents has ${bytes}${edited}${isMasked ? ', with secrets masked' : ''}.`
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
