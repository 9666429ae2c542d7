/** The page `learn/`: every unit of the course as a card, with the learner's progress. */
import { useEffect, useRef } from 'react'
import { type Progress, type UnitProgress, useProgress } from '../../features/course/progress.ts'
import { resetProgress } from '../../features/course/stored-progress.ts'
import { ProgressBar } from '../../features/course/unit-parts.tsx'
import { UnitThumbnail } from '../../features/thumbnail/unit-thumbnail.tsx'
import { currentUrl } from '../../routing/browser-history.ts'
import { absoluteUrl, type Visit } from '../../routing/router.ts'
import { getUnit, PARTS, STAGE_NAMES, type Unit, UNITS } from '../../text/course.ts'
import { pageTitle } from '../../text/page-title.ts'
import { articleHref, REFERENCE } from '../../text/reference/articles.ts'
import { STORIES } from '../../text/stories.ts'
import { translateMode } from '../../text/translate-mode.ts'
import { Icon } from '../../ui/icons.tsx'
import { warn } from '../../ui/messages.ts'
import { Phrase } from '../../ui/phrase.tsx'
import './course-page.css'

const COLUMNS = 5

const LESSON = getUnit('connection')

/** The anchors that the lesson had while it was on this page. A field's path may follow each, after a slash. */
const LESSON_ANCHORS = [
  ...['connection', 'versions-of-the-writer', 'leader-for-the-writer', 'produce'],
  ...['versions-of-the-reader', 'leader-for-the-reader', 'offsets', 'fetch', 'run'],
]

/** On the first visit, the prerendered page has been scrolled before the scripts ran. */
function followAnchor(visit: Visit): void {
  const { hash } = currentUrl()
  const id = hash.slice(1).split('/')[0]!
  if (LESSON_ANCHORS.includes(id)) location.replace(absoluteUrl(LESSON.href + hash))
  else if (visit.id > 0 || scrollY === 0) document.getElementById(id)?.scrollIntoView()
}

export function CoursePage({ visit }: { readonly visit: Visit }) {
  const progress = useProgress()
  useEffect(() => {
    document.title = pageTitle({ page: 'course' })
    followAnchor(visit)
  }, [visit])
  return (
    <main id="main" className="course-page" tabIndex={-1}>
      {LESSON_ANCHORS.map((id) => (
        <p key={id} id={id} className="course-moved">
          The lesson has its own page now: <a href={`${LESSON.href}#${id}`}>{LESSON.name}</a>
        </p>
      ))}
      <header className="course-head">
        <div>
          <h1 tabIndex={-1}>Learn the Kafka protocol</h1>
          <p>
            {UNITS.length} units take you from the basics of the binary protocol to your own broker, using recordings of
            real Kafka. Follow them in order, or open the question that you came with.
          </p>
        </div>
        <Continue progress={progress} />
      </header>
      <div className="course-parts">
        {PARTS.map(({ id, name, about, units }) => (
          <section key={id} id={id} data-columns={countColumns(units)}>
            <header>
              <h2>{name}</h2> <p>{about}</p>
            </header>
            <ol>
              {units.map((unit) => (
                <Card key={unit.id} {...progress.units[unit.number - 1]!} progress={progress} />
              ))}
            </ol>
          </section>
        ))}
      </div>
      <nav className="course-links" aria-label="Look it up">
        <b>Look it up</b>
        {REFERENCE.slice(1).map(({ id, title }) => (
          <a key={id} href={articleHref('reference', id)}>
            {title}
          </a>
        ))}
        <a href="exercises/">All exercises</a>
      </nav>
    </main>
  )
}

const isInTrack = ({ kind }: Unit): boolean => kind === 'stages' || kind === 'project'

function columnsOf(unit: Unit): number {
  if (isInTrack(unit)) return COLUMNS
  return unit.isWide ? 2 : 1
}

const countColumns = (units: readonly Unit[]): number =>
  Math.min(
    COLUMNS,
    units.reduce((sum, unit) => sum + columnsOf(unit), 0),
  )

/** It has one size with and without progress, which the built HTML cannot know. Keys replace what would move. */
function Continue({ progress }: { readonly progress: Progress }) {
  const { isStarted, current } = progress
  const link = useRef<HTMLAnchorElement>(null)
  const reset = (): void => {
    warn('Your progress and your answers are reset.', { actions: [{ label: 'Undo', run: resetProgress() }] })
    link.current?.focus()
  }
  const startLabel = current ? 'Start' : 'Start again'
  const label = isStarted && current ? 'Continue' : startLabel
  return (
    <section className="course-continue" aria-label="Your progress">
      <div>
        {isStarted ? (
          <>
            <ProgressBar progress={progress} current={current?.unit} />
            <button type="button" aria-label="Reset progress" onClick={reset}>
              Reset
            </button>
          </>
        ) : (
          <p>New to the protocol? Begin here.</p>
        )}
      </div>
      <p key={current?.unit.id} id="current-unit">
        {current && <span>{current.unit.number}</span>} <b>{current?.unit.name ?? 'You have finished the course.'}</b>
      </p>
      <a ref={link} className="button button-solid" href={current?.href ?? LESSON.href} aria-describedby="current-unit">
        <span key={label}>
          {label} <Icon name="right" />
        </span>
      </a>
    </section>
  )
}

function describeKind({ kind, exercises = [] }: Unit): string {
  if (kind === 'exercises' || kind === 'stages') return `${exercises.length} ${kind}`
  return { lesson: 'Lesson', chapter: 'Lesson', story: 'Story', project: 'Project' }[kind]
}

function describeLength({ id }: Unit): string | undefined {
  const variants = STORIES.find((story) => story.id === id)?.variants
  if (!variants) return undefined
  return variants.length > 1 ? `${variants.length} variants` : `${variants[0]!.steps.length} steps`
}

function Status({ unit, isDone, status }: Pick<UnitProgress, 'unit' | 'isDone' | 'status'>) {
  if (!isDone)
    return <Phrase>{[describeKind(unit), status ?? describeLength(unit)].filter(Boolean).join(' · ')}</Phrase>
  return (
    <Phrase>
      {describeKind(unit)} · <Icon name="check" size={12} /> done
    </Phrase>
  )
}

function Card({ unit, href, progress, ...state }: UnitProgress & { readonly progress: Progress }) {
  const isCurrent = progress.isStarted && progress.current?.unit === unit
  const isTrack = isInTrack(unit)
  return (
    <li data-columns={columnsOf(unit)}>
      <a
        className={isTrack ? 'unit-card is-track' : 'unit-card'}
        href={href}
        aria-current={isCurrent ? 'step' : undefined}
        data-done={state.isDone || undefined}
      >
        {!isTrack && <UnitThumbnail id={unit.id} />}
        <span className="unit-text">
          <i>{unit.number}</i> <b>{unit.name}</b>{' '}
          <span>{isTrack && !state.isDone ? unit.about : <Status unit={unit} {...state} />}</span>
        </span>
        {unit.kind === 'stages' && (
          <span className="unit-stages">
            {unit.exercises!.map((id) => (
              <span
                key={id}
                translate={translateMode(STAGE_NAMES[id]!)}
                data-done={progress.solved.has(id) || undefined}
              >
                {' '}
                {STAGE_NAMES[id]}
                {progress.solved.has(id) && <span className="visually-hidden"> (solved)</span>}
              </span>
            ))}
          </span>
        )}
      </a>
    </li>
  )
}
