/**
 * Lists the `FrameSpec`s worth trying on unknown bytes, from their first bytes and the user's choices, without decoding.
 * Also has the checks behind that: whether bytes begin like a size, a request header or a record batch.
 */
import { int32At, int64At, isRecentTime } from '../bytes/numbers.ts'
import type { ApiInfo } from '../catalog/apis.ts'
import { getApi, listKnownApis } from '../catalog/apis.ts'
import type { Side } from '../frame/header.ts'
import { BATCH_HEADER, LOG_OVERHEAD, MAGIC_OFFSET } from '../records/value.ts'
import { inRange } from '../schema/versions.ts'
import { type LengthForm, LENGTH_FORMS, writtenAt } from '../bytes/written-length.ts'
import type { Format, FrameSpec } from '../frame/frame-spec.ts'
import { hasHeader, hasSize, headerStart } from '../frame/frame-spec.ts'
import { allFormats } from '../frame/nested-formats.ts'
import { MAX_SIZE_ERROR } from '../input/proof/whole-frames.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'

/** What the user knows or chose; every field is optional. */
export type Chosen = Partial<FrameSpec>

/** Whether a spec agrees with everything that was chosen. */
export const allowed = (spec: FrameSpec, chosen: Chosen): boolean =>
  (['format', 'side', 'apiKey', 'version'] as const).every(
    (key) => chosen[key] === undefined || spec[key] === chosen[key],
  )

/** The specs that a request header names, if the bytes begin with one: after a size, or without it. */
export function* requestSpecs(bytes: Uint8Array): Iterable<FrameSpec> {
  for (const format of ['size+header+body', 'header+body'] as const) {
    const spec = { format, side: 'request' as const }
    const named =
      swappedRequestAt(bytes, headerStart(spec)) ??
      requestAt(bytes, headerStart(spec)) ??
      apiAt(bytes, headerStart(spec))
    if (named) yield { ...spec, apiKey: named.apiKey, version: named.version }
  }
}

type ApiVersion = Pick<RequestStart, 'apiKey' | 'version'>

/** A known API key and version. */
function apiAt(
  bytes: Uint8Array,
  at: number,
  keyForm: LengthForm = 'int16',
  versionForm = keyForm,
): ApiVersion | undefined {
  const apiKey = writtenAt(bytes, at, keyForm)?.value ?? -1
  const version = writtenAt(bytes, at + 2, versionForm)?.value ?? -1
  return bytes.length >= at + 8 && inRange(getApi(apiKey)?.versions ?? null, version) ? { apiKey, version } : undefined
}

/** The API and version of a request header that is valid only in little-endian order. */
export const swappedRequestAt = (bytes: Uint8Array, at: number): ApiVersion | undefined =>
  apiAt(bytes, at) ? undefined : (apiAt(bytes, at, 'int16le') ?? apiAt(bytes, at, 'int16le', 'int16'))

/** Whether the size fits in little-endian order, with or without its own 4 bytes. */
export const hasSwappedSize = (bytes: Uint8Array): boolean =>
  bytes.length >= 8 &&
  int32At(bytes, 0) !== bytes.length - 4 &&
  [0, 4].includes(bytes.length - writtenAt(bytes, 0, 'int32le')!.value)

/** How the first four bytes, read as a size, compare with the number of bytes after them. */
export type SizeMatch =
  | 'whole' // as many bytes follow
  | 'truncated' // fewer bytes follow, but enough to recognise the frame
  | 'near' // nearly as many follow: it counts itself, or a few bytes were lost or added on the way
  | 'none' // hardly a size

/** The fraction of a frame that must be present to recognise it by its size, unless a header identifies it. */
const MIN_FRAME_FRACTION = 1 / 16

export function matchSize(bytes: Uint8Array): SizeMatch {
  const rest = bytes.length - 4
  const size = rest < 0 ? -1 : int32At(bytes, 0)
  if (size === rest) return 'whole'
  if (hasSwappedSize(bytes)) return 'near'
  if (size < 4 || rest < 4) return 'none'
  if (Math.abs(size - rest) <= MAX_SIZE_ERROR) return 'near'
  const named = requestAt(bytes, 4)
  // A count, a string of 4 bytes and another string also look like a header, but with text as its correlation id.
  const isHeader = named?.hasClientId === true && named.apiKey > 0 && !isClientId(bytes, 8, 4)
  const minRest = isHeader ? 0 : size * MIN_FRAME_FRACTION
  return size > rest && size <= MAX_FRAME_BYTES && rest >= minRest ? 'truncated' : 'none'
}

/** The API and version in a request header. */
export interface RequestStart {
  readonly apiKey: number
  readonly version: number
  /** Whether its client id is readable text, even if truncated. */
  readonly hasClientId: boolean
}

/** A header is still accepted if its version is this far ahead of the catalog. */
const MAX_VERSIONS_AHEAD = 3
const MAX_CLIENT_ID_LENGTH = 255
export const MIN_CLIENT_ID_LENGTH = 3

/**
 * The request header at `at`, if there can be one: a known API and version, and a client id that fits. Other versions
 * need a client id of readable text.
 */
export function requestAt(bytes: Uint8Array, at: number): RequestStart | undefined {
  if (bytes.length < at + 8) return undefined
  const [apiKey, version] = [int32At(bytes, at) >> 16, (int32At(bytes, at) << 16) >> 16]
  const api = getApi(apiKey)
  if (!api || version < 0) return undefined
  const isKnown = version >= api.versions.lo && version <= api.versions.hi
  if (isKnown && api.requestHeaderVersion(version) === 0) return { apiKey, version, hasClientId: false }
  const start = at + 10
  // The header may be truncated before its client id.
  if (bytes.length <= start) return isKnown && apiKey > 0 ? { apiKey, version, hasClientId: false } : undefined
  const length = ((bytes[at + 8]! << 24) >> 16) | bytes[at + 9]!
  const hasClientId = isClientId(bytes, start, length) || (isKnown && apiKey > 0 && hasIdInOtherForm(bytes, at + 8))
  if (hasClientId) return { apiKey, version, hasClientId }
  // Readable text after an impossible length still counts as a client id.
  const mayHaveClientId =
    (length >= -1 && length <= bytes.length - start) || (apiKey > 0 && isClientId(bytes, start, MIN_CLIENT_ID_LENGTH))
  return isKnown && mayHaveClientId ? { apiKey, version, hasClientId } : undefined
}

/** Whether the spec is that of a request with a size, and the bytes have a known API and a readable or null client id. */
export function hasPlausibleRequestHeader(bytes: Uint8Array, spec: FrameSpec): boolean {
  const start = spec.side === 'request' && hasSize(spec) ? requestAt(bytes, 4) : undefined
  const hasNullClientId = bytes[12] === 0xff && bytes[13] === 0xff
  return start !== undefined && (start.hasClientId || hasNullClientId)
}

/**
 * Whether bytes that decode as a response may really be a request with a broken header: the correlation id also reads as
 * a known API key and version, which is rare. The request's size may have been written as an int16.
 */
export function mayBeBrokenRequest(bytes: Uint8Array, spec: FrameSpec): boolean {
  if (spec.side !== 'response' || !hasHeader(spec)) return false
  if (bytes.length < 8) return false
  const size = int32At(bytes, 0)
  const at = size === bytes.length - 4 ? 4 : size >> 16 === bytes.length - 2 ? 2 : headerStart(spec)
  return (apiAt(bytes, at)?.apiKey ?? 0) > 0
}

/** The highest plausible version of an unknown API. */
const MAX_VERSION = 30

/** Whether a frame is a request of a newer API or a vendor's: its key is not known, and a client id follows. */
export function isOfUnknownApi(bytes: Uint8Array): boolean {
  if (bytes.length < 14 || int32At(bytes, 0) !== bytes.length - 4 || swappedRequestAt(bytes, 4)) return false
  if (getApi(int32At(bytes, 4) >> 16) || !mayBeKeyAndVersion(bytes, 4)) return false
  const length = (int32At(bytes, 10) << 16) >> 16
  // A small little-endian correlation id looks like a key whose second byte is 0.
  if (bytes[5] === 0 && length < MIN_CLIENT_ID_LENGTH) return false
  return length === -1 || (14 + length <= bytes.length && isClientId(bytes, 14, length))
}

/** Whether the four bytes at `at` could be some API's key and version. */
export const mayBeKeyAndVersion = (bytes: Uint8Array, at: number): boolean =>
  int32At(bytes, at) >= 0 && (int32At(bytes, at) & 0xffff) <= MAX_VERSION

/** Whether a client id of this length is readable text, as far as it is there. */
function isClientId(bytes: Uint8Array, start: number, length: number): boolean {
  if (length <= 0 || length > MAX_CLIENT_ID_LENGTH || start >= bytes.length) return false
  return bytes.subarray(start, start + length).every((byte) => byte >= 0x20 && byte < 0x7f)
}

/** Whether a client id at `at` has a length that is no int16. Only a complete id of a few characters proves that. */
function hasIdInOtherForm(bytes: Uint8Array, at: number): boolean {
  return LENGTH_FORMS.some((form) => {
    const written = writtenAt(bytes, at, form)
    return [0, 1].some((plus) => {
      const length = (written?.value ?? 0) - plus
      return (
        written &&
        length >= MIN_CLIENT_ID_LENGTH &&
        written.end + length <= bytes.length &&
        isClientId(bytes, written.end, length)
      )
    })
  })
}

/** Whether a version can be one that is newer than the catalog. */
export const mayBeNewer = ({ apiKey = -1, version = -1 }: Partial<FrameSpec>): boolean => {
  const hi = getApi(apiKey)?.versions.hi ?? Infinity
  return version > hi && version <= hi + MAX_VERSIONS_AHEAD
}

/** The keys and values in Kafka's own topics are much shorter. */
const MAX_VALUE_BYTES = 65_536

/** Record sets, metadata records and other contents of records, by how they begin. */
export function* recordSpecs(bytes: Uint8Array): Iterable<FrameSpec> {
  if (startsRecords(bytes) || startsPartialBatch(bytes)) yield { format: 'recordset' }
  if (startsMetadata(bytes)) yield { format: 'metadata-record-value' }
  if (bytes.length > MAX_VALUE_BYTES) return
  // Keys and values with a registry's prefix are ranked in value-reading.ts, and a record in record-reading.ts.
  for (const { name, fits } of allFormats())
    if (!READ_APART.includes(name) && !HAS_PREFIX.test(name) && fits(bytes)) yield { format: `reading:${name}` }
}

const READ_APART: readonly string[] = ['request', 'metadata-record', 'record']
const HAS_PREFIX = /^(?:record-value|schema-registry)/

/** Offsets of the first timestamp in a batch and in a message of magic 1. */
const TIMESTAMP_OFFSETS: Readonly<Record<number, number>> = { 1: 18, 2: 27 }

/** Whether the bytes begin with an offset below 2^44. */
const hasPlausibleOffset = (bytes: Uint8Array): boolean => int32At(bytes, 0) >>> 12 === 0

/** Whether the bytes begin like a batch or message, as far as they go. Its checksum cannot be verified if it is truncated. */
export function startsPartialBatch(bytes: Uint8Array): boolean {
  const at = TIMESTAMP_OFFSETS[bytes[MAGIC_OFFSET] ?? 0]
  if (at === undefined || !hasPlausibleOffset(bytes)) return false
  const length = int32At(bytes, 8)
  if (length <= bytes.length - LOG_OVERHEAD || length > MAX_FRAME_BYTES) return false
  if (bytes.length >= at + 8 && isRecentTime(int64At(bytes, at))) return true
  const epoch = int32At(bytes, LOG_OVERHEAD)
  const hasHeader = bytes[MAGIC_OFFSET] === 2 && length >= BATCH_HEADER - LOG_OVERHEAD && epoch >= -1 && epoch < 2 ** 16
  return hasHeader && bytes.length < at + 8 && int32At(bytes, 0) === 0
}

function startsRecords(bytes: Uint8Array): boolean {
  if (bytes.length <= MAGIC_OFFSET || bytes[MAGIC_OFFSET]! > 2) return false
  const length = int32At(bytes, 8)
  // The shortest entry, a message of magic 0 without key and value, has 14 bytes.
  if (length < 14 || length > Math.max(bytes.length, 2 ** 20)) return false
  if (length <= bytes.length) return true
  // No checksum confirms a truncated entry. Two numbers and a short name, as many responses begin, look like its start.
  const isShiftedNumber = length % 65_536 === 0
  return hasPlausibleOffset(bytes) && !isShiftedNumber && !isClientId(bytes, 10, length >> 16)
}

/** An unsigned varint, which should be 1, then the key of a record type and a version. */
function startsMetadata(bytes: Uint8Array): boolean {
  let at = 0
  while (at < 5 && bytes[at]! >= 0x80) at++
  // No varint ends in a zero. A consumer's request begins with the replica id -1, which looks like the start of one.
  const isVarint = bytes[at] !== 0 && (int32At(bytes, 0) !== -1 || bytes[at] === 0x0f)
  const isFrameVersion = at === 0 ? bytes[0] === 1 : isVarint
  return bytes.length >= at + 3 && isFrameVersion && bytes[at + 1]! < 64 && bytes[at + 2]! < 8
}

/** Which part of a frame the bytes are, and which side sends it. */
export type FormatAndSide = readonly [Format, Side]
/** The formats to try if the bytes have a size prefix. */
export const SIZED_FORMATS: readonly FormatAndSide[] = [['size+header+body', 'response']]
/** The formats to try if they have none. */
export const BARE_FORMATS: readonly FormatAndSide[] = [
  ['header+body', 'response'],
  ['body', 'response'],
  ['body', 'request'],
]

/** The specs of responses and bare bodies, which do not name their API: every API and version that `chosen` allows. */
export function* specsOfEveryApi(chosen: Chosen, parts: readonly FormatAndSide[]): Iterable<FrameSpec> {
  const api = chosen.apiKey === undefined ? undefined : getApi(chosen.apiKey)
  for (const [format, side] of parts)
    for (const one of api ? [api] : listKnownApis())
      for (const spec of versionsOf(one, format, side)) if (allowed(spec, chosen)) yield spec
}

function* versionsOf({ apiKey, versions }: ApiInfo, format: Format, side: Side): Iterable<FrameSpec> {
  for (let version = versions.hi; version >= versions.lo; version--) yield { format, side, apiKey, version }
}
