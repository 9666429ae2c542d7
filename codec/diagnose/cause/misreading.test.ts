import { expect, it } from 'vitest'
import { exampleFrame, getApi, hexDecode, judgeFrame } from '../../index.ts'

const MISREAD = 'Brokers accept this, but read other values.'
const TOLERATED = 'Brokers tolerate this.'

/** An example request, changed, and with the right size. */
function change(api: string, version: number, edit: (bytes: number[]) => number[]): Uint8Array {
  const bytes = Uint8Array.from(edit([...exampleFrame(getApi(api)!, 'request', version)]))
  new DataView(bytes.buffer).setInt32(0, bytes.length - 4)
  return bytes
}

const afterClientId = (bytes: readonly number[]): number => 14 + bytes[13]!
const padded = (api: string, version: number, padding: number[]): Uint8Array =>
  change(api, version, (bytes) => [...bytes, ...padding])

const NO_TAGS = hexDecode(
  '000000330003000c00000007000b62696c6c696e672d737663020000000000000000000000000000000009696e766f6963657300010000',
)!

it.each([
  ['a header without its tag buffer', NO_TAGS, MISREAD],
  [
    'a header with a surplus one',
    change('Metadata', 3, (bytes) => bytes.toSpliced(afterClientId(bytes), 0, 0)),
    MISREAD,
  ],
  ['a body of a later version', change('ApiVersions', 3, (bytes) => bytes.with(7, 2)), MISREAD],
  ['one zero after a flexible request', padded('Metadata', 12, [0]), TOLERATED],
  ['a newline', padded('Produce', 9, [10]), TOLERATED],
  ['four other bytes', padded('Fetch', 12, [0xde, 0xad, 0xbe, 0xef]), TOLERATED],
  ['the rest of a buffer', padded('Heartbeat', 4, Array<number>(40).fill(0)), TOLERATED],
])('says what brokers make of %s', async (_, bytes, sentence) => {
  const { status, reaction, message } = await judgeFrame(bytes, { side: 'request' })
  expect([status, reaction]).toEqual(['malformed', { kind: 'tolerated' }])
  expect(message).toContain(sentence)
})
