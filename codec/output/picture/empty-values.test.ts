import { expect, it } from 'vitest'
import { decodeAs, encodeRecords, frameParts } from '../../index.ts'

it.each([1, 3, 500])('names the one byte of an empty value and of a null alike, in %i records', async (count) => {
  const describe = async (value: Uint8Array | null) => {
    const records = Array.from({ length: count }, () => ({ key: Uint8Array.of(0x6b), value }))
    const parts = frameParts(decodeAs(await encodeRecords([{ records }]), { format: 'recordset' }))
    return parts.filter(({ path }) => path.includes('records[0].value')).map(({ name, value }) => `${name} ${value}`)
  }
  expect(await describe(new Uint8Array(0))).toEqual(['value empty'])
  expect(await describe(null)).toEqual([expect.stringMatching(/^value null/)])
  expect(await describe(Uint8Array.of(0x76))).toEqual([expect.stringMatching(/^valueLength 1/), 'value "v"'])
})
