import { expect, it } from 'vitest'
import { findTextSecrets } from './text-secrets.ts'

const secretsOf = (text: string): string[] => findTextSecrets(text).map(({ start, end }) => text.slice(start, end))

it.each([
  '{"accountKey":1042,"balance":12.5}',
  '{"usage":{"total_token":31},"time_to_first_token":-0.25e-3}',
  'INFO maxToken=512 shard.key: 7, credentials=0)',
  String.raw`{"log":"{\"maxToken\":512}\n"}`,
  '--max-token 512',
  '<maxToken>512</maxToken>',
  '{"name":"max.token","value":512}',
  'this.key = key;',
  'this.key=key;',
  'this.key = Objects.requireNonNull(key, "key");',
  "self.key = key.encode('utf-8')",
  'this.token = other.token2; // "kept"',
  '        self.token = token',
  'self.credentials = load_credentials(path)',
  '$this->token = $token;',
  'entry.key = orderId;',
  'String token = response.getToken();',
  'final String token = System.getenv("TOKEN");',
  'token = os.environ["API_TOKEN"]',
  'const token = await fetchToken(user)',
  'let mut token = &config.token2;',
  'var credentials = new Credentials(user, pass);',
  'token := newToken()',
  'token, err := x; msg.Key = sarama.StringEncoder(id)',
  'cfg.token = options.token',
  'Client(token=token, retries=3)',
  'credentials = Credentials(',
])('%s has no secret', (text) => expect(secretsOf(text)).toEqual([]))

it.each([
  ['password=1234', '1234'],
  ['{"secret":1234,"n":1}', '1234'],
  ['{"token":"1234"}', '1234'],
  ['api.key=1234abcd', '1234abcd'],
  ['api.key=123456789012345678901234', '123456789012345678901234'],
  ['https://token:1234@example.org', '1234'],
  ['this.password = thistle;', 'thistle'],
  ['this.key = "thistle";', 'thistle'],
  ['const token = `thistle`', '`thistle`'],
  ['const token = decode("thistle")', 'decode('],
  ['this.token = token || "thistle"', 'token'],
  ['this.key = Mb3-thistle', 'Mb3-thistle'],
  ['api.key = thistle', 'thistle'],
  ['api.key = xK9fQ2mZ;', 'xK9fQ2mZ'],
  ['api.key = my.secret.word', 'my.secret.word'],
  ['api.key=my_secret_key', 'my_secret_key'],
  ['api.key=ab(cd)', 'ab(cd)'],
  ['api.key = xK9f(Q2)', 'xK9f(Q2)'],
  ['\tssl.keystore.key = thistle\n', 'thistle'],
  ['vault.token=s.thistle', 's.thistle'],
  ['API_TOKEN := thistle', 'thistle'],
  ['export API_TOKEN=thistle;', 'thistle'],
  ['Endpoint=sb://a/;SharedAccessKey=thistle;EntityPath=b', 'thistle'],
  ['token: thistle', 'thistle'],
  ['the final token = thistle', 'thistle'],
  [String.raw`{"log":"maxToken=512\npassword=thistle"}`, 'thistle'],
  ['{"name":"ssl.key.password","value":"thistle"}', 'thistle'],
])('%s still has the secret %s', (text, secret) => expect(secretsOf(text)).toContain(secret))

it.each([1, 3, 500])('finds a secret among %i ordinary values', (count) => {
  const ordinary = 'this.key = key; maxToken=512 '.repeat(count)
  expect(secretsOf(`${ordinary}api.key=thistle\n${ordinary}`)).toEqual(['thistle'])
})
