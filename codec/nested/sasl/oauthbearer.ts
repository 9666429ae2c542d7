/**
 * SASL OAUTHBEARER (RFC 7628, KIP-255): a GS2 header and key=value pairs, separated by the byte 1. An error is JSON.
 */
import { utf8Decode } from '../../bytes/utf8.ts'
import type { NestedFormat } from '../nested-format.ts'
import { EQUALS, readGs2Header, saslInstance, SaslRows } from './rows.ts'

const SEPARATOR = 1
const MAX_MESSAGE_BYTES = 65536
const LABEL = 'OAUTHBEARER'

const isPair = (text: string): boolean => /^[A-Za-z]+=/.test(text)

/** The client's login message, the server's error, and the single byte with which the client acknowledges the error. */
export const SASL_OAUTHBEARER: NestedFormat = {
  name: 'sasl-oauthbearer',
  label: 'SASL OAUTHBEARER',
  group: 'security',
  fits: (bytes) => {
    if (bytes.length === 1) return bytes[0] === SEPARATOR
    if (bytes.length === 0 || bytes.length > MAX_MESSAGE_BYTES) return false
    const text = utf8Decode(bytes)
    return isClientFirst(text) || isRefusal(text)
  },
  instances: () => [
    saslInstance(`${LABEL} client-first`, 'request', 'n,,\x01auth=Bearer token\x01\x01'),
    saslInstance(`${LABEL} with an authorization id`, 'request', 'n,a=user,\x01auth=Bearer token\x01\x01'),
    saslInstance(`${LABEL} with an extension`, 'request', 'n,,\x01auth=Bearer token\x01name=value\x01\x01'),
    saslInstance(`${LABEL} server error`, 'response', '{"status":"invalid_token"}'),
  ],
  read: (tape, start, end, region) => {
    const rows = new SaslRows(tape, start, end, region, ['\x01'])
    const first = tape.bytes[start]
    if (start === end) return { label: LABEL }
    if (first === SEPARATOR) {
      rows.separator()
      if (rows.at < end) rows.broken('nothing after a single byte 1')
      return { label: `${LABEL} end` }
    }
    if (first === 0x7b) {
      rows.text('error', end)
      return { label: `${LABEL} server error` }
    }
    if (readGs2Header(rows)) readPairs(rows)
    return { label: `${LABEL} client-first` }
  },
}

function readPairs(rows: SaslRows): void {
  const { tape, end } = rows
  if (rows.at === end || tape.bytes[rows.at] !== SEPARATOR) return rows.broken('a byte 1 after the GS2 header')
  rows.separator()
  while (rows.at < end && tape.bytes[rows.at] !== SEPARATOR) {
    const equals = rows.find(EQUALS)
    const separator = rows.find(SEPARATOR)
    if (separator < 0) return rows.broken('a pair that a byte 1 ends')
    if (equals < 0 || equals > separator) return rows.broken('a key and "="')
    const key = utf8Decode(tape.bytes.subarray(rows.at, equals))
    const isExtension = !['auth', 'host', 'port'].includes(key)
    rows.text('attribute', equals + 1, { entry: true, ...(isExtension && { words: 'extensionName' }) })
    if (key === 'auth') readCredentials(rows, separator)
    else if (key === 'host' || key === 'port') rows.text(key, separator)
    else rows.text('extension', separator, { entry: true })
    rows.separator()
  }
  if (rows.at === end) return rows.broken('a second byte 1 at the end')
  rows.separator()
  if (rows.at < end) rows.broken('the end')
}

/** The scheme with the space after it, usually `Bearer`, then the token. */
function readCredentials(rows: SaslRows, end: number): void {
  const space = rows.find(0x20)
  if (space >= 0 && space < end) rows.text('scheme', space + 1)
  rows.text('token', end, { secret: true })
}

function isClientFirst(text: string): boolean {
  const [header, ...pairs] = text.split('\x01')
  if (pairs.pop() !== '' || pairs.pop() !== '') return false
  return (
    /^(n|y|p=[^,]+),(a=[^,]*)?,$/.test(header ?? '') &&
    pairs.every(isPair) &&
    pairs.some((pair) => pair.startsWith('auth='))
  )
}

/** Whether the text is an error of the server (section 3.2.2): an object with a status. */
function isRefusal(text: string): boolean {
  if (!text.startsWith('{')) return false
  try {
    return 'status' in (JSON.parse(text) as object)
  } catch {
    return false
  }
}
