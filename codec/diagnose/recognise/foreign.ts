/** Recognises the bytes of other protocols that reach a Kafka port, or a Kafka client, by mistake. */
import { RECORD_TYPE_NAMES } from '../../net/tls/record-splitter.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { MASK } from '../../layout/secrets.ts'
import { findHttpSecrets } from '../../nested/secrets/http-secrets.ts'
import { findTextSecrets } from '../../nested/secrets/text-secrets.ts'
import type { ExplanationDetails, Foreign, ForeignProtocol } from '../diagnosis.ts'

/** The methods of HTTP/1.1, each with the space after it. */
const METHODS = ['GET ', 'POST ', 'PUT ', 'HEAD ', 'DELETE ', 'OPTIONS ', 'PATCH ', 'CONNECT ', 'TRACE ']
const TLS_HANDSHAKES: Readonly<Record<number, string>> = { 1: 'ClientHello', 2: 'ServerHello', 11: 'Certificate' }
const TLS_ALERTS: Readonly<Record<number, string>> = {
  0: 'close notify',
  10: 'unexpected message',
  40: 'handshake failure',
  42: 'bad certificate',
  46: 'certificate unknown',
  48: 'unknown CA',
  70: 'protocol version',
  112: 'unrecognized name',
}
/** PostgreSQL's codes where a protocol version is expected. */
const POSTGRES_CODES: Readonly<Record<number, string>> = {
  196608: 'StartupMessage',
  80877102: 'CancelRequest',
  80877103: 'SSLRequest',
  80877104: 'GSSENCRequest',
}
/** This many characters are reported as text even if no protocol is known that begins with them. */
const MIN_TEXT_LENGTH = 8

/** Undefined for what may be Kafka. The facts have the int32 that Kafka would read as the size, and its bytes as text. */
export function foreignProtocol(bytes: Uint8Array): Foreign | undefined {
  const text = leadingText(bytes)
  const found = detectTls(bytes) ?? detectPostgres(bytes) ?? detectByPrefix(bytes, text)
  if (!found) return undefined
  const size = bytes.length < 4 ? undefined : new DataView(bytes.buffer, bytes.byteOffset).getInt32(0)
  const sized: ExplanationDetails =
    size === undefined ? {} : { size, hex: hexEncode(bytes.subarray(0, 4)), spells: spelled(text.slice(0, 4)) }
  return {
    protocol: found.protocol,
    facts: { protocol: found.protocol, ...sized, follow: Math.max(0, bytes.length - 4), ...found.facts },
  }
}

interface DetectedProtocol {
  readonly protocol: ForeignProtocol
  readonly facts: ExplanationDetails
}

/** How version 2 of the PROXY protocol begins; version 1 is text. */
const PROXY_V2_SIGNATURE = '0d0a0d0a000d0a515549540a'

function detectByPrefix(bytes: Uint8Array, text: string): DetectedProtocol | undefined {
  if (hexEncode(bytes.subarray(0, 12)) === PROXY_V2_SIGNATURE || text.startsWith('PROXY '))
    return { protocol: 'proxy', facts: {} }
  const secret = Math.min(
    ...[...findTextSecrets(text), ...findHttpSecrets(bytes).slice(0, 1)].map(({ start }) => start),
  )
  const line = (secret < text.length ? text.slice(0, secret) + MASK : text).split(/\r?\n/, 1)[0] ?? ''
  if (METHODS.some((method) => text.startsWith(method))) return { protocol: 'http-request', facts: { line } }
  if (text.startsWith('HTTP/') || text === 'HTTP') return { protocol: 'http-response', facts: { line } }
  if (text.startsWith('PRI * HTTP/2')) return { protocol: 'http2', facts: { line } }
  if (text.startsWith('SSH-')) return { protocol: 'ssh', facts: { line } }
  if (text.startsWith('AMQP'))
    return { protocol: 'amqp', facts: { version: [...bytes.subarray(5, 8)].join('.') || 'unknown' } }
  if (/^[\r\n]+$/.test(text) && text.length === bytes.length)
    return { protocol: 'line-breaks', facts: { count: bytes.length } }
  const whole = text.length === Math.min(bytes.length, MAX_SCANNED_BYTES)
  return whole && text.length >= MIN_TEXT_LENGTH ? { protocol: 'text', facts: { line } } : undefined
}

function detectTls(bytes: Uint8Array): DetectedProtocol | undefined {
  const record = RECORD_TYPE_NAMES[bytes[0] ?? -1]
  if (record === undefined || bytes[1] !== 3 || bytes.length < 4 || bytes[2]! > 4) return undefined
  const length = (bytes[3]! << 8) | (bytes[4] ?? 0)
  // No record is longer, and a Kafka frame with such a size would have hundreds of megabytes. A client that reads only a
  // size has the first four bytes.
  if ((length === 0 && bytes.length > 4) || length > 16384 + 2048) return undefined
  const version = bytes[2] === 0 ? 'SSL 3.0' : `TLS 1.${String(bytes[2]! - 1)}`
  const inside = record === 'handshake' ? TLS_HANDSHAKES[bytes[5] ?? -1] : undefined
  const alert = record === 'alert' && length === 2 ? TLS_ALERTS[bytes[6] ?? -1] : undefined
  return { protocol: 'tls', facts: { record, version, length, message: inside ?? alert ?? '' } }
}

function detectPostgres(bytes: Uint8Array): DetectedProtocol | undefined {
  if (bytes.length < 8) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  const message = POSTGRES_CODES[view.getInt32(4)]
  if (message === undefined || view.getInt32(0) !== bytes.length) return undefined
  // A Metadata request v0 begins with the same code. It has a correlation id where PostgreSQL has the name of a parameter.
  if (message === 'StartupMessage' && bytes.length > 9 && bytes[8]! < 0x20) return undefined
  // PostgreSQL's length counts itself and Kafka's does not, so only a truncated Kafka frame could match.
  return { protocol: 'postgres', facts: { message, code: view.getInt32(4) } }
}

/** Only the start of a long text is checked. */
const MAX_SCANNED_BYTES = 512

/** The text that the bytes begin with: printable ASCII, tabs and line breaks. */
function leadingText(bytes: Uint8Array): string {
  let text = ''
  for (const byte of bytes.subarray(0, MAX_SCANNED_BYTES)) {
    if ((byte < 0x20 && byte !== 9 && byte !== 10 && byte !== 13) || byte > 0x7e) break
    text += String.fromCharCode(byte)
  }
  return text
}

/** The text with its line breaks written as CR and LF. */
const spelled = (text: string): string =>
  text.replaceAll('\r', ' CR ').replaceAll('\n', ' LF ').replace(/ {2}/g, ' ').trimStart()

/** For bytes that are masked whole. Their size would spell the first four. */
export function withoutQuotations({ protocol, facts: { size: _, hex: __, spells: ___, ...facts } }: Foreign): Foreign {
  return { protocol, facts: 'line' in facts ? { ...facts, line: MASK } : facts }
}
