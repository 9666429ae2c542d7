import { expect, it } from 'vitest'
import { crc32c, diagnose, encodeRecords, formatRootCause } from '../../index.ts'

async function describeCrc(crcOf: (batch: Uint8Array) => number) {
  const batch = await encodeRecords([{ records: [{ key: null, value: null }] }])
  const view = new DataView(batch.buffer)
  view.setUint32(17, 0)
  view.setUint32(17, crcOf(batch))
  const { rootCause, explanations } = diagnose(batch, { format: 'recordset' })
  return formatRootCause(rootCause!, explanations[0])
}

it.each([0, 12, 16, 17, 61])('says which bytes a checksum covers if it was computed from byte %i on', async (start) => {
  expect(await describeCrc((batch) => crc32c(batch, start, batch.length))).toContain(
    'The checksum must cover everything from byte 21 (0x0015) on',
  )
})

it.each([0, 0x12345678])('does not blame the range for the checksum %i', async (crc) => {
  const text = await describeCrc(() => crc)
  expect(text).toMatch(/^The CRC does not match\. /)
  expect(text).not.toContain('must cover')
})
