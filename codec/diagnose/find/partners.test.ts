import { expect, it } from 'vitest'
import { encodeFrame, findFrames, hexDecode, hexEncode, type Side } from '../../index.ts'
import { WRITERS } from '../../testdata/paste/writers.ts'

const asDump = (hex: string): string => WRITERS.xxd!(hexDecode(hex)!)

const line = (side: Side, apiKey: number, correlationId: number) =>
  hexEncode(encodeFrame({ side, apiKey, version: 0, header: { correlationId }, body: {} }))

async function partnersIn(...lines: string[]) {
  const partners = []
  for await (const { partner } of (await findFrames(lines.join('\n'))).frames) partners.push(partner ?? null)
  return partners
}

it('pairs by correlation id, with other frames in between', async () => {
  expect(
    await partnersIn(line('request', 18, 1), line('request', 3, 2), line('response', 3, 2), line('response', 18, 1)),
  ).toEqual([null, null, 1, 0])
})

it('takes a correlation id that comes again for another exchange', async () => {
  const exchange = [line('request', 3, 1), line('response', 3, 1)]
  expect(await partnersIn(...exchange, ...exchange)).toEqual([null, 0, null, 2])
})

it('pairs the only response with the request that it fits, if two of different APIs have its correlation id', async () => {
  const requests = [line('request', 18, 1), line('request', 3, 1)]
  expect(await partnersIn(...requests, line('response', 3, 1))).toEqual([null, null, 1])
  expect(await partnersIn(...requests, line('response', 18, 1))).toEqual([null, null, 0])
})

it('does not pair a response with a later request', async () => {
  expect(await partnersIn(line('response', 3, 1), line('request', 3, 1))).toEqual([null, null])
})

const AVRO = '0c706965722d370216737072696e672074696465'

it.each([
  [42, `0000000015${AVRO}`],
  [42, `00000186a1${AVRO}`],
  [42, '000000001502'],
  [0, `0000000015${AVRO}`],
])('leaves request %i unanswered before the framed value %s', async (id, value) => {
  const text = `request:\n${asDump(line('request', 10, id))}\nthe value:\n${asDump(value)}`
  const frames = []
  for await (const { spec, partner } of (await findFrames(text)).frames) frames.push([spec.format, partner])
  expect(frames).toEqual([
    ['size+header+body', undefined],
    ['reading:record-value', undefined],
  ])
})

it.each([
  ['a size of 0', 42, `00000000${line('response', 10, 42).slice(8)}`],
  ['a wrong size', 42, `00000015${line('response', 10, 42).slice(8)}`],
  ['a wrong correlation id', 42, line('response', 10, 0x15000000)],
  ['no size', 0, line('response', 10, 0).slice(8)],
])('pairs a response with %s', async (_, id, response) => {
  expect(await partnersIn(asDump(line('request', 10, id)), asDump(response))).toEqual([null, 0])
})
