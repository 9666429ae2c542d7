/** The filter language of page and CLI: `Fetch error latency>100ms (topic:orders || Acks=0) "kettle"`. */
import { getApi } from '../../catalog/apis.ts'
import { fieldTerms, isKnownField, type Operator } from './filter-fields.ts'
import {
  apiTerm,
  type FilterTerm,
  isFilterKey,
  isProperty,
  keyedTerm,
  orEnding,
  propertyTerm,
  word,
} from './filter-terms.ts'
import type { Exchange } from '../outcome.ts'
import { TRANSACTION_MARKS } from '../records/record-marks.ts'
import { containsTerm, MARK_TERMS, RECORD_STATES } from './record-terms.ts'
import { ROW_NAMES, rowTerm } from './row-terms.ts'
import { findValueEnd, unquote } from './shown-value.ts'

export type { Exchange, FilterTerm }
export { latencyOf, waitOf } from '../outcome.ts'

export interface Filter {
  /** All have to match. */
  readonly terms: readonly FilterTerm[]
  /** Why a part of the text is invalid, as a sentence. */
  readonly problem?: string
  /** A hint on a part that is valid, but probably not what the user meant. */
  readonly hint?: string
  /** Whether it depends on the names of topics. */
  readonly usesTopics?: boolean
  /** @internal Whether it has a bare word, which can match a record without matching its exchange. */
  readonly hasBareWord?: boolean
  /** @internal Whether it depends on how transactions end. */
  readonly usesTransactions?: boolean
  /** @internal Whether it asks for failures, which for a Produce request with acks=0 only a later close shows. */
  readonly usesFailures?: boolean
}

interface FilterOptions {
  /** Whether the input is a broker's files, so that an error suggests no terms for traffic. */
  readonly isLog?: boolean
}

const COSTS: readonly FilterTerm['needs'][] = ['list', 'facts', 'bytes']
const MAX_DEPTH = 32

const NAME = String.raw`([a-z_][\w.]*)`
const OPERATOR = '(==|!=|<=|>=|=|<|>)'
const COMPARISON = new RegExp(NAME + OPERATOR, 'iy')
/** With a space on one side only, `records >1MB` is two terms. */
const SPACED_COMPARISON = new RegExp(String.raw`${NAME}\s+${OPERATOR}\s+`, 'iy')
/** What a row prints after a value that has a schema or a problem: `(avro, schema id 11)`. */
const SCHEMA_NOTE = / \((?=avro|protobuf|fits |schema id |[a-z-]+, )[\w., -]+\)/y

const matchesAll = (terms: readonly FilterTerm[], exchange: Exchange): boolean =>
  terms.every((term) => term.matches(exchange))

const costOf = (terms: readonly FilterTerm[]): FilterTerm['needs'] =>
  COSTS.findLast((cost) => terms.some(({ needs }) => needs === cost)) ?? 'list'

const not = (terms: readonly FilterTerm[]): FilterTerm[] =>
  terms.length === 0 ? [] : [{ needs: costOf(terms), matches: (exchange) => !matchesAll(terms, exchange) }]

/**
 * A recursive-descent parser. Each method returns terms that all have to match. An unfinished term yields none, because
 * the user may still be typing.
 */
class Parser {
  problem: string | undefined
  hint: string | undefined
  hasBareWord = false
  usesTransactions = false
  usesFailures = false
  #at = 0
  #depth = 0

  constructor(
    readonly text: string,
    readonly options: FilterOptions,
  ) {}

  alternatives(): FilterTerm[] {
    const all = [this.#sequence()]
    while (this.#eat(/\|\|/y)) all.push(this.#sequence())
    const given = all.filter((terms) => terms.length > 0)
    if (given.length < 2) return given.flat()
    return [{ needs: costOf(given.flat()), matches: (exchange) => given.some((terms) => matchesAll(terms, exchange)) }]
  }

  #sequence(): FilterTerm[] {
    const terms: FilterTerm[] = []
    const apis = new Set<number>()
    while (this.#hasTerm()) {
      const isNegated = this.#eat(/-(?=\S)/y) !== undefined
      const term = this.#term()
      if (typeof term === 'string') this.problem ??= term
      else if (isNegated) terms.push(...not(typeof term === 'number' ? [apiTerm(new Set([term]))] : term))
      else if (typeof term === 'number') apis.add(term)
      else terms.push(...term)
    }
    if (apis.size > 0) terms.unshift(apiTerm(apis))
    return terms.sort((a, b) => COSTS.indexOf(a.needs) - COSTS.indexOf(b.needs))
  }

  #hasTerm(): boolean {
    this.#eat(/(?:\s|&&)*/y)
    const next = this.text.slice(this.#at, this.#at + 2)
    return next !== '' && next !== '||' && !(this.#depth > 0 && next.startsWith(')'))
  }

  /** Returns terms, an API key, or an error message. */
  #term(): FilterTerm[] | number | string {
    if (this.#eat(/\(/y)) return this.#group()
    const start = this.#at
    const [, name, operator] = this.#eat(COMPARISON) ?? this.#eat(SPACED_COMPARISON) ?? []
    if (name !== undefined) return this.#comparison(name, (operator === '==' ? '=' : operator) as Operator, start)
    const key = this.#eat(/([a-z]+):/iy)?.[1]?.toLowerCase()
    const { value, isQuoted } = this.#value()
    if (key === undefined) return isQuoted ? [containsTerm(value)] : this.#word(value)
    if (key === 'is' && Object.hasOwn(RECORD_STATES, value)) return this.#mark(value)
    this.usesFailures ||= key === 'is' && value === 'failed'
    if (value === '' && !isQuoted) return isFilterKey(key) ? [] : this.#word(`${key}:`)
    const api = key === 'api' ? getApi(/^\d+$/.test(value) ? Number(value) : value) : undefined
    return api?.apiKey ?? asTerms(keyedTerm(key, value, isQuoted, this.options.isLog))
  }

  #group(): FilterTerm[] | string {
    if (this.#depth === MAX_DEPTH) return `Parentheses can be nested ${String(MAX_DEPTH)} deep.`
    this.#depth++
    const terms = this.alternatives()
    this.#depth--
    return this.#eat(/\)/y) ? terms : 'A closing parenthesis is missing.'
  }

  #word(text: string): FilterTerm[] | number | string {
    if (/^(?:[<>]=?)?$/.test(text)) return []
    if (/^(?:or|\|)$/i.test(text)) this.hint ??= `"${text}" is searched for in names. For alternatives, write ||.`
    if (/^and$/i.test(text)) this.hint ??= `"${text}" is searched for in names. All terms have to match without it.`
    const api = getApi(text)
    if (api) return api.apiKey
    if (Object.hasOwn(MARK_TERMS, text.toLowerCase())) return this.#mark(text.toLowerCase())
    const term = word(text)
    if (typeof term === 'string') return term
    this.hasBareWord ||= term.word !== undefined
    return [orEnding(text, term)]
  }

  #mark(name: string): FilterTerm[] {
    this.usesTransactions ||= Object.hasOwn(TRANSACTION_MARKS, name)
    return [orEnding(name, RECORD_STATES[name]!())]
  }

  #comparison(name: string, operator: Operator, start: number): FilterTerm[] | string {
    if (ROW_NAMES.includes(name)) return this.#rowComparison(name, operator, start)
    const { value, isQuoted } = this.#value()
    return value === '' && !isQuoted ? [] : this.#exchangeComparison(name, operator, value, isQuoted, start)
  }

  /** Among records, it compares only the record's own. An exchange also matches by a protocol field of that name. */
  #rowComparison(name: string, operator: Operator, start: number): FilterTerm[] | string {
    const from = this.#at
    const end = findValueEnd(this.text, from)
    this.#at = end ?? from
    // A word can start with a bracket.
    if (this.text[from] !== '"') this.#unquotedValue()
    const shown = this.text.slice(from, this.#at)
    if (shown === '') return []
    const own = rowTerm(name, operator, shown)
    if (typeof own === 'string') return own
    const quoted = unquote(shown)
    const fields = this.#exchangeComparison(name, operator, quoted ?? shown, quoted !== undefined, start)
    if (typeof fields === 'string') return fields
    if (own.needs === 'list')
      this.hint ??= `${name}${operator} compares only protocol fields. For a record's ${name}, use = or !=.`
    this.#eat(SCHEMA_NOTE)
    return [
      {
        needs: 'bytes',
        matches: (exchange) => own.matches(exchange) || (!exchange.record && matchesAll(fields, exchange)),
      },
    ]
  }

  #exchangeComparison(
    name: string,
    operator: Operator,
    value: string,
    isQuoted: boolean,
    start: number,
  ): FilterTerm[] | string {
    const terms = isProperty(name)
      ? asTerms(propertyTerm(name, operator, value))
      : fieldTerms(name, operator, value, isQuoted)
    if (!isProperty(name) && !isKnownField(name)) this.hint ??= `No Kafka schema has a field "${name}".`
    if (typeof terms === 'string' || operator !== '=' || name === 'group') return terms
    // `protocol=range` also finds the records of Kafka's own topics by their summary, and `CN=app` a client id.
    const inNames = word(this.text.slice(start, this.#at)) as FilterTerm
    return terms.map(({ needs, matches }) => ({
      needs: needs === 'list' ? 'facts' : needs,
      matches: (exchange) => inNames.matches(exchange) || matches(exchange),
    }))
  }

  /** In quotation marks, two of them stand for one. */
  #value(): { readonly value: string; readonly isQuoted: boolean } {
    const quoted = this.#eat(/"((?:[^"]|"")*)"?/y)?.[1]
    if (quoted !== undefined) return { value: quoted.replaceAll('""', '"'), isQuoted: true }
    return { value: this.#unquotedValue(), isQuoted: false }
  }

  #unquotedValue(): string {
    return this.#eat(this.#depth > 0 ? /(?:(?!\|\||&&)[^\s)])*/y : /(?:(?!\|\||&&)\S)*/y)![0]
  }

  #eat(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.#at
    const match = pattern.exec(this.text) ?? undefined
    if (match) this.#at = pattern.lastIndex
    return match
  }
}

const asTerms = (term: FilterTerm | string): FilterTerm[] | string => (typeof term === 'string' ? term : [term])

/** Parses a filter. Several API names mean any of them, a leading minus negates, and `||` binds less tightly than a space. */
export function parseFilter(text: string): Filter {
  return parseFilterWith(text)
}

export function parseFilterWith(text: string, options: FilterOptions = {}): Filter {
  const parser = new Parser(text, options)
  const terms = parser.alternatives()
  const { problem, hint, hasBareWord, usesTransactions, usesFailures } = parser
  const usesTopics = /\b(?:topic\s*[:=!]|log:)/i.test(text) || terms.some((term) => term.word !== undefined)
  return {
    terms,
    ...(hasBareWord && { hasBareWord }),
    ...(usesTransactions && { usesTransactions }),
    ...(usesFailures && { usesFailures }),
    ...(usesTopics && { usesTopics }),
    ...(problem !== undefined && { problem }),
    ...(hint !== undefined && { hint }),
  }
}

export const matchesFilter = ({ terms }: Filter, exchange: Exchange): boolean => matchesAll(terms, exchange)
