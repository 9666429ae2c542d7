/** How plausible a single value is, in the points of `weights.ts`. Zero is neutral: misaligned reads are full of zeros. */
import { getApi } from '../../catalog/apis.ts'
import {
  API_KEY_SCORES,
  BOOL_SCORES,
  ERROR_CODE_SCORES,
  INT8_SCORES,
  INT16_SCORES,
  INT32_SCORES,
  INT64_SCORES,
  RANDOM_UUID_BONUS,
  TEXT_SCORES,
} from '../weights.ts'

/** The largest error code in Kafka, with room for new ones. */
const MAX_ERROR_CODE = 150
/** Milliseconds from 2001 to 2100. */
const PLAUSIBLE_TIMES_MS = [978_307_200_000, 4_102_444_800_000] as const
const WEEK_MS = 604_800_000
/** The bytes of a string that are checked. */
const MAX_CHECKED_BYTES = 256

export const scoreBool = (value: number): number =>
  value === 0 ? 0 : value === 1 ? BOOL_SCORES.true : BOOL_SCORES.other

/** `width` is in bytes. */
export function scoreInteger(name: string, width: number, value: number): number {
  if (width === 1) return value >= -1 && value < 32 ? 0 : INT8_SCORES.large
  if (width === 2) return scoreInt16(name, value)
  return width === 4 ? scoreInt32(name, value) : scoreInt64(name, value)
}

/** A number that was read too late, or in the wrong byte order, ends in a zero byte. */
const isShifted = (value: number): boolean => value % 256 === 0 && value % 1000 !== 0

function scoreErrorCode(code: number): number {
  if (code === 0) return ERROR_CODE_SCORES.none
  // A misread count of 1 is far more common than OFFSET_OUT_OF_RANGE.
  if (code === 1) return 0
  return code >= -1 && code <= MAX_ERROR_CODE ? ERROR_CODE_SCORES.known : ERROR_CODE_SCORES.unknown
}

function scoreInt16(name: string, value: number): number {
  if (name.endsWith('ErrorCode')) return scoreErrorCode(value)
  if (name === 'ApiKey') return value === 0 ? 0 : getApi(value) ? API_KEY_SCORES.known : API_KEY_SCORES.unknown
  if (name === 'Acks') return Math.abs(value) <= 1 ? 0 : INT16_SCORES.unknownAcks
  return (value >= -1 && value < 256) || name === 'Port'
    ? 0
    : isShifted(value)
      ? INT16_SCORES.shifted
      : INT16_SCORES.large
}

/** As when an int16 and the start of a null are read as one number. */
const endsInMinusOne = (value: number): boolean => (value & 0xffff) === 0xffff
const USES_ALL_16_BITS = /(?:Port|Bytes)$/

function scoreInt32(name: string, value: number): number {
  // Correlation ids are counted from 0 for each connection.
  if (name === 'correlationId') return value >= 0 && value < 65536 ? 0 : INT32_SCORES.oddCorrelationId
  if (name === 'Port' && (value < -1 || value > 65535)) return INT32_SCORES.oddPort
  if (value === 0) return 0
  if (name === 'ThrottleTimeMs')
    return value > 0 && value <= 300_000 && !isShifted(value) ? 0 : INT32_SCORES.oddThrottleTime
  if (value === -1) return INT32_SCORES.minusOne
  if (value === 0x7fffffff || value === -0x80000000) return INT32_SCORES.extreme
  if (value < -2 || value > WEEK_MS) return INT32_SCORES.outOfRange
  if (endsInMinusOne(value) && !USES_ALL_16_BITS.test(name)) return INT32_SCORES.twoFields
  if (isShifted(value) && name.endsWith('Bytes')) return INT32_SCORES.roundByteCount
  if (isShifted(value)) return value < 65536 ? INT32_SCORES.shiftedSmall : INT32_SCORES.shiftedLarge
  return value < 65536 || value % 1000 === 0 ? INT32_SCORES.usual : INT32_SCORES.large
}

const isTime = (ms: number): boolean => ms > PLAUSIBLE_TIMES_MS[0] && ms < PLAUSIBLE_TIMES_MS[1]

/** Seconds in place of milliseconds are a common slip, and say nothing against a reading. */
function scoreTime(value: number): number {
  if (isTime(value)) return INT64_SCORES.time
  return isTime(1000 * value) ? 0 : INT64_SCORES.noTime
}

function scoreInt64(name: string, value: number): number {
  if (value === 0) return 0
  if (value === -1 || value === -2) return INT64_SCORES.sentinel
  if (/timestamp/i.test(name) || name.endsWith('TimeMs')) return scoreTime(value)
  // Another field begins in the middle of this one: the low half is 0 after another number, or -1 after 0.
  if (value % 2 ** 32 === 0 || value === 2 ** 32 - 1) return INT64_SCORES.twoFields
  if (value < 0 || value >= 2 ** 40) return INT64_SCORES.outOfRange
  return isShifted(value) ? INT64_SCORES.shifted : INT64_SCORES.usual
}

/** Kafka's ids are random UUIDs, of version 4. */
export const scoreUuid = (bytes: Uint8Array, start: number): number =>
  bytes[start + 6]! >> 4 === 4 && bytes[start + 8]! >> 6 === 2 ? RANDOM_UUID_BONUS : 0

export const isText = (byte: number): boolean => byte >= 0x20 && byte !== 0x7f && byte !== 0xff

export function scoreText(bytes: Uint8Array, start: number, end: number): number {
  for (let at = start; at < Math.min(end, start + MAX_CHECKED_BYTES); at++)
    if (!isText(bytes[at]!)) return TEXT_SCORES.notText
  return Math.min(TEXT_SCORES.max, (end - start) * TEXT_SCORES.perByte)
}
