/**
 * Finds the rows that may hold a password or a token because a SASL login is malformed, or is decoded as something
 * else.
 */
import { int32At, uint16At } from '../../bytes/numbers.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { messageOfShape, type NodeShape } from '../../layout/shape.ts'
import { isSoundSoFar } from '../../layout/sound-so-far.ts'
import type { Tape } from '../../layout/tape.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { isPlainText } from '../row-helpers.ts'

/** SaslAuthenticate has a token in its body. After SaslHandshake v0, tokens come without a header (KIP-43). */
const AUTHENTICATE = 36
const HANDSHAKE = 17
/** Well above the newest version of either API. */
const MAX_VERSION = 9

/** Codes of rows that hold text or any bytes. */
const CONTENT_CODES = new Set<NodeShape['code']>([
  'string',
  'compactString',
  'bytes',
  'compactBytes',
  'rawBytes',
  'rawText',
  'records',
  'compactRecords',
])

/** Whether a row with this shape and start may be a secret. */
type MayBeSecret = (shape: NodeShape, start: number) => boolean

/**
 * A test for the rows to mask: in a login request that is malformed or decoded as something else, all that may be part
 * of its token; in other broken bytes with a handshake or login among their frames, all that is undecoded. Undefined if
 * there is no login, or if it decodes cleanly as far as it goes. `isDecodedAsLogin`: the bytes are decoded as SaslAuthenticate.
 */
export function loginRows(tape: Tape, isDecodedAsLogin: boolean): MayBeSecret | undefined {
  const { problems, bytes } = tape
  const broken = problems.some(({ severity }) => severity !== 'info')
  const login = findLoginHeader(bytes)
  if (login === undefined && hasLaterToken(tape)) return ({ code }) => CONTENT_CODES.has(code)
  if (login === undefined)
    return broken && containsLogin(bytes)
      ? (shape, start) => isUndecoded(shape, start) && !isStartOfText(tape, shape, start)
      : undefined
  if (startsValidRecords(bytes)) return undefined
  if (isDecodedAsLogin && isSoundSoFar(tape)) return undefined
  if (!broken && (isDecodedAsLogin || !isMisreadLogin(tape, login))) return undefined
  const clientId = isDecodedAsLogin ? login + CLIENT_ID_OFFSET : -1
  return (shape, start) => (CONTENT_CODES.has(shape.code) ? start !== clientId : isInBody(shape))
}

const STRING_LENGTH_BYTES = 2
const SPACE = 0x20

/**
 * Whether a row is the start of a handshake's string, and nothing else. If wrong lengths made it reach into a token, it
 * would have the zeros of that token's size.
 */
const isStartOfText = (tape: Tape, { startOf }: NodeShape, start: number): boolean =>
  startOf !== undefined &&
  startsRequest(tape.bytes, 4, HANDSHAKE) &&
  isSoundSoFar(tape) &&
  tape.bytes.subarray(start + STRING_LENGTH_BYTES).every((byte) => byte >= SPACE)

/** Whether a row has bytes, and lies behind the fields of the header. */
export const isInBody = ({ region, code }: NodeShape): boolean =>
  region !== 'header' && region !== 'frame' && code !== 'none'

/** A header follows no size, a size, or a size that was written twice or as an int64. */
const HEADER_OFFSETS = [0, 4, 8]

/** The offset at which the bytes can have the header of a SaslAuthenticate request. */
export const findLoginHeader = (bytes: Uint8Array): number | undefined =>
  HEADER_OFFSETS.find((at) => startsRequest(bytes, at, AUTHENTICATE))

/** Where a header has its client id. Everything before it is a number. */
const CLIENT_ID_OFFSET = 8

/** The end of a message of PLAIN, a part of one of OAUTHBEARER or SCRAM, or the object identifier of Kerberos. */
export const TOKEN =
  /\0[^\p{Cc}\ufffd]+\0[^\p{Cc}\ufffd]{3,}\p{Cc}{0,2}$|\p{Cc}auth=|,r=[^,]{8}|\*\ufffdH\ufffd{2}\p{Cc}{4}/u
export const MAX_TOKEN_BYTES = 65536
const NULL_LENGTH = 0xffff

/**
 * Whether bytes that decode cleanly as something else are a login. Its API key is too little: an offset, an error code, a
 * schema id or a correlation id can have the same bytes.
 */
function isMisreadLogin({ bytes, shapes }: Tape, header: number): boolean {
  const messages = shapes.flatMap((shape) => messageOfShape(shape)?.schema.name ?? [])
  if (messages.includes('RequestHeader')) return false
  const rest = bytes.subarray(header + CLIENT_ID_OFFSET, MAX_TOKEN_BYTES)
  // Any bytes decode as a text or a value, so that says nothing against a login with an unknown mechanism.
  return TOKEN.test(utf8Decode(rest)) || (messages.length === 0 && startsWithClientId(rest))
}

function startsWithClientId(bytes: Uint8Array): boolean {
  const length = uint16At(bytes, 0)
  if (length === NULL_LENGTH) return true
  return length > 0 && 2 + length < bytes.length && isPlainText(bytes.subarray(2, 2 + length))
}

const isUndecoded: MayBeSecret = ({ role }) => role === 'undecoded' || role === 'tagData'

/** Whether a request header of this API can begin at `at`, big-endian or little-endian. */
function startsRequest(bytes: Uint8Array, at: number, apiKey: number): boolean {
  // In a long run of zeros this is called for every fourth byte, so it allocates nothing.
  const [a, b, c, d] = [bytes[at] ?? 1, bytes[at + 1] ?? 1, bytes[at + 2] ?? 1, bytes[at + 3] ?? 1]
  return (a === 0 && b === apiKey && c === 0 && d <= MAX_VERSION) || (a === apiKey && b === 0 && c + d <= MAX_VERSION)
}

/** Follows the sizes of frames while they have `minSize`, and gives the offset of the first header that `isWanted` accepts. */
function findHeader(bytes: Uint8Array, minSize: number, isWanted: (header: number) => boolean): number | undefined {
  for (let at = 0; at + 8 <= bytes.length; at += 4 + int32At(bytes, at)) {
    if (isWanted(at + 4)) return at + 4
    if (int32At(bytes, at) < minSize) break
  }
  return undefined
}

/** Whether a handshake or a login is among several frames. */
function containsLogin(bytes: Uint8Array): boolean {
  const isLogin = (at: number): boolean => startsRequest(bytes, at, AUTHENTICATE) || startsRequest(bytes, at, HANDSHAKE)
  return startsRequest(bytes, 0, HANDSHAKE) || findHeader(bytes, 0, isLogin) !== undefined
}

/** A request header with a null client id, without the size. */
const MIN_REQUEST_SIZE = 10

/** Whether several frames are read as one value, and a later one is a login. */
function hasLaterToken(tape: Tape): boolean {
  const { bytes } = tape
  if (tape.length > 1 && tape.shape(1).region === 'frame') return false
  const header = findHeader(bytes, MIN_REQUEST_SIZE, (at) => startsRequest(bytes, at, AUTHENTICATE))
  return header !== undefined && startsWithClientId(bytes.subarray(header + CLIENT_ID_OFFSET))
}
