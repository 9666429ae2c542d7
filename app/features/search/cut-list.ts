/** Cuts a long list of matches, and ends it with a row that leads to all of them. */
import { formatNumber } from '../../../codec/index.ts'
import type { Ranked, SearchMatch } from './search-match.ts'

const PLURALS: Partial<Record<SearchMatch['kind'], string>> = {
  error: 'error codes',
  message: 'error messages',
  concept: 'types and concepts',
  lesson: 'lessons and stories',
  kip: 'KIPs',
}

/** The row that opens the table of all fields, which finds the same `count` for `query`. */
export const linkToFields = (query: string, count: number, rank: number): Ranked => ({
  kind: 'field',
  name: `All ${formatNumber(count)} fields`,
  about: 'in a table',
  href: `reference/fields/#1.${new URLSearchParams({ name: query.trim() }).toString()}`,
  letters: [],
  rank,
})

/** `matches` are of one kind. Fields have their table, and another list unfolds in place. */
export function cutList(matches: readonly Ranked[], max: number, query: string): readonly Ranked[] {
  if (matches.length <= max) return matches
  const { kind, rank } = matches[max]!
  const name = `All ${formatNumber(matches.length)} ${PLURALS[kind] ?? `${kind}s`}`
  const last: Ranked =
    kind === 'field'
      ? linkToFields(query, matches.length, rank)
      : { kind, name, about: '', href: `#all-${kind}`, letters: [], rank, rest: matches.slice(max) }
  return [...matches.slice(0, max), last]
}
