import { describe, expect, it } from 'vitest'
import {
  encodeFrame,
  findTextSecrets,
  getApi,
  sampleValue,
  getMessage,
  utf8Encode,
  type Value,
} from '../../codec/index.ts'
import { createByteDocument } from './create-document.ts'
import { documentHasSecrets } from './secret-content.ts'
import { NO_FORMATS, type Formats } from './source.ts'

const request = (name: string, body?: Record<string, Value>): Uint8Array => {
  const { apiKey, versions } = getApi(name)!
  const sample = sampleValue(getMessage(`${name}Request`), versions.hi, 'smallest')
  return encodeFrame({ side: 'request', apiKey, version: versions.hi, body: { ...(sample as object), ...body } })
}

function hasSecrets(name: string, bytes: Uint8Array, formats: Formats = NO_FORMATS): boolean {
  const { apiKey, versions } = getApi(name)!
  const spec = { format: 'size+header+body', side: 'request', apiKey, version: versions.hi } as const
  return documentHasSecrets(createByteDocument({ id: 'a', bytes, spec, formats }).store.getState())
}

const PASSWORD = utf8Encode('\0alice\0alice-secret')

describe('a document', () => {
  it.each(['SaslAuthenticate', 'AlterUserScramCredentials', 'AlterConfigs', 'Fetch'])(
    'has no secrets in the smallest %s request',
    (name) => expect(hasSecrets(name, request(name))).toBe(false),
  )

  it('has secrets in the bytes of a login, also where they are read as plain bytes or are truncated', () => {
    const login = request('SaslAuthenticate', { authBytes: PASSWORD })
    expect(hasSecrets('SaslAuthenticate', login)).toBe(true)
    expect(hasSecrets('SaslAuthenticate', login, new Map([['body.AuthBytes', 'bytes']]))).toBe(true)
    expect(hasSecrets('SaslAuthenticate', login.subarray(0, -4))).toBe(true)
  })

  it('has secrets in an Envelope around a login', () => {
    const requestData = request('SaslAuthenticate', { authBytes: PASSWORD }).subarray(4)
    expect(hasSecrets('Envelope', request('Envelope', { requestData }))).toBe(true)
  })

  it('has secrets in a salted password, and in what proves a delegation token', () => {
    const upsertions = [
      { name: 'alice', mechanism: 1, iterations: 4096, salt: Uint8Array.of(1), saltedPassword: Uint8Array.of(2) },
    ]
    expect(hasSecrets('AlterUserScramCredentials', request('AlterUserScramCredentials', { upsertions }))).toBe(true)
    expect(hasSecrets('RenewDelegationToken', request('RenewDelegationToken', { hmac: Uint8Array.of(1) }))).toBe(true)
  })

  it.each([
    ['ssl.keystore.password', true],
    ['listener.name.internal.plain.sasl.jaas.config', true],
    ['ssl.keystore.key', true],
    ['log.retention.ms', false],
  ])('has secrets where the configuration %s is set: %s', (name, expected) => {
    const resources = [{ resourceType: 4, resourceName: '1', configs: [{ name, value: 'x' }] }]
    expect(hasSecrets('AlterConfigs', request('AlterConfigs', { resources }))).toBe(expected)
  })

  it('has secrets where something in a closed compressed row was chosen to be read as a login', () => {
    const formats = new Map([['body.Records.batch[0].records[0].value', 'sasl-plain']])
    expect(hasSecrets('Fetch', request('Fetch'), formats)).toBe(true)
  })
})

describe('a text', () => {
  it.each([
    'ssl.keystore.password=hunter2',
    'sasl.jaas.config = org.apache.kafka.common.security.plain.PlainLoginModule required',
    '{"password": "hunter2"}',
    'client.secret: abc',
  ])('has secrets: %s', (text) => expect(findTextSecrets(text)).not.toEqual([]))

  it.each([
    'ssl.key.password = null',
    'sasl.jaas.config = [hidden]',
    'password: ********',
    '00000010 0012 0003 00000001 0003 6c6162',
    'sasl.login.refresh.window.factor = 0.8',
  ])('has none: %s', (text) => expect(findTextSecrets(text)).toEqual([]))
})
