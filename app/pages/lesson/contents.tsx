/** The table of contents of everything there is to learn, above the first lesson. */
import { lessonHref } from '../../routing/router.ts'
import { CONNECTION_HREF, LESSONS, CONNECTION_LESSON } from '../../text/lessons.ts'
import { articleHref, REFERENCE } from '../../text/reference/articles.ts'
import { STORIES } from '../../text/stories.ts'
import './contents.css'

type Link = readonly [title: string, href: string, about?: string]

const PRACTICE: readonly Link[] = [
  ['Exercises', 'exercises/', 'Short tasks on real requests, from a correlation id to a CRC.'],
  ['Write a broker', 'exercises/broker/', 'Seven stages that check the responses of your own program.'],
]

function Links({ links }: { readonly links: readonly Link[] }) {
  return (
    <ul>
      {links.map(([title, href, about]) => (
        <li key={href}>
          <a href={href}>{title}</a> {about !== undefined && <span>{about}</span>}
        </li>
      ))}
    </ul>
  )
}

export const TableOfContents = () => (
  <nav className="contents" aria-label="Everything to learn">
    <div>
      <h2>Start here</h2>
      <Links links={[[CONNECTION_LESSON.title, CONNECTION_HREF, CONNECTION_LESSON.about]]} />
      <h2>How Kafka works</h2>
      <p>Each story steps through a recording of real brokers and clients.</p>
      <ol>
        {STORIES.map(({ id, topic, question, variants }) => (
          <li key={id}>
            <a href={lessonHref(id)}>{question}</a>{' '}
            <span>
              {topic}
              {variants.length > 1 &&
                variants.map(({ label, href }, i) => [
                  i === 0 ? ': ' : ', ',
                  <a key={href} href={href}>
                    {label}
                  </a>,
                ])}
            </span>
          </li>
        ))}
      </ol>
    </div>
    <div>
      <h2>How the bytes work</h2>
      <Links links={LESSONS.map(({ id, title }) => [title, lessonHref(id)])} />
      <h2>Practise</h2>
      <Links links={PRACTICE} />
    </div>
    <div>
      <h2>Look it up</h2>
      <Links links={REFERENCE.slice(1).map(({ id, title }) => [title, articleHref('reference', id)])} />
    </div>
  </nav>
)
