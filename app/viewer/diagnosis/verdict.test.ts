import { expect, test } from 'vitest'
import { assess, decodeFrame, hexDecode } from '../../../codec/index.ts'
import { describeGuess } from './verdict.ts'

test.each([
  ['00000050', 'Topics declares too many elements.'],
  ['000000010009', 'Name is longer than the bytes left.'],
])('the title for a Metadata body that starts with %s names the field', (start, title) => {
  const rest = `00030001000000010000${start}61`
  const size = (rest.length / 2).toString(16).padStart(8, '0')
  const layout = decodeFrame(hexDecode(size + rest)!, { side: 'request' })
  expect(assess({ layout }).entries[0]!.title).toBe(title)
})

test.each([
  ['00250001', 'ffffffff', 'Topics must not be null.'],
  ['00250002', '00 00', 'Topics must not be null.'],
  ['00090001', '0001 67 00000001 0001 74 ffffffff', 'PartitionIndexes must not be null.'],
])('the title for a null array names it: %s', (api, start, title) => {
  const rest = hexDecode(`${api} 00000001 0000 ${start}`.replaceAll(' ', ''))!
  const layout = decodeFrame(Uint8Array.of(0, 0, 0, rest.length, ...rest), { side: 'request' })
  expect(assess({ layout }).entries[0]!.title).toBe(title)
})

test.each([
  [{ format: 'reading:batches-within' }, 'Decoding it as record batches among other bytes is a guess.'],
  [
    { format: 'size+header+body', side: 'request', apiKey: 3, version: 1 },
    'Decoding it as Metadata v1 request is a guess.',
  ],
  [
    { format: 'part:Brokers', side: 'response', apiKey: 3, version: 8 },
    'Decoding it as Brokers of Metadata response is a guess.',
  ],
] as const)('a guess keeps only the capitals of names: %o', (spec, sentence) => {
  expect(describeGuess(spec)).toBe(sentence)
})
