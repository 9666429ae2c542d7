import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { MeaningTable } from '../../catalog/meaning-tables.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { compress, decompress } from '../decompress.ts'
import { codecOf, describeCodecs, compressionOf, compressionsFor } from './codecs.ts'

it('has the names and numbers of the catalog', () => {
  const source = readFileSync(new URL('../../catalog/meanings.json', import.meta.url), 'utf8')
  const { values } = (JSON.parse(source) as { tables: Record<string, MeaningTable> }).tables.compression!
  const named = Object.entries(values).map(([id, { name }]) => ({ id: Number(id), name }))
  expect(compressionsFor(2).map(({ id, name }) => ({ id, name }))).toEqual(named)
})

it('loads the code of each codec', async () => {
  const text = utf8Encode('order order order')
  for (const { id } of compressionsFor(2).slice(1)) {
    const codec = codecOf(id)!
    expect((await decompress(codec, await compress(codec, text))).bytes).toEqual(text)
  }
})

it('knows the first record format of each codec', () => {
  expect(describeCodecs(1)).toBe('gzip, snappy or lz4')
  expect(describeCodecs(2)).toBe('gzip, snappy, lz4 or zstd')
})

it('names every value of the bits', () => {
  expect([0, 1, 4, 5, 7, 12].map(compressionOf)).toEqual([
    'none',
    'gzip',
    'zstd',
    'unknown codec 5',
    'unknown codec 7',
    'zstd',
  ])
})
