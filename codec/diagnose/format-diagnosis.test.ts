import { expect, it } from 'vitest'
import { diagnose, encodeRecords, formatRootCause } from '../index.ts'

it('says in hexadecimal which bytes a checksum covers', async () => {
  const batch = await encodeRecords([{ records: [{ key: null, value: null }] }])
  new DataView(batch.buffer).setUint32(17, 0)
  const { rootCause, explanations } = diagnose(batch, { format: 'recordset' })
  expect(formatRootCause(rootCause!, explanations[0])).toContain(
    'The checksum must cover everything from byte 21 (0x0015) on. ',
  )
})
