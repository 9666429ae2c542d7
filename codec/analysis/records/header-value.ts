/** The value of a record's header. It is apart from the list of records, which a paste does not load. */
import { hexEncode } from '../../bytes/hex.ts'
import { findNumberHeader } from '../../nested/plain-formats.ts'
import { decodePlainText } from '../../nested/values/json.ts'
import type { DecodedPart } from './listed-record.ts'

export function decodeHeaderValue(bytes: Uint8Array | null, name = ''): DecodedPart | null {
  if (!bytes) return null
  if (findNumberHeader(name, bytes.length))
    return { format: 'json', text: String(BigInt.asIntN(8 * bytes.length, BigInt(`0x${hexEncode(bytes)}`))) }
  const text = decodePlainText(bytes)
  return text === undefined ? { format: 'bytes', text: hexEncode(bytes) } : { format: 'text', text }
}
