/** Says what the two bytes of a logged API key may be, if Apache Kafka has no such key. */
import { hexEncode } from '../bytes/hex.ts'
import { vendorOfKey } from '../catalog/api-keys.ts'

/** The tag and the first byte of the length that begin a Kerberos token. */
const GSSAPI_START = 0x6082

/** A PLAIN token without an authorization id begins with a zero byte and the user name (RFC 4616). */
const isPlainStart = (key: number): boolean => key >= 0 && key < 0x80 && /[a-z]/i.test(String.fromCharCode(key))

/** Whether the two bytes of a key begin a SASL token. */
export const beginsSaslToken = (key: number): boolean => key === GSSAPI_START || isPlainStart(key)

export function describeUnknownKey(named: string): string {
  const key = Number(named)
  if (!Number.isInteger(key) || key < -0x8000 || key > 0xffff) return `Apache Kafka has no API with the key ${named}.`
  const bytes = `Apache Kafka has no API with the key ${key}, which is the bytes ${hexEncode(Uint8Array.of(key >> 8, key), ' ')}.`
  if (key === GSSAPI_START)
    return `${bytes} A Kerberos (GSSAPI) token begins with them, so the client probably sent one without a SaslAuthenticate request around it.`
  if (isPlainStart(key))
    return `${bytes} A SASL/PLAIN token begins with a zero and the user’s name, here with “${String.fromCharCode(key)}”. So the client may have sent such a token without a SaslAuthenticate request around it.`
  const vendor = vendorOfKey(key)
  return vendor === undefined ? bytes : `${bytes} It is probably one of ${vendor.replaceAll("'", '’')} own APIs.`
}
