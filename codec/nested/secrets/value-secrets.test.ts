import { expect, it } from 'vitest'
import { utf8Decode, utf8Encode } from '../../bytes/utf8.ts'
import { maskBytes } from '../../layout/secrets.ts'
import { findValueSecrets } from './value-secrets.ts'

function mask(text: string): string {
  const bytes = utf8Encode(text)
  return utf8Decode(maskBytes(bytes, findValueSecrets(bytes)))
}

it.each(["it's thistle", 'a"thistle'])('masks all of the password %s in JSON inside a JSON string', (password) => {
  const masked = mask(JSON.stringify({ config: JSON.stringify({ password }), size: 4 }))
  expect(masked).not.toContain('thistle')
  expect(masked).toContain('"size":4')
})

it('ends a secret in a JSON string at its own quote', () => {
  expect(mask(String.raw`{"a":"password=\"abc\" x=1","b":"password='abc' x=1"}`)).toBe(
    String.raw`{"a":"password=\"***\" x=1","b":"password='***' x=1"}`,
  )
})

it.each([
  "password=ab'thistle",
  'password=ab"thistle x=1',
  String.raw`password="ab\"thistle"`,
  String.raw`password="ab\" thistle"`,
  '{"passwords":["a1","thistle"],"size":4}',
  '{"passwords": [\n  "a]1",\n  "thistle"\n], "size": 4}',
  "passwords = ['a1', 'thistle']",
  "passwords = ['a}1', 'thistle']",
  '{"password":{"string":"thistle"},"size":4}',
  '{"password":["thistle"]}',
  '{"passwords":[{"old":{"n":1},"new":"thistle"}]}',
  '{"password": {\n  "type": "plain",\n  "text": "thistle"\n}}',
  JSON.stringify({ log: '{"password":{"string":"thistle"}}' }),
  "INFO {'password': {'string': 'thistle'}}",
])('masks every part of the secret in %j', (text) => {
  expect(mask(text)).toMatch(/password/)
  expect(mask(text)).not.toContain('thistle')
})

it.each([
  ['password="abc" user=bob', 'password="***" user=bob'],
  ["args=['password=abc', 'user=bob']", "args=['password=***', 'user=bob']"],
  ['{"passwords":["a1"],"size":4}', '{"passwords":******,"size":4}'],
  ['{"credentials":{"pin":1},"size":4}', '{"credentials":*********,"size":4}'],
  ['{"name":"api.key","value":123456}', '{"name":"api.key","value":******}'],
])('leaves what follows the secret in %s', (text, masked) => expect(mask(text)).toBe(masked))
