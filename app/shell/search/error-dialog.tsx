/** What an error code means, and APIs that answer with it. */
import { useEffect, useState } from 'react'
import type { MeaningValue } from '../../../codec/index.ts'
import { Dialog } from '../../ui/dialog.tsx'
import { loadCode } from '../../ui/load-code.ts'
import { useView } from '../../ui/view-store.ts'
import { placesOf } from './error-places.ts'
import { loadIndex, type SearchIndex } from './search-index.ts'
import './error-dialog.css'

/** `UnknownTopicIdException` is that of UNKNOWN_TOPIC_ID. */
const exceptionOf = ({ name, exception }: MeaningValue): string =>
  exception ??
  `${name
    .replace(/_EXCEPTION$/, '')
    .toLowerCase()
    .replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())}Exception`

export function ErrorDialog({ onClose }: { readonly onClose: () => void }) {
  const code = useView((view) => view.errorCode)
  const [index, setIndex] = useState<SearchIndex>()
  useEffect(() => void loadCode(loadIndex, 'The error code').then(setIndex), [])
  if (!index) return null
  const [, meaning] = index.errors.find(([known]) => known === code) ?? [code, { name: 'not known' }]
  const places = placesOf(meaning.name, index.fields)
  return (
    <Dialog title={`${String(code)} ${meaning.name}`} onClose={onClose}>
      <div className="error-code">
        <p>{meaning.about}</p>
        {code !== 0 && <p>{meaning.retriable ? 'Retriable.' : 'Not retriable.'}</p>}
        {code !== 0 && (
          <p>
            The Java exception is <code>{exceptionOf(meaning)}</code>.
            {meaning.formerly !== undefined && (
              <>
                {' '}
                Its old name is <code>{meaning.formerly}</code>.
              </>
            )}
          </p>
        )}
        {code <= 0 && <p>Any response with an error code can have it.</p>}
        {places.length > 0 && <h3>For example in</h3>}
        <ul>
          {places.map(({ api, why, href }) => (
            <li key={api.apiKey}>
              <a href={href} onClick={onClose}>
                {api.name}
              </a>
              {why !== undefined && <span>{why}</span>}
            </li>
          ))}
        </ul>
      </div>
    </Dialog>
  )
}
