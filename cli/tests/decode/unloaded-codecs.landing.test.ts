/** A command starts without the codecs, and its result must not depend on that. */
import { expect, it, vi } from 'vitest'
import { hexEncode } from '../../../codec/bytes/hex.ts'
import { encodeRecords } from '../../../codec/records/record-set.ts'
import { jsonRecord } from '../../../codec/testdata/planted-secrets.ts'

it.each([1, 2, 3, 4])('shows ordinary records of the codec %i whose batch has lost its start', async (attributes) => {
  const batch = await encodeRecords([{ attributes, records: [jsonRecord('order-1', { items: 2 })] }])
  const hex = hexEncode(batch.subarray(30))
  vi.resetModules()
  const { runWith } = await import('../../testing/fake-io.ts')
  const { out } = await runWith(['decode', '--format', 'json'], hex)
  expect(out).toContain(`"${hex}"`)
})
