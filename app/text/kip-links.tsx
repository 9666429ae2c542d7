/** Turns the KIP numbers in a text into links. */

/** The wiki names its pages by their full titles, so a number can only be searched for. */
export const kipHref = (kip: string): string =>
  `https://cwiki.apache.org/confluence/dosearchsite.action?queryString=title:%22${kip}%22`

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
