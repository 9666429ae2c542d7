/** Bytes that decode, but that clients do not expect. */
import { describe, expect, it } from 'vitest'
import { decodeFrame, encodeFrame } from '../index.ts'
import { remarksOn } from './remarks.ts'

describe('error 35 of ApiVersions', () => {
  it.each([0, 1, 2, 3, 4])('needs a body of v0, and this one is of v%i', (version) => {
    const bytes = encodeFrame({ side: 'response', apiKey: 18, version, body: { errorCode: 35, apiKeys: [] } })
    const found = remarksOn(decodeFrame(bytes, { side: 'response', apiKey: 18, version }))
    expect(found).toMatchObject([{ code: version === 0 ? 'refused' : 'refused-as-asked', path: 'body.ErrorCode' }])
  })
})
