/** Messages of any SASL mechanism. SaslAuthenticate does not name the mechanism, so it is recognized from the bytes. */
import { hexEncode } from '../../bytes/hex.ts'
import type { NodeShape, Region } from '../../layout/shape.ts'
import { byRegion } from '../row-helpers.ts'
import type { NestedFormat } from '../nested-format.ts'
import { SASL_OAUTHBEARER } from './oauthbearer.ts'
import { isUnfinishedPlain, SASL_PLAIN } from './plain.ts'
import { isUnfinishedScram, SASL_SCRAM } from './scram.ts'

const MECHANISMS: readonly NestedFormat[] = [SASL_SCRAM, SASL_OAUTHBEARER, SASL_PLAIN]

const token = byRegion((region: Region): readonly NodeShape[] => [
  { name: 'token', type: 'bytes', region, role: 'opaque', code: 'rawBytes', words: 'sasl.token', secret: true },
])

/** After its length, a token of GSSAPI names its mechanism: Kerberos 5 (RFC 4121), or SPNEGO (RFC 4178). */
const GSSAPI = ['06092a864886f712010202', '06062b0601050502']
/** The header of a token that wraps data (RFC 4121, 4.2.6.2), up to its fixed byte. */
const WRAP = /^0504[0-7]{2}ff/
/** The bytes that identify a GSSAPI token: its tag, at most 4 bytes of length, and the mechanism. */
const GSSAPI_PREFIX_BYTES = 16

/** Whether the bytes begin like a token of GSSAPI. Its end can be missing. */
export function isGssapi(bytes: Uint8Array): boolean {
  const start = hexEncode(bytes.subarray(0, GSSAPI_PREFIX_BYTES))
  if (bytes[0] !== 0x60) return WRAP.test(start) && bytes.length >= GSSAPI_PREFIX_BYTES
  // From 0x80 on, the lowest bits say how many bytes of length follow.
  const length = bytes[1] ?? 0
  const at = 2 + (length < 0x80 ? 0 : length - 0x80)
  return GSSAPI.some((mechanism) => start.startsWith(mechanism, 2 * at))
}

/** The bytes are known to be a SASL message here, so an empty name or password does not hide their mechanism. */
function findMechanism(bytes: Uint8Array): NestedFormat | undefined {
  const fitting = MECHANISMS.find((mechanism) => mechanism.fits(bytes))
  if (fitting) return fitting
  if (isUnfinishedScram(bytes)) return SASL_SCRAM
  return isUnfinishedPlain(bytes) ? SASL_PLAIN : undefined
}

/** Uses the mechanism that fits. Bytes of other mechanisms become one secret row. */
export const SASL: NestedFormat = {
  name: 'sasl',
  label: 'SASL message',
  group: 'security',
  fits: (bytes) => isGssapi(bytes) || MECHANISMS.some((mechanism) => mechanism.fits(bytes)),
  instances: () => [SASL_PLAIN, SASL_SCRAM, SASL_OAUTHBEARER].flatMap(({ instances }) => instances?.() ?? []),
  read: (tape, start, end, region, around) => {
    const bytes = tape.bytes.subarray(start, end)
    const found = findMechanism(bytes)
    if (found) return found.read(tape, start, end, region, around)
    if (start < end) tape.leaf(tape.use(token(region)), start, end)
    // The tag of a first token is [APPLICATION 0] (RFC 2743).
    return { label: bytes[0] === 0x60 || isGssapi(bytes) ? 'GSSAPI token' : 'SASL message' }
  },
}
