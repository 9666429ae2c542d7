/** The list of documents stored in this browser, newest first, to reopen or remove. */
import { useEffect, useRef, useState } from 'react'
import { formatQuantity } from '../../../codec/index.ts'
import type { StoredDocument, StoredInfo } from '../../document/stored-documents.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { flushWrites } from '../../ui/flush-writes.ts'
import { warn } from '../../ui/messages.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { DocumentLink, nameDocument } from './document-link.tsx'
import { forgetEdited } from './open-documents.ts'
import { storedDocuments } from './site-storage.ts'
import { describeUnstored } from './storage-note.ts'

const FIRST_LISTED_COUNT = 5

/** The page that was left a moment ago may still have to be written. A write that has failed is tried again. */
const listAfterWrites = (): Promise<readonly StoredInfo[]> => flushWrites().then(() => storedDocuments.list())

interface Removal {
  readonly name: string
  readonly records: readonly StoredDocument[]
}

/** Renders nothing if no document is stored. */
export function RecentDocuments() {
  const [stored, setStored] = useState<readonly StoredInfo[]>([])
  const [removals, setRemovals] = useState<readonly Removal[]>([])
  const [showsAll, setShowsAll] = useState(() => currentUrl().hash === '#recent')
  const [heading, undoButton] = [useRef<HTMLHeadingElement>(null), useRef<HTMLButtonElement>(null)]
  const listed = stored.filter(({ isUnlisted }) => !isUnlisted)
  const [hasListed, last] = [listed.length > 0, removals.at(-1)]
  useEffect(() => void listAfterWrites().then(setStored), [])
  useEffect(() => {
    if (hasListed && currentUrl().hash === '#recent') heading.current?.scrollIntoView()
  }, [hasListed, heading])
  // The button that had the focus is gone.
  useEffect(() => {
    if (document.activeElement === document.body) undoButton.current?.focus({ preventScroll: true })
  }, [last, undoButton])

  const remove = async (gone: readonly StoredInfo[], name: string): Promise<void> => {
    setStored((infos) => infos.filter((info) => !gone.includes(info)))
    const records = await storedDocuments.remove(gone)
    if (records) {
      forgetEdited(gone)
      setRemovals((earlier) => [...earlier, { name, records }])
    } else warn('Nothing was removed: this browser’s storage is unavailable.')
    setStored(await listAfterWrites())
  }
  const undo = async (removal: Removal): Promise<void> => {
    const results = await Promise.all(removal.records.map(({ info, content }) => storedDocuments.add(info, content)))
    const failure = results.find((result) => result !== 'stored')
    if (failure) warn(describeUnstored(failure, 'Remove another document, and undo this one later.'))
    else setRemovals((all) => all.filter((one) => one !== removal))
    setStored(await storedDocuments.list())
    if (!failure && removals.length === 1) requestAnimationFrame(() => heading.current?.focus({ preventScroll: true }))
  }
  return (
    <>
      {hasListed && (
        <section className="recent" aria-labelledby="recent">
          <div className="recent-head">
            <h2 id="recent" ref={heading} tabIndex={-1}>
              Recent documents
            </h2>
            <Button onClick={() => void remove(stored, formatQuantity(listed.length, 'document'))}>Remove all</Button>
          </div>
          <ul>
            {(showsAll ? listed : listed.slice(0, FIRST_LISTED_COUNT)).map((info) => (
              <li key={info.id}>
                <DocumentLink info={info} />
                <IconButton
                  icon="close"
                  label={`Remove ${nameDocument(info)}`}
                  onClick={() => void remove([info], nameDocument(info))}
                />
              </li>
            ))}
          </ul>
          {!showsAll && listed.length > FIRST_LISTED_COUNT && (
            <Button variant="line" onClick={() => setShowsAll(true)}>{`Show all ${listed.length}`}</Button>
          )}
          <p className="recent-note">
            Only this browser keeps them: edited ones until you remove them, others for up to 30 days.
          </p>
        </section>
      )}
      {last && (
        <p className="recent-removed" role="status">
          <Phrase>{`Removed ${last.name}.`}</Phrase>
          <Button ref={undoButton} variant="line" onClick={() => void undo(last)}>
            Undo
          </Button>
        </p>
      )}
    </>
  )
}
