/** What the user, a request or a name says is fixed, and the rest is searched. Bytes that fit nothing get no API and no fix. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { hexDecode, hexEncode } from '../../bytes/hex.ts'
import { API } from '../../catalog/api-keys.ts'
import { getApi } from '../../catalog/apis.ts'
import { bareSpec, type Format, type FrameSpec, UNRECOGNISED_FORMAT } from '../../frame/frame-spec.ts'
import { findApiNames } from '../../input/prose/api-mentions.ts'
import {
  anyOf,
  partOf,
  RECORDED,
  type RecordedFrame,
  STATES,
  withInt32,
  withSpareByte,
} from '../../testdata/paste/recorded.ts'
import { WRITERS } from '../../testdata/paste/writers.ts'
import { sweep } from '../../testdata/levels.ts'
import { diagnose } from '../diagnose.ts'
import { decodesCleanly } from '../severe-problems.ts'
import { describeRecognition } from './describe-recognition.ts'
import { diagnoseFound, findFrames } from './find-frames.ts'
import type { FoundFrame } from './found-frame.ts'
import { isMeantAsMessage } from './meant-as-message.ts'

async function framesIn(text: string, spec?: Partial<FrameSpec>): Promise<FoundFrame[]> {
  return Array.fromAsync((await findFrames(text, { spec })).frames)
}

const LAYOUTS: readonly Format[] = ['size+header+body', 'header+body', 'body']
const RESPONSES = RECORDED.filter(({ request }) => request !== undefined)

/** A frame with a correlation id that cannot be a size. */
const withLargeId = (frame: RecordedFrame): RecordedFrame => ({
  ...frame,
  bytes: withInt32(frame.bytes, frame.side === 'request' ? 8 : 4, 70_001),
})

/** A name in the bytes is what tells a broken message from numbers. */
const hasName = ({ bytes, bodyStart }: RecordedFrame): boolean =>
  /[a-z][a-z.-]{5}/.test(String.fromCharCode(...bytes.subarray(bodyStart, -1)))

const METADATA_BODY =
  '0000000100000001000e6b696c6e2d312e6578616d706c6500002384ffff000000010000000100000007666972696e677300000000010000000000000000000100000001000000010000000100000001'
const metadataRequest = (version: number, id: number): string =>
  `0000001f0003000${version}0000000${id}00086b696c6e2d636c69000000010007666972696e6773`

describe('a chosen API', () => {
  it('finds the side, version and layout of a sound message', async () => {
    const property = fc.property(anyOf(RECORDED.map(withLargeId)), anyOf(LAYOUTS), async (frame, format) => {
      const bytes = partOf(frame, format)
      fc.pre(bytes.length > 0)
      const found = await framesIn(hexEncode(bytes), { apiKey: frame.apiKey })
      expect(found.map(({ spec, layout }) => [spec.apiKey, decodesCleanly(layout)])).toEqual([[frame.apiKey, true]])
    })
    await fc.assert(property, { numRuns: sweep(400) })
  })

  it('finds a version for a broken message, on the page as in the library', async () => {
    const unsized = [withSpareByte, (bytes: Uint8Array) => bytes.subarray(0, -1)].flatMap((damage) =>
      (['header+body', 'body'] as const).map((format) => (frame: RecordedFrame) => damage(partOf(frame, format))),
    )
    const sized = [
      STATES['without its last byte'],
      STATES['with a size that counts itself'],
      STATES['with a size of 0'],
    ]
    // A known gap: the length in the body of an Envelope response can look like the size of a request.
    const isEnvelope = ({ apiKey }: RecordedFrame): boolean => getApi(apiKey)!.name === 'Envelope'
    const frames = anyOf(RECORDED.filter((frame) => hasName(frame) && !isEnvelope(frame)).map(withLargeId))
    const property = fc.property(frames, anyOf([...unsized, ...sized]), async (frame, damage) => {
      const [bytes, chosen] = [damage(frame), { apiKey: frame.apiKey }]
      const found = await framesIn(hexEncode(bytes), chosen)
      const expected = { apiKey: frame.apiKey, version: expect.any(Number) as number }
      expect(
        found.map(({ spec }) => spec),
        hexEncode(bytes),
      ).toMatchObject([expected])
      expect(diagnose(bytes, chosen).spec).toMatchObject(bareSpec(found[0]!.spec))
    })
    await fc.assert(property, { numRuns: sweep(240) })
  })

  it.each([
    ['EndTxn', '00000000000007'],
    ['Heartbeat', '00000000000007'],
    ['InitProducerId', '00000000000000000000000003e8000007'],
  ])('takes the throttle time of a short %s body for no correlation id', async (name, hex) => {
    const [found] = await framesIn(hex, { apiKey: getApi(name)!.apiKey })
    expect(found).toMatchObject({ spec: { format: 'body' }, layout: { problems: [{ code: 'trailing-bytes' }] } })
  })

  it('fits a frame that is truncated inside its first name', async () => {
    const hex = '000000400000002a00000000000000000001002c6b61666b616a732d36633036633338612d323830642d346337662d62'
    expect(await framesIn(hex, { apiKey: API.LeaveGroup })).toMatchObject([
      { spec: { format: 'size+header+body', version: 3 }, worst: 'incomplete' },
    ])
  })

  it('divides no broken response at its correlation id', async () => {
    const hex = '00000007000000000000000900001200000004000000000000'
    expect(await framesIn(hex, { apiKey: API.ApiVersions, side: 'response' })).toMatchObject([
      { bytes: hexDecode(hex) },
    ])
  })

  it('says so if no version fits', async () => {
    const [found] = await framesIn('8f3a11c4 9be07d52 a6f1e8d3 77c2b905 e4', { apiKey: API.Metadata })
    const [short] = await framesIn('00000000000007', { apiKey: API.Fetch })
    expect([found!.spec.format, short!.spec.format]).toEqual([UNRECOGNISED_FORMAT, UNRECOGNISED_FORMAT])
    expect(describeRecognition(found!)).toBe('No version of Metadata fits these bytes.')
  })
})

describe('a request', () => {
  const ID = fc.oneof(anyOf([0, 1, 2]), fc.integer({ min: 1000, max: 1_000_000 }))
  const PASTE = anyOf([
    (request: Uint8Array, response: Uint8Array) => `${hexEncode(request)}\n${hexEncode(response)}`,
    (request: Uint8Array, response: Uint8Array) => `request: ${hexEncode(request)}\nresponse: ${hexEncode(response)}`,
    (...frames: Uint8Array[]) => frames.map(WRITERS['Python bytes']!).join('\n'),
  ])

  function pairWith(frame: RecordedFrame, id: number): { request: Uint8Array; response: RecordedFrame } {
    return { request: withInt32(frame.request!, 8, id), response: { ...frame, bytes: withInt32(frame.bytes, 4, id) } }
  }

  it('fixes the API and version of a sound response in any layout', async () => {
    const property = fc.property(anyOf(RESPONSES), ID, anyOf(LAYOUTS), PASTE, async (frame, id, format, paste) => {
      const { request, response } = pairWith(frame, id)
      const bytes = partOf(response, format)
      // Among words, fewer bytes are a number.
      fc.pre(bytes.length >= 6)
      const text = paste(request, bytes)
      const [, found, ...others] = await framesIn(text)
      const { apiKey, version } = frame
      expect(found, text).toMatchObject({ bytes, spec: { format, side: 'response', apiKey, version }, partner: 0 })
      expect([others, decodesCleanly(found!.layout), found!.expectedCorrelationId]).toEqual([[], true, undefined])
    })
    await fc.assert(property, { numRuns: sweep(600) })
  })

  it('leaves a response with a wrong size its fix, and a truncated one its size', async () => {
    const state = anyOf(['with a size that counts itself', 'with a size of 0', 'without its last byte'] as const)
    const property = fc.property(anyOf(RESPONSES), ID, state, async (frame, id, name) => {
      const { request, response } = pairWith(frame, id)
      const text = [request, STATES[name](response)].map(WRITERS['Python bytes']!).join('\n')
      const { spec, rootCause } = diagnoseFound((await framesIn(text))[1]!)
      expect(spec, text).toMatchObject({ format: 'size+header+body', apiKey: frame.apiKey, version: frame.version })
      if (name !== 'without its last byte') expect(rootCause?.offset, text).toBe(0)
    })
    await fc.assert(property, { numRuns: sweep(240) })
  })

  const initProducerId = (id: string): string => `0000001700160001${id}00076b61666b616a73ffff0000ea60`

  it.each([
    ['00000001', '00000001', 'header+body', 'incomplete'],
    ['0000002a', '0000002a', 'header+body', 'incomplete'],
    ['0000002a', '00000064', 'body', 'none'],
  ])('with the id %s reads as many bytes as a body has, from %s on, as %s', async (id, start, format, worst) => {
    const [, found] = await framesIn(`${initProducerId(id)}\n${start}000000000000000000000000`)
    expect(found).toMatchObject({ spec: { format }, worst })
  })

  it('takes the size of a truncated response for no throttle time', async () => {
    const [, found] = await framesIn('00000015000c0001000000070001610001670000000100016d 0000000a0000')
    expect(found).toMatchObject({ spec: { format: 'size+header+body' }, worst: 'incomplete' })
  })

  it.each([
    ['an empty client id and a size of 0', '0000000000120003000000070000000261026200', API.ApiVersions],
    [
      'a client id in UTF-8, and neither size nor end',
      '001900010000000a00046bc3a46600076b61666b616a73000000000000000b0000000e6b61666b',
      API.AddOffsetsToTxn,
    ],
  ])('is recognised by its body if it has %s', async (_, hex, apiKey) => {
    expect(await framesIn(hex)).toMatchObject([{ spec: { side: 'request', apiKey } }])
  })

  it('keeps its version for the body of another, and the diagnosis names that', async () => {
    const [, body] = await framesIn(`${metadataRequest(2, 1)}\nresponse: ${METADATA_BODY}`)
    expect(body!.spec).toMatchObject({ format: 'body', apiKey: API.Metadata, version: 2 })
    expect(diagnoseFound(body!).explanations).toContainEqual(
      expect.objectContaining({ code: 'other-version', version: 1 }),
    )
  })

  it('keeps the fallback of ApiVersions to v0 in a body', async () => {
    const [, body] = await framesIn(
      'request: 00000015001200030000000700046b696c6e000261023100\nresponse: 002300000001001200000002',
    )
    expect(body!.spec).toMatchObject({ format: 'body', apiKey: API.ApiVersions })
    expect(diagnoseFound(body!).explanations[0]?.code).toBe('error-35-v0')
  })

  it.each([6, 8])('with the correlation id %d takes no response to an earlier request for its own', async (id) => {
    const heartbeat = (version: number, own: number): string =>
      `00000015000c000${version}0000000${own}0001610001670000000100016d`
    const found = await framesIn([heartbeat(0, 5), heartbeat(1, id), '00000006000000050000'].join('\n'))
    expect(found.at(-1)).toMatchObject({ spec: { format: 'size+header+body', version: 0 }, partner: 0 })
  })

  it('gets its own body in a paste of several pairs with one correlation id', async () => {
    const pair = `${metadataRequest(1, 1)}\n${METADATA_BODY}`
    const found = await framesIn(`${pair}\n${pair}`)
    expect(found.map(({ partner, worst }) => [partner, worst])).toEqual(
      [undefined, 0, undefined, 2].map((one) => [one, 'none']),
    )
  })
})

describe('a name in the text', () => {
  const snakeCase = (name: string): string => name.replace(/(?<=[a-z])[A-Z]/g, '_$&')
  const LABEL = anyOf([
    (name: string) => `val ${name[0]!.toLowerCase()}${name.slice(1)} = `,
    (name: string) => `def test_${snakeCase(name).toLowerCase()}():\n    expected = `,
    (name: string) => `EMPTY_${snakeCase(name).toUpperCase()} = `,
    (name: string) => `${name.toLowerCase()} = `,
  ])
  const labelOf = ({ apiKey, side }: RecordedFrame): string =>
    getApi(apiKey)!.name + (side === 'request' ? 'Request' : 'Response')

  it('decides among the clean readings', async () => {
    const frames = anyOf(RECORDED.filter(hasName).map(withLargeId))
    const property = fc.property(frames, anyOf(LAYOUTS), LABEL, async (frame, format, label) => {
      const text = label(labelOf(frame)) + WRITERS['Python bytes']!(partOf(frame, format))
      const found = await framesIn(text)
      expect(
        found.map(({ spec }) => spec),
        text,
      ).toMatchObject([{ apiKey: frame.apiKey, side: frame.side }])
      expect(decodesCleanly(found[0]!.layout)).toBe(true)
    })
    await fc.assert(property, { numRuns: sweep(320) })
  })

  it('changes nothing for a broken frame of another API', async () => {
    const broken = anyOf([STATES['without its last byte'], STATES['with a size that counts itself']])
    const property = fc.property(anyOf(RECORDED.filter(hasName)), broken, async (frame, damage) => {
      const literal = WRITERS['Python bytes']!(damage(frame))
      const [named, unnamed] = [await framesIn(`fetchResponse = ${literal}`), await framesIn(`data = ${literal}`)]
      expect(named.map(({ spec }) => spec)).toEqual(unnamed.map(({ spec }) => spec))
    })
    await fc.assert(property, { numRuns: sweep(160) })
  })

  it('makes nothing certain, and is given as the reason', async () => {
    const [found] = await framesIn('deleteGroupsResponse = "0000000000000001000c676c617a652d6d69786572730045"')
    expect(found).toMatchObject({ sure: false, spec: { format: 'body', apiKey: getApi('DeleteGroups')!.apiKey } })
    expect(describeRecognition(found!)).toContain('DeleteGroups because the surrounding text')
  })

  it.each([
    ['emptyOffsetFetchResponseV3', [['OffsetFetch', 'response', 3]]],
    ['API_VERSIONS_REQ', [['ApiVersions', 'request', undefined]]],
    ['the list offset reply', [['ListOffsets', 'response', undefined]]],
    ['producer.prefetch(voters)', []],
  ])('is found in %s', (text, names) => {
    expect(findApiNames(text).map(({ api, side, version }) => [api.name, side, version])).toEqual(names)
  })
})

describe('bytes that fit nothing', () => {
  const isProduceRequest = ({ apiKey, side }: Partial<FrameSpec>): boolean =>
    apiKey === API.Produce && side === 'request'

  it('are no Produce request because a response begins with zeros', async () => {
    const damage = anyOf([withSpareByte, (bytes: Uint8Array) => bytes.subarray(0, -1)])
    const property = fc.property(
      anyOf(RESPONSES),
      anyOf([0, 1, 3, 77]),
      anyOf(LAYOUTS),
      damage,
      async (frame, id, format, change) => {
        const bytes = change(partOf({ ...frame, bytes: withInt32(frame.bytes, 4, id) }, format))
        for (const found of await framesIn(hexEncode(bytes))) {
          const { spec, explanations } = diagnoseFound(found)
          expect(isProduceRequest(spec) && !decodesCleanly(found.layout), hexEncode(bytes)).toBe(false)
          if (spec.format === UNRECOGNISED_FORMAT) expect(explanations).toEqual([])
        }
      },
    )
    await fc.assert(property, { numRuns: sweep(320) })
  })

  it.each(['', 'response: ', 'request: '])('are shown whole and get no fix behind %j', async (label) => {
    const hex = '000000000000123456789a9b9c9d8111a222b333c4'
    const found = await framesIn(label + hex)
    expect(found).toMatchObject([{ bytes: hexDecode(hex), spec: { format: UNRECOGNISED_FORMAT } }])
    expect(diagnoseFound(found[0]!).explanations).toEqual([])
  })

  it('leave a real Produce request alone, truncated or with any size', async () => {
    const { 'only the body': _, ...states } = STATES
    for (const frame of RECORDED.filter(isProduceRequest))
      for (const damage of Object.values(states)) {
        const [found] = await framesIn(hexEncode(damage(frame)))
        expect(diagnoseFound(found!).spec).toMatchObject({
          apiKey: API.Produce,
          side: 'request',
          version: frame.version,
        })
      }
  })
})

it.each([
  ['a response whose size counts itself', '0000000a00000007001b', true],
  ['a response with a wrong size that fits nothing', '000001000000000700009a9b9c9d8111a222b333c4', true],
  ['an offset and an epoch', '000000000000012c00000005', false],
  ['the fields of a partition', '00000000ffffffffffffffff0000000000000000', false],
])('tells whether %s is meant as a message', async (_, hex, isMessage) => {
  expect((await framesIn(hex)).some(isMeantAsMessage)).toBe(isMessage)
})
