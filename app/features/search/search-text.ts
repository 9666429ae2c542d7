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
const MINOR_WEIGHT = 0.8

/** The stems of words that many say, and of those that the site has in their place. */
const SYNONYMS = new Map([listStems('message record'), listStems('SSL TLS')].map(([said, written]) => [said, written]))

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
    const ranked = found
      .slice(0, MAX_CANDIDATES)
      .map(({ id, terms: matched }) => ({ section: sections[id as number]!, matched }))
      .sort((a, b) => Number(isAskedFor(b.section)) - Number(isAskedFor(a.section)))
    return ranked
      .filter(createRepeatFilter())
      .slice(0, MAX_MATCHES)
      .map(({ section, matched }) => toMatch(section, new Map(matched.map((stem) => [stem, weigh(stem)]))))
  }

  return { find, hasWords: (query) => readStems(query).every(countSections) }
}

/** The variants of a story count as one page, and have many titles in common. */
function createRepeatFilter(): (match: { readonly section: Section }) => boolean {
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
