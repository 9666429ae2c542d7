import { crc32 } from 'node:zlib'
import { expect, it } from 'vitest'
import { applyEdit, crc32c, decodeFrame, hexEncode, parseTypedHex } from '../../../codec/index.ts'
import { int32Hex } from './batch.ts'
import { buildFrame, extractHex, findGapOffset, findMistake, REQUEST_SPEC, widenGap, withoutGap } from './check.ts'
import { EXERCISES } from './exercises.ts'

function check(id: string, text: string) {
  const exercise = EXERCISES.find((one) => one.id === id)!
  return findMistake(exercise, buildFrame(exercise, text)!)
}

it.each(EXERCISES)('$id is not solved at the start', async ({ id, start }) => {
  expect((await check(id, start))?.cause).toBeTypeOf('string')
})

it.each(EXERCISES.filter(({ action }) => action === 'type'))('$id accepts its own solution', async (exercise) => {
  expect(await check(exercise.id, exercise.solution!)).toBeUndefined()
  const whole = withoutGap(exercise)
  expect(await findMistake(whole, buildFrame(whole, whole.solution!)!)).toBeUndefined()
})

it('gives the cause, the location and the fix separately', async () => {
  expect(await check('repair', EXERCISES.find(({ id }) => id === 'repair')!.start)).toEqual({
    cause: 'Likely cause: tag buffer missing in the header.',
    location: expect.stringContaining('0x0011') as string,
    fix: expect.stringContaining('Insert a byte 00 at 0x0011') as string,
  })
})

it.each([
  ['0005 636166c3', 'Your bytes are right so far, but more must follow.'],
  ['0004 636166c3a9', 'Look at byte 2 of your answer, at offset 0x000d.'],
])('points to the first wrong byte of %s', async (text, location) => {
  expect((await check('string', text))?.location).toBe(location)
})

it('names the usual mistakes in a CRC, and never the CRC', async () => {
  const { given, solution } = EXERCISES.find(({ id }) => id === 'crc')!
  const batch = parseTypedHex(given!)!
  const right = crc32c(batch, 21)
  for (const [crc, cause] of [
    [int32Hex(crc32(batch.subarray(21))), /zlib/],
    [int32Hex(crc32c(batch)), /too much/],
    [int32Hex(crc32c(batch, 12)), /too much/],
    [int32Hex(~right), /inverts/],
    [hexEncode(parseTypedHex(int32Hex(right))!.reverse()), /little-endian/],
    ['12345678', /does not match/],
    ['1234', /four bytes/],
  ] as const) {
    const mistake = await check('crc', crc)
    expect(mistake?.cause).toMatch(cause)
    expect(JSON.stringify(mistake)).not.toContain(solution)
  }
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
  ['integer', '03e8', /four bytes/],
  ['string', '0004 636166c3a9', /bytes, not characters/],
  ['varint', 'c9', /only 7 bits/],
  ['zigzag', '96 01', /zigzag first/],
  ['zigzag', 'ac 02', /\+150/],
  ['zigzag', 'ff 6a', /complement/],
  ['zigzag', 'ad 02', /-151, not -150/],
  ['zigzag', '2b', /two bytes/],
  ['varint', '01 c9', /least significant/],
  ['tagged-field', '02 05 02 6869', /not stored plus one/],
  ['api-versions', '0000000a 0018 0000 00000001 ffff', /Convert 18/],
  ['api-versions', '0000000a 0012 0003 00000001 ffff', /fit v2, but the header/],
  ['compact-string', '04 66656564', /without \+1/],
  ['tagged-field', '01 06 02 6869', /not 5/],
  ['api-versions', '0000000e 0012 0000 00000001 ffff', /size/],
  ['api-versions', '0012 0000 00000001 ffff', /size is missing/],
  ['api-versions', '0000000a 0012 0063 00000001 ffff', /99/],
  ['api-versions', '0000000a 0010 0000 00000001 ffff', /not 18/],
  ['api-versions', '0000000e 0012 0003 00000000 ffff 00 01 01 00', /ClientSoftwareName/],
])('%s explains what is wrong with %s', async (id, text, hint) => {
  const { cause } = (await check(id, text))!
  expect(cause).toMatch(hint)
  expect(cause).not.toMatch(/\b[\da-f]{2} [\da-f]{2}\b|Insert|becomes|(?:[Ww]rite|to) [\da-f]{2}\b/)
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
  const layout = decodeFrame(buildFrame(exercise, '05 66656564')!, REQUEST_SPEC)
  const frame = await applyEdit(layout, { op: 'set', path, value })
  const widened = widenGap(exercise, frame)
  const hex = extractHex(widened, frame)
  expect(buildFrame(widened, hex)).toEqual(frame)
  expect(widened.around && hex).toBe(gap)
})

it.each([
  ['od -tx1', '0000000 00 05 63 61 66 c3 a9\n0000007\n'],
  ['od -Ax -tx1', '000000 00 05 63 61 66 c3 a9\n000007\n'],
  ['hexdump', '0000000 0500 6163 c366 00a9                    \n0000007\n'],
])('reads the output of %s', async (_, text) => {
  expect(await check('string', text)).toBeUndefined()
})

it.each([
  ['a wrong length, without blaming the given bytes', 'compact-string', '06 66656564', /Likely cause: wrong length/],
  [
    'bytes that turn the given ones into a tagged field',
    'compact-string',
    '05 66656564 00 01 00 00 01 00 05',
    /no longer fits/,
  ],
  ['another API, before its missing body', 'api-versions', '0000000a 0003 0000 00000001 ffff', /that of Metadata/],
])('refuses %s', async (_, id, text, cause) => {
  expect((await check(id, text))?.cause).toMatch(cause)
})
