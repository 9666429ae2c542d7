import { describe, expect, it } from 'vitest'
import { addressChecksum, isAhead, readExchange, type KeptExchange } from './keep-exchange.ts'

const SIDE = { bytes: Uint8Array.of(1), formats: new Map([['body.Data', 'json']]) }
const kept = (hash: string): KeptExchange => ({ version: 3, addressed: addressChecksum(hash), request: SIDE })

describe('whether the storage or the address shows the page as it was left', () => {
  it('the storage does where the address has no bytes, since they were too many for it', () => {
    expect(isAhead(kept('#1.older'), '')).toBe(true)
    expect(isAhead(kept(''), '#')).toBe(true)
  })

  it('the storage does where it was written when the address had the same bytes: the last edit is not in the address', () => {
    expect(isAhead(kept('#1.same'), '#1.same')).toBe(true)
  })

  it('the address does where it has other bytes than when the storage was written', () => {
    expect(isAhead(kept('#1.older'), '#1.newer')).toBe(false)
    expect(isAhead(kept(''), '#1.newer')).toBe(false)
  })
})

describe('a kept exchange', () => {
  const api = { versions: { lo: 2, hi: 5 } }

  it('is read as it was written', () => {
    const content = kept('')
    expect(readExchange(structuredClone(content), api)).toEqual(content)
    expect(readExchange({ version: 2, addressed: 0 }, api)).toEqual({ version: 2, addressed: 0 })
  })

  it('is nothing where another release wrote something else, or a version that the API does not have', () => {
    for (const content of [null, undefined, 'text', 7, {}, { version: 1 }, { version: 6 }, { version: 'x' }])
      expect(readExchange(content, api)).toBeUndefined()
    expect(readExchange({ version: 3, request: { bytes: [1], formats: new Map() } }, api)).toBeUndefined()
    expect(readExchange({ version: 3, response: { bytes: Uint8Array.of(1) } }, api)).toBeUndefined()
  })
})
