/** Finds and ranks the sections of the site's text that answer a query. */
import { findExcerpt } from './excerpt.ts'
import type { SearchMatch } from './search-match.ts'
import { CONTRACTION, isStopWord, VAGUE_WORDS } from './stop-words.ts'
import { listStems, NAME, readTextIndex, stemWord, type Section } from './text-index.ts'

export interface TextSearch {
  /** The best matches, best first. `favoured` has the URLs of pages that are known to be about the query. */
  readonly find: (query: string, favoured?: readonly string[]) => SearchMatch[]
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
/** A word such as "offset" is in the names of many APIs, which would push its lesson out of sight. */
const API_PAGES = 'reference/apis/'
const MAX_API_PAGES = 1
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
/** An API's summary is short, so one word of a question counts for much in it. */
const API_WEIGHT = 0.8
const FAVOURED_WEIGHT = 1.5

/** The next match of a page adds less than the first of another. */
const REPEAT_WEIGHT = 0.6

const VAGUE_STEMS: ReadonlySet<string> = new Set([...VAGUE_WORDS].flatMap(listStems))
const VAGUE_WEIGHT = 0.3

/** A page on which further sections match is more likely about the question. */
const SUPPORTING_SECTIONS = 2
const SUPPORT_WEIGHT = 0.4

/** The stems of words that many say, and of those that the site has in their place. */
const SYNONYMS = new Map(
  ['message record', 'SSL TLS', 'compact compaction'].map(listStems).map(([said, written]) => [said, written]),
)

/** A KIP is one word and has no near misses: another number is another KIP. */
const KIP = /\bkip[\s_-]*(?=\d)/gi
const isKip = (stem: string): boolean => /^kip\d/.test(stem)

/** `json` is what `writeTextIndex` wrote. */
export function createTextSearch(json: string): TextSearch {
  const { terms, sections } = readTextIndex(json)
  const countSections = (stem: string): number => terms.search(stem, { tokenize: () => [stem] }).length
  const readStems = (query: string): string[] => listStems(query.slice(0, MAX_QUERY_LENGTH))
  // MiniSearch weighs a word in a title by its rarity among titles alone, where even "broker" is rare.
  const weigh = (stem: string): number =>
    Math.sqrt(Math.log(1 + sections.length / (2 + countSections(stem)))) * (VAGUE_STEMS.has(stem) ? VAGUE_WEIGHT : 1)

  function find(query: string, favoured: readonly string[] = []): SearchMatch[] {
    const stems = readStems(withoutStopWords(query.slice(0, MAX_QUERY_LENGTH).replace(KIP, 'kip')))
    const joined = joinNeighbours(query.slice(0, MAX_QUERY_LENGTH)).filter(countSections)
    const wanted = new Set([...stems, ...joined, ...stems.flatMap((stem) => SYNONYMS.get(stem) ?? [])])
    // Any word may match: most questions have a word that their answer lacks.
    const found = terms.search(query, {
      tokenize: () => [...wanted],
      boost: { title: 1.5, page: 0.7 },
      boostTerm: weigh,
      boostDocument: (id) => weighPage(sections[id as number]!, favoured),
      bm25: { k: 1.2, b: 0.5, d: 0.25 },
      prefix: (stem) =>
        stem === stems.at(-1) &&
        !isKip(stem) &&
        stem.length >= MIN_PREFIX_LENGTH &&
        countSections(stem) < MIN_COMMON_COUNT,
      fuzzy: (stem) => stem.length >= MIN_FUZZY_LENGTH && !isKip(stem) && countSections(stem) === 0 && FUZZINESS,
    })
    const isAskedFor = ({ title }: Section): boolean => listStems(title).join() === stems.join()
    const candidates = found
      .slice(0, MAX_CANDIDATES)
      .map(({ id, score, terms: matched }) => ({ section: sections[id as number]!, score, matched }))
    // One word is not spread over sections, as the words of a question are.
    const supported = stems.length > 1 ? addSupport(candidates) : candidates
    const byFit = (a: Candidate, b: Candidate): number =>
      Number(isAskedFor(b.section)) - Number(isAskedFor(a.section)) || b.score - a.score
    return spreadOverPages(supported.sort(byFit))
      .sort(byFit)
      .slice(0, MAX_MATCHES)
      .map(({ section, matched }) => toMatch(section, new Map(matched.map((stem) => [stem, weigh(stem)]))))
  }

  return { find, hasWords: (query) => readStems(query).every(countSections) }
}

/** Alone, such a word is what the user looks for. */
function withoutStopWords(query: string): string {
  const rest = query
    .slice(0, MAX_QUERY_LENGTH)
    .replace(CONTRACTION, '')
    .replace(NAME, (word) => (isStopWord(word) ? '' : word))
  return listStems(rest).length > 0 ? rest : query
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

/** Drops or lowers a page's further candidates. The variants of a story count as one page, and have many titles in common. */
function spreadOverPages(candidates: readonly Candidate[]): Candidate[] {
  const titlesByPage = new Map<string, readonly string[]>()
  return candidates.flatMap((candidate) => {
    const { section, score } = candidate
    const [page, max] = section.href.startsWith(API_PAGES)
      ? [API_PAGES, MAX_API_PAGES]
      : [section.page, MAX_OF_ONE_PAGE]
    const titles = titlesByPage.get(page) ?? []
    if (titles.length >= max || titles.includes(section.title)) return []
    titlesByPage.set(page, [...titles, section.title])
    return { ...candidate, score: titles.length > 0 ? score * REPEAT_WEIGHT : score }
  })
}

function weighPage({ href }: Section, favoured: readonly string[]): number {
  if (favoured.some((page) => href.startsWith(page))) return FAVOURED_WEIGHT
  if (href.startsWith(API_PAGES)) return API_WEIGHT
  return MINOR_PAGES.test(href) ? MINOR_WEIGHT : 1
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
