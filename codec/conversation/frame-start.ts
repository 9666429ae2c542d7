/** Finds out whether bytes are the start of a frame, from the bytes alone. */
import { int32At, uint16At } from '../bytes/numbers.ts'
import { utf8Decode } from '../bytes/utf8.ts'
import { API } from '../catalog/api-keys.ts'
import { getApi } from '../catalog/apis.ts'
import { mayFit } from '../diagnose/recognise/may-fit.ts'

export const SIZE_LENGTH = 4
/** The size, then API key, version and correlation id. */
export const REQUEST_HEAD = 12
/** The size and the correlation id. */
export const RESPONSE_HEAD = 8
/** A larger size means that these bytes are not the start of a frame. */
export const MAX_SIZE_PREFIX = 1 << 30
/** Longer client ids are legal, but more likely a coincidence. */
const MAX_CLIENT_ID_LENGTH = 1024
/** Versions above the newest known one that a request may have. */
const MAX_VERSIONS_AHEAD = 5

/**
 * Whether the first two int32s can be a request's size and its API key and version. Any version of ApiVersions is
 * allowed.
 */
export function isRequest(size: number, keyAndVersion: number): boolean {
  const isSize = size >= REQUEST_HEAD - SIZE_LENGTH && size <= MAX_SIZE_PREFIX && !isTls(size)
  const isFirst = keyAndVersion >> 16 === API.ApiVersions && keyAndVersion << 16 >= 0
  return isSize && (isFirst || isNearVersion(keyAndVersion))
}

function isNearVersion(keyAndVersion: number): boolean {
  const api = getApi(keyAndVersion >> 16)
  const version = (keyAndVersion << 16) >> 16
  return api !== undefined && version >= 0 && version <= api.versions.hi + MAX_VERSIONS_AHEAD
}

/**
 * Whether a request starts at an arbitrary position. The first numbers are not enough: a response with correlation id 7
 * starts like Produce v7. So the fields are checked as far as the bytes go. For versions newer than the catalog,
 * `isLikely` decides.
 */
export function isRequestStart(bytes: Uint8Array, at: number, end: number, isLikely: boolean): boolean {
  if (end - at < REQUEST_HEAD) return false
  const size = int32At(bytes, at)
  const keyAndVersion = int32At(bytes, at + SIZE_LENGTH)
  if (!isRequest(size, keyAndVersion)) return false
  const apiKey = keyAndVersion >> 16
  const version = (keyAndVersion << 16) >> 16
  const { versions, requestHeaderVersion } = getApi(apiKey)!
  const whole = SIZE_LENGTH + size
  if (end - at >= REQUEST_HEAD + 2 && requestHeaderVersion(version) > 0) {
    const idLength = uint16At(bytes, at + REQUEST_HEAD)
    if (idLength !== 0xffff && REQUEST_HEAD + 2 + idLength > whole) return false
  }
  const fitsIn = (one: number): boolean => fits(bytes, at, end, whole, 'request', apiKey, one)
  // Far from all known versions, the numbers alone say nothing.
  if (!isNearVersion(keyAndVersion)) return [versions.hi, versions.hi - 1].some(fitsIn)
  return version > versions.hi ? isLikely : fitsIn(version)
}

/** `text`: printable and not empty. `possible`: null, empty, or not among the bytes at hand. */
export type ClientIdCheck = 'text' | 'possible' | 'invalid'

/**
 * Checks the bytes where a request has its client id. That identifies a request with an unknown API or a malformed
 * body.
 */
export function checkClientId(bytes: Uint8Array, at: number, end: number): ClientIdCheck {
  const start = at + REQUEST_HEAD + 2
  if (at + SIZE_LENGTH > end) return 'possible'
  const room = at + SIZE_LENGTH + int32At(bytes, at) - start
  if (room < 0 || room > MAX_SIZE_PREFIX) return 'invalid'
  const length = start > end ? 0 : uint16At(bytes, start - 2)
  if (length === 0 || length === 0xffff) return 'possible'
  if (length > room || length > MAX_CLIENT_ID_LENGTH) return 'invalid'
  for (let i = start; i < Math.min(end, start + length); i++) if (bytes[i]! < 0x20) return 'invalid'
  return start + length > end ? 'possible' : 'text'
}

/** Whether the header of a known request with a client id begins here, whatever its body is. */
export const isRequestHeader = (bytes: Uint8Array, at: number, end: number): boolean =>
  end - at >= REQUEST_HEAD &&
  isRequest(int32At(bytes, at), int32At(bytes, at + SIZE_LENGTH)) &&
  checkClientId(bytes, at, end) === 'text'

/** Whether these four bytes start a TLS record. */
export const isTls = (first: number): boolean =>
  first >>> 24 >= 0x14 && first >>> 24 <= 0x17 && ((first >> 16) & 0xff) === 3

/** The largest expected response in bytes: for Fetch, then for other APIs. */
const MAX_RESPONSE_BYTES = [1 << 26, 1 << 23] as const

/** Whether the response to a request of this API and version begins here, by its fields. */
export function isResponseStart(bytes: Uint8Array, at: number, end: number, apiKey: number, version: number): boolean {
  const whole = SIZE_LENGTH + int32At(bytes, at)
  if (whole < RESPONSE_HEAD || whole > MAX_RESPONSE_BYTES[apiKey === API.Fetch ? 0 : 1]) return false
  const { versions } = getApi(apiKey) ?? {}
  if (!versions || version < versions.lo || version > versions.hi) return true
  // A broker that lacks the requested version of ApiVersions responds with v0.
  const isOldForm = apiKey === API.ApiVersions && fits(bytes, at, end, whole, 'response', apiKey, 0)
  return isOldForm || fits(bytes, at, end, whole, 'response', apiKey, version)
}

function fits(
  bytes: Uint8Array,
  at: number,
  end: number,
  whole: number,
  side: 'request' | 'response',
  apiKey: number,
  version: number,
): boolean {
  const frame = bytes.subarray(at, Math.min(at + whole, end))
  return mayFit(frame, { format: 'size+header+body', side, apiKey, version }, at + whole > end ? whole : undefined)
}

/** Reused, so that all connections of a client that reconnects often share one string. */
let lastClientId = ''

/**
 * The client id of the request that starts here; undefined if it is incomplete. All header versions have it at one
 * offset.
 */
export function clientIdAt(data: Uint8Array, at: number, end: number): string | undefined {
  if (at + REQUEST_HEAD > end || !isRequest(int32At(data, at), int32At(data, at + SIZE_LENGTH))) return undefined
  return clientIdInHeader(data, at + SIZE_LENGTH, end)
}

/** The same for a request header that starts here. */
export function clientIdInHeader(data: Uint8Array, at: number, end: number): string | undefined {
  const start = at + REQUEST_HEAD - SIZE_LENGTH + 2
  if (start > end) return undefined
  const length = uint16At(data, start - 2)
  if (length === 0xffff) return ''
  if (start + length > end) return undefined
  let same = 0
  while (same < length && data[start + same]! < 0x80 && data[start + same] === lastClientId.charCodeAt(same)) same++
  if (same === length && length === lastClientId.length) return lastClientId
  const text = data.subarray(start, start + length)
  // After a wrong length, it contains the fields behind it, which can be secret.
  return text.includes(0) ? undefined : (lastClientId = utf8Decode(text))
}

/** An int32 in the other byte order. */
export const swapBytes = (value: number): number =>
  (value << 24) | ((value & 0xff00) << 8) | ((value >> 8) & 0xff00) | (value >>> 24)
