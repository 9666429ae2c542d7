/** Formats an exchange as one line of `wirescope frames`: time, endpoints, client, API, sizes, latency, subject and errors. */
import { visibleText } from '../../bytes/visible-text.ts'
import { apiName } from '../../catalog/api-keys.ts'
import { clientIdOf } from '../../analysis/filter/filter-terms.ts'
import { type FrameFacts, isTlsAlert, NO_FACTS } from '../../analysis/facts/frame-facts.ts'
import { type TopicIndex, topicIndexOf } from '../../analysis/facts/topic-index.ts'
import type { Connection } from '../../conversation/frame-list.ts'
import { type Exchange, latencyOf, OUTCOME_LABELS, outcomeOf } from '../../analysis/outcome.ts'
import { formatNames, formatSize } from '../../bytes/quantities.ts'
import { ownFileSuffix } from '../row/spec-label.ts'
import { SIDES } from '../../frame/header.ts'
import { unique } from '../../bytes/lists.ts'

export type LinePaint = (ink: 'dim' | 'bold' | 'error', text: string) => string

/** A cache with this many entries is cleared. */
const MAX_CACHE_ENTRIES = 1 << 12

function cache<Key>(texts: Map<Key, string>, key: Key, text: string): string {
  if (texts.size >= MAX_CACHE_ENTRIES) texts.clear()
  texts.set(key, text)
  return text
}

/** For the exchanges of one list. Most columns repeat, and formatting them anew takes longer than reading the capture. */
export class ExchangeLines {
  readonly #paint: LinePaint
  readonly #peers = new Map<number, string>()
  readonly #clients = new Map<string, string>()
  readonly #names = new Map<number | string, string>()
  #topics: TopicIndex | undefined

  constructor(paint: LinePaint = (_, text) => text) {
    this.#paint = paint
  }

  format(exchange: Exchange): string {
    const paint = this.#paint
    const { list, request, response } = exchange
    const first = request >= 0 ? request : response
    const connection = list.connection(first)
    const kind = list.kind(first)
    const api = kind === 'message' ? (list.apiKey(first) << 16) | (list.version(first) & 0xffff) : kind
    const facts = exchange.facts()
    const notes = exchange.notes()
    const { subject, errors } = describe(
      facts[0] ?? NO_FACTS,
      facts[1] ?? NO_FACTS,
      (this.#topics ??= topicIndexOf(list)),
    )
    const sizes =
      kind === 'message'
        ? `${sizeText(exchange, request)} → ${sizeText(exchange, response)}`
        : sizeText(exchange, first)
    const latency = latencyText(exchange)
    const client = clientIdOf(exchange)
    let line = list.hasTimes ? `${paint('dim', toFixed(list.time(first), 1e6, 6).padStart(11))}  ` : ''
    line += this.#peers.get(connection) ?? cache(this.#peers, connection, peersText(list.connections[connection]!))
    if (client !== '')
      line += this.#clients.get(client) ?? cache(this.#clients, client, column(visibleText(client).padEnd(14)))
    if (list.guessed.has(first)) line += column(paint('bold', `could be ${nameOf(exchange)}`.padEnd(24)))
    else line += this.#names.get(api) ?? cache(this.#names, api, column(paint('bold', nameOf(exchange).padEnd(24))))
    line += `${sizes.padEnd(17)}  ${latency.padStart(9)}${subject}`
    if (errors !== '') line += `  ${paint('error', errors)}`
    for (let i = 0; i < notes.length; i++) line += (i === 0 ? '  ' : '; ') + visibleText(notes[i]!.text)
    return latency === '' ? line.trimEnd() : line
  }
}

/** Adds the separator. Unlike `+`, `join` gives a flat string, which is quick to copy. */
const column = (text: string): string => [text, '  '].join('')

function peersText({ names, client = 0 }: Connection): string {
  const [from, to] = client === 0 ? names : [names[1], names[0]]
  return from === '' ? '' : column((to === '' ? from : `${from} → ${to}`).padEnd(39))
}

/** `(value / unit).toFixed(digits)`, by integer arithmetic where rounding is beyond doubt. */
function toFixed(value: number, unit: number, digits: 1 | 6): string {
  const scale = digits === 1 ? 10 : 1e6
  const exact = value / (unit / scale)
  const rounded = Math.round(exact)
  if (value < 0 || Math.abs(exact - rounded) > 0.49) return (value / unit).toFixed(digits)
  const whole = Math.floor(rounded / scale)
  return `${String(whole)}.${String((rounded - whole * scale) | 0).padStart(digits, '0')}`
}

interface Description {
  /** Topics, groups and records, each with its separator in front. */
  readonly subject: string
  readonly errors: string
  /** The size of `TopicIndex.namedLate` when it was made. It is stale once another topic id has got its name. */
  readonly lateNames: number
}

/** Frames with equal facts share one object, so a large capture has few different pairs. */
const descriptions = new WeakMap<FrameFacts, WeakMap<FrameFacts, Description>>()

function describe(first: FrameFacts, second: FrameFacts, index: TopicIndex): Description {
  let cached = descriptions.get(first)
  if (!cached) descriptions.set(first, (cached = new WeakMap()))
  const known = cached.get(second)
  const lateNames = index.namedLate.size
  if (known?.lateNames === lateNames) return known
  const parts = [
    formatNames([...new Set([first, second].flatMap(({ topics, groups }) => [...index.resolve(topics), ...groups]))]),
    describeRecords([first, second]),
    formatNames([...first.contents, ...second.contents]),
  ]
  const description = {
    lateNames,
    subject: parts.map((part) => (part === '' ? '' : `  ${visibleText(part)}`)).join(''),
    errors: [
      describeMalformed(first, second),
      formatNames([...new Set([...first.errors, ...second.errors].map(({ name }) => name))]),
    ]
      .filter(Boolean)
      .join(', '),
  }
  cached.set(second, description)
  return description
}

/** `malformed`, `malformed request`; empty for sound frames. A frame without a partner needs no side. */
export function describeMalformed(first: FrameFacts = NO_FACTS, second: FrameFacts = NO_FACTS): string {
  if (second.isMalformed) return first.isMalformed ? 'both malformed' : 'malformed response'
  if (!first.isMalformed) return ''
  return second === NO_FACTS ? 'malformed' : 'malformed request'
}

/** `5 records (+3 truncated)`; empty without records. */
export function describeRecords(facts: readonly FrameFacts[], format: (count: number) => string = String): string {
  const records = facts.reduce((sum, one) => sum + one.records, 0)
  const truncated = facts.reduce((sum, one) => sum + (one.truncatedRecords ?? 0), 0)
  if (records + truncated === 0) return ''
  const count = `${format(records)} record${records === 1 ? '' : 's'}`
  const isMinimum = facts.some((one) => one.hasMoreRecords)
  if (truncated > 0) return `${count} (+${format(truncated)}${isMinimum ? ' or more' : ''} truncated)`
  return isMinimum ? `at least ${count}` : count
}

function nameOf({ list, request, response }: Exchange): string {
  const frame = request >= 0 ? request : response
  const kind = list.kind(frame)
  if (kind !== 'message') return kind.replace('sasl', 'SASL').replace('-', ' ')
  const apiKey = list.apiKey(frame)
  if (apiKey < 0) return 'response without request'
  const version = list.version(frame)
  const files = unique(SIDES.map((side) => ownFileSuffix({ apiKey, version, side })))
  return `${apiName(apiKey, version)} v${String(version)}${files.join('').replace(') (', ', ')}`
}

function sizeText({ list }: Exchange, frame: number): string {
  if (frame < 0 || isTlsAlert(list, frame)) return '–'
  const text = formatSize(list.size(frame))
  return list.isTruncated(frame) ? `${text}, truncated` : text
}

function latencyText(exchange: Exchange): string {
  const outcome = outcomeOf(exchange)
  if (outcome !== 'answered') return OUTCOME_LABELS[outcome]
  const latency = latencyOf(exchange)
  if (latency === undefined || !exchange.list.hasTimes) return ''
  return latency < 1e6 ? `${toFixed(latency, 1e3, 1)} ms` : `${(latency / 1e6).toFixed(1)} s`
}
