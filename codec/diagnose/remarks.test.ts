/** Bytes that decode, but that clients do not expect. */
import { describe, expect, it } from 'vitest'
import { decodeFrame, diagnose, encodeFrame, hexDecode } from '../index.ts'
import { remarksOn } from './remarks.ts'

describe('error 35 of ApiVersions', () => {
  it.each([0, 1, 2, 3, 4])('needs a body of v0, and this one is of v%i', (version) => {
    const bytes = encodeFrame({ side: 'response', apiKey: 18, version, body: { errorCode: 35, apiKeys: [] } })
    const found = remarksOn(decodeFrame(bytes, { side: 'response', apiKey: 18, version }))
    expect(found).toMatchObject([{ code: version === 0 ? 'refused' : 'refused-as-asked', path: 'body.ErrorCode' }])
  })
})

it('warns of a chosen header version that the other side would not expect', () => {
  const spec = { format: 'size+header+body', side: 'request', apiKey: 3, version: 9 } as const
  const remarksAt = (hex: string, headerVersion: number) =>
    diagnose(hexDecode(hex)!, { ...spec, headerVersion }).remarks
  expect(remarksAt('0000001a0003000900000007000361707002076f72646572730001000000', 1)).toMatchObject([
    { code: 'header-version', severity: 'warning', path: 'header', expected: 2 },
  ])
  expect(remarksAt('0000001b000300090000000700036170700002076f72646572730001000000', 2)).toEqual([])
})
