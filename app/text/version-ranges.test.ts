import { describe, expect, it } from 'vitest'
import { formatFlexibleRange, formatVersionRange } from './version-ranges.ts'

describe('formatVersionRange', () => {
  it('names both ends, or the only one', () => {
    expect(formatVersionRange({ lo: 0, hi: 13 })).toBe('0 to 13')
    expect(formatVersionRange({ lo: 2, hi: 2 })).toBe('2')
    expect(formatVersionRange(null)).toBe('none')
  })
})

describe('formatFlexibleRange', () => {
  const all = { lo: 0, hi: 13 }

  it('ends an open range with the newest version', () => {
    expect(formatFlexibleRange({ lo: 9, hi: Infinity }, all)).toBe('9 to 13')
    expect(formatFlexibleRange({ lo: 13, hi: Infinity }, all)).toBe('13')
  })

  it('says all and none in words', () => {
    expect(formatFlexibleRange({ lo: 0, hi: Infinity }, all)).toBe('all')
    expect(formatFlexibleRange({ lo: 14, hi: Infinity }, all)).toBe('none')
    expect(formatFlexibleRange(null, all)).toBe('none')
  })
})
