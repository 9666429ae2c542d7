import { expect, test } from 'vitest'
import { parseList } from './list-editor.tsx'

test.each([
  ['int32', '1, 2,3 4,', [1, 2, 3, 4]],
  ['int32', '1,2,100', [1, 2, 100]],
  ['int32', '1001,1002', [1001, 1002]],
  ['int32', '101, 102', [101, 102]],
  ['int32', '[101,102]', [101, 102]],
  ['int32', '100,101,5', [100, 101, 5]],
  ['double', '1.005, 2', [1.005, 2]],
  ['string', '1,000', ['1', '000']],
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

test.each(['1,000', '-1,500', '12,345,678', '1 000', '1, 000', '5, 1,500', '1,500, 5', '1,500,'])(
  '%j could be one number, and is refused',
  (text) => expect(parseList('int32', text).message).toContain('write one number as 1000'),
)

test('a decimal comma is refused', () => expect(parseList('double', '1,5').message).toBeDefined())
