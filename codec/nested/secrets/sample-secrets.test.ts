import { describe, expect, it } from 'vitest'
import { getApi } from '../../catalog/apis.ts'
import { getMessage } from '../../catalog/message-schemas.ts'
import { sampleValue } from '../../edit/samples.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { findSecrets, hasSecrets } from '../../layout/secrets.ts'
import { SAMPLE_SECRETS } from '../../message/example-rules.ts'

describe.each([
  ['SaslAuthenticate', 'request', 'password'],
  ['AlterUserScramCredentials', 'request', 'key'],
  ['AlterUserScramCredentials', 'request', 'salt'],
  ['CreateDelegationToken', 'response', 'key'],
  ['DescribeDelegationToken', 'response', 'key'],
  ['RenewDelegationToken', 'request', 'key'],
  ['ExpireDelegationToken', 'request', 'key'],
] as const)('the sample of the %s %s, and its %s', (name, side, secret) => {
  const api = getApi(name)!
  const context = { side, apiKey: api.apiKey, version: api.versions.hi }
  const body = sampleValue(getMessage(api[side]), context.version, 'example')
  const bytes = Buffer.from(encodeFrame({ ...context, body }))

  it('is not masked', () => expect(hasSecrets(decodeFrame(bytes, context))).toBe(false))

  it('is masked once a byte differs', () => {
    const value = Buffer.from(SAMPLE_SECRETS[secret], 'hex')
    const start = bytes.indexOf(value)
    const edited = Uint8Array.from(bytes).with(start, 0x41)
    expect(findSecrets(decodeFrame(edited, context))).toEqual([{ start, end: start + value.length }])
  })
})
