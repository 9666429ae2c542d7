import { type CipherGCMTypes, createCipheriv, createHmac } from 'node:crypto'
import { expect, it } from 'vitest'
import { NOBLE_CRYPTO } from './noble-crypto.ts'

const bytesOf = (length: number) => Uint8Array.from({ length }, (_, i) => i * 7 + length)

it.each([
  ['aes-128-gcm', 16],
  ['aes-256-gcm', 32],
  ['chacha20-poly1305', 32],
] as const)('opens what OpenSSL sealed with %s, and nothing that was changed', (name, keyLength) => {
  const [key, nonce, header, content] = [bytesOf(keyLength), bytesOf(12), bytesOf(5), bytesOf(100)]
  const cipher = createCipheriv(name as CipherGCMTypes, key, nonce, { authTagLength: 16 }).setAAD(header)
  const sealed = new Uint8Array(Buffer.concat([cipher.update(content), cipher.final(), cipher.getAuthTag()]))
  const decrypt = NOBLE_CRYPTO.importKey(name, key)
  for (const at of [0, sealed.length - 1])
    expect(decrypt(nonce, header, sealed.with(at, sealed[at]! ^ 1))).toBeUndefined()
  expect(decrypt(nonce, header.with(0, 0), sealed)).toBeUndefined()
  expect(decrypt(nonce, header, sealed)).toEqual(content)
})

it.each(['sha256', 'sha384'] as const)('has the HMAC of OpenSSL with %s', (hash) => {
  const [key, data] = [bytesOf(48), bytesOf(77)]
  expect(NOBLE_CRYPTO.hmac(hash, key, data)).toEqual(new Uint8Array(createHmac(hash, key).update(data).digest()))
})
