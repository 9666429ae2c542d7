/** A sentence with links into the reference, written as `[varint](types/#VARINT)`, and with linked KIP numbers. */
import { Fragment } from 'react'
import { linkKips } from '../../text/kip-links.tsx'

const LINK = /\[([^[\]]+)\]\(([^()\s]+)\)/

export function Prose({ text = '' }: { readonly text: string | undefined }) {
  // Splitting gives text, label, target, text, and so on.
  return text.split(LINK).map((part, i, parts) => (
    <Fragment key={i}>
      {i % 3 === 0 && linkKips(part)}
      {i % 3 === 1 && <a href={`reference/${parts[i + 1]!}`}>{part}</a>}
    </Fragment>
  ))
}
