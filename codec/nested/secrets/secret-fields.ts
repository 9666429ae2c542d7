/** Where messages and records hold passwords, tokens and keys. */

/** The fields with secrets, by message. What cannot be read of these messages may be a secret too. */
export const SECRET_FIELDS: Readonly<Record<string, readonly string[]>> = {
  SaslAuthenticateRequest: ['AuthBytes'],
  SaslAuthenticateResponse: ['AuthBytes'],
  AlterUserScramCredentialsRequest: ['Salt', 'SaltedPassword'],
  CreateDelegationTokenResponse: ['Hmac'],
  DescribeDelegationTokenResponse: ['Hmac'],
  RenewDelegationTokenRequest: ['Hmac'],
  ExpireDelegationTokenRequest: ['Hmac'],
  UserScramCredentialRecord: ['Salt', 'StoredKey', 'ServerKey'],
}

/** The messages with configurations: `Name` and `Value`, and in some responses `IsSensitive` after them. */
export const CONFIG_MESSAGES: readonly string[] = [
  'AlterConfigsRequest',
  'IncrementalAlterConfigsRequest',
  'DescribeConfigsResponse',
  'CreateTopicsRequest',
  'CreateTopicsResponse',
  'ConfigRecord',
]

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
