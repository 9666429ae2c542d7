/** One chapter: its ideas, each with a figure, and then a whole frame. */
import { useLayoutEffect, useMemo, useRef } from 'react'
import { getUnit } from '../../text/course.ts'
import { Prose } from '../../features/article/prose.tsx'
import { OpenLink } from '../../features/share/open-link.tsx'
import { apiExampleHref, type Visit } from '../../routing/router.ts'
import { useFigure } from '../../viewer/fields/figure.tsx'
import { FramesLegend } from '../../viewer/legend.tsx'
import { chapterFrame } from './chapters.ts'
import type { Chapter, Idea } from './chapters/chapter.ts'
import { LiveCalculator, LiveFigure } from './figure/live-figure.tsx'
import { FrameText } from './frame-text.tsx'
import { useAnchor } from './use-anchor.ts'
import { RecordingLink } from './recording-link.tsx'
import { recordingOf } from './recording.ts'

interface ChapterPageProps {
  readonly visit: Visit
  readonly chapter: Chapter
}

/** The id of a chapter's whole frame, with which the anchors of its fields begin. */
const FRAME_ID = 'frame'

export const ChapterPage = ({ visit, chapter }: ChapterPageProps) => (
  <article className="chapter">
    <p className="lesson-lead">
      <Prose text={chapter.lead} />
    </p>
    {chapter.ideas.map((idea) => (
      <IdeaSection key={idea.figure.id} {...idea} />
    ))}
    <WholeFrame visit={visit} chapter={chapter} />
  </article>
)

const IdeaSection = ({ heading, text, figure }: Idea) => (
  <section id={figure.id} className="idea">
    {heading !== undefined && <h2>{heading}</h2>}
    <p>
      <Prose text={text} />
    </p>
    {'rows' in figure ? <LiveFigure figure={figure} /> : <LiveCalculator figure={figure} />}
  </section>
)

function WholeFrame({ visit, chapter }: ChapterPageProps) {
  const { id, exchange, side, caption, passages } = chapter
  const [anchor, setAnchor] = useAnchor(visit)
  const isNamed = anchor?.id === FRAME_ID
  const details = useRef<HTMLDetailsElement>(null)
  useLayoutEffect(() => {
    if (isNamed) details.current!.open = true
  }, [isNamed])
  // The frame must stay the same object across renders, because it is the key of its cached layout.
  const { frame, opened } = useMemo(() => chapterFrame(chapter), [chapter])
  const { document } = useFigure(frame)
  const edited = { ...opened, [side]: document.source() }
  const { apis = [] } = getUnit(id)
  return (
    <details
      ref={details}
      className="whole-frame"
      onToggle={({ currentTarget: { open } }) => {
        if (open !== isNamed) setAnchor(open ? { id: FRAME_ID } : null)
      }}
    >
      <summary>
        <h2>
          A whole {frame.api} {side}, byte by byte
        </h2>
      </summary>
      <div id={FRAME_ID}>
        <p className="chapter-caption">{caption} Click a boxed value to edit it.</p>
        <FramesLegend frames={[{ document }]} />
        <FrameText
          frame={frame}
          title={`${frame.api} ${side}`}
          passages={passages}
          selected={anchor?.path}
          onSelect={(path) => setAnchor(path === undefined ? { id: FRAME_ID } : { id: FRAME_ID, side, path })}
        />
      </div>
      <p className="lesson-actions">
        <OpenLink {...edited} side={side} />
        <RecordingLink name={recordingOf(exchange)} />
      </p>
      <p>
        Related APIs:{' '}
        {apis.map((api, i) => (
          <span key={api}>
            {i > 0 && ', '}
            <a translate="no" href={apiExampleHref(api)}>
              {api}
            </a>
          </span>
        ))}
      </p>
    </details>
  )
}
