import { expect, test } from 'vitest'
import { parseList } from './list-editor.tsx'

test.each([
  ['int32', '1, 2,3 4,', [1, 2, 3, 4]],
  ['int32', ' [ ] ', []],
  ['int64', '[0x10]', [16n]],
  ['string', 'a b, c', ['a b', 'c']],
  ['string', '["a, b", ""]', ['a, b', '']],
] as const)('a list of %s is read from %j', (code, text, value) => {
  expect(parseList(code, text)).toEqual({ value })
})

test.each([
  ['int8', '1, 300', 'int8 holds'],
  ['int32', '1,,2', 'a number is needed'],
  ['string', '"a", 1', 'strings in quotes'],
] as const)('a list of %s refuses %j', (code, text, message) => {
  expect(parseList(code, text).message).toContain(message)
})
