import { expect, it } from 'vitest'
import { applyEdit, decodeFrame } from '../../../codec/index.ts'
import { buildFrame, extractHex, findGapOffset, findMistake, SPEC, widenGap } from './check.ts'
import { EXERCISES } from './exercises.ts'

function check(id: string, text: string) {
  const exercise = EXERCISES.find((one) => one.id === id)!
  return findMistake(exercise, buildFrame(exercise, text)!)
}

it.each(EXERCISES)('$id is not solved at the start', async ({ id, start }) => {
  expect(await check(id, start)).toBeTypeOf('string')
})

it.each([
  ['integer', '0x00, 0x00, 0x03, 0xE8'],
  ['integer', '[]byte{0x0, 0x0, 0x3, 0xe8}'],
  ['string', String.raw`b'\x00\x05caf\xc3\xa9'`],
  ['api-versions', '0000000a # size\n00 12 // key\n0000 00000001 ffff'],
  ['api-versions', '00000000: 0000 000a 0012 0000 0000 0001 ffff       ..............'],
  ['varint', 'c9 81 00'],
  ['tagged-field', '01 05 02 6869'],
  ['repair', '00000015 0012 0003 00000001 ffff 00 05 64656d6f 04 312e30 00'],
  ['api-versions', '0000000a 0012 0002 7fffffff 0000'],
  ['api-versions', '00000011 0012 0004 00000000 0001 78 00 0261 0231 00'],
])('%s accepts %s', async (id, text) => {
  expect(await check(id, text)).toBeUndefined()
})

it.each([
  ['integer', 'e8030000', /not 1000/],
  ['string', '0005 636166c3a9 00', /no terminator/],
  ['integer', '', /^Write some bytes/],
  ['integer', '1000', /4096/],
  ['integer', '03e8', /Write 00 00 03 e8\.$/],
  ['string', '0004 636166c3a9', /bytes, not characters/],
  ['varint', 'c9', /only 7 bits/],
  ['varint', '01 c9', /least significant/],
  ['tagged-field', '02 05 02 6869', /not stored plus one/],
  ['api-versions', '0000000a 0018 0000 00000001 ffff', /00 12/],
  ['api-versions', '0000000a 0012 0003 00000001 ffff', /fit v2, but the header/],
  ['compact-string', '04 66656564', /plus one|N\+1/],
  ['tagged-field', '01 06 02 6869', /not 5/],
  ['api-versions', '0000000e 0012 0000 00000001 ffff', /size/],
  ['api-versions', '0012 0000 00000001 ffff', /size is missing/],
  ['api-versions', '0000000a 0012 0063 00000001 ffff', /99/],
  ['api-versions', '0000000a 0010 0000 00000001 ffff', /not 18/],
  ['api-versions', '0000000e 0012 0003 00000000 ffff 00 01 01 00', /ClientSoftwareName/],
])('%s explains what is wrong with %s', async (id, text, hint) => {
  expect(await check(id, text)).toMatch(hint)
})

it.each(['3e8', '0 0 3 32', '00 00 03 g8', '000003g8', 'café'])('does not guess what %s means', (text) => {
  expect(buildFrame(EXERCISES[2]!, text)).toBeNull()
})

it.each(EXERCISES.filter(({ around }) => around))('$id starts with a frame that ends at its gap', (exercise) => {
  const frame = buildFrame(exercise, '')!
  expect(frame).toHaveLength(findGapOffset(exercise.around![0]))
  expect(widenGap(exercise, frame)).toBe(exercise)
})

it.each([
  ['header.clientId', 'another client', undefined],
  ['body.AllowAutoTopicCreation', false, undefined],
  ['body.Topics[0].Name', 'food', '05 66 6f 6f 64'],
])('shows hex that gives the same frame after an edit of %s in the pane', async (path, value, gap) => {
  const exercise = EXERCISES.find(({ id }) => id === 'compact-string')!
  const layout = decodeFrame(buildFrame(exercise, '05 66656564')!, SPEC)
  const frame = await applyEdit(layout, { op: 'set', path, value })
  const widened = widenGap(exercise, frame)
  const hex = extractHex(widened, frame)
  expect(buildFrame(widened, hex)).toEqual(frame)
  expect(widened.around && hex).toBe(gap)
})
