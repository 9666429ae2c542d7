import { describe, expect, it } from 'vitest'
import { getApi, headerReason, headerVersionOf, listApis } from '../../index.ts'

describe('the reason for a header version', () => {
  it('names the version that the frame has, for every API, side and version', () => {
    for (const api of listApis())
      for (const side of ['request', 'response'] as const)
        for (let version = api.versions.lo; version <= api.versions.hi; version++) {
          const reason = headerReason({ side, apiKey: api.apiKey, version })
          const name = `v${String(headerVersionOf(api, side, version))}`
          expect(reason?.text, `${side} ${api.name} v${String(version)}`).toContain(`eader ${name}`)
        }
  })

  it('is that of KIP-511 for ApiVersions responses', () => {
    const { apiKey } = getApi('ApiVersions')!
    expect(headerReason({ side: 'response', apiKey, version: 4 })?.text).toContain('KIP-511')
    expect(headerReason({ side: 'request', apiKey, version: 4 })?.text).toContain('never compact')
  })

  it('is not given for a header that somebody chose', () => {
    expect(headerReason({ side: 'response', apiKey: 18, version: 4, headerVersion: 1 })).toBeUndefined()
  })
})
