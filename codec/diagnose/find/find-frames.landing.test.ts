import { beforeEach, describe, expect, it, vi } from 'vitest'
import type * as decodeFrameModule from '../../frame/decode-frame.ts'
import type { FindOptions, FindProgress, FoundFrame } from '../../index.ts'
import {
  diagnoseFound,
  encodeFrame,
  encodeRecords,
  findFrames,
  hexEncode,
  isInputProblem,
  utf8Encode,
} from '../../index.ts'
import { bytesOf } from '../../testdata/fixtures.ts'

/** The bytes of every frame that was decoded, in order. */
const decoded = vi.hoisted((): Uint8Array[] => [])
vi.mock('../../frame/decode-frame.ts', async (load) => {
  const real = await load<typeof decodeFrameModule>()
  return {
    ...real,
    decodePlainFrame: (...args: Parameters<typeof real.decodePlainFrame>) => {
      decoded.push(args[0])
      return real.decodePlainFrame(...args)
    },
  }
})
beforeEach(() => void decoded.splice(0))

const find = async (input: string | Uint8Array, options?: FindOptions) => {
  const { frames, ...found } = await findFrames(input, options)
  return { ...found, frames: await Array.fromAsync(frames) }
}

/** Requests for metadata and their responses. The ids are large, because small ones make a response look like a Produce request. */
const conversation = Array.from({ length: 40 }, (_, i) => {
  const common = { apiKey: 3, version: 9, header: { correlationId: 0x7f00_0000 + i } }
  const request = encodeFrame({ ...common, side: 'request', body: { topics: [{ name: `topic-${i}` }] } })
  const response = encodeFrame({ ...common, side: 'response', body: { brokers: [], topics: [], controllerId: i } })
  return [request, response]
}).flat()
const stream = Uint8Array.from(conversation.flatMap((frame) => [...frame]))

describe('findFrames', () => {
  it('decodes a frame that names its API only once, also for its diagnosis', async () => {
    const { frames, count } = await find(stream)
    expect(frames.map(({ bytes }) => hexEncode(bytes))).toEqual(conversation.map((frame) => hexEncode(frame)))
    expect(frames.map(({ spec }) => spec.side)).toEqual(
      conversation.map((_, i) => (i % 2 === 0 ? 'request' : 'response')),
    )
    expect(frames.every(({ sure, worst }) => sure && worst === 'none')).toBe(true)
    expect(count).toBe(conversation.length)
    expect(frames.map((frame) => diagnoseFound(frame).severity)).toEqual(conversation.map(() => 'none'))
    expect(decoded).toHaveLength(conversation.length)
  })

  it('gives the same frames for binary data, its dump, and text in UTF-16', async () => {
    const plain = ({ bytes, spec, correlationId }: FoundFrame) => [hexEncode(bytes), spec, correlationId]
    const text = hexEncode(stream, ' ')
    const wide = Uint8Array.from([0xff, 0xfe, ...Array.from(utf8Encode(text)).flatMap((letter) => [letter, 0])])
    const binary = await find(stream)
    expect(binary.input).toMatchObject({ form: 'binary' })
    for (const other of [text, utf8Encode(text), wide]) {
      const found = await find(other)
      expect(found.input).toMatchObject({ form: 'hex' })
      expect(found.frames.map(plain)).toEqual(binary.frames.map(plain))
    }
  })

  it('reads text from another protocol as bytes', async () => {
    const { input, frames } = await find('GET / HTTP/1.1\r\nHost: broker\r\n\r\n')
    expect(input).toMatchObject({ form: 'binary' })
    expect(frames).toMatchObject([
      { spec: { format: 'reading:text' }, foreign: { protocol: 'http-request' }, worst: 'error' },
    ])
  })

  it('has no frames for text without bytes, and says why', async () => {
    const { input, frames } = await find('just words')
    expect(isInputProblem(input) && input.problem).toBe('no-bytes')
    expect(frames).toEqual([])
  })

  it('says where in a frame the text leaves bytes out', async () => {
    const { frames } = await find('<Buffer 00 00 00 3c 00 03 00 09 00 00 00 01 00 02 61 62 ... 46 more bytes>')
    expect(frames.map(({ holes, worst }) => [holes, worst])).toEqual([[[16], 'incomplete']])
  })

  it('encodes the entries of a request log, and refuses those that do not fit', async () => {
    const entry = (key: number) =>
      `{"requestHeader":{"requestApiKey":${key},"requestApiVersion":1,"correlationId":5,"clientId":"c"},"request":{"topics":null}}`
    const { frames, refused, count } = await find(`${entry(3)}\n${entry(999)}\n${entry(3)}`)
    expect(frames).toMatchObject([
      { spec: { apiKey: 3, version: 1, side: 'request' }, correlationId: 5, worst: 'none', chunk: 0 },
      { chunk: 2 },
    ])
    expect(refused).toMatchObject([{ line: 2 }])
    expect(count).toBe(2)
  })

  it('reads every frame as what is known of it', async () => {
    const body = bytesOf('00000001000000000000')
    const { frames } = await find(body, { spec: { format: 'body', side: 'response', apiKey: 12, version: 0 } })
    expect(frames).toMatchObject([{ spec: { format: 'body', side: 'response', apiKey: 12, version: 0 } }])
  })

  it('reports its progress', async () => {
    const steps: FindProgress[] = []
    await find(stream, { onProgress: (progress) => void steps.push(progress) })
    expect(steps[0]).toEqual({ stage: 'text', done: 0, total: stream.length })
    expect(steps.slice(1)).toEqual(conversation.map((_, done) => ({ stage: 'frames', done, total: 80 })))
  })

  it('yields to the event loop between the frames of a long input', async () => {
    // With more records, they would be laid out later.
    const records = Array.from({ length: 20_000 }, () => ({ key: null, value: new Uint8Array(1) }))
    const set = await encodeRecords([{ records }])
    const body = { acks: 1, timeoutMs: 1, topicData: [{ name: 't', partitionData: [{ index: 0, records: set }] }] }
    const produce = encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
    const { frames } = await findFrames(
      Uint8Array.from({ length: produce.length * 9 }, (_, i) => produce[i % produce.length]!),
    )
    let waiting = true
    setTimeout(() => (waiting = false), 0)
    for await (const { spec } of frames) expect(spec.apiKey).toBe(0)
    expect(waiting).toBe(false)
  })

  it('stops between two frames when its signal is aborted', async () => {
    const stop = new AbortController()
    const { frames } = await findFrames(stream, { signal: stop.signal })
    let seen = 0
    const reading = (async () => {
      for await (const _ of frames) if (++seen === 3) stop.abort(new Error('enough'))
    })()
    await expect(reading).rejects.toThrow('enough')
    expect(seen).toBe(3)
    await expect(findFrames('00', { signal: stop.signal })).rejects.toThrow('enough')
  })
})
