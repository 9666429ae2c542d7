/** A SASL message with only a size before it, as clients and brokers send it after SaslHandshake v0 (KIP-43). */
import { utf8Decode } from '../../bytes/utf8.ts'
import { LENGTH_FORMS, writtenAt } from '../../bytes/written-length.ts'
import type { NodeShape } from '../../layout/shape.ts'
import type { NestedFormat } from '../nested-format.ts'
import { byRegion, isPlainText, note } from '../row-helpers.ts'
import { isGssapi, SASL } from './sasl.ts'

const size = byRegion((region): readonly NodeShape[] => [
  { name: 'size', type: 'int32', region, role: 'measure', code: 'int32', words: 'frame.size' },
  { name: 'answer', type: 'int32', region, role: 'field', code: 'int32', words: 'sasl.emptyAnswer' },
  { name: 'size', type: 'int16', region, role: 'field', code: 'int16', words: 'frame.size' },
  { name: 'size', type: 'uvarint', region, role: 'field', code: 'uvarint', words: 'frame.size' },
])

const MAX_MESSAGE_BYTES = 65536

/** How the messages of SCRAM and OAUTHBEARER begin. The second kind has a byte 1 after the second comma. */
const BEGINNINGS =
  /^(?:(?:n|y|p=[^,]+),(?:a=[^,]*)?,(?:n=|.(?:host|port|auth)=)|c=[A-Za-z0-9+/]+=*,r=|r=[^,]+,s=[\w+/])/

/**
 * Whether the bytes begin like a SASL message. A truncated one counts, because it may already hold a password or a
 * token.
 */
export function startsLikeSasl(message: Uint8Array): boolean {
  const [user, password] = [message.indexOf(0) + 1, message.lastIndexOf(0) + 1]
  if (isGssapi(message)) return true
  if (user === 0) return BEGINNINGS.test(utf8Decode(message))
  const parts = [message.subarray(0, user - 1), message.subarray(user, password - 1), message.subarray(password)]
  return password > user + 1 && password < message.length && parts.every((part) => isPlainText(part))
}

/** Whether the server's empty response to PLAIN, which is only a size of 0, follows the message. */
const hasEmptyResponse = (bytes: Uint8Array): boolean =>
  bytes.length >= 12 && sizeOf(bytes) === bytes.length - 8 && sizeOf(bytes.subarray(-4)) === 0

/**
 * The width of a size that is not an int32, so that the password after it is masked too; undefined if there is none.
 * Only after an int16 may the message be truncated, because a single byte could be anything.
 */
function oddWidth(bytes: Uint8Array): number | undefined {
  for (const form of LENGTH_FORMS) {
    const written = form === 'int32' ? undefined : writtenAt(bytes, 0, form)
    if (!written) continue
    const message = bytes.subarray(written.end)
    const over = written.value - message.length
    if ((over === 0 || over === 1 || (over > 1 && form === 'int16')) && startsLikeSasl(message)) return written.end
  }
  return undefined
}

/** Size and message. The bytes after the size do not begin with a header. */
export const SASL_FRAME: NestedFormat = {
  name: 'sasl-frame',
  label: 'SASL message without a Kafka header',
  group: 'security',
  fits: (bytes) => {
    if (bytes.length < 8 || bytes.length > MAX_MESSAGE_BYTES) return false
    const stated = sizeOf(bytes)
    const message = bytes.subarray(4, hasEmptyResponse(bytes) ? -4 : undefined)
    if (stated === message.length) return SASL.fits(message) || startsLikeSasl(message)
    return (
      (stated > message.length && stated <= MAX_MESSAGE_BYTES && startsLikeSasl(message)) ||
      oddWidth(bytes) !== undefined
    )
  },
  read: (tape, start, end, region, around) => {
    if (end - start < 4) {
      note(tape, 'truncated', start, end, 4, end - start)
      return SASL.read(tape, start, end, region, around)
    }
    const bytes = tape.bytes.subarray(start, end)
    const stated = sizeOf(bytes)
    const shapes = tape.use(size(region))
    if (hasEmptyResponse(bytes)) {
      tape.leaf(shapes, start, start + 4)
      const found = SASL.read(tape, start + 4, end - 4, region, around)
      tape.leaf(shapes + 1, end - 4, end)
      return { ...found, label: `${found.label} and an empty response` }
    }
    const rest = end - start - 4
    const width = stated === rest ? undefined : oddWidth(bytes)
    if (width !== undefined && width !== 4) {
      const row = tape.leaf(shapes + (width === 2 ? 2 : 3), start, start + width)
      note(tape, 'size-width', start, start + width, 4, width, 'error', row)
      return SASL.read(tape, start + width, end, region, around)
    }
    const row = tape.leaf(shapes, start, start + 4)
    if (stated !== rest)
      note(tape, 'size-mismatch', start, start + 4, rest, stated, stated > rest ? 'incomplete' : 'error', row)
    return SASL.read(tape, start + 4, end, region, around)
  },
}

const sizeOf = (bytes: Uint8Array): number => new DataView(bytes.buffer, bytes.byteOffset).getInt32(0)
