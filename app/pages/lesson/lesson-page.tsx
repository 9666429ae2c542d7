/** The lesson pages: the illustrated connection, or the chapter that the URL names. */
import { useEffect } from 'react'
import type { Visit } from '../../routing/router.ts'
import { LEARN_TITLE, LESSONS } from '../../text/lessons.ts'
import { ChapterPage } from './chapter-page.tsx'
import { CHAPTERS } from './chapters.ts'
import { ConnectionPage } from './connection-page.tsx'
import './lesson-page.css'

export default function LessonPage({ visit }: { readonly visit: Visit }) {
  const { route } = visit
  const chapter = CHAPTERS.find(({ id }) => route.page === 'lesson' && route.chapter === id)
  useEffect(() => {
    const title = LESSONS.find(({ id }) => id === chapter?.id)?.title ?? LEARN_TITLE
    document.title = `${title} · Wirescope`
  }, [chapter])
  return (
    <main id="main" className="lesson" tabIndex={-1}>
      {chapter ? <ChapterPage visit={visit} chapter={chapter} /> : <ConnectionPage visit={visit} />}
    </main>
  )
}
