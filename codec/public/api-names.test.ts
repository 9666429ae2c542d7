import { expect, it } from 'vitest'
import * as codec from './codec.ts'
import * as root from './index.ts'

const FRAME = { side: 'response', version: 4, header: { correlationId: 7 }, body: { errorCode: 27 } } as const
const bytes = codec.encodeFrame({ ...FRAME, apiKey: 12 })
const spec = (apiKey: number | string) =>
  ({ format: 'size+header+body', side: 'response', apiKey, version: 4 }) as const

const CALLS: Record<string, (apiKey: number | string) => unknown> = {
  encodeFrame: (apiKey) => codec.encodeFrame({ ...FRAME, apiKey }),
  decodeFrame: (apiKey) => codec.decodeFrame(bytes, spec(apiKey)).subject.apiKey,
  frameValue: (apiKey) => codec.frameValue(bytes, spec(apiKey)),
  decodeAs: (apiKey) => codec.valueOf(codec.decodeAs(bytes, spec(apiKey))),
  diagnose: (apiKey) => codec.diagnose(bytes, spec(apiKey)).spec,
  judgeFrame: (apiKey) => codec.judgeFrame(bytes, spec(apiKey)),
  findFrames: async (apiKey) => {
    for await (const frame of (await codec.findFrames(bytes, { spec: spec(apiKey) })).frames) return frame.spec
    throw new Error('No frame was found')
  },
  'root decodeAs': (apiKey) => root.valueOf(root.decodeAs(bytes, spec(apiKey))),
  'root diagnose': (apiKey) => root.diagnose(bytes, spec(apiKey)).spec,
  identifyFrames: (apiKey) => root.identifyFrames([{ bytes }], spec(apiKey))[0]!.apiKey,
  apiHelp: (apiKey) => root.apiHelp(apiKey),
  usualError: (apiKey) => root.usualError(apiKey, 27),
  frameLine: (apiKey) => root.frameLine({ ...spec(apiKey), bytes }),
  headerReason: (apiKey) => root.headerReason({ ...spec(apiKey), headerVersion: 1 }),
  bareSpec: (apiKey) => root.bareSpec(spec(apiKey)),
  sameSpec: (apiKey) => root.sameSpec(spec(apiKey), spec(12)),
  specTitle: (apiKey) => root.specTitle(spec(apiKey)),
  specWords: (apiKey) => root.specWords(spec(apiKey)),
  captionFor: (apiKey) => root.captionFor(spec(apiKey), root.decodeFrame(bytes, spec(12))),
}

it.each(Object.entries(CALLS))('%s takes the name of an API, and refuses an unknown one', async (name, call) => {
  const byKey = await call(12)
  expect(byKey).toBeDefined()
  expect(await call('Heartbeat')).toEqual(byKey)
  expect(await call('heartbeat')).toEqual(byKey)
  const refusal = Promise.resolve('Hartbeat').then(call)
  await expect(refusal).rejects.toThrow(name === 'encodeFrame' ? codec.EncodeError : RangeError)
  await expect(refusal).rejects.toThrow('Hartbeat')
})

it.each([
  ['0000000a0012000000000001ffff', 'findFrames'],
  [new ArrayBuffer(14), 'new Uint8Array'],
])('refuses %s in place of bytes, and says what to do', (given, advice) => {
  for (const decode of [codec.decodeFrame, codec.decodeRecords, codec.diagnose])
    expect(() => decode(given as never)).toThrow(advice)
})
