import { expect, it } from 'vitest'
import { FailureDetector } from './tls-stage.ts'

// Sizes of encrypted records; those of the broker are negative.
it.each([
  ['a client that is served', [-900, 58, 90, -700, 24], 'client', undefined],
  ['a client that rejects the certificate', [-900, 40], 'client', { by: 'client', hasAlert: true }],
  ['a client that checks it afterwards', [-900, 58, -250], 'client', { by: 'client', hasAlert: false }],
  ['a broker that rejects an empty certificate', [-900, 30, 74, 93, -40], 'client', { by: 'broker', hasAlert: true }],
  ['a broker that closes without a word', [-900, 58, 90], 'broker', { by: 'broker', hasAlert: false }],
  ['a client that closes on seeing it', [-542], 'client', { by: 'client', hasAlert: false }],
  ['the same under TLS 1.2', [45, -45, -31], 'client', { by: 'client', hasAlert: false }],
  ['a short request without a certificate', [-900, 30, 74, 43, -40], 'client', { by: 'broker', hasAlert: true }],
  ['a client of TLS 1.2 that is served', [45, -45, 50, -500, 31], 'client', undefined],
  ['a client that gives up on a silent broker', [], 'client', undefined],
  ['a capture that ends in the handshake', [-900, 58], undefined, undefined],
] as const)('recognises %s', (_, records, closedBy, expected) => {
  const detector = new FailureDetector()
  for (const size of records) detector.addEncrypted(size < 0 ? 'broker' : 'client', Math.abs(size))
  expect(detector.judge(true, closedBy)).toEqual(expected)
  expect(detector.judge(false, closedBy)).toBeUndefined()
})
