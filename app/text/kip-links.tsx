/** Turns the KIP numbers in a text into links. */
import pages from './kip-pages.json' with { type: 'json' }

const WIKI = 'https://cwiki.apache.org/confluence/'
/**
 * A KIP's URL contains its full title, so it cannot be derived from the number; unlisted KIPs link to a search. The
 * paths are as other projects cite them, most in the KIP list of franz-go 1.22.
 */
const PAGES: Readonly<Record<string, string>> = pages

export const kipHref = (kip: string): string =>
  WIKI + (PAGES[kip] ?? `dosearchsite.action?where=KAFKA&queryString=${kip}`)

export const linkKips = (text = '') =>
  text.split(/(KIP-\d+)/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <a key={i} href={kipHref(part)} target="_blank" rel="noopener">
        {part}
      </a>
    ),
  )
