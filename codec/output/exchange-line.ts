/** An exchange in one line for people: when, who, what, how large, how long, about what, and which errors. */
import { visibleText } from '../bytes/visible-text.ts'
import { getApi } from '../catalog/apis.ts'
import { type Exchange, latencyOf } from '../conversation/filter.ts'
import { type FrameFacts, NO_FACTS } from '../conversation/frame-facts.ts'

export type LinePaint = (ink: 'dim' | 'bold' | 'error', text: string) => string

/** Names that are shown before the line says how many more there are. */
const MOST_NAMES = 3

export function exchangeLine(exchange: Exchange, paint: LinePaint = (_, text) => text): string {
  const { list, request, response } = exchange
  const first = request >= 0 ? request : response
  const { names, client = 0 } = list.connections[list.connection(first)]!
  const [from, to] = [names[client], names[client === 0 ? 1 : 0]]
  const facts = exchange.facts()
  const { subject, errors } = describe(facts[0] ?? NO_FACTS, facts[1] ?? NO_FACTS)
  const sizes =
    list.kind(first) === 'message'
      ? `${sizeText(exchange, request)} → ${sizeText(exchange, response)}`
      : sizeText(exchange, first)
  let line = list.hasTimes ? `${paint('dim', (list.time(first) / 1e6).toFixed(6).padStart(11))}  ` : ''
  if (from !== '') line += `${(to === '' ? from : `${from} → ${to}`).padEnd(39)}  `
  line += `${paint('bold', nameOf(exchange).padEnd(24))}  ${sizes.padEnd(17)}  `
  line += answerText(exchange, facts[0]?.isOneWay === true).padStart(9) + subject
  if (errors !== '') line += `  ${paint('error', errors)}`
  const notes = exchange.notes()
  if (notes.length > 0) line += `  ${visibleText(notes.map(({ text }) => text).join('; '))}`
  return line.trimEnd()
}

interface Description {
  /** Topics, groups and records, each with its separator in front. */
  readonly subject: string
  readonly errors: string
}

/** Frames that are about the same share their facts, so a large capture has few different pairs. */
const descriptions = new WeakMap<FrameFacts, WeakMap<FrameFacts, Description>>()

function describe(first: FrameFacts, second: FrameFacts): Description {
  let cached = descriptions.get(first)
  if (!cached) descriptions.set(first, (cached = new WeakMap()))
  const known = cached.get(second)
  if (known) return known
  const records = first.records + second.records
  const parts = [
    shortList([...new Set([...first.topics, ...first.groups, ...second.topics, ...second.groups])]),
    records === 0 ? '' : `${String(records)} record${records === 1 ? '' : 's'}`,
    shortList([...first.contents, ...second.contents]),
  ]
  const description = {
    subject: parts.map((part) => (part === '' ? '' : `  ${visibleText(part)}`)).join(''),
    errors: shortList([...new Set([...first.errors, ...second.errors].map(({ name }) => name))]),
  }
  cached.set(second, description)
  return description
}

function nameOf({ list, request, response }: Exchange): string {
  const frame = request >= 0 ? request : response
  const kind = list.kind(frame)
  if (kind !== 'message') return kind.replace('sasl', 'SASL').replace('-', ' ')
  const apiKey = list.apiKey(frame)
  if (apiKey < 0) return 'answer without request'
  return `${getApi(apiKey)?.name ?? `API ${String(apiKey)}`} v${String(list.version(frame))}`
}

function sizeText({ list }: Exchange, frame: number): string {
  if (frame < 0) return '–'
  const size = list.size(frame)
  const text =
    size < 10_000 ? `${String(size)} B` : size < 1e7 ? `${(size / 1e3).toFixed(0)} kB` : `${(size / 1e6).toFixed(0)} MB`
  return list.isComplete(frame) ? text : `${text}, cut`
}

function answerText(exchange: Exchange, isOneWay: boolean): string {
  const latency = latencyOf(exchange)
  if (latency === undefined)
    return exchange.request < 0 || exchange.list.kind(exchange.request) !== 'message'
      ? ''
      : isOneWay
        ? 'acks=0'
        : 'no answer'
  return !exchange.list.hasTimes
    ? ''
    : latency < 1e6
      ? `${(latency / 1e3).toFixed(1)} ms`
      : `${(latency / 1e6).toFixed(1)} s`
}

const shortList = (names: readonly string[]): string =>
  names.slice(0, MOST_NAMES).join(', ') +
  (names.length > MOST_NAMES ? ` and ${String(names.length - MOST_NAMES)} more` : '')
