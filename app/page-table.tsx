/** The pages of the site, by the route that leads to each. The editor is part of the first script. */
import { type ComponentType } from 'react'
import { ApiPage } from './pages/api/api-page.tsx'
import { preloadParts } from './pages/conversation/lazy-parts.ts'
import { UnknownPage } from './pages/unknown/unknown-page.tsx'
import { asPage, lazyPart, type LazyPart } from './ui/lazy-part.tsx'
import { prepareSchemas, returnBorrowedSchemas, consumeLinkedSchemas } from './features/schemas/start-schemas.ts'
import { routeOf } from './routing/route-of.ts'
import { navigationHooks, pageLoaders, type Visit } from './routing/router.ts'

interface PageProps {
  readonly visit: Visit
}

/** Shows a story or one frame inside another site's page. */
export const Embed = lazyPart(
  async () => {
    // Without the manifest no service worker is registered: only the site itself is cached for offline use.
    document.querySelector('link[rel="manifest"]')?.remove()
    addEventListener('hashchange', () => location.reload())
    if (routeOf(new URL(location.href)).page === 'story')
      return (await import('./pages/story/story-embed.tsx')).loadEmbed()
    return (await import('./pages/embed/embed.tsx')).loadEmbed()
  },
  'This frame',
  asPage,
)

export const PAGES: Readonly<Record<Visit['route']['page'], ComponentType<PageProps> & Partial<LazyPart<PageProps>>>> =
  {
    api: ApiPage,
    front: lazyPart(async () => (await import('./pages/front/front-page.tsx')).default, 'The front page', asPage),
    course: lazyPart(async () => (await import('./pages/course/course-page.tsx')).CoursePage, 'The course', asPage),
    lesson: lazyPart(
      async () => (await import('./pages/lesson/lesson-page.tsx')).loadLessonPage(),
      'This lesson',
      asPage,
    ),
    story: lazyPart(async () => (await import('./pages/story/story-page.tsx')).loadStoryPage(), 'This story', asPage),
    paste: lazyPart(
      async () =>
        (await Promise.all([import('./pages/conversation/conversation-page.tsx'), preloadParts()]))[0].default,
      'The decoder',
      asPage,
    ),
    compare: lazyPart(
      async () => (await import('./pages/compare/compare-page.tsx')).ComparePage,
      'The comparison',
      asPage,
    ),
    releases: lazyPart(
      async () => (await import('./pages/releases/releases-page.tsx')).ReleasesPage,
      'The releases',
      asPage,
    ),
    reference: lazyPart(
      async () => (await import('./pages/reference/reference-page.tsx')).loadReferencePage(),
      'The reference',
      asPage,
    ),
    manual: lazyPart(async () => (await import('./pages/manual/manual-page.tsx')).default, 'The manual', asPage),
    exercises: lazyPart(
      async () => (await import('./pages/exercises/exercises-page.tsx')).default,
      'This exercise',
      asPage,
    ),
    unknown: UnknownPage,
  }

for (const [name, Page] of Object.entries(PAGES)) pageLoaders.set(name, Page.preload)
navigationHooks.onFrontPage = () => void returnBorrowedSchemas()
navigationHooks.prepareUrl = consumeLinkedSchemas
navigationHooks.prepareVisit = prepareSchemas
