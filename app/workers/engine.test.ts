import { describe, expect, it } from 'vitest'
import { encodeFrame, hexDecode, hexEncode, isInputProblem } from '../../codec/index.ts'
import { diagnoseFrame, readInput } from './engine.ts'
import { MAX_MARKED_TEXT } from './paste-types.ts'

const read = (text: string) => readInput(text, undefined, () => undefined)

describe('readInput', () => {
  it('finds the frames of a text, and says which are broken', async () => {
    const { frames } = await read(
      '00000012 0012 0000 00000007 0008 64656d6f2d617070 00000011 00000007 0000 00000001 0012 0000 0004 ff',
    )
    expect(
      frames.map(({ spec, bytes, worst, correlationId }) => [spec.side, bytes.length, worst, correlationId]),
    ).toEqual([
      ['request', 22, 'none', 7],
      ['response', 21, 'error', 7],
    ])
  })

  it.each([/.+/g, /.{1,60}/g])('gives each frame of a long text only its own lines, cut by %s', async (line) => {
    const body = { topics: Array.from({ length: 500 }, (_, i) => ({ name: `sales-${i}`.padEnd(100, '.') })) }
    const frames = [1, 2, 3].map((correlationId) =>
      hexEncode(encodeFrame({ side: 'request', apiKey: 3, version: 1, header: { correlationId }, body }))
        .match(line)!
        .join('\n'),
    )
    const text = frames.join('\n')
    expect(text.length).toBeGreaterThan(MAX_MARKED_TEXT)
    const { length } = frames[0]!
    expect((await read(text)).items.map(({ ranges }) => ranges)).toEqual(
      frames.map((frame) => [{ start: text.indexOf(frame), end: text.indexOf(frame) + length }]),
    )
  })

  it('shows other protocols as the text they are', async () => {
    const { frames } = await read('47 45 54 20 2f 20 48 54 54 50 2f 31 2e 31 0d 0a 0d 0a')
    expect(frames).toMatchObject([{ spec: { format: 'reading:text' }, foreign: { protocol: 'http-request' } }])
  })

  it('reports the offsets of holes within the frame that has them', async () => {
    const { frames } = await read('<Buffer 00 00 00 3c 00 03 00 09 00 00 00 01 00 02 61 62 ... 46 more bytes>')
    expect(frames.flatMap(({ holes }) => holes)).toHaveLength(1)
  })

  it('encodes a request log, and gives a sentence for an entry that cannot be', async () => {
    const entry = (key: number) =>
      `{"requestHeader":{"requestApiKey":${String(key)},"requestApiVersion":1,"correlationId":5,"clientId":"c"},"request":{"topics":null}}`
    const { frames, refused } = await read(`${entry(3)}\n${entry(999)}`)
    expect(frames).toMatchObject([
      { spec: { apiKey: 3, version: 1, side: 'request' }, correlationId: 5, worst: 'none' },
    ])
    expect(refused).toHaveLength(1)
    expect(refused[0]).toContain('Line 2')
    expect((await read(`${entry(3)}\n${entry(3).slice(0, -9)}`)).refused).toEqual([
      expect.stringContaining('Line 2 is truncated'),
    ])
  })

  it('reads binary data as the same frames as its text, with bytes of their own', async () => {
    const frame = hexDecode('000000120012000000000007000864656d6f2d617070')!
    const found = await readInput(Uint8Array.from([...frame, ...frame]), undefined, () => undefined)
    expect(found.parsed.form).toBe('binary')
    expect(found.frames.map(({ bytes }) => hexEncode(new Uint8Array(bytes.buffer)))).toEqual(
      Array(2).fill(hexEncode(frame)),
    )
    expect(structuredClone(found)).toEqual(found)
  })

  it('gives a problem without frames for an input without bytes', async () => {
    const { parsed, frames } = await read('0, 256')
    expect(isInputProblem(parsed)).toBe(true)
    expect(frames).toEqual([])
  })
})

it('diagnoses without the rows, so that the result can be sent to the page', () => {
  const bytes = hexDecode('0000001300000001000001001200000004000000000000')!
  const diagnosis = diagnoseFrame(bytes, { format: 'size+header+body', side: 'response', apiKey: 18, version: 5 })
  expect(diagnosis).not.toHaveProperty('layout')
  expect(structuredClone(diagnosis).explanations[0]?.fix?.bytes).toEqual(Uint8Array.of(2))
})
