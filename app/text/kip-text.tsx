/** A text with linked KIP numbers, for code in the first script: the URLs load when a text first needs them. */
import { Suspense } from 'react'
import { lazyPart } from '../ui/lazy-part.tsx'
import { Phrase } from '../ui/phrase.tsx'

interface KipTextProps {
  readonly text: string
}

const Linked = lazyPart<KipTextProps>(async () => {
  const { linkKips } = await import('./kip-links.tsx')
  return ({ text }) => <Phrase>{linkKips(text)}</Phrase>
}, 'This description')

export function KipText({ text }: KipTextProps) {
  const plain = <Phrase>{text}</Phrase>
  if (!text.includes('KIP-')) return plain
  return (
    <Suspense fallback={plain}>
      <Linked text={text} />
    </Suspense>
  )
}
