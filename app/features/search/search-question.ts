/** The matches for the names inside a question. */
import { apiHref } from '../../routing/router.ts'
import { linkToFields } from './cut-list.ts'
import { findMentions, type Mention } from './find-mentions.ts'
import { matchFields } from './match-fields.ts'
import type { SearchIndex } from './search-index.ts'
import type { Ranked } from './search-match.ts'
import { searchNames } from './search-names.ts'

export interface NamesInQuestion {
  /** One match for each name that the question marks as one. */
  readonly marked: readonly Ranked[]
  /** The same fields in other places. */
  readonly others: readonly Ranked[]
}

/** More would push the text out of sight. */
const MAX_MARKED = 3
const MAX_OTHERS = 10

/** A question that names an API beside an error, a KIP or a field is about the latter. */
const isContext = ({ kind }: Mention): boolean => kind === 'api'

export function searchQuestion(question: string, index: SearchIndex): NamesInQuestion {
  const mentions = findMentions(question, index)
  const api = mentions.find(({ kind }) => kind === 'api')
  const marked = new Map(mentions.filter(({ isMarked }) => isMarked).map((one) => [`${one.kind} ${one.name}`, one]))
  const lists = [...marked.values()]
    .sort((a, b) => Number(isContext(a)) - Number(isContext(b)))
    .slice(0, MAX_MARKED)
    .map((mention) => listMatches(mention, api, index))
  const repeated = lists.filter((matches) => matches.length > 1)
  const max = Math.floor(MAX_OTHERS / repeated.length)
  const others = repeated.flatMap(([first, ...rest]) => {
    if (rest.length <= max) return rest
    const { name, rank } = first!
    return [...rest.slice(0, max), linkToFields(name, matchFields(name, index.fields).length, rank)]
  })
  return { marked: lists.flatMap((matches) => matches.slice(0, 1)), others }
}

/** A field comes first in the message that the question names. */
function listMatches({ kind, name, side, version }: Mention, api: Mention | undefined, index: SearchIndex): Ranked[] {
  const query = kind === 'api' ? `${name} ${side ?? ''} ${version === undefined ? '' : `v${version}`}` : name
  const matches = searchNames(query, index)
    .flat()
    .filter((match) => match.kind === kind && match.name === name)
    .sort((a, b) => a.rank - b.rank)
  if (kind !== 'field') return matches.slice(0, 1)
  const rateFit = ({ href }: Ranked): number =>
    api && href.startsWith(apiHref(api.name)) ? 1 + Number(href.includes(`side=${api.side}`)) : 0
  return matches.sort((a, b) => rateFit(b) - rateFit(a))
}
