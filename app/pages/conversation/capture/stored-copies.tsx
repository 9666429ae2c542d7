/** Offers the stored files with the name in the URL. Another file can have that name, so the user chooses. */
import { useEffect, useState } from 'react'
import type { StoredInfo } from '../../../document/stored-documents.ts'
import { captureHref } from '../../../features/conversation/samples.ts'
import { DocumentLink } from '../../../features/recent/document-link.tsx'
import { storedDocuments } from '../../../features/recent/site-storage.ts'
import { currentUrl } from '../../../routing/browser-history.ts'

export function StoredCopies() {
  const [{ search }] = useState(() => ({ search: currentUrl().search }))
  const [copies, setCopies] = useState<readonly StoredInfo[]>([])
  useEffect(() => {
    const href = captureHref(new URLSearchParams(search).get('capture') ?? '')
    void storedDocuments.list().then((infos) => setCopies(infos.filter((info) => info.href === href)))
  }, [search])
  if (copies.length === 0) return null
  return (
    <section className="recent" aria-labelledby="stored-copies">
      <div className="recent-head">
        <h2 id="stored-copies">Stored in this browser under that name</h2>
      </div>
      <ul>
        {copies.map((info) => (
          <li key={info.id}>
            <DocumentLink info={info} href={`./${search}`} />
          </li>
        ))}
      </ul>
    </section>
  )
}
