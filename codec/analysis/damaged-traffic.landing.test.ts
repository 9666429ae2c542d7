/** Pasted text can give what no capture does, such as a response of a known API without its request. */
import { readFileSync } from 'node:fs'
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { FrameList } from '../conversation/frame-list.ts'
import { encodeFrame, getApi, readConversation } from '../index.ts'
import { sweep } from '../testdata/levels.ts'
import { ConversationAnalysis } from './analysis.ts'
import { summarise } from './summary/summary.ts'

const FOLDER = 'public/captures/stories'
const MAX_FRAMES = 600
const HEADER_BYTES = 12

async function readFrames(name: string) {
  const list = new FrameList()
  const frames: Uint8Array[] = []
  await readConversation({ name, chunks: Readable.from([readFileSync(name)]) }, list, {
    sink: (_, bytes) => void frames.push(bytes.slice()),
  })
  return { list, frames: frames.slice(0, MAX_FRAMES) }
}

const DAMAGES = {
  none: (bytes) => bytes,
  lost: () => undefined,
  defaults: (bytes, message) => (getApi(message.apiKey) ? encodeFrame({ ...message, body: {} }) : bytes),
  truncated: (bytes, _, at) => bytes.subarray(0, at),
  zeroed: (bytes, _, at) => bytes.slice().fill(0, at),
  negative: (bytes, _, at) => bytes.slice().fill(255, at, at + 4),
} satisfies Record<
  string,
  (
    bytes: Uint8Array,
    message: { apiKey: number; version: number; side: 'request' | 'response' },
    at: number,
  ) => Uint8Array | undefined
>

const damage = fc.oneof(
  fc.constant('none' as const),
  fc.constantFrom(...(Object.keys(DAMAGES) as (keyof typeof DAMAGES)[])),
)

it.each(sweep(listFolder(FOLDER), { always: (name) => name.includes('group-') }))(
  '%s is analysed to its end with lost and damaged frames',
  async (name) => {
    const { list: whole, frames } = await readFrames(`${FOLDER}/${name}`)
    expect(frames.length).toBeGreaterThan(0)
    await fc.assert(
      fc.property(fc.array(fc.tuple(damage, fc.nat()), { minLength: 23, maxLength: 61 }), (damages) => {
        const list = Object.assign(new FrameList(), { start: whole.start })
        list.connections.push(...whole.connections)
        const analysis = new ConversationAnalysis(list)
        const indexes = new Map<number, number>()
        for (const [i, original] of frames.entries()) {
          const [kind, at] = damages[i % damages.length]!
          const isResponse = whole.isResponse(i)
          const message = { apiKey: whole.apiKey(i), version: whole.version(i) }
          const bytes = DAMAGES[kind](
            original,
            { ...message, side: isResponse ? 'response' : 'request' },
            HEADER_BYTES + (at % original.length),
          )
          if (!bytes) continue
          const index = list.add({
            ...message,
            isResponse,
            connection: whole.connection(i),
            correlationId: whole.correlationId(i),
            time: whole.time(i),
            size: bytes.length,
            isComplete: true,
            place: 0,
            mark: 0,
          })
          indexes.set(i, index)
          const request = indexes.get(whole.partner(i))
          if (request !== undefined) list.pair(request, index)
          analysis.search(index, bytes, [])
        }
        analysis.drainCompleted()
        summarise(analysis.inspection)
        expect(analysis.searched).toBe(indexes.size)
        for (const error of analysis.inspection.findings.failures.values()) throw error
      }),
      { numRuns: sweep(12), endOnFailure: true },
    )
  },
)
