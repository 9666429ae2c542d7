/** What every unit's page has of the course: its place in it, Back and Next, and the ending that leads on. */
import { type ReactNode, useEffect, useRef } from 'react'
import { lessonHref, PASTE_HREF } from '../../routing/router.ts'
import { type Unit, unitAfter, unitBefore, UNITS } from '../../text/course.ts'
import { Icon } from '../../ui/icons.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { UnitThumbnail } from '../thumbnail/unit-thumbnail.tsx'
import { useIsStudying } from './look-up.ts'
import { markDone, markOpened, type Progress, useProgress } from './progress.ts'
import './unit-parts.css'

interface UnitProps {
  readonly unit: Unit
}

export const UnitPlace = ({ unit: { part, number } }: UnitProps) => (
  <p className="unit-place">
    <a href={`${lessonHref()}#${part.id}`}>{part.name}</a>, unit {number} of {UNITS.length}
  </p>
)

/** Where Back leads from a unit's first step, and Next from its last. The course's own page is before and after all units. */
export function linksAround(unit: Unit) {
  const next = unitAfter(unit)
  return {
    back: unitBefore(unit)?.href ?? lessonHref(),
    next: next?.href ?? lessonHref(),
    nextLabel: next ? 'Next unit' : 'Finish',
  }
}

interface BackAndNextProps extends ReturnType<typeof linksAround> {
  readonly onNext?: () => void
  /** Whether these skip a long page, whose end has the main pair. */
  readonly isShortcut?: boolean
}

export const BackAndNext = ({ back, next, nextLabel, onNext, isShortcut = false }: BackAndNextProps) => (
  <nav className="unit-steps" aria-label={isShortcut ? 'Units' : 'Steps'}>
    <a className="button button-line" href={back}>
      <Icon name="left" /> Back
    </a>
    <a className={`button ${isShortcut ? 'button-line' : 'button-solid'}`} href={next} onClick={onNext}>
      <Phrase>{nextLabel} </Phrase>
      <Icon name="right" />
    </a>
  </nav>
)

function tickState({ isDone, unit }: Progress['units'][number], current: Unit | undefined): string | undefined {
  if (isDone) return 'done'
  return unit === current ? 'current' : undefined
}

/** The count of finished units, and a tick for each unit, grouped by part. */
export const ProgressBar = ({
  progress,
  current,
}: {
  readonly progress: Progress
  readonly current?: Unit | undefined
}) => (
  <p className="course-progress">
    <span>
      <b>{progress.doneCount}</b> of {UNITS.length} done
    </span>
    <span className="course-ticks" aria-hidden>
      {progress.units.map((one) => (
        <i
          key={one.unit.id}
          title={one.unit.name}
          data-state={tickState(one, current)}
          data-starts-part={unitBefore(one.unit)?.part !== one.unit.part || undefined}
        />
      ))}
    </span>
  </p>
)

interface NextCardProps extends Pick<Unit, 'href' | 'name' | 'about'> {
  /** The unit whose thumbnail is shown. A variant has none. */
  readonly id?: string
  readonly place: string
}

const NextCard = ({ id, href, place, name, about }: NextCardProps) => (
  <a className="next-unit" href={href}>
    {id !== undefined && <UnitThumbnail id={id} />}
    <span>
      <span>{`Next: ${place}`}</span> <b>{name}</b> <span>{about}</span>
    </span>
  </a>
)

function CourseEnd({ progress: { current } }: { readonly progress: Progress }) {
  return (
    <div className="course-end">
      <h2>{current ? 'This is the last unit' : 'You have finished the course'}</h2>
      <p>
        Now watch your own application through <a href="manual/tap/">the tap</a>, or{' '}
        <a href={PASTE_HREF}>decode bytes of your own</a>. <a href="reference/">The reference</a> has every API.
      </p>
    </div>
  )
}

interface UnitEndProps extends UnitProps {
  /** Back and Next, if the page has them nowhere else. */
  readonly steps?: ReactNode
  /** The story's variant that comes before the next unit. */
  readonly nextVariant?: { readonly label: string; readonly href: string }
  /** More links, before the one to the course. */
  readonly children?: ReactNode
}

function findNextCard(unit: Unit, variant: UnitEndProps['nextVariant']): NextCardProps | undefined {
  if (variant) return { href: variant.href, place: 'another variant', name: variant.label, about: unit.name }
  const next = unitAfter(unit)
  return next && { ...next, place: `unit ${next.number}` }
}

export function UnitEnd({ unit, steps, nextVariant, children }: UnitEndProps) {
  const progress = useProgress()
  const next = findNextCard(unit, nextVariant)
  return (
    <div className="unit-end">
      <div className="unit-end-head">
        <ProgressBar progress={progress} />
        {steps}
      </div>
      {next ? <NextCard {...next} /> : <CourseEnd progress={progress} />}
      <p className="unit-links">
        {children}
        <a href={lessonHref()}>The whole course</a>
      </p>
    </div>
  )
}

/** The ending of a unit that is one long page. The unit is done once this has come into view, or if it was only looked up, by Next. */
export function PageEnd({ unit }: UnitProps) {
  const element = useRef<HTMLDivElement>(null)
  const isStudying = useIsStudying()
  useEffect(() => {
    if (!isStudying) return
    markOpened(unit)
    const end = element.current!
    const finish = (): void => markDone(unit)
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) finish()
    })
    observer.observe(end)
    // A screen reader can follow a link before it has been drawn.
    end.addEventListener('click', finish)
    return () => {
      observer.disconnect()
      end.removeEventListener('click', finish)
    }
  }, [unit, isStudying])
  return (
    <div ref={element} className="page-end">
      <UnitEnd unit={unit} steps={<BackAndNext {...linksAround(unit)} onNext={() => markDone(unit)} />} />
    </div>
  )
}
