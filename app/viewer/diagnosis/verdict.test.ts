import { expect, test } from 'vitest'
import { decodeFrame, hexDecode } from '../../../codec/index.ts'
import { describeBriefly, describeGuess } from './verdict.ts'

test.each([
  ['00000050', 'Topics declares too many elements.'],
  ['000000010009', 'Name is longer than the bytes left.'],
])('the title for a Metadata body that starts with %s names the field', (start, title) => {
  const rest = `00030001000000010000${start}61`
  const size = (rest.length / 2).toString(16).padStart(8, '0')
  const layout = decodeFrame(hexDecode(size + rest)!, { side: 'request' })
  expect(describeBriefly(layout, layout.problems[0]!)).toBe(title)
})

test.each([
  [{ format: 'reading:batches-within' }, 'Decoding it as record batches among other bytes is a guess.'],
  [
    { format: 'size+header+body', side: 'request', apiKey: 3, version: 1 },
    'Decoding it as Metadata v1 request is a guess.',
  ],
] as const)('a guess keeps only the capitals of names: %o', (spec, sentence) => {
  expect(describeGuess(spec)).toBe(sentence)
})
