/** Finds and ranks the sections of the site's text that answer a query. */
import { findExcerpt } from './excerpt.ts'
import type { SearchMatch } from './search-match.ts'
import { listStems, NAME, readTextIndex, stemWord, type Section } from './text-index.ts'

export interface TextSearch {
  /** The best matches, best first. */
  readonly find: (query: string) => SearchMatch[]
  /** Whether each word of the query is written somewhere. */
  readonly hasWords: (query: string) => boolean
}

interface Candidate {
  readonly section: Section
  readonly score: number
  /** The stems of the section that matched. */
  readonly matched: readonly string[]
}

const MAX_CANDIDATES = 100
const MAX_MATCHES = 10
const MAX_OF_ONE_PAGE = 2
/** Whole dumps and stack traces are pasted into the search too. */
const MAX_QUERY_LENGTH = 200
const MIN_PREFIX_LENGTH = 3
/** A word that this many sections have is taken to be complete. */
const MIN_COMMON_COUNT = 4
const MIN_FUZZY_LENGTH = 5
/** The share of a word's letters that may be wrong. */
const FUZZINESS = 0.2

/** Exercises ask rather than answer, and most who want an error, a setting or a name in a program type that name. */
const MINOR_PAGES = /^(?:exercises|reference\/(?:errors|settings)|manual\/(?:library|json-output))\//
const MINOR_WEIGHT = 0.6

/** A page on which further sections match is more likely about the question. */
const SUPPORTING_SECTIONS = 2
const SUPPORT_WEIGHT = 0.4

/** The stems of words that many say, and of those that the site has in their place. */
const SYNONYMS = new Map(
  ['message record', 'SSL TLS', 'compact compaction'].map(listStems).map(([said, written]) => [said, written]),
)

/** `json` is what `writeTextIndex` wrote. */
export function createTextSearch(json: string): TextSearch {
  const { terms, sections } = readTextIndex(json)
  const countSections = (stem: string): number => terms.search(stem, { tokenize: () => [stem] }).length
  const readStems = (query: string): string[] => listStems(query.slice(0, MAX_QUERY_LENGTH))
  // MiniSearch weighs a word in a title by its rarity among titles alone, where even "broker" is rare.
  const weigh = (stem: string): number => Math.sqrt(Math.log(1 + sections.length / (2 + countSections(stem))))

  function find(query: string): SearchMatch[] {
    const stems = readStems(query)
    const joined = joinNeighbours(query.slice(0, MAX_QUERY_LENGTH)).filter(countSections)
    const wanted = new Set([...stems, ...joined, ...stems.flatMap((stem) => SYNONYMS.get(stem) ?? [])])
    // Any word may match: most questions have a word that their answer lacks.
    const found = terms.search(query, {
      tokenize: () => [...wanted],
      boost: { title: 1.5 },
      boostTerm: weigh,
      boostDocument: (id) => (MINOR_PAGES.test(sections[id as number]!.href) ? MINOR_WEIGHT : 1),
      bm25: { k: 1.2, b: 0.7, d: 0.25 },
      prefix: (stem) =>
        stem === stems.at(-1) && stem.length >= MIN_PREFIX_LENGTH && countSections(stem) < MIN_COMMON_COUNT,
      fuzzy: (stem) => stem.length >= MIN_FUZZY_LENGTH && countSections(stem) === 0 && FUZZINESS,
    })
    const isAskedFor = ({ title }: Section): boolean => listStems(title).join() === stems.join()
    const candidates = found
      .slice(0, MAX_CANDIDATES)
      .map(({ id, score, terms: matched }) => ({ section: sections[id as number]!, score, matched }))
    // One word is not spread over sections, as the words of a question are.
    return (stems.length > 1 ? addSupport(candidates) : candidates)
      .sort((a, b) => Number(isAskedFor(b.section)) - Number(isAskedFor(a.section)) || b.score - a.score)
      .filter(createRepeatFilter())
      .slice(0, MAX_MATCHES)
      .map(({ section, matched }) => toMatch(section, new Map(matched.map((stem) => [stem, weigh(stem)]))))
  }

  return { find, hasWords: (query) => readStems(query).every(countSections) }
}

/** Adds a share of its page's next best scores to each candidate's. `candidates` has the best first. */
function addSupport(candidates: readonly Candidate[]): Candidate[] {
  const paths = candidates.map(({ section }) => section.href.split('#')[0])
  return candidates.map((candidate, at) => {
    const supporting = candidates.filter((_, i) => paths[i] === paths[at]).slice(1, 1 + SUPPORTING_SECTIONS)
    const support = supporting.reduce((sum, { score }) => sum + score, 0)
    return { ...candidate, score: candidate.score + SUPPORT_WEIGHT * support }
  })
}

/** The variants of a story count as one page, and have many titles in common. */
function createRepeatFilter(): (candidate: Candidate) => boolean {
  const titlesByPage = new Map<string, readonly string[]>()
  return ({ section: { page, title } }) => {
    const titles = titlesByPage.get(page) ?? []
    const isListed = titles.length < MAX_OF_ONE_PAGE && !titles.includes(title)
    if (isListed) titlesByPage.set(page, [...titles, title])
    return isListed
  }
}

const toMatch = ({ href, title, page, text }: Section, weights: ReadonlyMap<string, number>): SearchMatch => ({
  kind: 'text',
  name: title,
  about: title === page ? '' : page,
  href,
  letters: [],
  excerpt: findExcerpt(text, weights),
})

/** `join group` also means JoinGroup. */
function joinNeighbours(query: string): string[] {
  const words = query.match(NAME) ?? []
  return words.slice(1).flatMap((word, i) => stemWord(words[i]! + word) ?? [])
}
