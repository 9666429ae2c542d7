/** The sections of the front page that show the course and a capture, with pictures from the build. */
import type { ReactNode } from 'react'
import drawn from 'virtual:thumbnails/front'
import { captureHref, SAMPLES } from '../../features/conversation/samples.ts'
import { useProgress } from '../../features/course/progress.ts'
import { FINDING_SAMPLE } from '../../features/paste/sample-texts.ts'
import type { FrontPictures } from '../../features/thumbnail/drawing.ts'
import { Thumbnail } from '../../features/thumbnail/thumbnail.tsx'
import { UnitThumbnail } from '../../features/thumbnail/unit-thumbnail.tsx'
import { getUnit, type Unit, UNITS } from '../../text/course.ts'
import { Icon } from '../../ui/icons.tsx'

const PICTURES = drawn as FrontPictures

interface SectionProps {
  readonly id: string
  readonly title: string
  /** At the right end of the heading's line. */
  readonly aside?: ReactNode
  readonly children: ReactNode
}

export const Section = ({ id, title, aside, children }: SectionProps) => (
  <section className="front-section" aria-labelledby={id}>
    <div className="front-head">
      <h2 id={id} tabIndex={-1}>
        {title}
      </h2>
      {aside}
    </div>
    {children}
  </section>
)

interface CardProps {
  readonly unit: Unit
  readonly href?: string
  readonly title?: string
  readonly about?: string
}

const Card = ({ unit, href = unit.href, title = unit.name, about = `${unit.about}.` }: CardProps) => (
  <li>
    <a href={href}>
      {PICTURES.units[unit.id] ? <Thumbnail drawings={PICTURES.units[unit.id]} /> : <UnitThumbnail id={unit.id} />}
      <b>{title}</b> <span>{about}</span>
    </a>
  </li>
)

/** Two of them follow the first card. The third steps in if the first card is one of the others. */
const STORIES = ['replication', 'group', 'retry'].map(getUnit)

export function LearnSection() {
  const { isStarted, current, doneCount } = useProgress()
  const next = isStarted ? current : undefined
  const lesson = UNITS[0]!
  const place = next && [`Unit ${next.unit.number}`, next.status].filter(Boolean).join(', ')
  return (
    <Section
      id="learn"
      title="Learn how Kafka works"
      aside={<a href="learn/">The whole course, {UNITS.length} units</a>}
    >
      <ul className="front-cards">
        {next ? (
          <Card
            unit={next.unit}
            href={next.href}
            title={`Continue: ${next.unit.name}`}
            about={`${place!}. ${doneCount} of ${UNITS.length} done.`}
          />
        ) : (
          <Card
            unit={lesson}
            title={`Start here: ${lesson.name.replace(/^The/, 'the')}`}
            about="Follow one record from producer to consumer, byte by byte."
          />
        )}
        {STORIES.filter((unit) => unit !== next?.unit)
          .slice(0, 2)
          .map((unit) => (
            <Card key={unit.id} unit={unit} />
          ))}
      </ul>
    </Section>
  )
}

export function CaptureSection() {
  const { finding, requests, findings, sentences, drawing } = PICTURES.capture
  return (
    <Section id="samples" title="Find what failed in a capture">
      <div className="front-finding">
        <Thumbnail drawings={[drawing]} />
        <div>
          <p>
            {requests} in{' '}
            <a translate="no" href={captureHref(FINDING_SAMPLE)}>
              {FINDING_SAMPLE}.pcap
            </a>
            , {findings}:
          </p>
          <h3>{sentences}</h3>
          <a className="button button-line" href={`${captureHref(FINDING_SAMPLE)}&finding=${finding}`}>
            Step through <Icon name="right" />
          </a>
        </div>
      </div>
      <p className="front-links">
        <span>More captures</span>
        {SAMPLES.filter(({ name }) => name !== FINDING_SAMPLE).map(({ name, title, why }) => (
          <a key={name} href={captureHref(name)} title={why}>
            {title}
          </a>
        ))}
      </p>
    </Section>
  )
}
