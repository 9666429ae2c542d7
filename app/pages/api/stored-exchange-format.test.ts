import { describe, expect, it } from 'vitest'
import { fragmentChecksum, isUpToDate, parseStoredExchange, type StoredExchange } from './stored-exchange.ts'

const SIDE = { bytes: Uint8Array.of(1), formats: new Map([['body.Data', 'json']]) }
const stored = (hash: string): StoredExchange => ({ version: 3, addressed: fragmentChecksum(hash), request: SIDE })

describe('whether the storage or the address shows the page as it was left', () => {
  it('the storage does where the address has no bytes, since they were too many for it', () => {
    expect(isUpToDate(stored('#1.older'), '')).toBe(true)
    expect(isUpToDate(stored(''), '#')).toBe(true)
  })

  it('the storage does where it was written when the address had the same bytes: the last edit is not in the address', () => {
    expect(isUpToDate(stored('#1.same'), '#1.same')).toBe(true)
  })

  it('the address does where it has other bytes than when the storage was written', () => {
    expect(isUpToDate(stored('#1.older'), '#1.newer')).toBe(false)
    expect(isUpToDate(stored(''), '#1.newer')).toBe(false)
  })
})

describe('a kept exchange', () => {
  const api = { versions: { lo: 2, hi: 5 } }

  it('is read as it was written', () => {
    const content = stored('')
    expect(parseStoredExchange(structuredClone(content), api)).toEqual(content)
    expect(parseStoredExchange({ version: 2, addressed: 0 }, api)).toEqual({ version: 2, addressed: 0 })
  })

  it('is nothing where another release wrote something else, or a version that the API does not have', () => {
    for (const content of [null, undefined, 'text', 7, {}, { version: 1 }, { version: 6 }, { version: 'x' }])
      expect(parseStoredExchange(content, api)).toBeUndefined()
    expect(parseStoredExchange({ version: 3, request: { bytes: [1], formats: new Map() } }, api)).toBeUndefined()
    expect(parseStoredExchange({ version: 3, response: { bytes: Uint8Array.of(1) } }, api)).toBeUndefined()
  })
})
