/** `frameValue` and `messageValue` give what `valueOf` gives: the same values, in the same order, or the same error. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  decodeFrame,
  decodeMessage,
  encodeFrame,
  encodeMessage,
  type FrameContext,
  FrameList,
  getMessage,
  listApis,
  listMessages,
  type MessageSchema,
  parseSchema,
  readConversation,
  resolveMessage,
  sampleValue,
  valueOf,
} from '../index.ts'
import { DirectReader } from '../message/read-directly.ts'
import { anyFrameSubject, anySubject, anyValue } from '../testdata/arbitrary.ts'
import { ALL_CAPTURES, readPackets } from '../testdata/cut-captures.ts'
import { bytesOf, messageVectors, testMessageVectors, testSchema, unknownTagVectors } from '../testdata/fixtures.ts'
import { sweep } from '../testdata/levels.ts'
import { chunksOf } from '../testdata/traffic/found-frames.ts'
import { frameValue, messageValue, readUsualFrame } from './direct-values.ts'

/** Also the order of keys, the sign of a zero and the class of bytes. */
function spell(value: unknown): string {
  if (value instanceof Uint8Array) return `${value.constructor.name}(${value.join()})`
  if (Array.isArray(value)) return `[${value.map(spell).join()}]`
  if (value === null || typeof value !== 'object')
    return Object.is(value, -0) ? '-0' : `${typeof value} ${String(value)}`
  return `{${Object.entries(value)
    .map(([key, inner]) => `${key}: ${spell(inner)}`)
    .join()}}`
}

function outcomeOf(read: () => unknown): string {
  try {
    return spell(read())
  } catch (error) {
    return `${String(error)} at ${(error as { path?: string }).path}`
  }
}

function expectSameFrame(bytes: Uint8Array, context?: FrameContext): void {
  expect(outcomeOf(() => frameValue(bytes, context))).toBe(outcomeOf(() => valueOf(decodeFrame(bytes, context))))
}

function expectSameMessage(schema: MessageSchema, version: number, bytes: Uint8Array): void {
  expect(outcomeOf(() => messageValue(schema, version, bytes))).toBe(
    outcomeOf(() => valueOf(decodeMessage(schema, version, bytes))),
  )
}

/** One byte is replaced, removed or inserted, or the bytes end early. */
const anyDamage = fc
  .tuple(
    fc.nat(),
    fc.constantFrom(0, 1, Infinity),
    fc.array(fc.constantFrom(0, 1, 2, 0x7f, 0x80, 0xc3, 0xff), { maxLength: 1 }),
  )
  .map(([place, removed, added]) => (bytes: Uint8Array): Uint8Array => {
    const at = place % (bytes.length + 1)
    return Uint8Array.from([...bytes.subarray(0, at), ...added, ...bytes.subarray(at + removed)])
  })

function withRightSize(frame: Uint8Array): Uint8Array {
  if (frame.length >= 4) new DataView(frame.buffer).setInt32(0, frame.length - 4)
  return frame
}

it('agrees on the samples of every version', () => {
  for (const { name, validVersions } of listMessages())
    for (let version = validVersions.lo; version <= validVersions.hi; version++)
      for (const kind of ['smallest', 'defaults', 'nulls', 'example', 'populated'] as const) {
        const schema = getMessage(name)
        expectSameMessage(schema, version, encodeMessage(schema, version, sampleValue(schema, version, kind)))
      }
})

it('agrees on the bytes that Kafka wrote, and on damaged copies', async () => {
  const vectors = [...sweep(messageVectors()), ...sweep(unknownTagVectors())].map((one) => ({
    ...one,
    schema: getMessage(one.message),
  }))
  const ofTests = testMessageVectors().map((one) => ({ ...one, schema: testSchema(one.message) }))
  for (const all of [vectors, ofTests]) {
    for (const { schema, version, body } of all) expectSameMessage(schema, version, Buffer.from(bytesOf(body)))
    const property = fc.property(fc.constantFrom(...all), anyDamage, ({ schema, version, body }, damage) =>
      expectSameMessage(schema, version, damage(bytesOf(body))),
    )
    await fc.assert(property, { numRuns: sweep(16_000) })
  }
})

it('agrees on any message', async () => {
  const anyMessage = anySubject.chain((subject) => fc.tuple(fc.constant(subject), anyValue(subject)))
  const property = fc.property(anyMessage, anyDamage, ([{ schema, version }, value], damage) => {
    const bytes = encodeMessage(schema, version, value)
    for (const one of [bytes, damage(bytes)]) expectSameMessage(schema, version, one)
  })
  await fc.assert(property, { numRuns: sweep(4000) })
})

it('agrees with any options', async () => {
  const anyOptions = fc.record(
    {
      hasSize: fc.constantFrom(true, false, null, 0),
      hasHeader: fc.constantFrom(true, false, null),
      headerVersion: fc.constantFrom(0, 1, null),
      sizeWidth: fc.constantFrom(2, 4, 8, null),
      holes: fc.constant([{ at: 9 }]),
      apiKey: fc.constantFrom(undefined, 18, 999),
      version: fc.constantFrom(undefined, 0, 1.5, 99),
    },
    { requiredKeys: [] },
  )
  const anyOption = anyOptions.chain((all) =>
    fc.subarray(Object.entries(all), { maxLength: Math.min(2, Object.keys(all).length) }),
  )
  const anyFrame = anyFrameSubject.chain((subject) => fc.tuple(fc.constant(subject), anyValue(subject)))
  const property = fc.property(anyFrame, anyOption, ([{ schema, side, apiKey, version }, body], options) => {
    const frame = encodeFrame({ side, apiKey, version, body })
    const context: FrameContext = { side, apiKey, version, ...Object.fromEntries(options) }
    const bare = encodeMessage(schema, version, body)
    for (const bytes of [frame, frame.subarray(4), bare]) expectSameFrame(bytes, context)
  })
  await fc.assert(property, { numRuns: sweep(4000) })
})

it('agrees on options that are inherited or missing', () => {
  const context = { side: 'response', apiKey: 12, version: 0 } as const
  const bytes = encodeFrame({ ...context, body: {} })
  for (const odd of [Object.create(context), null]) expectSameFrame(bytes, odd as FrameContext)
})

it.each(sweep(ALL_CAPTURES))('agrees on the frames of %s, and on damaged copies', async (name) => {
  const list = new FrameList()
  const all: [index: number, bytes: Uint8Array][] = []
  const chunks = chunksOf(new Uint8Array(readPackets(name)), 1 << 20)
  await readConversation({ name, chunks }, list, { sink: (index, bytes) => void all.push([index, bytes.slice()]) })
  const frames = sweep(all, { landing: Infinity, release: 100 }).map(([index, bytes]) => {
    const side = list.isResponse(index) ? 'response' : 'request'
    return { bytes, context: { side, apiKey: list.apiKey(index), version: list.version(index) } } as const
  })
  for (const { bytes, context } of frames) expectSameFrame(bytes, context)
  if (frames.length === 0) return
  const property = fc.property(fc.constantFrom(...frames), anyDamage, ({ bytes, context }, damage) =>
    expectSameFrame(withRightSize(damage(bytes)), context),
  )
  await fc.assert(property, { numRuns: 50 })
})

describe('without a layout', () => {
  it('reads the smallest frame of every version', () => {
    for (const { apiKey, request, response, versions } of listApis())
      for (let version = versions.lo; version <= versions.hi; version++)
        for (const [side, name] of [
          ['request', request],
          ['response', response],
        ] as const) {
          const body = sampleValue(getMessage(name), version, 'defaults')
          const bytes = encodeFrame({ side, apiKey, version, body })
          expect(readUsualFrame(bytes, { side, apiKey, version }), `${name} v${version}`).toBeDefined()
        }
  })

  it.each([1, 3, 500])('reads the tagged fields of ApiVersions v3, with %i features', (count) => {
    const supportedFeatures = Array.from({ length: count }, (_, i) => ({
      name: `größe.${i}`,
      minVersion: 0,
      maxVersion: 1,
    }))
    const spec = { side: 'response', apiKey: 18, version: 3 } as const
    const bytes = encodeFrame({ ...spec, body: { supportedFeatures, finalizedFeaturesEpoch: 7n } })
    expect(spell(readUsualFrame(bytes, spec))).toBe(spell(valueOf(decodeFrame(bytes, spec))))
  })

  it('gives up at elements without bytes, which the decoder limits', () => {
    const rows = {
      name: 'Rows',
      type: '[]Row',
      versions: '0+',
      fields: [{ name: 'Later', type: 'int8', versions: '1+' }],
    }
    const fields = [rows, { name: 'Last', type: 'int32', versions: '0+' }]
    const schema = parseSchema(
      JSON.stringify({ type: 'data', name: 'Table', validVersions: '0-1', flexibleVersions: 'none', fields }),
    )
    const bytes = bytesOf('0000000200000007')
    expect(new DirectReader(bytes).read(resolveMessage(schema, 0))).toBeUndefined()
    expect(messageValue(schema, 0, bytes)).toEqual({ rows: [{}, {}], last: 7 })
  })
})

it('refuses what is no bytes, and a version that does not exist, as the decoder does', () => {
  const text = '00000004' as unknown as Uint8Array
  expectSameFrame(text)
  expectSameFrame(new Uint8Array(0))
  for (const version of [0, 99]) expectSameMessage(getMessage('MetadataRequest'), version, text)
})

it.each([messageValue, decodeMessage, encodeMessage])('%o points from a name to getMessage', (use) => {
  expect(() => use('FetchRequest' as never, 4, new Uint8Array() as never)).toThrow(/call getMessage\(name\)/)
})
