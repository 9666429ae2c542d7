/** One chapter: an idea, explained on one frame. */
import { useMemo } from 'react'
import { getUnit } from '../../text/course.ts'
import { Prose } from '../../features/article/prose.tsx'
import { OpenLink } from '../../features/share/open-link.tsx'
import { apiExampleHref, type Visit } from '../../routing/router.ts'
import { useFigure } from '../../viewer/fields/figure.tsx'
import { FramesLegend } from '../../viewer/legend.tsx'
import { chapterFrame, type Chapter } from './chapters.ts'
import { FrameText } from './frame-text.tsx'
import { useAnchor } from './use-anchor.ts'
import { RecordingLink } from './recording-link.tsx'

interface ChapterPageProps {
  readonly visit: Visit
  readonly chapter: Chapter
}

/** The id of a chapter's only frame, with which the anchors of its fields begin. */
const FRAME_ID = 'frame'

export function ChapterPage({ visit, chapter }: ChapterPageProps) {
  const { id, lead, recording, side, caption, passages } = chapter
  const [anchor, setAnchor] = useAnchor(visit)
  // The frame must stay the same object across renders, because it is the key of its cached layout.
  const { frame, opened } = useMemo(() => chapterFrame(chapter), [chapter])
  const { document, layout } = useFigure(frame)
  const edited = { ...opened, [side]: { ...frame, bytes: layout.bytes } }
  const { apis = [] } = getUnit(id)
  return (
    <article className="chapter">
      <p className="lesson-lead">
        <Prose text={lead} />
      </p>
      <p className="chapter-caption">{caption} Click a boxed value to edit it.</p>
      <div id={FRAME_ID}>
        <FramesLegend frames={[{ document }]} />
        <FrameText
          frame={frame}
          title={`${frame.api} ${side}`}
          passages={passages}
          heading="h2"
          selected={anchor?.path}
          onSelect={(path) => setAnchor(path === undefined ? null : { id: FRAME_ID, side, path })}
        />
      </div>
      <p className="lesson-actions">
        <OpenLink {...edited} />
        <RecordingLink name={recording} />
      </p>
      <p>
        APIs:{' '}
        {apis.map((api, i) => (
          <span key={api}>
            {i > 0 && ', '}
            <a href={apiExampleHref(api)}>{api}</a>
          </span>
        ))}
      </p>
    </article>
  )
}
