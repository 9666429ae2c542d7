/** Says that the page's document could not be stored, or that its record has a secret masked. */
import { useCallback, useState, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import type { ByteDocument } from '../../document/byte-document.ts'
import type { OpenPage } from '../../document/open-pages.ts'
import { LACKS_SECRETS, lacksSecrets } from '../../document/stored-secrets.ts'
import { Notice } from '../../ui/notice.tsx'
import { RECENT_HREF } from './open-documents.ts'
import { describeUnstored, STORED_MASKED } from './storage-note.ts'
import './storage-notice.css'

interface StorageNoticeProps {
  readonly page: OpenPage
  /** The shown frames. */
  readonly documents: readonly ByteDocument[]
  /** How to keep what is not stored. */
  readonly remedy: string
  /** False if the page says itself that its record is masked. */
  readonly tellsMasking?: boolean
}

export function StorageNotice({ page, documents, remedy, tellsMasking = true }: StorageNoticeProps) {
  const failure = useStore(page.status, (status) => status.failure)
  const isMasked = useStore(page.status, (status) => tellsMasking && status.isMasked)
  const [dismissed, setDismissed] = useState<typeof failure>()
  if (dismissed && !failure) setDismissed(undefined)
  const subscribe = useCallback(
    (onChange: () => void) => {
      const stops = documents.map(({ store }) => store.subscribe(onChange))
      return () => stops.forEach((stop) => stop())
    },
    [documents],
  )
  const isLacking = (): boolean => documents.some(({ store }) => lacksSecrets(store.getState()))
  const lacks = useSyncExternalStore(subscribe, isLacking, isLacking)
  return (
    <>
      {(lacks || isMasked) && (
        <p className="secrets-note">{lacks ? `${LACKS_SECRETS} Type it again.` : STORED_MASKED}</p>
      )}
      {failure && failure !== dismissed && (
        <Notice text={describeUnstored(failure, remedy)} onDismiss={() => setDismissed(failure)}>
          {failure === 'no-room' && <a href={RECENT_HREF}>Make room in Recent documents</a>}
        </Notice>
      )}
    </>
  )
}
