/** Frames in pasted input: split, paired by correlation id, recognised by what fits, or chosen by hand. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { identifyFrames } from './identify.ts'
import type { StructValue } from '../../index.ts'
import { encodeFrame, encodeRecords, getApi, getMessage, listApis, sampleValue } from '../../index.ts'
import { bytesOf, messageVectors } from '../../testdata/fixtures.ts'
import { sweep } from '../../testdata/levels.ts'

const joined = (...parts: Uint8Array[]): Uint8Array => Uint8Array.from(parts.flatMap((part) => [...part]))

const apiOf = (message: string) =>
  listApis().find(({ request, response }) => request === message || response === message)
/** Only every nth vector is used. */
const EVERY = 17
const framed = messageVectors().filter(({ frame }) => frame !== undefined)

function frameOf(side: 'request' | 'response', name: string, version: number, correlationId: number): Uint8Array {
  const api = getApi(name)
  if (!api) throw new RangeError(name)
  const schema = getMessage(side === 'request' ? api.request : api.response)
  const header: StructValue = side === 'request' ? { correlationId, clientId: 'shop' } : { correlationId }
  const body = sampleValue(schema, version, 'populated')
  return encodeFrame({ side, apiKey: api.apiKey, version, header, body })
}

describe('a request', () => {
  it('says what it is, with its size and without', () => {
    const requests = framed.filter(({ type }, i) => type === 'request' && i % EVERY === 0)
    for (const { message, version, frame = '' } of sweep(requests)) {
      const bytes = bytesOf(frame)
      const named = { side: 'request', apiKey: apiOf(message)?.apiKey, version }
      const [whole] = identifyFrames([{ bytes }])
      expect(whole, `${message} v${version}`).toMatchObject({ ...named, format: 'size+header+body' })
      // Produce begins with zeros, which may be anything.
      if (named.apiKey === 0) continue
      expect(whole?.sure).toBe(true)
      const [bare] = identifyFrames([{ bytes: bytes.subarray(4) }])
      expect(bare, `${message} v${version}`).toMatchObject({ ...named, format: 'header+body' })
    }
  })
})

describe('a response', () => {
  it('is what its request names, in the same chunk or in another, whatever the order', () => {
    const apis = [
      ['Metadata', 12, 1],
      ['ApiVersions', 3, 2],
      ['Fetch', 11, 3],
    ] as const
    const requests = apis.map(([name, version, id]) => frameOf('request', name, version, id))
    const responses = apis.map(([name, version, id]) => frameOf('response', name, version, id)).reverse()
    const expected = [
      ...apis.map(([name, version]) => ['request', getApi(name)?.apiKey, version]),
      ...apis.toReversed().map(([name, version]) => ['response', getApi(name)?.apiKey, version]),
    ]
    for (const chunks of [
      [{ bytes: joined(...requests, ...responses) }],
      [
        { bytes: joined(...requests), direction: 0 as const },
        { bytes: joined(...responses), direction: 1 as const },
      ],
    ]) {
      const found = identifyFrames(chunks)
      expect(found.map(({ side, apiKey, version }) => [side, apiKey, version])).toEqual(expected)
      expect(found.every(({ sure }) => sure)).toBe(true)
    }
  })

  it('is paired with its own request where ids are used again', () => {
    const chunks = [
      { bytes: frameOf('request', 'Metadata', 9, 1), direction: 'client' as const },
      { bytes: frameOf('response', 'Metadata', 9, 1), direction: 'server' as const },
      { bytes: frameOf('request', 'ListGroups', 4, 1), direction: 'client' as const },
      { bytes: frameOf('response', 'ListGroups', 4, 1), direction: 'server' as const },
    ]
    expect(identifyFrames(chunks).map(({ apiKey }) => apiKey)).toEqual([3, 3, 16, 16])
  })

  it('by itself is among the candidates, however unusual its values', () => {
    const lone = framed.filter(({ type, case: kind }) => type === 'response' && kind === 'rich')
    for (const { message, version, frame = '' } of sweep(lone.filter((_, i) => i % EVERY === 0))) {
      const [found] = identifyFrames([{ bytes: bytesOf(frame) }])
      const apiKey = apiOf(message)?.apiKey
      const offered = found?.candidates.some(({ spec }) => spec.apiKey === apiKey && spec.version === version)
      expect(offered, `${message} v${version}`).toBe(true)
    }
  })

  it('by itself is usually the first candidate, if its values are typical', () => {
    const right = listApis().filter(({ name, apiKey, versions }) => {
      const [found] = identifyFrames([{ bytes: frameOf('response', name, versions.hi, 7) }])
      return found?.side === 'response' && found.apiKey === apiKey
    })
    expect(right.length / listApis().length).toBeGreaterThan(0.7)
  })
})

describe('a login with SaslHandshake v0', () => {
  const handshake = encodeFrame({ side: 'request', apiKey: 17, version: 0, body: { mechanism: 'AWS_MSK_IAM' } })
  const handshakeResponse = encodeFrame({
    side: 'response',
    apiKey: 17,
    version: 0,
    body: { errorCode: 0, mechanisms: ['AWS_MSK_IAM'] },
  })
  const request = frameOf('request', 'Metadata', 9, 5)
  const response = frameOf('response', 'Metadata', 9, 5)
  const sized = (token: Uint8Array): Uint8Array => joined(Uint8Array.of(0, 0, 0, token.length), token)
  const TOKEN = { format: 'reading:sasl-frame', sure: true }

  it('goes on with tokens of any bytes and length, until the next request', async () => {
    const anyToken = fc.uint8Array({ maxLength: 60 })
    await fc.assert(
      fc.property(anyToken, anyToken, (first, second) => {
        const [clientToken, serverToken] = [sized(first), sized(second)]
        const oneSide = identifyFrames([{ bytes: joined(handshake, clientToken, serverToken, request) }])
        expect(oneSide).toMatchObject([{ apiKey: 17 }, TOKEN, TOKEN, { side: 'request', apiKey: 3 }])
        const both = identifyFrames([
          { bytes: joined(handshake, clientToken, request), direction: 'client' },
          { bytes: joined(handshakeResponse, serverToken, response), direction: 'server' },
        ])
        expect(both).toMatchObject([{ apiKey: 17 }, TOKEN, { apiKey: 3 }, { apiKey: 17 }, TOKEN, { apiKey: 3 }])
      }),
      { numRuns: sweep(200) },
    )
  })

  it('goes on with its response, also where that has the correlation id of another request', () => {
    const other = joined(handshakeResponse.subarray(0, 4), Uint8Array.of(0, 0, 0, 9), handshakeResponse.subarray(8))
    const [, found] = identifyFrames([{ bytes: joined(handshake, other) }])
    expect(found).toMatchObject({ side: 'response', apiKey: 17 })
  })
})

describe('a choice by hand', () => {
  const bytes = frameOf('response', 'Heartbeat', 4, 9)
  it('is used whatever the bytes look like', () => {
    const chosen = { side: 'response', apiKey: 12, version: 4 } as const
    expect(identifyFrames([{ bytes }], chosen)[0]).toMatchObject({ ...chosen, format: 'size+header+body' })
    expect(identifyFrames([{ bytes: bytes.subarray(4) }], chosen)[0]).toMatchObject({
      ...chosen,
      format: 'header+body',
    })
  })
  it('of a format reads the bytes as one frame', () => {
    const twice = joined(bytes, bytes)
    const found = identifyFrames([{ bytes: twice }], { format: 'recordset' })
    expect(found).toMatchObject([{ format: 'recordset', start: 0, end: twice.length }])
  })
})

describe('pieces', () => {
  const request = frameOf('request', 'Metadata', 12, 1)
  it('that are truncated are still recognised as frames', () => {
    const found = identifyFrames([{ bytes: joined(request, request.subarray(0, request.length - 5)) }])
    expect(found.map(({ start, end }) => [start, end])).toEqual([
      [0, request.length],
      [request.length, 2 * request.length - 5],
    ])
    expect(found[1]).toMatchObject({ side: 'request', apiKey: 3, version: 12 })
  })
  it('of other protocols are named', () => {
    const [found] = identifyFrames([{ bytes: new TextEncoder().encode('HTTP/1.1 400 Bad Request\r\n\r\n') }])
    expect(found?.foreign?.protocol).toBe('http-response')
  })
  it('that are only a body are recognised if it is not nearly empty', () => {
    const api = getApi('Metadata')!
    const body = request.subarray(4 + 8 + 2 + 4 + 1)
    const found = identifyFrames([{ bytes: body }])
    expect(found[0]?.candidates.some(({ spec }) => spec.format === 'body' && spec.apiKey === api.apiKey)).toBe(true)
  })
})

describe('a long response', async () => {
  const value = new TextEncoder().encode('x'.repeat(90))
  const records = await encodeRecords([{ records: Array.from({ length: 3000 }, () => ({ key: null, value })) }])
  const partitions = [{ partitionIndex: 0, errorCode: 0, highWatermark: 10n, records }]
  const body = { throttleTimeMs: 0, errorCode: 0, sessionId: 0, responses: [{ topic: 'orders', partitions }] }
  const bytes = encodeFrame({ side: 'response', apiKey: 1, version: 12, header: { correlationId: 3 }, body })

  it.each([
    ['whole', bytes, 'size+header+body'],
    ['without its size', bytes.subarray(4), 'header+body'],
    ['without its last byte', bytes.subarray(0, -1), 'size+header+body'],
    ['with only a third of its bytes', bytes.subarray(0, bytes.length / 3), 'size+header+body'],
  ])('%s is recognised by its records', (_, given, format) => {
    expect(identifyFrames([{ bytes: given }])).toMatchObject([{ side: 'response', apiKey: 1, format }])
  })
})

describe('a structure that begins like a size', () => {
  it('is distinguished from a frame that is truncated, because it reads to its end', () => {
    // The version 3 of OffsetCommitValue and the zeros of its offset look like the size of a Produce request.
    const [found, ...more] = identifyFrames([{ bytes: bytesOf('0003000000000000002a0000000500000000018bcfe56800') }])
    expect(found).toMatchObject({ format: 'reading:OffsetCommitValue', sure: true })
    expect(more).toEqual([])
  })

  it('is distinguished from a frame where no API fits after a size that is right by chance', () => {
    // The key of a transaction: version 0 and the length 11 look like the size 11.
    const key = bytesOf('0000000b6b61666b612d74786e2d30')
    expect(identifyFrames([{ bytes: key }])).toMatchObject([{ format: 'reading:__transaction_state key' }])
  })
})
