/** Numbers that only happen to stand beside a list, or behind a bracket. */
import { expect, it } from 'vitest'
import { hexEncode, isInputProblem, parseInput } from '../../index.ts'

function read(text: string): string[] {
  const result = parseInput(text)
  return isInputProblem(result) ? [result.problem] : result.chunks.map(({ bytes }) => hexEncode(bytes))
}

const ROWS = '00 00 00 4e ff ff ff ab  # eight bytes\n'.repeat(20)

it.each([
  ['Closed on 2027/01/02\n', ''],
  ['Closed at 10:15:30\n', ''],
  ['', '10:15:30 closed'],
  ['', '01/02/2027 closed'],
])('takes no byte from a date or time: %j %j', (above, below) => {
  expect(read(above + ROWS + below)).toEqual(['0000004effffffab'.repeat(20)])
})

it('takes no Rust slice out of escaped bytes', () => {
  expect(read(String.raw`payload=b'\x00\x00\x00\x10\xab\x00&[0\x00A'`)).toEqual(['00000010ab00265b300041'])
})

it.each(['&[7]', '&[7,]', '&[\n  7 // seven\n]', 'vec![7'])('still reads the single byte of %j', (text) => {
  expect(read(text)).toEqual(['07'])
})
