/** The ciphers of the page, loaded on demand. WebCrypto is asynchronous, lacks ChaCha20, and is missing on plain HTTP. */
import { gcm } from '@noble/ciphers/aes.js'
import { chacha20poly1305 } from '@noble/ciphers/chacha.js'
import { hmac } from '@noble/hashes/hmac.js'
import { sha256, sha384 } from '@noble/hashes/sha2.js'
import type { TlsCrypto } from '../../../codec/index.ts'

export const NOBLE_CRYPTO: TlsCrypto = {
  hmac: (hash, key, data) => hmac(hash === 'sha256' ? sha256 : sha384, key, data),
  importKey: (cipher, key) => (nonce, additionalData, sealed) => {
    const aead = (cipher === 'chacha20-poly1305' ? chacha20poly1305 : gcm)(key, nonce, additionalData)
    try {
      return aead.decrypt(sealed)
    } catch {
      return undefined
    }
  },
}
