import { expect, it } from 'vitest'
import { encodeFrame, findFrames, hexEncode, type Side } from '../../index.ts'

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

it('does not pair a response with a later request', async () => {
  expect(await partnersIn(line('response', 3, 1), line('request', 3, 1))).toEqual([null, null])
})
