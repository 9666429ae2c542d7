/** Turns the texts of the page's boxes, which its URL also has, into numbers. */
import {
  type FitQuestion,
  formatNumber,
  isCodec,
  listSizeLimits,
  MAX_WIRE_BYTES,
  measureProduce,
  type PlannedRecords,
  SIZE_CLIENTS,
  type SizeClient,
  unique,
} from '../../../../codec/index.ts'
import type { CalculatorInput } from '../../../features/calculator/use-linked-input.ts'

const EXAMPLE_TOPIC = 'orders'
const MAX_TOPIC_BYTES = 249
const MAX_STRING_BYTES = 32_767
const MAX_HEADERS = 1000

/** The names in the URL. `compressed` is the measured size of a pasted value under `codec`. */
export const PARAMETERS = [
  ...['client', 'key', 'value', 'headers', 'records', 'codec', 'compressed', 'topic', 'clientId'],
  ...unique(SIZE_CLIENTS.flatMap(listSizeLimits).map(({ name }) => name)),
]

/** A record's text can be pasted into any box, and must not reach the URL. */
export const keepSizes = (input: CalculatorInput): CalculatorInput =>
  Object.fromEntries(
    Object.entries(input).filter(
      ([name, text = '']) => name === 'client' || name === 'codec' || !/[^\d\s,_+;]/.test(text),
    ),
  )

export interface Reading {
  readonly client: SizeClient
  /** What each box shows: its input, or its default. */
  readonly texts: Readonly<Record<string, string>>
  /** A sentence for each wrong box, by its parameter. */
  readonly problems: ReadonlyMap<string, string>
  /** Undefined if there are problems. */
  readonly question: FitQuestion | undefined
}

/** Digits, which may be grouped as the page prints them. */
const WHOLE_NUMBER = /^(?:\d+|\d{1,3}(?:[,_ ]\d{3})+)$/

/** Undefined unless each header is two sizes, as in `11+55, 4+16`. */
function readHeaders(text: string): PlannedRecords['headers'] | undefined {
  const items = text.replace(/\s*\+\s*/g, '+').match(/[^\s,;]+/g) ?? []
  if (items.length > MAX_HEADERS || !items.every((item) => /^\d+\+\d+$/.test(item))) return undefined
  const sizes = items.map((item) => item.split('+').map(Number))
  if (sizes.flat().some((size) => size > MAX_WIRE_BYTES)) return undefined
  return sizes.map(([name, value]) => ({ name: name!, value: value! }))
}

const resize = (name: string, length: number): string => name.padEnd(length, 'x').slice(0, length)

export function readQuestion(input: CalculatorInput): Reading {
  const chosen = SIZE_CLIENTS.find(({ id }) => id === (input.client ?? 'java'))
  const client = chosen ?? SIZE_CLIENTS[0]!
  const { headers: headersText = '', codec = 'none' } = input
  const texts: Record<string, string> = { client: input.client ?? client.id, headers: headersText, codec }
  const problems = new Map<string, string>()
  if (!chosen) problems.set('client', 'This link names a client that the page does not know. Choose one.')
  if (codec !== 'none' && !isCodec(codec))
    problems.set('codec', 'This link names a codec that the page does not know. Choose one.')

  /** An empty box has its default, or else zero. */
  const read = (name: string, label: string, shown: number, [min, max]: readonly [number, number]): number => {
    const text = (texts[name] = input[name] ?? formatNumber(shown)).trim()
    if (text === '') return name === 'value' ? 0 : shown
    const number = WHOLE_NUMBER.test(text) ? Number(text.replace(/\D/g, '')) : NaN
    if (number >= min && number <= max) return number
    problems.set(name, `${label} must be a whole number from ${formatNumber(min)} to ${formatNumber(max)}.`)
    return shown
  }
  const anySize = [0, MAX_WIRE_BYTES] as const
  const key = read('key', 'The key’s size', 0, anySize)
  const value = read('value', 'The value’s size', 1_048_500, anySize)
  const headers = readHeaders(headersText)
  if (!headers)
    problems.set(
      'headers',
      `Give each header as the sizes of its name and value, such as 11+55, 4+16. Use whole numbers up to ${MAX_WIRE_BYTES}, and at most ${formatNumber(MAX_HEADERS)} headers.`,
    )
  const count = read('records', 'The number of records', 1, [1, MAX_WIRE_BYTES])
  const isMeasured = isCodec(codec) && Boolean(input.compressed)
  const compressedValue = isMeasured ? read('compressed', 'The link’s compressed size', 0, anySize) : undefined
  const topic = resize(
    EXAMPLE_TOPIC,
    read('topic', 'The topic name’s size', EXAMPLE_TOPIC.length, [1, MAX_TOPIC_BYTES]),
  )
  const idBytes = read('clientId', 'The client id’s size', client.clientId.length, [0, MAX_STRING_BYTES])
  const settings = Object.fromEntries(
    listSizeLimits(client).map(({ name, range, default: usual }) => [name, read(name, name, usual, range)]),
  )
  const records = { key, value, headers: headers ?? [], count, compressedValue }
  const request = { version: client.version, clientId: resize(client.clientId, idBytes), topic }
  if (problems.size === 0 && measureProduce({ ...records, compressedValue: undefined }, request).batch > MAX_WIRE_BYTES)
    problems.set(
      'value',
      `These sizes are too large: no batch can have more than ${formatNumber(MAX_WIRE_BYTES)} bytes.`,
    )
  return { client, texts, problems, question: problems.size === 0 ? { client, records, request, settings } : undefined }
}
