import { expect, it } from 'vitest'
import { bisect } from './bisect.ts'

it.each([0, 1, 3, 500])('finds every boundary among %i indexes, and stays in range', (length) => {
  for (let wanted = 0; wanted <= length + 4; wanted++)
    expect(bisect(2, 2 + length, (i) => i < wanted)).toBe(Math.min(Math.max(wanted, 2), 2 + length))
})
