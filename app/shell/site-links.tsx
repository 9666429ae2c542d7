/** The links that every page has: in the top bar, or in the drawer where that is narrow. */
import { listReleases } from '../../codec/index.ts'

export const latestRelease = (): string => `Kafka ${listReleases().at(-1)!.release}`

export function SiteLinks() {
  return (
    <nav className="site-links" aria-label="Site">
      <a href="learn/">Learn</a>
      <a href="exercises/">Exercises</a>
      <a href="reference/">Reference</a>
      <a href="compare/">Compare</a>
      <a href="manual/">Manual</a>
      <a href="manual/cli/">CLI</a>
      <a href="manual/library/">Library</a>
      <a href="releases/">{latestRelease()}</a>
    </nav>
  )
}
