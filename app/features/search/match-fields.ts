/** Finds fields by name, for the search and for the table of all fields alike. */
import { formatVersions } from '../../../codec/index.ts'
import { apiHref } from '../../routing/router.ts'
import { matchName } from './search-apis.ts'
import type { IndexedField } from './search-index.ts'

type NameMatch = NonNullable<ReturnType<typeof matchName>>

/** Ranks a retired API, or a field of one, behind all that is current. */
export const RETIRED_PENALTY = 10

export const normalize = (name: string): string => name.replace(/[\s_-]+/g, '').toLowerCase()

/** Opens the editor at the field. */
export const fieldHref = ({ api, version, side, path }: IndexedField): string =>
  apiHref(api.name, `?v=${String(version)}&values=example&side=${side}&at=${path}`)

/** `Topics[].Name`. */
export const formatFieldPath = ({ path }: IndexedField): string => path.slice('body.'.length).replaceAll('[0]', '[]')

/** `4+`, `0-3`. */
export const formatFieldVersions = ({ api, versions }: IndexedField): string =>
  versions.hi === api.versions.hi ? `${versions.lo}+` : formatVersions(versions)

/** Every match has the query's letters in order, which is much quicker to test. */
function hasInOrder(name: string, letters: string): boolean {
  let found = 0
  for (const letter of name.toLowerCase()) if (letter === letters[found]) found++
  return found === letters.length
}

/** In the order of `fields`. Further words narrow down the API: `Fetch TopicId`. */
export function matchFields(
  query: string,
  fields: readonly IndexedField[],
): (NameMatch & { readonly field: IndexedField })[] {
  const words = query.trim().split(/\s+/)
  const wanted = normalize(query)
  // Many messages have a field of the same name.
  const matchesByName = new Map(
    [...new Set(fields.map(({ name }) => name))].map((name) => [
      name,
      hasInOrder(name, wanted) ? matchName(wanted, name) : null,
    ]),
  )
  return fields.flatMap((field) => {
    const { name, api, side } = field
    const match =
      matchesByName.get(name) ?? (words.length < 2 ? null : matchFieldAndApi(words, name, `${api.name} ${side}`))
    return match ? [{ ...match, field, rank: api.brokerVersions ? match.rank : match.rank + RETIRED_PENALTY }] : []
  })
}

function matchFieldAndApi(words: readonly string[], field: string, api: string): NameMatch | null {
  // `hot` is no word of FetchSnapshot.
  const beginsWord = (at: number): boolean => /[A-Z]/.test(api.charAt(at)) || api[at - 1] === ' '
  const own = words.filter((word) => beginsWord(api.toLowerCase().indexOf(word.toLowerCase())))
  const rest = words.filter((word) => !own.includes(word)).join('')
  const match = own.length === 0 || rest === '' ? null : matchName(rest.toLowerCase(), field)
  // Reject a match inside a word, or `client id` would find ValidateOnly of AlterClientQuotas.
  return match && match.rank < 6 ? match : null
}
