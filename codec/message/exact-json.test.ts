import fc from 'fast-check'
import { expect, it } from 'vitest'
import { EncodeError } from '../bytes/encode-error.ts'
import { runs } from '../testdata/runs.ts'
import { parseExactJson } from './exact-json.ts'

it.each([
  ['[{"name":"trail",},]', 'a name in double quotes at column 18 of the JSON text, but found }'],
  ['[{"name":"trail"},]', 'a value at column 19 of the JSON text, but found ]'],
  ['{"a": [1, 2\n  "b"]}\n', 'a comma or ] at line 2, column 3 of the JSON text, but found "'],
  ["{'a': 1}", "a name in double quotes or } at column 2 of the JSON text, but found '"],
  ['{"a" 1}', 'a colon at column 6 of the JSON text, but found 1'],
  ['[12345678901234567890, None]', 'a value at column 24 of the JSON text, but found None'],
  ['["a\\x"]', 'a value or ] at column 2 of the JSON text, but found an unterminated or invalid string'],
  ['{"a":', 'a value at column 6 of the JSON text, but found its end'],
  ['{} {}', 'nothing more at column 4 of the JSON text, but found {'],
])('says what is wrong in %s, and where', (text, expected) => {
  expect(() => parseExactJson(text, 'body.Topics')).toThrow(`body.Topics: expected ${expected}`)
})

it('finds a mistake in every text that is not JSON', () => {
  const piece = fc.constantFrom(
    ...'{ } [ ] , : " \\ - . 0 e'.split(' '),
    ' ',
    '\n',
    '"a"',
    '12',
    '1e5',
    '01',
    'true',
    'nul',
    '"\\u00e9"',
    '"\t"',
    '\u00a0',
  )
  const damaged = fc.tuple(fc.json(), fc.nat(), fc.nat(3), piece).map(([json, at, size, other]) => {
    const start = at % (json.length + 1)
    return json.slice(0, start) + other + json.slice(start + size)
  })
  fc.assert(
    fc.property(
      fc.oneof(
        damaged,
        fc.array(piece).map((pieces) => pieces.join('')),
      ),
      (text) => {
        let isJson = true
        try {
          JSON.parse(text)
        } catch {
          isJson = false
        }
        if (isJson) parseExactJson(text)
        else expect(() => parseExactJson(text)).toThrow(EncodeError)
      },
    ),
    { numRuns: runs(2000) },
  )
})
