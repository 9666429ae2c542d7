/** A copy with fields or comments says that its frame is truncated, and still reads back as the same bytes. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  commentedLiteral,
  commentFields,
  decodeAs,
  findFrames,
  hexDecode,
  LITERAL_LANGUAGES,
  noteTruncation,
} from '../../../codec/index.ts'
import { copyOf } from './copy-forms.ts'
import { partOfBytes } from './frame-part.ts'

const WHOLE = hexDecode(readFileSync('codec/testdata/truncated/produce.hex', 'utf8').trim())!
const SPEC = { format: 'size+header+body', side: 'request', apiKey: 0, version: 13 } as const

function listCopies(length: number, end = length): string[] {
  const layout = decodeAs(WHOLE.subarray(0, length), SPEC)
  const range = partOfBytes({ start: 0, end })
  return [
    ...(['fields', 'markdown'] as const).map((form) => copyOf(form, layout, range, SPEC, 'frame')),
    ...LITERAL_LANGUAGES.map((language) =>
      commentedLiteral(
        commentFields(layout, { range }),
        language,
        'Produce request v13',
        noteTruncation(layout, range),
      ),
    ),
  ]
}

test.each([16, 114, 130])('the copies of %i bytes have both sizes, and read back', async (length) => {
  for (const text of listCopies(length)) {
    expect(text.split('\n')[0]).toContain(`The frame is truncated, ${length} of 173 bytes.`)
    const frames = await Array.fromAsync((await findFrames(text)).frames)
    expect(
      frames.map(({ bytes }) => bytes),
      text,
    ).toEqual([WHOLE.subarray(0, length)])
  }
})

test('those of a whole frame, or of a part before the end, have no note', () => {
  for (const text of [...listCopies(WHOLE.length), ...listCopies(114, 23)]) expect(text).not.toContain('truncated')
})
