/** From a logged secret to the key that opens records. The ciphers and HMAC come from the caller. */
import { concat } from '../../bytes/byte-arrays.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { HEADER_LENGTH } from './record-splitter.ts'

export interface Suite {
  readonly cipher: 'aes-128-gcm' | 'aes-256-gcm' | 'chacha20-poly1305'
  readonly hash: 'sha256' | 'sha384'
}

/** `sealed` ends with a tag of 16 bytes. Undefined if the tag is wrong. */
type Decrypt = (nonce: Uint8Array, additionalData: Uint8Array, sealed: Uint8Array) => Uint8Array | undefined

export interface TlsCrypto {
  readonly hmac: (hash: Suite['hash'], key: Uint8Array, data: Uint8Array) => Uint8Array
  readonly importKey: (cipher: Suite['cipher'], key: Uint8Array) => Decrypt
}

export interface Plaintext {
  readonly type: number
  readonly content: Uint8Array
}

export interface RecordKey {
  /** `record` includes its header. Undefined if it fails authentication. */
  open(record: Uint8Array, sequence: number): Plaintext | undefined
  /** The key that follows the handshake or a KeyUpdate. */
  readonly next?: RecordKey
}

const TAG_LENGTH = 16
const NONCE_LENGTH = 12
export const MIN_RECORD_LENGTH = HEADER_LENGTH + TAG_LENGTH

/** By IANA number: TLS 1.3, then TLS 1.2 with ECDHE, DHE, ECDH and RSA. */
const SUITES: readonly (Suite & { readonly ids: readonly number[] })[] = [
  { cipher: 'aes-128-gcm', hash: 'sha256', ids: [0x1301, 0xc02b, 0xc02f, 0x9e, 0xa2, 0xc02d, 0xc031, 0x9c] },
  { cipher: 'aes-256-gcm', hash: 'sha384', ids: [0x1302, 0xc02c, 0xc030, 0x9f, 0xa3, 0xc02e, 0xc032, 0x9d] },
  { cipher: 'chacha20-poly1305', hash: 'sha256', ids: [0x1303, 0xcca8, 0xcca9, 0xccaa] },
]

export const findSuite = (id: number): Suite | undefined => SUITES.find(({ ids }) => ids.includes(id))

const keyLength = ({ cipher }: Suite): number => (cipher === 'aes-128-gcm' ? 16 : 32)

/** XORs a big-endian sequence number into the bytes before `end`. */
function xorSequence(bytes: Uint8Array, end: number, sequence: number): void {
  for (let at = end - 1, left = sequence; left > 0; at--, left = Math.floor(left / 256)) bytes[at]! ^= left & 0xff
}

/** RFC 8446, sections 5.2, 5.3 and 7.1 to 7.3. A handshake key is given the application key as `next`. */
export function deriveTls13Key(crypto: TlsCrypto, suite: Suite, secret: Uint8Array, next?: RecordKey): RecordKey {
  // No output is longer than the hash, so HKDF-Expand is a single HMAC.
  const expandLabel = (label: string, length: number): Uint8Array => {
    const name = utf8Encode(`tls13 ${label}`)
    return crypto.hmac(suite.hash, secret, Uint8Array.of(0, length, name.length, ...name, 0, 1)).subarray(0, length)
  }
  const decrypt = crypto.importKey(suite.cipher, expandLabel('key', keyLength(suite)))
  const iv = expandLabel('iv', NONCE_LENGTH)
  const nonce = new Uint8Array(NONCE_LENGTH)
  return {
    open(record, sequence) {
      if (record.length < MIN_RECORD_LENGTH) return undefined
      nonce.set(iv)
      xorSequence(nonce, NONCE_LENGTH, sequence)
      const padded = decrypt(nonce, record.subarray(0, HEADER_LENGTH), record.subarray(HEADER_LENGTH))
      if (!padded) return undefined
      let end = padded.length - 1
      while (padded[end] === 0) end--
      return end < 0 ? undefined : { type: padded[end]!, content: padded.subarray(0, end) }
    },
    get next() {
      return (next ??= deriveTls13Key(crypto, suite, expandLabel('traffic upd', secret.length)))
    },
  }
}

/** RFC 5246, sections 6.2.3.3 and 6.3; nonces as in RFC 5288 and RFC 7905. `randoms`: the server's, then the client's. */
export function deriveTls12Key(
  crypto: TlsCrypto,
  suite: Suite,
  master: Uint8Array,
  randoms: Uint8Array,
  isClient: boolean,
): RecordKey {
  const explicitLength = suite.cipher === 'chacha20-poly1305' ? 0 : 8
  const ivLength = NONCE_LENGTH - explicitLength
  const seed = concat([utf8Encode('key expansion'), randoms])
  const block = expandPrf((data) => crypto.hmac(suite.hash, master, data), seed, 2 * (keyLength(suite) + ivLength))
  const ownHalf = (start: number, length: number): Uint8Array =>
    block.subarray(isClient ? start : start + length).subarray(0, length)
  const decrypt = crypto.importKey(suite.cipher, ownHalf(0, keyLength(suite)))
  const iv = ownHalf(2 * keyLength(suite), ivLength)
  const nonce = new Uint8Array(NONCE_LENGTH)
  const additionalData = new Uint8Array(8 + HEADER_LENGTH)
  return {
    open(record, sequence) {
      const start = HEADER_LENGTH + explicitLength
      const length = record.length - start - TAG_LENGTH
      if (length < 0) return undefined
      nonce.set(iv)
      if (explicitLength === 0) xorSequence(nonce, NONCE_LENGTH, sequence)
      else nonce.set(record.subarray(HEADER_LENGTH, start), ivLength)
      xorSequence(additionalData.fill(0), 8, sequence)
      additionalData.set([record[0]!, record[1]!, record[2]!, length >> 8, length], 8)
      const content = decrypt(nonce, additionalData, record.subarray(start))
      return content && { type: record[0]!, content }
    },
  }
}

/** P_hash of RFC 5246, section 5. */
function expandPrf(hmac: (data: Uint8Array) => Uint8Array, seed: Uint8Array, length: number): Uint8Array {
  let output: Uint8Array = new Uint8Array(0)
  for (let a = hmac(seed); output.length < length; a = hmac(a)) output = concat([output, hmac(concat([a, seed]))])
  return output
}
