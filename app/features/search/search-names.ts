/** Finds APIs, fields, error codes, concepts, lessons, pages, settings and KIPs by their names. */
import { formatVersions, getApi, listApis, type ApiInfo } from '../../../codec/index.ts'
import { apiReferenceHref, articleHref, REFERENCE } from '../../text/reference/articles.ts'
import { apiExampleHref, apiHref, PASTE_HREF } from '../../routing/router.ts'
import { exampleHref, CONCEPTS } from './concepts.ts'
import { KIPS } from './kips.ts'
import {
  fieldHref,
  formatFieldPath,
  formatFieldVersions,
  matchFields,
  normalize,
  RETIRED_PENALTY,
} from './match-fields.ts'
import { WIRE_TYPES, type WireType } from '../../text/reference/wire-types.ts'
import { SEARCHED_PAGES, wireTypeHref } from './pages.ts'
import { RECORD_CONCEPTS } from './record-concepts.ts'
import { matchName, searchApis, withVersionLast } from './search-apis.ts'
import type { SearchIndex } from './search-index.ts'
import { LESSONS } from './search-lessons.ts'
import type { Ranked } from './search-match.ts'
import { searchSettings } from './search-settings.ts'

const MESSAGE_RANK = 2.5
const SIZE_ERRORS = /^(?:MESSAGE_TOO_LARGE|RECORD_LIST_TOO_LARGE|Record too large for the client)$/

/** The matches of each kind, in the order of `KIND_HEADINGS`. Without an index only APIs are found. */
export function searchNames(typed: string, index: SearchIndex | null): Ranked[][] {
  const query = withVersionLast(typed)
    .replace(/\s+/g, ' ')
    .replace(/\bkip[\s_]*(?=\d)/i, 'kip-')
    .replace(/^ ?0x[\da-f]{1,4} ?$/i, (hex) => String((Number(hex) << 16) >> 16))
  const [, name = query, side, version] = /^(.+?)(?:\s*(request|response))?(?:\s+v(\d+))?$/i.exec(query.trim()) ?? []
  const hasVersion = ({ versions: { lo, hi } }: ApiInfo): boolean => Number(version) >= lo && Number(version) <= hi
  const describeVersion = (api: ApiInfo): string => {
    if (hasVersion(api)) return `v${Number(version)}${api.brokerVersions ? '' : ', retired'}`
    return api.brokerVersions ? `v${api.versions.hi}` : 'retired'
  }
  const search = (api: ApiInfo): string => {
    const parts = [
      hasVersion(api) && `v=${version}`,
      'values=example',
      side !== undefined && `side=${side.toLowerCase()}`,
    ]
    return `?${parts.filter(Boolean).join('&')}`
  }
  // A negative number is an error code.
  const found = name.startsWith('-') ? [] : searchApis(name.replace(/^api[ _]?(?:key)?[ :=]*(?=\d+$)/i, ''), listApis())
  const apis = found.map(({ api, letters, rank }): Ranked => ({
    kind: 'api',
    number: api.apiKey,
    name: api.name,
    letters,
    about: describeVersion(api),
    href: apiHref(api.name, search(api)),
    // A retired API comes first only for its whole name or key.
    rank: api.brokerVersions || rank === 0 ? rank : rank + RETIRED_PENALTY,
  }))
  if (query.trim() === '' || index === null) return [apis]
  const [errors, printed] = [errorsFor(query, index), messagesFor(typed, index)]
  return [
    apis,
    [...errors, ...printed.filter(({ kind, name }) => kind === 'error' && errors.every((one) => one.name !== name))],
    printed.filter(({ kind }) => kind === 'message'),
    conceptsFor(query),
    lessonsFor(query),
    fieldsFor(query, index),
    kipsFor(query, index),
    [...pagesFor(query), ...settingsFor(query), ...referencesFor(query), ...recordSizeFor([...errors, ...printed])],
  ]
}

/** Matches a name, also in the plural and without its article. */
function matchTitle(query: string, name: string): ReturnType<typeof matchName> {
  const toSingular = (text: string): string =>
    normalize(text.replace(/^(?:the|a|kafka) /i, '')).replace(/(?<=..)(?:(?<=ch)e)?s$/, '')
  const match = matchName(normalize(query), name)
  return toSingular(query.trim()) === toSingular(name) ? { rank: 0, letters: match?.letters ?? [] } : match
}

/** Finds errors by code, name, former name or Java exception, such as `UnknownTopicOrPartitionException`. */
function errorsFor(query: string, { errors }: SearchIndex): Ranked[] {
  // Logs print an exception with its Java package, which is removed here. Other dotted names are settings.
  const wanted = query
    .trim()
    .replace(/^(error code\s|error\s|code\s|(?:org\.[\w.]*|[\w.]*(?:errors?|kafka\w*))\.(?=[a-z]))\s*(?=\S)/i, '')
  const word = normalize(wanted).replace(/exception$/, '')
  return errors.flatMap(([code, { name, about = '', exception = '', formerly = '' }]): Ranked[] => {
    const href = `reference/errors/#${name}`
    if (/^-?\d+$/.test(wanted))
      return Number(wanted) === code ? [{ kind: 'error', number: code, href, name, letters: [], about, rank: 0 }] : []
    const positions = Array.from(name.matchAll(/[^_]/g), ({ index }) => index)
    const at = normalize(name).indexOf(word)
    if (word.length < 3) return []
    if (at < 0) {
      const isOther = [exception, formerly].some((other) => normalize(other).startsWith(word))
      return isOther ? [{ kind: 'error', number: code, href, name, letters: [], about, rank: 1 }] : []
    }
    const rank = word.length === positions.length ? 0 : at === 0 ? 1 : 6
    const letters = positions.slice(at, at + word.length)
    return [{ kind: 'error', number: code, href, name, letters, about, rank }]
  })
}

/**
 * The errors in a message as a client prints it. A code leads to the reference. A message without one is decoded, so its
 * match ranks behind a name that the query spells out.
 */
function messagesFor(query: string, { explainText }: SearchIndex): Ranked[] {
  const { answers = [] } = explainText?.(query, true) ?? {}
  return answers.map(({ code, name, meaning: about }): Ranked => {
    if (code === null)
      return { kind: 'message', name, about, href: PASTE_HREF, input: query, letters: [], rank: MESSAGE_RANK }
    return { kind: 'error', number: code, name, about, href: `reference/errors/#${name}`, letters: [], rank: 0.5 }
  })
}

function conceptsFor(query: string): Ranked[] {
  return [...CONCEPTS, ...RECORD_CONCEPTS].flatMap((concept): Ranked[] => {
    const match = matchTitle(query, concept.name)
    return match
      ? [{ kind: 'concept', name: concept.name, about: concept.about, href: exampleHref(concept), ...match }]
      : []
  })
}

/** Before all else, also before a concept of that name: a wire type, and a page of the reference by its very title. */
const FIRST_RANK = -2

/** The type with a calculator that a query names, also in the plural. */
function findWireType(query: string): WireType | undefined {
  const wanted = normalize(query)
  const isNamed = (name: string): boolean => wanted === normalize(name) || wanted === `${normalize(name)}s`
  return WIRE_TYPES.find(({ name, type, aliases = [] }) => type !== undefined && [name, ...aliases].some(isNamed))
}

/** A part of a title ranks behind concepts and fields that match about as well. */
const rankTitle = (rank: number): number => (rank <= 1 ? 2 * rank : rank + 5)

function pagesFor(query: string): Ranked[] {
  if (!/[a-z]{3}/i.test(query)) return []
  const type = findWireType(query)
  const article = REFERENCE.find(({ title }) => normalize(title) === normalize(query))
  const firstHref = type ? wireTypeHref(type.name) : article && articleHref('reference', article.id)
  return SEARCHED_PAGES.flatMap(([name, href, about]): Ranked[] => {
    if (href === firstHref) return [{ kind: 'page', name, about, href, rank: FIRST_RANK, letters: [] }]
    const match = matchTitle(query, name)
    return match ? [{ kind: 'page', name, about, href, ...match, rank: rankTitle(match.rank) }] : []
  })
}

const settingsFor = (query: string): Ranked[] =>
  searchSettings(query).map((setting) => ({ kind: 'page', href: `reference/settings/#${setting.name}`, ...setting }))

/** The search words that lead to an API's reference, and the section for each. */
const REFERENCE_WORDS: Readonly<Record<string, string | undefined>> = {
  reference: undefined,
  fields: 'request',
  grammar: 'versions',
  versions: 'versions',
  errors: 'errors',
}

/** The reference page of an API that the query names in full: `Fetch`, `Fetch v12 grammar`. */
function referencesFor(query: string): Ranked[] {
  const [, name = '', version, word = ''] =
    /^(.*?)(?: v(\d+))?(?: (reference|fields|grammar|versions|errors))?$/.exec(query.trim().toLowerCase()) ?? []
  const whole = getApi(normalize(query))
  const api = whole ?? getApi(normalize(name))
  if (!api || api.group === 'own') return []
  const hasVersion = Number(version) >= api.versions.lo && Number(version) <= api.versions.hi
  const href = apiReferenceHref(
    api.name,
    whole ? undefined : hasVersion ? `v${Number(version)}` : REFERENCE_WORDS[word],
  )
  const about = 'Fields by version, errors, settings and grammar.'
  return [{ kind: 'page', name: `${api.name} reference`, about, href, letters: [], rank: whole || word === '' ? 2 : 0 }]
}

function lessonsFor(query: string): Ranked[] {
  if (query.trim().length < 3) return []
  return LESSONS.flatMap(({ name, about, href, keywords = [], isStep }): Ranked[] => {
    const isKeyword = keywords.some((word) => [normalize(word), `${normalize(word)}s`].includes(normalize(query)))
    const match = isKeyword ? { rank: 0, letters: [] } : matchTitle(query, name)
    // A step's title is a sentence, which is no name for its first words.
    if (!match || (isStep && match.rank > 0)) return []
    return [{ kind: 'lesson', name, about, href, ...match, rank: rankTitle(match.rank) }]
  })
}

/** The places of one name in one message follow each other, and a nested one shows its path. */
function fieldsFor(query: string, { fields }: SearchIndex): Ranked[] {
  const byMessage = Map.groupBy(matchFields(query, fields), ({ field }) => `${field.name} ${field.api[field.side]}`)
  return [...byMessage.values()].flatMap((places) =>
    places.map(({ field, ...match }): Ranked => {
      const { name, type, api, side } = field
      const about = `${type.replace('[]', 'array of ')} in ${api.name} ${side}, v${formatFieldVersions(field)}`
      const path = formatFieldPath(field)
      const place = places.length > 1 && path !== name && { path }
      return { kind: 'field', name, about, href: fieldHref(field), ...place, ...match }
    }),
  )
}

/** The page of record sizes, behind an error that it is about. */
function recordSizeFor(errors: readonly Ranked[]): Ranked[] {
  const ranks = errors.filter(({ name }) => SIZE_ERRORS.test(name)).map(({ rank }) => rank)
  if (ranks.length === 0) return []
  const { id, title: name, about } = REFERENCE.find((article) => article.id === 'record-size')!
  const rank = Math.max(Math.min(...ranks), MESSAGE_RANK)
  return [{ kind: 'page', name, about, href: articleHref('reference', id), letters: [], rank }]
}

/** Finds KIPs by number. Those that changed a message are also found by their description. */
function kipsFor(query: string, { descriptions }: SearchIndex): Ranked[] {
  const [, isNamed, digits] = /^(kip)?[\s-]*(\d+)$/i.exec(query.trim()) ?? []
  const number = Number(digits)
  const match = (kip: number, about: string, href: string, rank = isNamed ? 0 : 2): Ranked => ({
    kind: 'kip',
    name: `KIP-${String(kip)}`,
    letters: [],
    about,
    href,
    rank,
  })
  const wanted = query.trim().toLowerCase().split(/\s+/)
  const isAbout = (about: string): boolean =>
    query.trim().length > 3 && wanted.every((word) => about.toLowerCase().includes(word))
  return [
    ...listApis().flatMap((api): Ranked[] => {
      const { kip, summary = '' } = descriptions.api(api.apiKey)
      const about = `${api.name} v${formatVersions(api.versions)}: ${summary}`
      return kip !== undefined && kip === number ? [match(kip, about, apiExampleHref(api.name))] : []
    }),
    ...KIPS.flatMap((one): Ranked[] => {
      const about = `${one.api} v${String(one.version)}: ${one.about}`
      if (one.kip === number) return [match(one.kip, about, exampleHref(one))]
      return isAbout(one.about) ? [match(one.kip, about, exampleHref(one), 8)] : []
    }),
  ]
}
