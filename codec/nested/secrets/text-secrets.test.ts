import { describe, expect, it } from 'vitest'
import { utf8Encode } from '../../bytes/utf8.ts'
import { findNamedSecrets } from './echoed-secrets.ts'
import { SECRET_ENDINGS } from './secret-fields.ts'
import { findTextSecrets } from './text-secrets.ts'

const SECRET = 'made-up-Word77'
const secretsOf = (text: string): string[] => [
  ...new Set(findTextSecrets(text).map(({ start, end }) => text.slice(start, end))),
]

describe.each([
  'sasl.password=X',
  '\tssl.key.passphrase = X',
  'KAFKA_SASL_PASSWORD: X',
  'export AWS_SECRET_ACCESS_KEY="X"',
  'SCHEMA_REGISTRY_BASIC_AUTH_USER_INFO=X',
  "{ username: 'till', password: 'X' }",
  '{"sasl.password": "X"}',
  "sasl_plain_password='X',",
  "'sasl.password' => 'X',",
  'clientSecret := "X"',
  'conf["sasl.password"] = "X"',
  'props.put("ssl.key.password", "X");',
  'props.put(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG, "X");',
  'props.put(SaslConfigs.SASL_JAAS_CONFIG,\n    "X");',
  'builder.setPassword("X")',
  'plain.Auth{User: "till", Pass: "X"}',
  'export KAFKA_SASL_PASS=X',
  'KAFKA_PWD=X',
  '  user_alice="X";',
  'KAFKA_CLIENT_PASSWORDS=X',
  'password: ${KAFKA_PASSWORD:X}',
  'password: "${kafka.login:${FALLBACK:X}}"',
  'rd_kafka_conf_set(conf, "sasl.password", "X", err, 512);',
  'curl -u 7QXK2MZP:X https://registry.example.org',
  'curl -su 4711:X https://registry.example.org',
  'rpk topic list -X pass=X',
  'keytool -list -storepass X',
  'curl -u till:X https://registry.example.org',
  'PlainLoginModule required username="till" password="X";',
  '- name: SASL_PASSWORD\n  value: X',
  "AlterableConfig(name='ssl.keystore.key', value='X')",
  'kcl --password X --user till',
  'kcat -X sasl.password=X -L',
  '<password>X</password>',
  'schema.registry.url=https://till:X@registry.example.org',
  'Authorization: Bearer X',
  "Value not specified for key 'X' in JAAS config",
  'Invalid value X for configuration ssl.keystore.password: too short',
])('%s', (template) => {
  const text = template.replace(/(?<![\w-])X(?!\w)/, SECRET)

  it('has its secret in a text and in an error message of a frame', () => {
    expect(secretsOf(text)).toEqual([SECRET])
    const start = text.indexOf(SECRET)
    expect(findNamedSecrets(utf8Encode(text))).toContainEqual({ start, end: start + SECRET.length })
  })

  it.skipIf(text.includes('\n'))('has it in a JSON log', () => {
    expect(secretsOf(JSON.stringify({ message: text }))).toEqual([SECRET])
  })
})

it.each([
  ['SASL_PASSWORD=${LOGIN:-made-up}', 'made-up'],
  ['ENV KAFKA_SASL_PASSWORD made-up \r\nRUN app', 'made-up'],
  ['ENV PASSWORD "made up"', '"made up"'],
  ['{"log":"sasl.password made-up\\n"}', 'made-up'],
  ['-----BEGIN RSA PRIVATE KEY-----\nMadeUp\nMadeUp==\n-----END RSA PRIVATE KEY-----', 'MadeUp\nMadeUp=='],
  ['-----BEGIN PRIVATE KEY-----\nMadeUp', 'MadeUp'],
  ['MadeUpMadeUpMadeUp\n-----END PRIVATE KEY-----', 'MadeUpMadeUpMadeUp\n'],
  ['KAFKA_CLIENT_PASSWORDS=first,second', 'first,second'],
])('%s has the secret %s', (text, secret) => expect(secretsOf(text)).toContain(secret))

it.each(SECRET_ENDINGS)('a setting that ends in %s is a secret in a text, as it is in a frame', (ending) => {
  expect(secretsOf(`plugin.${ending.replace(/^\./, '')}=${SECRET}`)).toEqual([SECRET])
})

it.each([
  'ConsumerRecord(topic = orders, key = k1, value = v)',
  '{"key":"k1","payload":"v"}',
  '{"key":{"id":"k1"},"password":null,"credentials":{},"token":[]}',
  '{"properties":{"password":{"type":"string"},"token":{"$ref":"#/token"},"secret":{"type":["string","null"]}}}',
  'record.key=k1 messageKey=k1',
  '--- PASS: TestProduce (0.01s) bypass=cache',
  'PWD=/home/till',
  'password: ${KAFKA_PASSWORD}',
  'password: ${LOGIN:-}',
  'password=${file:/etc/kafka/login.properties:till}',
  'password=${env:LOGIN}',
  'user_id="17" user_agent="kcat" user_count=3',
  'select("user", "password", "email")',
  'docker run -u 1000:1000 kafka',
  'send(key, "paid") new ProducerRecord<>("orders", key, "paid")',
  'RequestHeader(apiKey=API_VERSIONS, apiVersion=3) api_key=18',
  '--property print.key=true',
  'ssl.key.password = null\n\tssl.keymanager.algorithm = SunX509',
  'ssl.key.password = \n\tssl.protocol = TLSv1.3',
  'sasl.jaas.config = [hidden]',
  'password=""',
  'sasl.password = [redacted]',
  'KAFKA_SASL_PASSWORD is required',
  'ENV KAFKA_SASL_PASSWORD ${LOGIN}',
  'Invalid username or password for alice',
  'Wrong password again',
  'the file must start with -----BEGIN PRIVATE KEY----- and a line break',
  'password: ********',
  'Authentication failed: Invalid username or password',
  'PLAINTEXT://broker:9092,SSL://broker:9093',
  'columns: ["user", "password", "email"]',
  'if (token == null) Token::new',
  'DescribeDelegationTokenResponseData(tokens=[], throttleTimeMs=0)',
])('%s has none', (text) => expect(secretsOf(text)).toEqual([]))
