/**
 * A sentence with links into the reference, written as `[varint](types/#VARINT)`, and with linked KIP numbers. A target that
 * begins with a slash is from the root of the site. Backticks mark code.
 */
import { Fragment, type ReactNode } from 'react'
import { apiExampleHref } from '../../routing/router.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { translateMode } from '../../text/translate-mode.ts'
import { Phrase } from '../../ui/phrase.tsx'

const LINK = /\[([^[\]]+)\]\(([^()\s]+)\)/

function hrefOf(target: string): string {
  const api = /^\/api\/(\w+)\/$/.exec(target)?.[1]
  if (api !== undefined) return apiExampleHref(api)
  return target.startsWith('/') ? target.slice(1) : `reference/${target}`
}

const withCode = (text: string, renderText: (text: string) => ReactNode): ReactNode =>
  text
    .split(/`([^`]+)`/)
    .map((part, i) => (i % 2 === 0 ? <Fragment key={i}>{renderText(part)}</Fragment> : <code key={i}>{part}</code>))

interface ProseProps {
  readonly text: string | undefined
  /** Names that would read as ordinary words, such as the client “shipping”. They are set apart. */
  readonly names?: readonly string[]
}

/** A word, or several that are joined as in `shipping-1`. */
const WORD = /(\w+(?:[-.]\w+)*)/

function withNames(text: string, names: readonly string[]): ReactNode {
  // As in `withCode`, every second part is marked.
  const parts = ['']
  for (const word of text.split(WORD))
    if (names.includes(word)) parts.push(word, '')
    else parts.push(parts.pop()! + word)
  return parts.map((part, i) =>
    i % 2 === 0 ? (
      <Fragment key={i}>{linkKips(part)}</Fragment>
    ) : (
      <b key={i} className="lane-mention" translate="no">
        {part}
      </b>
    ),
  )
}

export function Prose({ text = '', names }: ProseProps) {
  const renderText = names ? (part: string) => withNames(part, names) : linkKips
  // Splitting gives text, label, target, text, and so on.
  const content = text.split(LINK).map((part, i, parts) => (
    <Fragment key={i}>
      {i % 3 === 0 && withCode(part, renderText)}
      {i % 3 === 1 && (
        <a href={hrefOf(parts[i + 1]!)} translate={translateMode(part)}>
          {withCode(part, String)}
        </a>
      )}
    </Fragment>
  ))
  return <Phrase>{text !== '' && content}</Phrase>
}
