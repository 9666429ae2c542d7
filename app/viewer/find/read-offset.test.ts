import { expect, it } from 'vitest'
import { readOffset } from './read-offset.ts'

it.each([
  ['4711', 'hex 18193, decimal 4711'],
  ['0010', 'hex 16, decimal 10'],
  ['7', 'hex 7'],
  [' 0x1267 ', 'hex 4711'],
  ['1F', 'hex 31'],
  ['1e3', 'hex 483'],
  ['+10', 'hex 116'],
  ['-0x10', 'hex 84'],
  ['4,711', 'decimal 4711'],
  ['byte', ''],
  ['', ''],
])('reads "%s" as %s', (text, expected) => {
  expect(
    readOffset(text, 100)
      .map(({ base, offset }) => `${base} ${offset}`)
      .join(', '),
  ).toBe(expected)
})
