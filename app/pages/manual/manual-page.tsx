/** The manual. Its HTML is made from the repository's own Markdown at build time (scripts/site/manual.ts). */
import type { SyntheticEvent } from 'react'
import { Article, Cards } from '../../features/article/article.tsx'
import type { Visit } from '../../routing/router.ts'
import type { ArticleInfo } from '../../text/reference/articles.ts'

interface ManualArticle extends ArticleInfo {
  readonly html: string
  /** Its position in the README's table of pages. */
  readonly rank: number
}

export const MANUAL = Object.values(
  import.meta.glob<ManualArticle>(['../../../README.md', '../../../docs/*.md'], {
    query: '?manual',
    import: 'default',
    eager: true,
  }),
).sort((a, b) => a.rank - b.rank)

const firstStep = (title: string, about: string) => ({
  href: `manual/first-steps/#${title.toLowerCase().replaceAll(' ', '-')}`,
  title,
  about,
})

const TASKS = [
  firstStep('Build a request and copy it', 'Type a value, and take the bytes into a test.'),
  firstStep('Decode a request with its response', 'Paste hex, and see what each byte means.'),
  firstStep('Fix a frame', 'Find out why a broker does not respond to your request.'),
  firstStep('Find an incident in a capture', 'Step through a broker’s crash in a sample recording.'),
  firstStep('Put a frame on a slide', 'Save a picture of a request’s bytes and fields.'),
  {
    href: 'learn/',
    title: 'Learn the protocol',
    about: 'Take the course, from a first connection to your own broker.',
  },
  { href: 'manual/get-the-bytes/', title: 'Record your own traffic', about: 'Capture or log what your client sends.' },
  { href: 'manual/cli/', title: 'Work in a terminal', about: 'Decode, filter and summarise with the CLI.' },
  { href: 'manual/library/', title: 'Use the library', about: 'Encode and decode in your own JavaScript.' },
]

/** Neither the offline copy nor the CLI's copy of the site has the screenshots. */
function hideMissingImage({ target }: SyntheticEvent): void {
  if (target instanceof HTMLImageElement) target.hidden = true
}

export default function ManualPage({ visit }: { readonly visit: Visit }) {
  return (
    <Article visit={visit} section="manual" articles={MANUAL}>
      {({ id, html }) => (
        <>
          {id === '' && (
            <div className="prose">
              <p>What do you want to do? The first five tasks take about a minute each, and need no installation.</p>
              <Cards cards={TASKS} />
              <h2>About Wirescope</h2>
            </div>
          )}
          <div className="prose" onErrorCapture={hideMissingImage} dangerouslySetInnerHTML={{ __html: html }} />
        </>
      )}
    </Article>
  )
}
