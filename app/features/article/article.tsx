/** The layout of the reference, the manual and the exercises: a page beside the list of its section. */
import { Fragment, useEffect, type ReactNode } from 'react'
import { articleHref, type ArticleInfo, type SiteSection } from '../../text/reference/articles.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import type { Visit } from '../../routing/router.ts'
import { pageTitle } from '../../text/page-title.ts'
import { translateMode } from '../../text/translate-mode.ts'
import { focusOnArrival } from '../../ui/focus-on-arrival.ts'
import './article.css'

interface ArticleProps<T> {
  readonly visit: Visit
  readonly section: SiteSection
  readonly articles: readonly T[]
  /** Pages one folder below an article, such as `apis/Fetch`. The list leaves them out. */
  readonly subpages?: readonly T[]
  /** The list beside an article, if that is not all articles under their titles. */
  readonly listBeside?: (id: string) => readonly Pick<ArticleInfo, 'id' | 'title' | 'group'>[]
  /** Renders a mark after an article's title in the lists, such as the tick of a solved exercise. */
  readonly renderMark?: (id: string) => ReactNode
  /** Renders what comes before an article's heading. */
  readonly renderHead?: (article: T) => ReactNode
  readonly children: (article: T) => ReactNode
}

export function Article<T extends ArticleInfo>(props: ArticleProps<T>) {
  const { visit, section, articles, subpages = [], listBeside, renderMark, renderHead, children } = props
  const { route } = visit
  const wanted = ('chapter' in route ? route.chapter : undefined) ?? ''
  const article = [...articles, ...subpages].find(({ id }) => id === wanted)
  const title = article?.title ?? 'Page not found'
  const heading = article?.heading ?? title
  const id = article?.id
  useEffect(() => {
    document.title = pageTitle(id !== undefined ? { page: section, id, title } : { page: 'unknown' })
    // Scroll to the URL's fragment: its target did not exist yet when the browser tried to.
    const target = document.getElementById(currentUrl().hash.slice(1))
    target?.closest('details')?.setAttribute('open', '')
    target?.scrollIntoView()
    focusOnArrival(target)
  }, [title, section, id])
  return (
    <div className={`article article-${section}`}>
      <main id="main" tabIndex={-1}>
        {article && renderHead?.(article)}
        <h1 tabIndex={-1} translate={translateMode(heading)}>
          {heading}
        </h1>
        {article ? children(article) : <p>This section has no page “{wanted}”. Choose one from its list.</p>}
      </main>
      <nav aria-label="Pages of this section">
        {(listBeside?.(wanted) ?? articles).map(({ id, title, group }, i, list) => (
          <Fragment key={id}>
            {group !== list[i - 1]?.group && <h2>{group}</h2>}
            <a
              href={articleHref(section, id)}
              aria-current={id === wanted ? 'page' : wanted.startsWith(`${id}/`) || undefined}
            >
              {title}
              {renderMark?.(id)}
            </a>
          </Fragment>
        ))}
      </nav>
    </div>
  )
}

/** The content of a section's index page, which is the first of its articles. */
export function ArticleIndex({ section, articles, renderMark }: Omit<ArticleProps<ArticleInfo>, 'visit' | 'children'>) {
  const cards = articles
    .slice(1)
    .map(({ id, title, about }) => ({ href: articleHref(section, id), title, about, mark: renderMark?.(id) }))
  return <Cards cards={cards} />
}

interface Card extends Pick<ArticleInfo, 'title' | 'about'> {
  readonly href: string
  readonly mark?: ReactNode
}

export function Cards({ cards }: { readonly cards: readonly Card[] }) {
  return (
    <ul className="cards">
      {cards.map(({ href, title, about, mark }) => (
        <li key={href}>
          <a href={href}>
            <b>
              {title}
              {mark}
            </b>{' '}
            <span>{about}</span>
          </a>
        </li>
      ))}
    </ul>
  )
}
