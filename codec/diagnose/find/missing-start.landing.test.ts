/** A dump that does not begin at 0: without its first rows, or at an address. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import { encodeFrame, encodeRecords, findFrames, hexEncode, parseInput, utf8Encode } from '../../index.ts'
import type { FoundFrame, ParsedInput } from '../../index.ts'
import { maskSecrets } from '../../layout/secrets.ts'
import { anyOf, RECORDED, STATES, withInt32 } from '../../testdata/paste/recorded.ts'
import { DUMPS, type Gap, ROW, shorten } from '../../testdata/paste/shortened-dumps.ts'
import { findLeak } from '../../testdata/planted-secrets.ts'
import { sweep } from '../../testdata/levels.ts'
import type { FindOptions } from './found-frame.ts'

async function read(text: string, options?: FindOptions) {
  const { input, frames } = await findFrames(text, options)
  return { holes: (input as ParsedInput).chunks.flatMap(({ holes }) => holes), frames: await Array.fromAsync(frames) }
}

const listWhole = (frames: readonly FoundFrame[]): string[] =>
  frames.flatMap(({ spec, bytes }) => (spec.format === 'size+header+body' && !spec.gap ? hexEncode(bytes) : []))

const request = (apiKey: number, version: number, correlationId: number, body = {}): Uint8Array =>
  encodeFrame({ side: 'request', apiKey, version, header: { correlationId, clientId: 'ferry-terminal' }, body })
const response = (apiKey: number, version: number, correlationId: number, body = {}): Uint8Array =>
  encodeFrame({ side: 'response', apiKey, version, header: { correlationId }, body })

const PASSWORD = 'Zq7-marmalade-heron-4481-Kx-gannet-puffin'
const loginOf = (version: number, id: number): Uint8Array =>
  request(36, version, id, { authBytes: utf8Encode(`\0service-account-of-billing\0${PASSWORD}`) })
const heartbeat = (id: number): Uint8Array => request(12, 1, id, { groupId: 'pilots', memberId: `pilot-${id}` })
const brokers = (id: number): Uint8Array =>
  response(3, 1, id, { brokers: [1, 2, 3].map((nodeId) => ({ nodeId, host: `broker-${nodeId}.example`, port: 9092 })) })
/** Six rows, none of which begins a field. */
const FIRST = request(10, 2, 699, { key: 'abcdefghijklmnopqrstuvwxyz-ABCDEFGHIJKLMNOPQRSTUVWXYZ-the-first-group' })

const withoutRows = (
  units: readonly Uint8Array[],
  rows: number,
  more: readonly Gap[] = [],
  dump = DUMPS.xxd!,
): string => shorten(concat(units), dump, [{ start: 0, end: rows * ROW }, ...more], [])!

function expectNoLeak(frames: readonly FoundFrame[]): void {
  expect(frames.flatMap(({ layout }) => findLeak(maskSecrets(layout), PASSWORD) ?? [])).toEqual([])
  expect(frames.some(({ hasSecrets, isUnvetted }) => hasSecrets && isUnvetted !== true)).toBe(true)
}

describe.each(Object.entries(DUMPS))('a dump of %s without its first rows', (_, dump) => {
  const exchanges = RECORDED.filter(({ request: own }) => own?.[13] !== 0xff && own?.[13] !== 0 && own)
  const conversation = fc
    .array(anyOf(exchanges), { minLength: 1, maxLength: 3 })
    .map((all) => all.flatMap((one, i) => [withInt32(one.request!, 8, 700 + i), withInt32(one.bytes, 4, 700 + i)]))

  it('has all later frames, also with a gap in the rest of the first', async () => {
    const shortened = fc.tuple(conversation, fc.integer({ min: 2, max: 4 }), fc.boolean(), anyOf([[], ['...']]))
    await fc.assert(
      fc.property(shortened, async ([later, rows, hasGap, marker]) => {
        const units = [heartbeat(699), ...later]
        const gaps = [{ start: 0, end: rows * ROW }, ...(hasGap ? [{ start: (rows + 1) * ROW, end: 6 * ROW }] : [])]
        const text = shorten(concat([FIRST, ...units]), dump, hasGap ? gaps : gaps.slice(0, 1), marker)
        if (text === undefined) return
        const { holes, frames } = await read(text)
        expect(holes[0]).toEqual({ at: 0, length: rows * ROW })
        expect(frames[0]!.spec.format).toBe('reading:unrecognised')
        expect(listWhole(frames)).toEqual(units.map((unit) => hexEncode(unit)))
      }),
      { numRuns: sweep(32) },
    )
  })

  it('masks a later login', async () => {
    const { frames } = await read(withoutRows([FIRST, loginOf(2, 700), heartbeat(701)], 2, [], dump))
    expect(frames.map(({ spec }) => spec.apiKey)).toEqual([undefined, 36, 12])
    expectNoLeak(frames)
  })
})

describe.each([1, 2])('a login of version %i that has lost its start', (version) => {
  const login = loginOf(version, 3)

  it.each([1, 2, 3, 4, 5])('is masked before a whole frame, without %i rows', async (rows) => {
    for (const next of [heartbeat(4), brokers(4)]) expectNoLeak((await read(withoutRows([login, next], rows))).frames)
  })

  it.each([1, 2, 3])('is masked alone and before a truncated frame, without %i rows', async (rows) => {
    for (const rest of [[], [heartbeat(4).subarray(0, 20)]])
      expectNoLeak((await read(withoutRows([login, ...rest], rows))).frames)
  })
})

it('a later login is masked also if it is truncated, and no frame is whole', async () => {
  const { holes, frames } = await read(withoutRows([FIRST, loginOf(2, 700).subarray(0, -9)], 2))
  expect(holes).toEqual([])
  expectNoLeak(frames)
})

it.each(['header+body', 'recordset', 'reading:text'] as const)(
  'a later login is masked in the layout %s',
  async (format) => {
    expectNoLeak((await read(withoutRows([FIRST, loginOf(2, 700)], 2), { spec: { format } })).frames)
  },
)

it('responses are found without any request', async () => {
  const later = [response(12, 1, 701), brokers(702), response(12, 1, 703)]
  const { frames } = await read(withoutRows([brokers(700), ...later], 3))
  expect(listWhole(frames)).toEqual(later.map((unit) => hexEncode(unit)))
})

it('frames after a later gap are read too', async () => {
  const later = [700, 701, 702, 703].map(heartbeat)
  const { holes, frames } = await read(withoutRows([FIRST, ...later], 2, [{ start: 11 * ROW, end: 12 * ROW }]))
  expect(holes.map(({ length }) => length)).toEqual([2 * ROW, ROW])
  expect(listWhole(frames)).toEqual(later.toSpliced(1, 1).map((unit) => hexEncode(unit)))
})

it('if just its header is missing, the first frame is a body', async () => {
  const first = encodeFrame({
    side: 'request',
    apiKey: 18,
    version: 3,
    header: { clientId: 'a' },
    body: { clientSoftwareName: 'apache-kafka-java', clientSoftwareVersion: '4.4.0' },
  })
  const { holes, frames } = await read(withoutRows([first, loginOf(2, 1)], 1))
  expect([holes, frames.map(({ spec }) => `${spec.format} ${spec.apiKey}`)]).toEqual([
    [],
    ['body 18', 'size+header+body 36'],
  ])
})

describe.each([0, 1])('batches with the compression %i', async (attributes) => {
  const batchOf = (index: number, value: Uint8Array = utf8Encode(`ferry ${index} is on time`)): Promise<Uint8Array> =>
    encodeRecords([
      {
        baseOffset: BigInt(40 + index),
        baseTimestamp: 1_790_000_000_000n,
        maxTimestamp: 1_790_000_000_000n,
        attributes,
        records: [{ key: null, value }],
      },
    ])
  const batches = await Promise.all([batchOf(0), batchOf(1, heartbeat(5)), batchOf(2)])
  const produce = request(0, 7, 4, {
    timeoutMs: 30_000,
    topicData: [{ name: 'crossings', partitionData: [{ index: 0, records: batches[1] }] }],
  })

  it('are read after the rest of the first, also if a record holds a frame', async () => {
    const { frames } = await read(withoutRows(batches, 2))
    expect(frames.map(({ spec, hasSecrets }) => [spec.format, hasSecrets])).toEqual([
      ['reading:unrecognised', false],
      ['recordset', false],
    ])
    expect(frames[1]!.bytes).toEqual(concat(batches.slice(1)))
  })

  it('are shown in the rest of a frame', async () => {
    const { frames } = await read(withoutRows([produce, heartbeat(5)], 1))
    expect(frames.map(({ spec }) => spec.format)).toEqual(['reading:batches-within', 'size+header+body'])
  })
})

it('a stream lacks the start of a side also if the next whole frame is that of the other', async () => {
  const rowsOf = (bytes: Uint8Array, offset: number, indent = ''): string[] =>
    Array.from({ length: Math.ceil(bytes.length / ROW) }, (_, i) => {
      const address = (offset + ROW * i).toString(16).toUpperCase().padStart(8, '0')
      return `${indent}${address}  ${hexEncode(bytes.subarray(ROW * i, ROW * (i + 1)), ' ')}`
    })
  const login = loginOf(2, 3)
  const lines = [...rowsOf(login, 0), ...rowsOf(response(36, 2, 3), 0, '    '), ...rowsOf(heartbeat(4), login.length)]
  const { holes, frames } = await read(lines.slice(4).join('\n'))
  expect([holes, listWhole(frames).length]).toEqual([[{ at: 0, length: 4 * ROW }], 2])
  expectNoLeak(frames)
})

const dumpAt = (bytes: Uint8Array, address: number): string =>
  DUMPS.xxd!(bytes).replace(/^[\da-f]{8}/gm, (own) => (address + parseInt(own, 16)).toString(16).padStart(12, '0'))

it('an address does not say how much is missing', async () => {
  const { holes } = await read(dumpAt(concat([FIRST, heartbeat(700)]).subarray(2 * ROW), 0x7ffd_1234_0020))
  expect(holes).toEqual([{ at: 0 }])
})

describe.each([0x40, 0x1000, 0x7ffd_1234_0010])('a dump at %i reads as it does at 0', (address) => {
  async function expectSame(bytes: Uint8Array, options?: FindOptions): Promise<void> {
    const describeAt = async (at: number): Promise<unknown> => {
      const { holes, frames } = await read(dumpAt(bytes, at), options)
      return [holes, frames.map(({ start, spec, sure, marks }) => ({ start, spec, sure, marks }))]
    }
    expect(await describeAt(address)).toEqual(await describeAt(0))
  }

  it('if it is a frame, a body or a broken frame', async () => {
    const pasted = fc.tuple(
      anyOf(RECORDED.filter(({ bytes, bodyStart }) => bodyStart < bytes.length)),
      anyOf(Object.values(STATES)),
    )
    await fc.assert(
      fc.property(pasted, ([frame, harm]) => expectSame(harm(frame))),
      { numRuns: sweep(200) },
    )
  })

  it.each([
    ['a request with a wrong size', withInt32(heartbeat(3), 0, 999)],
    ['a response with a size that counts itself', withInt32(brokers(3), 0, brokers(3).length)],
    ['a response with a size of 0', withInt32(brokers(3), 0, 0)],
  ])('if a whole frame follows %s', (_, broken) => expectSame(concat([broken, heartbeat(4)])))

  it('if it is a body that holds a frame', () =>
    expectSame(
      request(14, 0, 3, {
        groupId: 'pilots',
        memberId: 'pilot-1',
        assignments: [{ memberId: 'pilot-1', assignment: heartbeat(4) }],
      }).subarray(28),
    ))

  it('if no whole frame follows', () => expectSame(concat([FIRST.subarray(2 * ROW), heartbeat(4).subarray(0, 30)])))

  it('if the user has chosen a layout without sizes, but is masked, because it can end a password', async () => {
    const bytes = concat([FIRST.subarray(2 * ROW), heartbeat(4)])
    const { holes, frames } = await read(dumpAt(bytes, address), { spec: { format: 'reading:text' } })
    expect(holes).toEqual([])
    expect(frames).toMatchObject([{ start: 0, bytes, spec: { format: 'reading:text' }, marks: [['*', 'secret']] }])
  })
})

it('plain hex in words has no gap, whatever its lines begin with', async () => {
  const lines = fc.record({
    width: anyOf([4, 8]),
    perLine: fc.integer({ min: 3, max: 8 }),
    // A smaller offset can be that of the next row in octal, which is no gap.
    rows: fc.integer({ min: 16, max: 50_000 }),
    extra: fc.integer({ min: 1, max: 8 }),
    around: anyOf(['%', 'The broker refuses this:\n%\nWhy?', '```\n%\n```']),
  })
  await fc.assert(
    fc.property(lines, ({ width, perLine, rows, extra, around }) => {
      const lineBytes = width * perLine
      const bytes = new Uint8Array(lineBytes + width + extra).fill(0x61, lineBytes + width)
      // Without the first word of each line, the size would be right, and the second line a later row.
      const view = new DataView(bytes.buffer)
      view.setInt32(width, bytes.length - 2 * width - 4)
      view.setInt32(lineBytes + width - 4, rows * (lineBytes - width))
      const words = hexEncode(bytes).match(new RegExp(`.{1,${2 * width}}`, 'g'))!
      const text = [words.slice(0, perLine), words.slice(perLine)].map((line) => line.join(' ')).join('\n')
      const { chunks } = parseInput(around.replace('%', text)) as ParsedInput
      expect(chunks.map((chunk) => [hexEncode(chunk.bytes), chunk.holes])).toEqual([[hexEncode(bytes), []]])
    }),
    { numRuns: sweep(400) },
  )
})
