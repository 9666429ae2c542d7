/** Where messages and records hold passwords, tokens and keys. */

/** Where one message can have secrets. */
export interface SecretPlaces {
  /** Fields that are secrets. What cannot be read of such a message may be one too. */
  readonly fields?: readonly string[]
  /** Whether it carries the token of a login. */
  readonly isLogin?: true
  /** `Name` and `Value`, and in some responses `IsSensitive` after them. */
  readonly configs?: 'of resources' | 'of topics'
  readonly hasRecords?: true
}

/** By the name of the message. */
export const SECRET_PLACES: ReadonlyMap<string, SecretPlaces> = new Map<string, SecretPlaces>([
  ['SaslAuthenticateRequest', { fields: ['AuthBytes'], isLogin: true }],
  ['SaslAuthenticateResponse', { fields: ['AuthBytes'], isLogin: true }],
  ['AlterUserScramCredentialsRequest', { fields: ['Salt', 'SaltedPassword'] }],
  ['CreateDelegationTokenResponse', { fields: ['Hmac'] }],
  ['DescribeDelegationTokenResponse', { fields: ['Hmac'] }],
  ['RenewDelegationTokenRequest', { fields: ['Hmac'] }],
  ['ExpireDelegationTokenRequest', { fields: ['Hmac'] }],
  ['UserScramCredentialRecord', { fields: ['Salt', 'StoredKey', 'ServerKey'] }],
  ['AlterConfigsRequest', { configs: 'of resources' }],
  ['IncrementalAlterConfigsRequest', { configs: 'of resources' }],
  ['DescribeConfigsResponse', { configs: 'of resources' }],
  ['CreateTopicsRequest', { configs: 'of topics' }],
  ['CreateTopicsResponse', { configs: 'of topics' }],
  ['ConfigRecord', { configs: 'of resources' }],
  ['ProduceRequest', { hasRecords: true }],
  ['FetchResponse', { hasRecords: true }],
  ['FetchSnapshotResponse', { hasRecords: true }],
  ['ShareFetchResponse', { hasRecords: true }],
])

export const isRecordMessage = (name: string): boolean => SECRET_PLACES.get(name)?.hasRecords === true

/** How the names of secret configurations end: those of type PASSWORD in Kafka, and similar ones of plugins. */
export const SECRET_ENDINGS: readonly string[] = [
  'password',
  'passwd',
  'passphrase',
  '.pass',
  '.pwd',
  'secret',
  'jaas.config',
  'user.info',
  'key',
  'token',
  'credential',
  'credentials',
  'certificates',
  'certificate.chain',
]

export const SECRET_CONFIG = new RegExp(`(?:${SECRET_ENDINGS.join('|').replaceAll('.', '\\.')})$`, 'i')

/** Parts of such names, to search for in bytes that cannot be decoded. */
export const SECRET_WORD = /pass|pwd|secret|jaas|user\.info|key|token|credential|certificate/i
