/** A text with linked KIP numbers, for code in the first script: the URLs load when a text first needs them. */
import { Suspense } from 'react'
import { lazyPart } from '../ui/lazy-part.tsx'
import { Phrase } from '../ui/phrase.tsx'

interface KipTextProps {
  readonly text: string
}

const Linked = lazyPart<KipTextProps>(async () => {
  const { linkKips } = await import('./kip-links.tsx')
  return ({ text }) => linkKips(text)
}, 'This description')

export const KipText = ({ text }: KipTextProps) => (
  <Phrase>
    {text.includes('KIP-') ? (
      <Suspense fallback={<Phrase>{text}</Phrase>}>
        <Linked text={text} />
      </Suspense>
    ) : (
      text
    )}
  </Phrase>
)
