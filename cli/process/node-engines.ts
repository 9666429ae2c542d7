/** What Node does natively for the codec: TLS ciphers, which the codec lacks, and decompression, which is faster here. */
import type { CipherGCMTypes } from 'node:crypto'
import { plainBytes, type Decompressor, type Decompressors, type TlsCrypto } from '../../codec/index.ts'
import { node } from './node-modules.ts'

const TAG_LENGTH = 16
/** Few batches compress by more than this. With room for all of the content, zlib need not join pieces. */
const TYPICAL_RATIO = 5
const MAX_CHUNK_SIZE = 4 << 20

export const NODE_CRYPTO: TlsCrypto = {
  hmac: (hash, key, data) => node.crypto.createHmac(hash, key).update(data).digest(),
  importKey(cipher, bytes) {
    const { createDecipheriv, createSecretKey } = node.crypto
    const key = createSecretKey(bytes)
    return (nonce, additionalData, sealed) => {
      // ChaCha20-Poly1305 has the same interface.
      const decipher = createDecipheriv(cipher as CipherGCMTypes, key, nonce, { authTagLength: TAG_LENGTH })
      decipher.setAAD(additionalData).setAuthTag(sealed.subarray(-TAG_LENGTH))
      const content = decipher.update(sealed.subarray(0, -TAG_LENGTH))
      try {
        decipher.final()
      } catch {
        return undefined
      }
      return plainBytes(content)
    }
  },
}

/** With `info`, the functions of zlib also say how much of the input they have read. Node's types omit that. */
type Decode = (bytes: Uint8Array, options: object) => { buffer: Buffer; engine: { bytesWritten: number } }

const toDecompressor =
  (name: 'gunzipSync' | 'zstdDecompressSync'): Decompressor =>
  (bytes, limit) => {
    const chunkSize = Math.min(MAX_CHUNK_SIZE, 1024 + TYPICAL_RATIO * bytes.length)
    const decode = (node.zlib as unknown as Record<typeof name, Decode>)[name]
    const { buffer, engine } = decode(bytes, { info: true, chunkSize, maxOutputLength: limit })
    if (engine.bytesWritten < bytes.length) throw new RangeError('bytes follow the stream')
    return plainBytes(buffer)
  }

export const NODE_DECOMPRESSORS: Decompressors = {
  gzip: toDecompressor('gunzipSync'),
  zstd: toDecompressor('zstdDecompressSync'),
}
