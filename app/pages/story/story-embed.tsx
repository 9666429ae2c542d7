/** A story with `?embed`: presented inside another site's page. */
import { type ComponentType, type MouseEvent, useLayoutEffect } from 'react'
import { useVisit } from '../../routing/router.ts'
import { MessageArea } from '../../ui/message-area.tsx'
import { loadStoryPage } from './story-page.tsx'

/** A link that leaves the story opens a new tab: the rest of the site does not belong in the iframe. */
function openOutside(event: MouseEvent): void {
  const link = (event.target as Element).closest('a')
  if (!link || new URLSearchParams(link.search).has('embed')) return
  link.target = '_blank'
  event.stopPropagation()
}

export async function loadEmbed(): Promise<ComponentType<{ readonly onInteractive: () => void }>> {
  const StoryPage = await loadStoryPage()
  return function StoryEmbed({ onInteractive }) {
    useLayoutEffect(() => {
      document.documentElement.removeAttribute('data-other')
      onInteractive()
    }, [onInteractive])
    return (
      <div className="story-embed" onClickCapture={openOutside}>
        <MessageArea />
        <StoryPage visit={useVisit()} isEmbedded />
      </div>
    )
  }
}
