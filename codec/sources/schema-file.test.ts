import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { MAX_SCHEMA_BYTES } from '../nested/values/types.ts'
import { readSchemaFile, toSkipReason } from './schema-file.ts'

it.each([
  ['large.avsc', 'over 4 MiB', Buffer.alloc(MAX_SCHEMA_BYTES + 1, 'a')],
  ['binary, 4 MiB.avsc', 'not text', Buffer.from([0, 1, 2, 0xff, 0, 0, 3, 0x80])],
])('skips %s as %s, and names it once', async (name, reason, bytes) => {
  const error = (await readSchemaFile(name, Readable.from([bytes])).catch((thrown: unknown) => thrown)) as Error
  expect(toSkipReason(error)).toBe(reason)
  expect(error.message.split(': ').slice(0, -1)).toEqual([name])
})

const readLatin1 = (text: string) => readSchemaFile('a', Readable.from([Buffer.from(text, 'latin1')]))

it.each([
  '{"type": "enum", "name": "A",\n"doc": "caf\xe9 \\" \xe9", "symbols": ["B"]}',
  'syntax = "proto3"; // caf\xe9\n/* it\'s\n\xe9 */ message A {}',
])('reads a schema that is not UTF-8 only in a comment: %j', async (text) => {
  expect((await readLatin1(text)).text).toBe(text.replaceAll('\xe9', '\ufffd'))
})

it.each([
  '{"type": "record", "doc": "\xe9",\n"fields": [{"name": "a", "type": "string", "default": "caf\xe9"}]}',
  '// \xe9\nmessage A { optional string a = 1 [default = "http://caf\xe9"]; }',
])('refuses a schema with such a name or value: %j', async (text) => {
  await expect(readLatin1(text)).rejects.toThrow('a: Line 2 is not valid UTF-8. Save the file as UTF-8.')
})
