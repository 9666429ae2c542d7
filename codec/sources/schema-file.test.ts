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
