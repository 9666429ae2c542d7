/** A record without its batch, and formats that code names. */
import { expect, test } from 'vitest'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { findFrames } from './find-frames.ts'

const RECORD = '34 00 f0 e7 f7 dd 5b 06 0e 74 65 73 74 4b 65 79 12 74 65 73 74 56 61 6c 75 65 00'
const REQUEST = '00 00 00 0b 00 12 00 00 00 00 00 07 00 01 63'
/** An empty assignment, and as well an empty subscription. */
const EMPTY = '00 00 00 00 00 00 ff ff ff ff'

const asCode = (name: string, hex: string): string => `var ${name} = []byte{0x${hex.replaceAll(' ', ', 0x')}}`

async function read(text: string, spec: Partial<FrameSpec> = {}): Promise<string[]> {
  const found: string[] = []
  for await (const frame of (await findFrames(text, { spec })).frames)
    found.push(frame.spec.format + (frame.sure ? '' : '?'))
  return found
}

test.each([
  ['a record', RECORD, 'reading:record?'],
  [
    'one that begins like a line number and a size',
    '28 00 00 00 10 6b 65 79 2d 34 35 36 37 0c 76 61 6c 75 65 73 00',
    'reading:record?',
  ],
  ['one that lacks a byte', RECORD.slice(0, -3), 'reading:unrecognised?'],
  ['one with attributes', RECORD.replace('34 00', '34 01'), 'reading:unrecognised?'],
  [
    'the same under the name that Copy gives it',
    asCode('recordBytes', RECORD.replace('34 00', '34 01')),
    'reading:record?',
  ],
  ['a named assignment', asCode('consumerProtocolAssignment', EMPTY), 'reading:ConsumerProtocolAssignment?'],
  ['a named subscription', asCode('consumer_protocol_subscription', EMPTY), 'reading:ConsumerProtocolSubscription?'],
  ['a frame with the name of a record', asCode('recordBytes', REQUEST), 'size+header+body'],
  ['a frame with the name of a structure', asCode('offsetCommitKey', REQUEST), 'size+header+body'],
])('%s', async (_, text, format) => {
  expect(await read(text)).toEqual([format])
})

test('a choice beats the guess and the name', async () => {
  expect(await read(asCode('recordBytes', RECORD), { format: 'reading:text' })).toEqual(['reading:text'])
  expect(await read(RECORD, { apiKey: 3 })).not.toContain('reading:record?')
  expect(await read(RECORD, { format: 'reading:record' })).toEqual(['reading:record'])
})

test.each([1, 3, 50])('%i named records are as many items', async (count) => {
  const text = Array.from({ length: count }, () => asCode('recordBytes', RECORD)).join('\n')
  expect(await read(text)).toEqual(Array.from({ length: count }, () => 'reading:record?'))
})
