/** Writes the HTML of pages when the site is built (scripts/site/static-pages.ts). No browser loads this module. */
import { renderToString } from 'react-dom/server'
import { getApi, loadDescriptions } from '../codec/index.ts'
import { EXERCISE_PAGES } from './pages/exercises/exercises.ts'
import { MANUAL } from './pages/manual/manual-page.tsx'
import { API_ARTICLES } from './pages/reference/reference-page.tsx'
import { preloadVariant } from './pages/story/story-page.tsx'
import { STORIES } from './text/stories.ts'
import { REFERENCE, type SiteSection } from './text/reference/articles.ts'
import { providePageDescriptions, type PageDescriptions } from './text/use-descriptions.ts'
import { App } from './app.tsx'
import { PAGES } from './page-table.tsx'
import { defaultVersion } from './routing/route-of.ts'
import { beginVisits } from './routing/router.ts'

export interface RenderedPage {
  /** What is in the page's root element. */
  readonly html: string
}

export interface RenderedApi extends RenderedPage {
  /** What the API is for, in one line. */
  readonly summary: string
  /** The version that the page shows. */
  readonly version: number
  /** The descriptions that the page shows. */
  readonly pageDescriptions: PageDescriptions
  /** Whether it shows Both with every field. */
  readonly isSmall: boolean
}

// Pages read `location` and `history` for what the prerendered HTML lacks, such as a version or edited bytes.
Object.assign(globalThis, { location: new URL('http://localhost/'), history: { state: null } })

/** A page whose route has no parameters. */
export async function renderPage(page: 'front' | 'paste' | 'course' | 'compare' | 'releases'): Promise<RenderedPage> {
  await PAGES[page].preload?.()
  beginVisits({ document: '', route: { page } })
  return { html: renderToString(<App />) }
}

export const ARTICLES = [
  ['reference', [...REFERENCE, ...API_ARTICLES]],
  ['manual', MANUAL],
  ['exercises', EXERCISE_PAGES],
] as const

/** A lesson, or an article of a section. */
export async function renderChapter(page: 'lesson' | SiteSection, chapter?: string): Promise<RenderedPage> {
  await PAGES[page].preload?.()
  beginVisits({ document: '', route: { page, chapter } })
  return { html: renderToString(<App />) }
}

export { STORIES }

/** `variant` is undefined for the first. */
export async function renderStory(story: string, variant?: string): Promise<RenderedPage> {
  await Promise.all([PAGES.story.preload?.(), preloadVariant(story, variant)])
  beginVisits({ document: '', route: { page: 'story', story, variant } })
  return { html: renderToString(<App />) }
}

/** The page of an API at the version that it opens with. */
export async function renderApi(name: string): Promise<RenderedApi> {
  const api = getApi(name)
  if (!api) throw new RangeError(`There is no API with the name ${name}`)
  const descriptions = await loadDescriptions()
  const { summary = '' } = descriptions.api(name)
  const pageDescriptions: PageDescriptions = {}
  providePageDescriptions(pageDescriptions, descriptions)
  beginVisits({ document: name, route: { page: 'api', api } })
  const html = renderToString(<App />)
  providePageDescriptions(null)
  return {
    html,
    pageDescriptions,
    isSmall: html.includes('data-both'),
    summary,
    version: defaultVersion(api),
  }
}
