/** The wrong ways to write a UUID: as text, after a length, or both. */
import { hexDecode } from '../../bytes/hex.ts'
import { uuidBytes, uuidText } from '../../bytes/uuid.ts'
import { scoreUuid } from '../score/value-scores.ts'

/** Raw, in Kafka's base64, in hex, and in hex with dashes. */
const CONTENT_WIDTHS = [16, 22, 32, 36]

/** Each without a length, or after one of one or two bytes. Raw bytes can also have an int32 length. */
export const WRONG_UUID_WIDTHS = [...CONTENT_WIDTHS.flatMap((width) => [width, width + 1, width + 2]).slice(1), 20]

/** The UUID that was meant. Null if the bytes can be a topic's name, which older versions have in its place. */
export function parseWrittenUuid(written: Uint8Array): { uuid: Uint8Array; form: string } | null {
  const width = CONTENT_WIDTHS.findLast((one) => one <= written.length)
  if (width === undefined) return null
  const length = written.subarray(0, -width).reduce((value, byte) => value * 256 + byte, 0)
  if (written.length > width && length !== width && length !== width + 1) return null
  const content = written.slice(-width)
  const text = String.fromCharCode(...content)
  if (width === 16) return /^[\w.-]+$/.test(text) ? null : { uuid: content, form: 'with a length' }
  const uuid = /^[\da-f]{32}$/i.test(text) ? hexDecode(text) : uuidBytes(text)
  return uuid && (width > 22 || isUsualId(uuid, text)) ? { uuid, form: 'as text' } : null
}

/** Most names of 22 characters are base64 too. An id is random, or mostly zeros. */
const isUsualId = (uuid: Uint8Array, text: string): boolean =>
  uuidText(uuid) === text && /[A-Z]/.test(text) && (scoreUuid(uuid, 0) > 0 || text.includes('AAAA'))
