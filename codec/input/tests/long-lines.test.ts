/** The searches for secrets in one long line. Their work is counted, because no test may depend on speed. */
import { createHash } from 'node:crypto'
import { expect, it, vi } from 'vitest'
import { utf8Encode } from '../../bytes/utf8.ts'
import { recogniseInput } from '../../diagnose/find/find-frames.ts'
import { findOwnSecrets } from '../../nested/secrets/value-secrets.ts'

it.each([1, 3, 500])('seeks the end of a line once for its %i secrets, which last to it', (count) => {
  const line = 'password=made-up, '.repeat(count)
  const bytes = utf8Encode(`${line}\n${line}\nrest`)
  const search = vi.spyOn(bytes, 'indexOf')
  const ends = findOwnSecrets(bytes).map(({ end }) => end)
  expect(ends).toEqual([line.length, 2 * line.length + 1].flatMap((end) => Array<number>(count).fill(end)))
  expect(search).toHaveBeenCalledTimes(2)
})

const FRAMES = '2025-10-09 08:53:20,123 DEBUG send 0000000f0012000000000001000568656c6c6f\n'.repeat(15_000)
const listTags = (count: number): string =>
  JSON.stringify(
    Array.from({ length: count }, (_, n) => ({ n, etag: createHash('sha256').update(String(n)).digest('base64') })),
  )

it('searches a line with strays once, and takes none behind a secret', { tags: 'landing' }, () => {
  const text = `${FRAMES}tags ${listTags(500)}\npassword=made-up ${listTags(3)}\n`
  const search = vi.spyOn(String.prototype, 'matchAll')
  const { strays = [] } = recogniseInput(text, undefined)
  const count = search.mock.contexts.filter((searched) => String(searched).startsWith('tags [')).length
  search.mockRestore()
  expect(strays.length).toBeGreaterThan(400)
  expect(strays.at(-1)!.end).toBeLessThan(text.indexOf('password'))
  expect(count).toBeLessThan(100)
})
