import { describe, expect, it } from 'vitest'
import { bareSpec, labelOfFormat, specLabel } from '../../codec/index.ts'

describe('the name of a format', () => {
  it('name API, version and side of a frame, and anything else by what it is', () => {
    expect(specLabel({ format: 'size+header+body', side: 'response', apiKey: 3, version: 12 })).toBe(
      'Metadata v12 response',
    )
    expect(specLabel({ format: 'body', side: 'request', apiKey: 3, version: 13 }, 'v0 to v3, v11 to v13')).toBe(
      'Metadata v0 to v3, v11 to v13 request',
    )
    expect(specLabel({ format: 'header+body', side: 'request' })).toBe('Unknown API request')
    expect(specLabel({ format: 'recordset' })).toBe('Record set')
    expect(labelOfFormat('reading:OffsetCommitValue')).toBe('OffsetCommitValue')
  })

  it('are all that is taken out of something that says more', () => {
    expect(
      bareSpec({
        ...({ format: 'size+header+body', side: 'request', apiKey: 3, version: 0 } as const),
        headerVersion: undefined,
      }),
    ).toEqual({
      format: 'size+header+body',
      side: 'request',
      apiKey: 3,
      version: 0,
    })
  })
})
