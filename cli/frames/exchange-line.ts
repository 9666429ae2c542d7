/** An exchange in one line for people: when, who, what, how large, how long, about what, and which errors. */
import { getApi, latencyOf, visibleText, type Exchange } from '../../codec/index.ts'
import type { Paint } from '../colours.ts'

/** Names that are shown before the line says how many more there are. */
const MOST_NAMES = 3

export function exchangeLine(exchange: Exchange, paint: Paint): string {
  const { list, request, response } = exchange
  const first = request >= 0 ? request : response
  const { names, client = 0 } = list.connections[list.connection(first)]!
  const [from, to] = client === 0 ? names : [names[1], names[0]]
  const peers = from === '' ? '' : (to === '' ? from : `${from} → ${to}`).padEnd(39)
  const isMessage = list.kind(first) === 'message'
  const facts = exchange.facts()
  const about = [...new Set(facts.flatMap(({ topics, groups }) => [...topics, ...groups]))]
  const records = facts.reduce((sum, one) => sum + one.records, 0)
  const errors = [...new Set(facts.flatMap((one) => one.errors.map(({ name }) => name)))]
  const parts = [
    paint('dim', !list.hasTimes ? '' : (list.time(first) / 1e6).toFixed(6).padStart(11)),
    peers,
    paint('bold', nameOf(exchange).padEnd(24)),
    (isMessage ? `${sizeText(exchange, request)} → ${sizeText(exchange, response)}` : sizeText(exchange, first)).padEnd(
      17,
    ),
    answerText(
      exchange,
      facts.some(({ isOneWay }) => isOneWay),
    ).padStart(9),
    visibleText(shortList(about)),
    records === 0 ? '' : `${String(records)} record${records === 1 ? '' : 's'}`,
    visibleText(shortList(facts.flatMap(({ contents }) => contents))),
    paint('error', shortList(errors)),
    visibleText(
      exchange
        .notes()
        .map(({ text }) => text)
        .join('; '),
    ),
  ]
  return parts
    .filter((part) => part !== '')
    .join('  ')
    .trimEnd()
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
