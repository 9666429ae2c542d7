import { expect, it } from 'vitest'
import { encodeRecords } from '../../records/record-set.ts'
import { RECORD_KINDS } from '../../testdata/planted-secrets.ts'
import { findStraySecrets } from './secret-records.ts'

const WINDOW = 1 << 16

it.each(Object.entries(RECORD_KINDS))('finds a stray %s wherever a window of the search ends', async (_, plant) => {
  const { key, value } = plant('QzXgWvJqZxGjQwXz')
  const batch = await encodeRecords([{ records: [{ key, value }] }])
  const startsBehind = (zeros: number) => {
    const bytes = new Uint8Array(zeros + batch.length)
    bytes.set(batch, zeros)
    return [...findStraySecrets(bytes)].map(({ start }) => start - zeros)
  }
  const alone = startsBehind(0)
  expect(alone).not.toEqual([])
  for (let zeros = WINDOW - batch.length; zeros <= WINDOW; zeros++) expect(startsBehind(zeros)).toEqual(alone)
})
