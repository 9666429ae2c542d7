/** Secrets in whole frames and records are marked, and their neighbours are not. */
import { describe, expect, it } from 'vitest'
import type { Side, Value } from '../../index.ts'
import {
  decodeAs,
  encodeFrame,
  encodeMessage,
  getApi,
  getMessage,
  sampleValue,
  schemaToJson,
  secretsIn,
} from '../../index.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { SECRET_CONFIG, SECRET_PLACES } from './secret-fields.ts'

const SECRET = 'hunter2-s3cr3t'
const BYTES = utf8Encode(SECRET)

/** The text that is masked in a frame of every version, from `minVersion` on. */
function maskedIn(name: string, side: Side, body: Record<string, Value>, minVersion = 0): string[] {
  const { apiKey, versions } = getApi(name)!
  const lowest = Math.max(minVersion, versions.lo)
  const schema = getMessage(`${name}${side === 'request' ? 'Request' : 'Response'}`)
  return Array.from({ length: versions.hi - lowest + 1 }, (_, i) => {
    const version = lowest + i
    const sample = sampleValue(schema, version, 'smallest') as Record<string, Value>
    const bytes = encodeFrame({ side, apiKey, version, body: { ...sample, ...body } })
    return maskedText(bytes, { format: 'size+header+body', side, apiKey, version })
  })
}

const maskedText = (bytes: Uint8Array, spec: Parameters<typeof decodeAs>[1]): string =>
  secretsIn(decodeAs(bytes, spec))
    .map(({ start, end }) => new TextDecoder().decode(bytes.subarray(start, end)))
    .join()

describe('the list of fields', () => {
  it('names fields that exist', () => {
    for (const [message, { fields = [], configs }] of SECRET_PLACES)
      for (const field of [...fields, ...(configs ? ['Name', 'Value'] : [])])
        expect(schemaToJson(getMessage(message))).toContain(`"name": "${field}"`)
  })

  it.each([
    'ssl.keystore.password',
    'ssl.keystore.key',
    'signingKey',
    'azure.accountkey',
    'ssl.keystore.certificate.chain',
    'ssl.truststore.certificates',
    'listener.name.internal.plain.sasl.jaas.config',
    'password.encoder.old.secret',
    'delegation.token.secret.key',
    'sasl.oauthbearer.client.credentials.client.secret',
    'sasl.oauthbearer.assertion.private.key.passphrase',
  ])('has the configuration %s', (name) => expect(name).toMatch(SECRET_CONFIG))

  it.each(['retention.ms', 'ssl.keystore.type', 'password.encoder.iterations', 'delegation.token.max.lifetime.ms'])(
    'does not have %s',
    (name) => expect(name).not.toMatch(SECRET_CONFIG),
  )
})

describe('a frame', () => {
  const user = { name: 'alice', mechanism: 1, iterations: 4096, salt: utf8Encode('salt'), saltedPassword: BYTES }
  const token = { principalType: 'User', principalName: 'bob', tokenId: 'id' }

  it.each([
    ['AlterUserScramCredentials', 'request', { upsertions: [user] }, `salt,${SECRET}`],
    ['CreateDelegationToken', 'response', { ...token, hmac: BYTES }, SECRET],
    ['DescribeDelegationToken', 'response', { tokens: [{ ...token, hmac: BYTES }] }, SECRET],
    ['RenewDelegationToken', 'request', { hmac: BYTES }, SECRET],
    ['ExpireDelegationToken', 'request', { hmac: BYTES }, SECRET],
  ] as const)('of %s has only its secret masked (%s)', (name, side, body, expected) => {
    const sample = body as unknown as Record<string, Value>
    for (const masked of maskedIn(name, side, sample)) expect(masked).toBe(expected)
  })

  const configs = [
    { name: 'ssl.key.password', value: SECRET },
    { name: 'retention.ms', value: '7' },
    { name: 'sasl.jaas.config', value: null },
  ]

  it.each([
    ['AlterConfigs', { resources: [{ resourceType: 4, resourceName: '1', configs }] }],
    ['IncrementalAlterConfigs', { resources: [{ resourceType: 4, resourceName: '1', configs }] }],
    ['CreateTopics', { topics: [{ name: 'token', numPartitions: 1, replicationFactor: 1, assignments: [], configs }] }],
  ] as const)('of %s has only the secret configuration masked', (name, body) => {
    const sample = body as unknown as Record<string, Value>
    for (const masked of maskedIn(name, 'request', sample)) expect(masked).toBe(SECRET)
  })

  it('has configurations masked that the broker calls sensitive, with their synonyms', () => {
    const config = (name: string, isSensitive: boolean): Value => ({
      ...{ name, value: `${name} now`, readOnly: false, configSource: 1, isSensitive },
      ...{ synonyms: [{ name, value: `${name} before`, source: 5 }], configType: 0, documentation: null },
    })
    const result = { errorCode: 0, errorMessage: null, resourceType: 4, resourceName: '1' }
    const results = [{ ...result, configs: [config('a', true), config('b', false)] }]
    for (const masked of maskedIn('DescribeConfigs', 'response', { results }, 3)) expect(masked).toBe('a now,a before')
  })

  it('that is broken has the rest masked also without the name of a secret, because it may be for a broker', () => {
    const broken = (name: string): string => {
      const resources = [{ resourceType: 4, resourceName: '1', configs: [{ name, value: SECRET }] }]
      const bytes = encodeFrame({ side: 'request', apiKey: 33, version: 1, body: { resources, validateOnly: false } })
      // The most significant byte of the resource count.
      bytes[bytes.indexOf(4, 16) - 4] = 1
      return maskedText(bytes, { format: 'size+header+body', side: 'request' })
    }
    expect(broken('ssl.key.password')).toContain(SECRET)
    expect(broken('retention.ms')).toContain(SECRET)
  })
})

it('masks the same in records of the metadata log', () => {
  const record = (apiKey: number, name: string, value: Record<string, Value>): string => {
    const body = encodeMessage(getMessage(name), 0, value)
    const bytes = Uint8Array.from([1, apiKey, 0, ...body])
    return maskedText(bytes, { format: 'metadata-record-value' })
  }
  const config = { resourceType: 4, resourceName: '1', name: 'ssl.key.password', value: SECRET }
  expect(record(4, 'ConfigRecord', config)).toBe(SECRET)
  expect(record(4, 'ConfigRecord', { ...config, resourceType: 2, name: 'retention.ms' })).toBe('')
  const user = { name: 'alice', mechanism: 1, salt: utf8Encode('salt'), iterations: 4096 }
  const keys = { storedKey: utf8Encode('stored'), serverKey: utf8Encode('server') }
  expect(record(11, 'UserScramCredentialRecord', { ...user, ...keys })).toBe('salt,stored,server')
})
