/** A stored document as a row of a list: what it is, what was edited, its size and its age. */
import { useState } from 'react'
import { formatNumber } from '../../../codec/index.ts'
import { keyOf, type StoredInfo } from '../../document/stored-documents.ts'
import { storedDocumentHref } from './open-documents.ts'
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

export const nameDocument = ({ title, values = [] }: StoredInfo): string => [title, ...values].join(', ')

/** `href` opens another place in the document than its start. */
export function DocumentLink({ info, href = info.href }: { readonly info: StoredInfo; readonly href?: string }) {
  const [now] = useState(Date.now)
  const about = [info.about, isMarked(info) && 'edited', info.isMasked && 'secrets masked'].filter(Boolean).join(', ')
  return (
    <a href={storedDocumentHref(href, keyOf(info))}>
      <b translate="no">{info.title}</b>
      <span className="recent-about" translate="no">
        {about}
      </span>
      <span>{`${formatNumber(info.size)} bytes stored`}</span>
      <time dateTime={new Date(info.changedAt).toISOString()}>{formatAge(now - info.changedAt)}</time>
      {info.values?.[0] !== undefined && <code className="recent-values">{info.values.join(', ')}</code>}
    </a>
  )
}
