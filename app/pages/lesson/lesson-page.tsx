/** The lesson pages: the illustrated connection, or the chapter that the URL names. */
import { useEffect } from 'react'
import { BackAndNext, linksAround, PageEnd, UnitPlace } from '../../features/course/unit-parts.tsx'
import { lessonHref, type Visit } from '../../routing/router.ts'
import { unitsOfKind } from '../../text/course.ts'
import { ChapterPage } from './chapter-page.tsx'
import { CHAPTERS, FIGURES } from './chapters.ts'
import { ConnectionPage } from './connection-page.tsx'
import { pageTitle } from '../../text/page-title.ts'
import { loadFigure } from './figure/live-figure.tsx'
import './lesson-page.css'

export async function loadLessonPage(): Promise<typeof LessonPage> {
  await Promise.all(FIGURES.map(loadFigure))
  return LessonPage
}

function LessonPage({ visit }: { readonly visit: Visit }) {
  const { route } = visit
  const unit = unitsOfKind('lesson', 'chapter').find(({ id }) => route.page === 'lesson' && route.chapter === id)
  const chapter = CHAPTERS.find(({ id }) => id === unit?.id)
  useEffect(() => {
    document.title = pageTitle(unit ? { page: 'lesson', chapter: unit.name } : { page: 'unknown' })
  }, [unit])
  if (!unit)
    return (
      <main id="main" className="lesson" tabIndex={-1}>
        <h1 tabIndex={-1}>Page not found</h1>
        <p className="lesson-lead">
          The course has no such unit. Choose one from <a href={lessonHref()}>the whole course</a>.
        </p>
      </main>
    )
  return (
    <main id="main" className="lesson" tabIndex={-1}>
      <div className="lesson-top">
        <UnitPlace unit={unit} />
        <BackAndNext {...linksAround(unit)} isShortcut />
      </div>
      <h1 id={unit.id} tabIndex={-1}>
        {unit.name}
      </h1>
      {chapter ? <ChapterPage key={chapter.id} visit={visit} chapter={chapter} /> : <ConnectionPage visit={visit} />}
      <PageEnd unit={unit} />
    </main>
  )
}
