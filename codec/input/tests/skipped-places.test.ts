import { expect, it } from 'vitest'
import { parseInput, type ParsedInput } from '../parse-input.ts'

const HELLO = '0000000f0012000000000002000568656c6c6f'
const DUMP = '00000000: 0000 000f 0012 0000 0000 0002 0005 6865\n00000010: 6c6c 6f'
const FRAMES = [
  HELLO,
  `send ${HELLO}`,
  DUMP,
  btoa('\0\0\0\x0a\0\x12\0\0\0\0\0\x02\0\0'),
  '[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 2, 0, 0]',
]

it.each(FRAMES.flatMap((frame) => ['\n', '\r\n\r\n  '].map((gap) => [frame, gap])))(
  'the place of a line below %j is its first character, after %j',
  (frame, gap) => {
    const text = `${frame}${gap}some more words\n${frame}`
    const lines = text.slice(0, text.indexOf('some')).split('\n')
    const { skipped } = parseInput(text) as ParsedInput
    expect(skipped.find((part) => part.text.includes('some'))).toMatchObject({
      start: text.indexOf('some'),
      line: lines.length,
      column: lines.at(-1)!.length + 1,
    })
  },
)
