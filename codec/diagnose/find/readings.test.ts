/** How a paste is read when it may be a frame, a batch, or a record's key or value. */
import { describe, expect, it } from 'vitest'
import {
  decodeFrame,
  diagnoseFound,
  encodeFrame,
  encodeRecords,
  exampleFrame,
  fieldLines,
  findFrames,
  findKafkaJsonFits,
  type FindOptions,
  type FoundFrame,
  hexDecode,
  hexEncode,
  listApis,
  rowToKafkaJson,
  SIDES,
  spliced,
  utf8Encode,
} from '../../index.ts'
import { schemasOf } from '../../testdata/values.ts'

async function framesOf(input: string | Uint8Array, options?: FindOptions): Promise<FoundFrame[]> {
  return Array.fromAsync((await findFrames(input, options)).frames)
}

const VALUE = 'reading:record-value'
const int32 = (value: number): string => value.toString(16).padStart(8, '0')
const hexOf = (text: string): string => hexEncode(utf8Encode(text))
const AVRO = `0c${hexOf('pier-7')}b821`
const schemas = await schemasOf({
  '21.avsc': {
    type: 'record',
    name: 'Tide',
    fields: [
      { name: 'gauge', type: 'string' },
      { name: 'level', type: 'int' },
    ],
  },
})
const REQUEST = `0012 0000 00000001 0005 ${hexOf('hello')}`
const RESPONSE = '0000000a 00000001 0000 00000000'

describe('a key or value', () => {
  it.each([1, 255, 1029, 1537, 2561, 7310, 65_000, 100_123])('with the unknown id %i is a guess', async (id) => {
    expect(await framesOf(`00${int32(id)}${AVRO}`)).toMatchObject([{ spec: { format: VALUE }, sure: false }])
  })

  it('is certain with the schema of its id, in each of several chunks', async () => {
    const text = [`key=b'order-1234-abcd\\x2d5'`, `value=b'\\x00\\x00\\x00\\x00\\x15\\x0cpier-7\\xb8!'`].join('\n')
    const value = { spec: { format: VALUE }, sure: true, worst: expect.not.stringMatching('error') as unknown }
    expect(await framesOf(text, { schemas })).toMatchObject([value, value])
  })

  it.each([schemas, undefined])('is found on each line of the output of kcat', async (given) => {
    const value = { spec: { format: VALUE }, bytes: { length: 15 } }
    const frames = await framesOf(`0000000015${AVRO}0a`.repeat(3), { schemas: given })
    expect(frames.map(({ spec, bytes: { length } }) => ({ spec, bytes: { length } }))).toEqual([value, value, value])
  })

  it('is found on each line of hex, if a schema shows where it ends', async () => {
    const frames = await framesOf(`0000000015${AVRO}\r\n`.repeat(3), { schemas })
    expect(frames.map(({ bytes }) => hexEncode(bytes))).toEqual(Array(3).fill(`0000000015${AVRO}`))
    expect(await framesOf(`0000000015${AVRO}02\n`.repeat(2), { schemas })).toHaveLength(1)
  })

  it.each([
    ['user-1:', String.raw`\x01-`, '012d'],
    ['key-1-', String.raw`\x1C\x8E`, '1c8e'],
    ['value: ', String.raw`\x03\xE9`, '03e9'],
  ])('keeps its last words after "%s", with an id above 255', async (label, printed, id) => {
    const [frame] = await framesOf(String.raw`${label}\x00\x00\x00${printed}\x1Aold fish quay`)
    expect(hexEncode(frame!.bytes)).toBe(`000000${id}1a${hexOf('old fish quay')}`)
  })

  it.each([
    (value: string) => value,
    (value: string) => value.replace('ë', '\\u00eb').replace('\ufffd', '\\ufffd'),
    (value: string) => `{"topic":"t","partition":0,"offset":1,"payload":${value.replace('ë\ufffd', '\\u00eb\\ufffd')}}`,
  ])('that has replacement characters is not read as Latin-1 (%#)', async (print) => {
    const [frame] = await framesOf(print(JSON.stringify('\0\0\0\0\x15\bZoë\ufffd!')), { schemas })
    expect(hexEncode(frame!.bytes)).toBe(`000000001508${hexOf('Zoë')}efbfbd21`)
  })

  it('has lost bytes also if an intact prefix was added afterwards', async () => {
    const [frame] = await framesOf(`00${int32(200)}0c${hexOf('pier-7')}efbfbd21`)
    expect(diagnoseFound(frame!).problems.map(({ code }) => code)).toContain('replacement-characters')
  })

  it('without a prefix is not recognised, until its schema is given', async () => {
    const [frame] = await framesOf(AVRO)
    expect(frame).toMatchObject({ spec: { format: 'reading:unrecognised' }, sure: false, worst: 'error' })
    expect(frame!.candidates.map(({ spec }) => spec.format)).toContain(VALUE)
    expect(await framesOf(AVRO, { schemas })).toMatchObject([{ spec: { format: VALUE } }])
  })

  it('keeps the replacement characters of its text', async () => {
    const [frame] = await framesOf('"\\u0000\\u0000\\u0000\\u0000\\u0015\\fpier-7\ufffd!"', { schemas })
    expect(frame!.layout.problems).toMatchObject([{ code: 'replacement-characters', start: 12 }])
  })

  it.each([2n ** 24n + 5n, 0x15_000007n, 2n ** 31n, 2n ** 35n])(
    'is not a truncated batch at offset %i',
    async (baseOffset) => {
      const records = [{ key: null, value: new Uint8Array(90) }]
      const batch = await encodeRecords([{ baseOffset, baseTimestamp: 1767225600000n, records }])
      for (const length of [40, 61, 100])
        expect(await framesOf(hexEncode(batch.subarray(0, length)), { schemas })).toMatchObject([
          { spec: { format: 'recordset' } },
        ])
    },
  )

  it('does not take the place of any example frame', { tags: 'landing' }, async () => {
    for (const api of listApis())
      for (const side of SIDES) {
        const [frame] = await framesOf(exampleFrame(api, side, api.versions.hi), { schemas, form: 'binary' })
        expect(frame!.spec, `${api.name} ${side}`).toMatchObject({ format: 'size+header+body', side })
      }
  })
})

it.each([
  ['offset-index', '00000039 00001025 00000072 0000204a 000000ab 0000306f'],
  ['time-index', '0000019b76daa800 00000039 0000019b76db183b 00000072'],
])('recognises a pasted %s', async (name, hex) => {
  expect(await framesOf(hex)).toMatchObject([{ spec: { format: `reading:${name}` } }])
})

describe('a frame', () => {
  it('without its size has a warning and a fix, unless that layout was chosen', async () => {
    const diagnosis = diagnoseFound((await framesOf(REQUEST))[0]!)
    expect(diagnosis).toMatchObject({ severity: 'warning', rootCause: { code: 'size-missing' } })
    const spec = { format: 'header+body' } as const
    expect(diagnoseFound((await framesOf(REQUEST, { spec }))[0]!, spec).severity).toBe('none')
  })

  it.each([
    [`0000000f ${REQUEST} 0a`, [1]],
    [`${REQUEST} 0d0a`, [2]],
    [`${RESPONSE} 0a0a`, [2]],
    [`0000000f ${REQUEST} 0a ${RESPONSE} 0d0a`, [1, 2]],
  ])('is found before a newline in %s', async (hex, newlines) => {
    expect(await framesOf(hex)).toMatchObject(newlines.map((newline) => ({ newline, worst: 'none' })))
  })

  it.each([
    ['000000130012000300000007007f747279000261023100', 18],
    ['00000013000a0004000000070103747279000002026700', 10],
  ])('with a client id that is longer than the frame stays a request: %s', async (hex, apiKey) => {
    expect((await framesOf(hex))[0]!.spec).toMatchObject({ side: 'request', apiKey })
  })

  it('keeps a last byte 0a that its size leaves out', async () => {
    const [frame] = await framesOf(`0000000f 0012 0000 00000001 0006 ${hexOf('hello\n')}`)
    expect(diagnoseFound(frame!).rootCause?.code).toBe('size-off')
  })

  it.each([200, 10_000, 15_001])('with the API key %i is a request', async (apiKey) => {
    const [frame] = await framesOf(`0000000f ${int32(apiKey).slice(4)}${REQUEST.slice(4)}`)
    expect(frame).toMatchObject({ spec: { side: 'request', apiKey }, layout: { problems: [{ code: 'unknown-api' }] } })
  })

  it.each([
    '00000004 00000000',
    '00000006 00000007 0000',
    '0000000c 00000000 0000 0001 0012 0000',
    '0000000a 00000000 0000',
    '00000000 00000000 0000',
    '06000000 00000000 0000',
  ])('is the response to the request before it, even as %s', async (hex) => {
    const [, frame] = await framesOf(`0000000f ${REQUEST} ${hex}`)
    expect(frame).toMatchObject({ spec: { apiKey: 18, version: 0 }, partner: 0, expectedCorrelationId: 1 })
  })

  it("of a vendor's API may have no client id", async () => {
    expect(await framesOf('0000000a 2710 0000 00000001 ffff')).toMatchObject([{ spec: { apiKey: 10_000 } }])
  })

  it('with two nulls has no other mistake', async () => {
    const head = `00000013 0012 0003 00000001 0005 ${hexOf('hello')} 00`
    const [frame] = await framesOf(`${head} 00 00 00`)
    const [best] = diagnoseFound(frame!).explanations
    expect(best?.code).toBe('null-fields')
    expect(hexEncode(spliced(frame!.bytes, best!.fix!.changes))).toBe(`${head}010100`.replaceAll(' ', ''))
  })
})

it('prints the varint of a null compact array as it is written', () => {
  const layout = decodeFrame(hexDecode('0000000f0003000c00000001ffff0000000000')!)
  expect([...fieldLines(layout)].join('\n')).toMatch(/00 +body\.Topics\.length uvarint = 0 \(null\)/)
})

describe('Kafka JSON', () => {
  it('is recognised and encodes to the body that it was copied from', { tags: 'landing' }, async () => {
    for (const api of listApis())
      for (const side of SIDES) {
        const { apiKey, versions } = api
        const layout = decodeFrame(exampleFrame(api, side, versions.hi), { side, apiKey, version: versions.hi })
        const json = rowToKafkaJson(layout, layout.row('body')) as object
        if (Object.keys(json).length < 2) continue
        const text = JSON.stringify(json, null, 2)
        const [frame] = await framesOf(text)
        expect(frame!.layout.problems, `${api.name} ${side}`).toMatchObject([{ code: 'kafka-json' }])
        const fit = findKafkaJsonFits(text).find((one) => one.apiKey === apiKey && one.side === side)!
        const again = decodeFrame(encodeFrame(fit), fit)
        expect(again.bytes.subarray(again.start(again.row('body')))).toEqual(
          layout.bytes.subarray(layout.start(layout.row('body'))),
        )
      }
  })

  it.each(['{"errorCode":0}', '{"groupId":"a","colour":1}', '{"topics":7}', '[1,2]', '{}'])('is not %s', (text) => {
    expect(findKafkaJsonFits(text)).toEqual([])
  })
})
