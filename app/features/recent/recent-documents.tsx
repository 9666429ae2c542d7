/** The list of documents stored in this browser, newest first, to reopen or remove. */
import { useEffect, useState } from 'react'
import { formatNumber } from '../../../codec/index.ts'
import { flushWrites } from '../../ui/flush-writes.ts'
import type { StoredInfo } from '../../document/stored-documents.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { storedDocuments } from './site-storage.ts'
import { forgetEdited, storedDocumentHref } from './open-documents.ts'
import './recent-documents.css'

const UNITS = [
  ['day', 24 * 60 * 60 * 1000],
  ['hour', 60 * 60 * 1000],
  ['minute', 60 * 1000],
] as const

/** `milliseconds` ago, in the largest unit that fits: `3 hours ago`. */
function formatAge(milliseconds: number): string {
  const [unit, length] = UNITS.find(([, length]) => milliseconds >= length) ?? []
  if (unit === undefined) return 'just now'
  return new Intl.RelativeTimeFormat('en').format(-Math.floor(milliseconds / length), unit)
}

/** The editor's documents say themselves what was edited. */
const isMarked = ({ kind, about }: StoredInfo): boolean => kind === 'edited' && !about.endsWith(' edited')

const FIRST_LISTED_COUNT = 5

/** Renders nothing if no document is stored. */
export function RecentDocuments() {
  const [stored, setStored] = useState<readonly StoredInfo[]>([])
  const [showsAll, setShowsAll] = useState(false)
  const [now] = useState(Date.now)
  useEffect(() => {
    // The page that was left a moment ago may still have to be written.
    void flushWrites()
      .then(() => storedDocuments.list())
      .then(setStored)
  }, [])
  const remove = (gone: readonly StoredInfo[]): void => {
    const ids = gone.map(({ id }) => id)
    forgetEdited(ids)
    setStored(stored.filter(({ id }) => !ids.includes(id)))
    void storedDocuments.remove(ids)
  }
  if (stored.length === 0) return null
  return (
    <section className="recent" aria-labelledby="recent">
      <div className="recent-head">
        <h2 id="recent">Recent documents</h2>
        <Button onClick={() => remove(stored)}>Remove all</Button>
      </div>
      <ul>
        {(showsAll ? stored : stored.slice(0, FIRST_LISTED_COUNT)).map((info) => (
          <li key={info.id}>
            <a href={storedDocumentHref(info.href, info.id)}>
              <b translate="no">{info.title}</b>
              <span className="recent-about" translate="no">
                {isMarked(info) ? `${info.about}, edited` : info.about}
              </span>
              <span>{`${formatNumber(info.size)} bytes stored`}</span>
              <time dateTime={new Date(info.changedAt).toISOString()}>{formatAge(now - info.changedAt)}</time>
            </a>
            <IconButton icon="close" label={`Remove ${info.title}`} onClick={() => remove([info])} />
          </li>
        ))}
      </ul>
      {!showsAll && stored.length > FIRST_LISTED_COUNT && (
        <Button variant="line" onClick={() => setShowsAll(true)}>{`Show all ${stored.length}`}</Button>
      )}
      <p className="recent-note">
        Only this browser keeps them: edited ones until you remove them, others for up to 30 days.
      </p>
    </section>
  )
}
