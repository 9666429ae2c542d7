/** Edits and completes the text of a filter. */
import { capitalise } from '../../bytes/quantities.ts'
import { listKnownApis } from '../../catalog/apis.ts'
import { MEANINGS } from '../../catalog/meaning-tables.ts'
import { knownFields, quoteFilterValue } from './filter-fields.ts'
import { FILTER_KEYS, FILTER_WORDS, listStates } from './filter-terms.ts'
import { ROW_NAMES } from './row-terms.ts'
import { findValueEnd } from './shown-value.ts'

/** Puts the text in parentheses if it has a top-level `||`. */
function parenthesise(text: string): string {
  let depth = 0
  const tokens = /\b(?:key|value) *[!=]?= *|"[^"]*"|\|\||[()]/g
  for (let token; (token = tokens.exec(text)?.[0]);) {
    if (/^[kv]/.test(token)) tokens.lastIndex = findValueEnd(text, tokens.lastIndex) ?? tokens.lastIndex
    if (token === '||' && depth === 0) return `(${text})`
    depth += token === '(' ? 1 : token === ')' ? -1 : 0
  }
  return text
}

/** Microseconds since the start of the capture, both included. */
export type TimeRange = readonly [from: number, to: number]

const TIME_RANGE = /(?:^|\s)time>=(-?\d+(?:\.\d+)?)s time<=(-?\d+(?:\.\d+)?)s(?=\s|$)/

export function timeRangeOf(filter: string): TimeRange | undefined {
  const [, from, to] = TIME_RANGE.exec(filter) ?? []
  return from === undefined ? undefined : [Number(from) * 1e6, Number(to) * 1e6]
}

/** Replaces or removes the time range, which is widened to whole milliseconds. */
export function withTimeRange(filter: string, range: TimeRange | undefined): string {
  const rest = filter.replace(TIME_RANGE, '').trim()
  if (!range) return rest
  return narrowFilter(
    rest,
    `time>=${String(Math.floor(range[0] / 1e3) / 1e3)}s time<=${String(Math.ceil(range[1] / 1e3) / 1e3)}s`,
  )
}

/** The filter that matches what both match. */
export function narrowFilter(filter: string, term: string): string {
  const [first, second] = [parenthesise(filter.trim()), parenthesise(term)]
  if (first === '') return term
  return ` ${first} `.includes(` ${second} `) ? filter : `${first} ${second}`
}

export interface Completion {
  /** Replaces the text from `start` to the cursor. */
  readonly text: string
  readonly start: number
  readonly kind: string
}

/** Values that occur in a conversation, by filter key: `topic`, `client`. */
export type FilterNames = Readonly<Record<string, readonly string[]>>

const MAX_COMPLETIONS = 8

/** Completions for the term at the end of `typed`, best first. `terms` replaces the usual ones, by kind. */
export function completeFilter(typed: string, names: FilterNames, terms?: FilterNames): Completion[] {
  const part = typed
    .split(/[\s(|&]/)
    .at(-1)!
    .replace(/^-/, '')
  const isInQuotes = typed.replace(/\\./g, '').split('"').length % 2 === 0
  if (part === '' || isInQuotes) return []
  const [, prefix = '', rest = part] = /^(\w+(?::|!?=))(.*)$/.exec(part) ?? []
  const candidates = prefix === '' ? (terms ?? listTerms()) : listValues(prefix, names)
  const rank = (text: string): number => text.toLowerCase().indexOf(rest.toLowerCase(), prefix.length) - prefix.length
  const matching = Object.entries(candidates).flatMap(([kind, texts]) =>
    texts.filter((text) => rank(text) >= 0).map((text) => ({ text, kind, start: typed.length - part.length })),
  )
  // A finished term needs no list over its results.
  if (matching.some(({ text }) => text.toLowerCase() === part.toLowerCase())) return []
  const best = matching.sort((a, b) => Math.sign(rank(a.text)) - Math.sign(rank(b.text))).slice(0, MAX_COMPLETIONS)
  return best.map((one) => ({ ...one, text: toExactName(one.text) }))
}

/** A name that is chosen means only itself, but `topic:orders` would also match orders-retry. */
const toExactName = (term: string): string =>
  term.replace(/^(topic|group|client|broker):(?=.)/i, (_, key: string) => `${key.toLowerCase()}=`)

const listTerms = (): FilterNames => ({
  filter: [
    ...FILTER_WORDS,
    ...FILTER_KEYS.map((key) => `${key}:`),
    ...ROW_NAMES.map((name) => `${name}=`),
    'latency>',
    'size>',
    'time>',
  ],
  API: listKnownApis().map(({ name }) => name),
  field: [...knownFields().values()]
    .map(({ name }) => `${ROW_NAMES.includes(name) ? capitalise(name) : name}=`)
    .sort((a, b) => a.length - b.length),
})

function listValues(prefix: string, names: FilterNames): FilterNames {
  const key = prefix.replace(/\W/g, '').toLowerCase()
  const errors = Object.values(MEANINGS.table('errors')!.values).map(({ name }) => name)
  const all: FilterNames = {
    api: listTerms().API!,
    is: listStates(),
    error: errors.slice(1),
    errorcode: errors,
    ...names,
  }
  return Object.hasOwn(all, key) ? { '': all[key]!.map((value) => prefix + quoteFilterValue(value)) } : {}
}
