/** Loads the variant of a story that the URL names. */
import { type ComponentType, useEffect } from 'react'
import loaders from 'virtual:story-loaders'
import { currentUrl } from '../../routing/browser-history.ts'
import { routeOf } from '../../routing/route-of.ts'
import { lessonHref, type Visit, absoluteUrl } from '../../routing/router.ts'
import { STORIES } from '../../text/stories.ts'
import { asPage, lazyPart } from '../../ui/lazy-part.tsx'
import type { ResolvedVariant } from './resolved.ts'
import { StoryView } from './story-view.tsx'

/**
 * Chapters that moved when a story took their URL, by the story's id. Old links to their `#frame` anchors are
 * redirected.
 */
const MOVED_CHAPTERS: Readonly<Record<string, string>> = { group: 'assignment', transaction: 'marker' }

const VARIANTS = STORIES.flatMap((story) =>
  story.variants.map((info) => {
    const load = async (): Promise<ComponentType<{ readonly isEmbedded: boolean }>> => {
      const variant = (await loaders[`${story.id}/${info.id}`]!()).default as ResolvedVariant
      return (props) => <StoryView {...props} story={story} info={info} variant={variant} />
    }
    return { story: story.id, id: info.id, View: lazyPart(load, 'This story', asPage) }
  }),
)

/** An unknown variant shows the first. */
function findVariant(story: string, id: string | undefined) {
  const own = VARIANTS.filter((one) => one.story === story)
  return own.find((one) => one.id === id) ?? own[0]
}

export const preloadVariant = async (story: string, id?: string): Promise<void> =>
  findVariant(story, id)?.View.preload()

function StoryPage({ visit: { route }, isEmbedded = false }: { readonly visit: Visit; readonly isEmbedded?: boolean }) {
  const { story = '', variant } = route.page === 'story' ? route : {}
  useEffect(() => {
    const { hash } = currentUrl()
    const chapter = MOVED_CHAPTERS[story]
    if (chapter !== undefined && /^#frame(?:\/|$)/.test(hash)) location.replace(absoluteUrl(lessonHref(chapter) + hash))
  }, [story])
  const found = findVariant(story, variant)
  return found ? <found.View isEmbedded={isEmbedded} /> : asPage('There is no such story.')
}

/** Loads the page with the variant that the URL names, so that React can hydrate the prerendered HTML at once. */
export async function loadStoryPage(): Promise<typeof StoryPage> {
  const route = routeOf(new URL(currentUrl().href))
  if (route.page === 'story') await preloadVariant(route.story, route.variant)
  return StoryPage
}
