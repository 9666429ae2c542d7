/** Requests that share one correlation id, in a text that lacks some of their responses. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import { decodePlain } from '../../frame/decode.ts'
import { encodeFrame } from '../../index.ts'
import { anyOf, RECORDED, type RecordedFrame, withInt32 } from '../../testdata/paste/recorded.ts'
import { sweep } from '../../testdata/levels.ts'
import { decodesCleanly } from '../severe-problems.ts'
import type { Chunk } from '../split/split-chunks.ts'
import { identifyFrames } from './identify.ts'

const ID = 77
const EXCHANGES = RECORDED.filter(({ request, apiKey }) => request && request.length < 400 && apiKey !== 17)
const requestOf = ({ request }: RecordedFrame): Uint8Array => withInt32(request!, 8, ID)
const responseOf = ({ bytes }: RecordedFrame): Uint8Array => withInt32(bytes, 4, ID)

const fits = ({ bytes }: RecordedFrame, { apiKey, version }: RecordedFrame): boolean =>
  decodesCleanly(decodePlain(bytes, { format: 'size+header+body', side: 'response', apiKey, version }))

it('a response belongs to the only request that it fits, whatever is missing and in any order', async () => {
  const exchanges = fc
    .uniqueArray(anyOf(EXCHANGES), { minLength: 2, maxLength: 5, selector: ({ apiKey }) => apiKey })
    .filter((all) => all.every((one) => all.every((other) => one === other || !fits(one, other))))
    .chain((all) => fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: 1 })))
  await fc.assert(
    fc.property(exchanges, fc.boolean(), ([all, answered], isJoined) => {
      const frames = [...all.map(requestOf), ...answered.map(responseOf)]
      const found = identifyFrames((isJoined ? [concat(frames)] : frames).map((bytes) => ({ bytes })))
      expect(found.slice(all.length)).toMatchObject(
        answered.map((one) => ({ side: 'response', apiKey: one.apiKey, partner: all.indexOf(one) })),
      )
    }),
    { numRuns: sweep(400) },
  )
})

const frame = (side: 'request' | 'response', apiKey: number, version: number, body = {}): Uint8Array =>
  encodeFrame({
    side,
    apiKey,
    version,
    header: { correlationId: ID, ...(side === 'request' && { clientId: 'harbour' }) },
    body,
  })
const [heartbeat, leave, metadata] = [frame('request', 12, 1), frame('request', 13, 1), frame('request', 3, 1)]
const brokers = frame('response', 3, 1, { brokers: [{ nodeId: 2, host: 'broker-2.example', port: 9092 }] })
/** Of Heartbeat, and as well of LeaveGroup. */
const noError = frame('response', 12, 1)

const listPartners = (frames: readonly Uint8Array[], context: Partial<Chunk> = {}): number[] =>
  identifyFrames(frames.map((bytes) => ({ bytes, ...context }))).flatMap(({ partner }) => partner ?? [])

it.each([
  ['fits both', [heartbeat, leave, noError, noError], [0, 1]],
  ['fits none', [heartbeat, leave, brokers], [0]],
  ['fits one that a later request has overtaken too', [heartbeat, metadata, brokers, leave, noError], [1, 3]],
  ['is the only one after two attempts', [metadata, heartbeat, metadata, brokers], [2]],
  ['is truncated', [heartbeat, metadata, leave, brokers.subarray(0, 30)], [1]],
  ['has no size', [heartbeat, metadata, leave, brokers.subarray(4)], [1]],
  ['comes after many others', [...Array.from({ length: 1000 }, () => heartbeat), metadata, brokers], [1000]],
])('a response that %s', (_, frames, partners) => {
  expect(listPartners(frames)).toEqual(partners)
})

it('on a connection, a response belongs to the oldest request also if it does not fit', () => {
  expect(listPartners([heartbeat, metadata, brokers], { connection: { id: 0 } })).toEqual([0])
})
