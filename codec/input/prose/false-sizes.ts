/** Numbers in a message that a program read as a size, and that are really the first four bytes of another protocol. */
import { hexEncode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import type { Range } from '../../bytes/range.ts'
import { RECORD_TYPE_NAMES } from '../../net/tls/record-splitter.ts'
import type { SizeMeaning } from '../model/understood.ts'

/** First four characters of protocols that reach a Kafka port by mistake. */
const STARTS: Partial<Record<string, SizeMeaning['protocol']>> = {
  HTTP: 'http',
  'GET ': 'http-request',
  POST: 'http-request',
  'PUT ': 'http-request',
  HEAD: 'http-request',
  DELE: 'http-request',
  OPTI: 'http-request',
  PATC: 'http-request',
  CONN: 'http-request',
  'PRI ': 'http2',
  'SSH-': 'ssh',
  AMQP: 'amqp',
}

const TLS_VERSIONS = ['SSL 3.0', 'TLS 1.0', 'TLS 1.1', 'TLS 1.2', 'TLS 1.3']

/** The meaning of an int32, big-endian as on the wire, or undefined where it may be a real number. */
function sizeMeaning(size: number): SizeMeaning | undefined {
  const bytes = [24, 16, 8, 0].map((shift) => (size >>> shift) & 0xff)
  const hex = hexEncode(Uint8Array.from(bytes))
  const text = String.fromCharCode(...bytes)
  if (text === '\r\n\r\n') return { protocol: 'line-breaks', text, hex }
  const record = RECORD_TYPE_NAMES[bytes[0]!]
  const version = TLS_VERSIONS[bytes[2]!]
  if (record !== undefined && bytes[1] === 3 && version !== undefined)
    return { protocol: 'tls', text: record, version, hex }
  if (bytes.some((byte) => (byte < 0x20 && byte !== 0x0a && byte !== 0x0d) || byte > 0x7e)) return undefined
  return { protocol: STARTS[text] ?? 'text', text, hex }
}

/** The names of HTTP's methods are ordinary words too, so only what a server says first counts. */
const OF_SERVERS: readonly (SizeMeaning['protocol'] | undefined)[] = ['http', 'tls', 'ssh', 'amqp']

/** Whether bytes begin like the reply of a server that is no broker. */
export const isForeignReply = (bytes: Uint8Array): boolean =>
  bytes.length >= 4 && OF_SERVERS.includes(sizeMeaning(int32At(bytes, 0))?.protocol)

const LARGE_NUMBER = /(?<![\w.-])\d{8,10}(?![\w-]|\.\d)/g
/** Words that mark a number beside them as a size. */
const ABOUT_SIZES = /size|length|\blarge|receive|\bbytes|frame|message|payload|limit|max/i
/** How far from the number such a word can be. */
const MAX_WORD_DISTANCE = 200
const MAX_INT32 = 0x7fffffff

export interface FalseSize extends Range {
  readonly meaning: SizeMeaning
  /** Whether it was read inside a message, as the size of an array, a string or bytes. */
  readonly isInMessage: boolean
}

export function* findFalseSizes(text: string): Generator<FalseSize> {
  for (const { 0: value, index: start } of text.matchAll(LARGE_NUMBER)) {
    const meaning = Number(value) <= MAX_INT32 ? sizeMeaning(Number(value)) : undefined
    if (!meaning) continue
    const end = start + value.length
    const before = text
      .slice(Math.max(0, start - MAX_WORD_DISTANCE), start)
      .split('\n')
      .at(-1)!
    const after = text.slice(end, end + MAX_WORD_DISTANCE).split('\n')[0]!
    const isAlone = (before + after).trim() === ''
    // Four arbitrary letters are chance unless the number is called a size, or compared with one.
    const isSize =
      meaning.protocol === 'text' ? isCalledSize(before, after) : isAlone || ABOUT_SIZES.test(before + after)
    const isInMessage = FIELD_BEFORE.test(before)
    // Inside a message, the start of another protocol is a coincidence.
    if (isInMessage ? meaning.protocol !== 'tls' : isSize) yield { start, end, meaning, isInMessage }
  }
}

/** As Java's parsers name the size of a field. A frame's size has other words. */
const FIELD_BEFORE = /\b(?:reading (?:byte )?(?:array|bytes)|allocate a collection) of (?:size )?$/i

const SIZE_BEFORE =
  /(?:size|length|\blen|\bbytes|frame|message|payload|receive|response|request)\W{0,4}(?:(?:of|is|was|too|large|long|big|invalid)\W{1,4}){0,3}$/i
const SIZE_AFTER = /^\W{0,3}(?:bytes|is too|too large|exceeds|larger|> ?\d)/i
const isCalledSize = (before: string, after: string): boolean => SIZE_BEFORE.test(before) || SIZE_AFTER.test(after)
