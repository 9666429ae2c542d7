/** Below an ApiVersions response: the Kafka release that it resembles, and what differs. */
import { useMemo } from 'react'
import { formatQuantity, guessRelease } from '../../codec/index.ts'
import { useShownLayout } from '../document/shown-bytes.ts'
import { Phrase } from '../ui/phrase.tsx'

export function ReleaseNote() {
  const layout = useShownLayout()
  const guess = useMemo(() => guessRelease(layout), [layout])
  if (!guess) return null
  const { title, release, differences } = guess
  return (
    <details className="release-note">
      <summary>
        <b>{title}</b>
        <Phrase>
          {' '}
          · {formatQuantity(differences.length, 'difference')} from {release}
        </Phrase>
      </summary>
      <ul>
        {differences.map((text) => (
          <li key={text}>{text}</li>
        ))}
        <li>What a broker announces also depends on its listener and config.</li>
      </ul>
    </details>
  )
}
