import { expect, it } from 'vitest'
import { utf8Decode } from '../../bytes/utf8.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'

const RECORD = 'ConsumerRecord(topic = a, partition = 0, offset = 1, key = k, value = v)'
const ROWS = `  0x00, 0x00, 0x00, 0x0a, // size\n  0x00, 0x12, 0x00, 0x00, 0x00, 0x00, 0x00, 0x01, 0x00, 0x00, // ${RECORD}`

function read(text: string) {
  const found = parseInput(text)
  return isInputProblem(found) ? [] : found.chunks
}

it('takes no record from a comment beside bytes', () => {
  expect(read(`var a = []byte{\n${ROWS}\n}`).map(({ bytes }) => bytes.length)).toEqual([14])
})

it('removes no comment from the value of a printed record', () => {
  const value = 'x = [\n  1, 2, // two\n]'
  const chunks = read(RECORD.replace('value = v', `value = ${value}`))
  expect(chunks.map(({ bytes }) => utf8Decode(bytes))).toContain(value)
})
