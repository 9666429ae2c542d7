/** Rows that a dump leaves out: nothing is decoded across the gap, and the whole frames and batches after it are read. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import { assessFrame } from '../assess-frame.ts'
import { diagnoseFound, encodeFrame, encodeRecords, findFrames, hexEncode, utf8Encode } from '../../index.ts'
import type { FoundFrame } from '../../index.ts'
import { anyOf, RECORDED, withInt32 } from '../../testdata/paste/recorded.ts'
import { DUMPS, type Gap, ROW, shorten } from '../../testdata/paste/shortened-dumps.ts'
import { sweep } from '../../testdata/levels.ts'
import { hasRequestHeader } from '../../input/proof/whole-frames.ts'
import { startsValidRecords } from '../../records/valid-records.ts'
import { maskSecrets } from '../../layout/secrets.ts'
import { utf8Decode } from '../../bytes/utf8.ts'

const MARKERS = [
  [],
  [''],
  ['...'],
  ['[snip]'],
  ['  ⋮'],
  ['<more of the same>'],
  ['(3 lines omitted)'],
  ['', '[...]', ''],
]

/** Whole rows, with one row before them and two after them. */
function gapIn(bytes: Uint8Array, [position, length]: readonly [number, number]): Gap {
  const rows = Math.ceil(bytes.length / ROW) - 3
  const first = 1 + (position % rows)
  return { start: ROW * first, end: ROW * Math.min(first + length, rows + 1) }
}
const PLACE = fc.noBias(fc.tuple(fc.nat(10_000), fc.integer({ min: 1, max: 6 })))

const framesIn = async (text: string): Promise<FoundFrame[]> => Array.fromAsync((await findFrames(text)).frames)

const listProblems = (frame: FoundFrame): string[] =>
  assessFrame(diagnoseFound(frame)).entries.flatMap(({ code, severity, kind }) =>
    kind === 'problem' && severity !== 'info' ? code : [],
  )

/** `units` are the frames or batches as they were sent. */
function expectOwnBytes(found: readonly FoundFrame[], units: readonly Uint8Array[], gaps: readonly Gap[]): void {
  const all = concat(units)
  const printedOffset = (at: number): number =>
    gaps.reduce((offset, { start, end }) => (offset >= start ? offset + end - start : offset), at)
  const decoded = found.filter(({ spec }) => spec.format !== 'reading:unrecognised')
  const ranges = decoded.map(({ start, bytes }) => [printedOffset(start), printedOffset(start) + bytes.length] as const)
  for (const [i, frame] of decoded.entries()) {
    expect(hexEncode(frame.bytes)).toBe(hexEncode(all.subarray(...ranges[i]!)))
    if (frame.sure) expect(listProblems(frame)).toEqual(frame.spec.gap ? ['gap'] : [])
  }
  const starts: number[] = []
  let start = 0
  for (const { length } of units) {
    const end = start + length
    const isWhole = gaps.every((gap) => gap.end <= start || gap.start >= end)
    // Only a size that leads to it, its checksum or its header shows where a unit begins.
    const isAfterLostSize = starts.some((at) => gaps.some((gap) => at + 4 > gap.start && at < gap.end))
    const showsStart =
      !isAfterLostSize ||
      (starts.length % 2 === 0 && hasRequestHeader(all, start + 4)) ||
      startsValidRecords(all.subarray(start))
    if (isWhole && showsStart)
      expect(
        ranges.some(([from, to]) => from <= start && end <= to),
        `unit at ${start}`,
      ).toBe(true)
    starts.push(start)
    start = end
  }
  for (const [from] of ranges) expect(starts).toContain(from)
}

const EXCHANGES = RECORDED.filter(({ request, bytes }) => request && request.length < 400 && bytes.length > 12)

const conversationOf = (count: number): fc.Arbitrary<Uint8Array[]> =>
  fc
    .array(anyOf(EXCHANGES), { minLength: count, maxLength: count })
    .map((all) =>
      all.flatMap(({ request, bytes }, i) => [withInt32(request!, 8, 700 + i), withInt32(bytes, 4, 700 + i)]),
    )

const batchOf = (index: number): Promise<Uint8Array> =>
  encodeRecords([
    {
      baseOffset: BigInt(40 + 3 * index),
      baseTimestamp: 1_790_000_000_000n,
      maxTimestamp: 1_790_000_000_000n,
      records: [0, 1, 2].map((i) => ({ key: null, value: utf8Encode(`ferry ${index + i} is on time`) })),
    },
  ])

describe.each(Object.entries(DUMPS))('a shortened dump of %s', (_, dump) => {
  const check = async (units: Uint8Array[], place: readonly [number, number], marker: string[]): Promise<void> => {
    const bytes = concat(units)
    const gap = gapIn(bytes, place)
    const text = bytes.length > 4 * ROW ? shorten(bytes, dump, [gap], marker) : undefined
    if (text !== undefined) expectOwnBytes(await framesIn(text), units, [gap])
  }

  it.each([1, 3])('has each frame of %i exchanges up to its gap', async (count) => {
    await fc.assert(fc.property(conversationOf(count), PLACE, anyOf(MARKERS), check), { numRuns: sweep(48) })
  })

  it.each([1, 3])('has each of %i batches up to its gap', async (count) => {
    const batches = await Promise.all(Array.from({ length: count }, (_, i) => batchOf(i)))
    await fc.assert(fc.property(fc.constant(batches), PLACE, anyOf(MARKERS), check), { numRuns: sweep(48) })
  })
})

it.each(['frames', 'batches'])('500 %s with 40 gaps keep all that is whole', async (kind) => {
  const units =
    kind === 'frames'
      ? (await fc.sample(conversationOf(250), { numRuns: 1, seed: 1 }))[0]!
      : await Promise.all(Array.from({ length: 500 }, (_, i) => batchOf(i)))
  const gaps = Array.from({ length: 40 }, (_, i) => ({ start: ROW * (3 + 23 * i), end: ROW * (4 + 23 * i + (i % 9)) }))
  expectOwnBytes(await framesIn(shorten(concat(units), DUMPS.xxd!, gaps, [])!), units, gaps)
})

describe('a frame of which a gap leaves only a few bytes', () => {
  const rowsOf = (bytes: Uint8Array, start: number, end: number): string[] =>
    Array.from({ length: Math.ceil((end - start) / ROW) }, (_, i) => start + ROW * i).map(
      (at) => `${at.toString(16).padStart(8, '0')}  ${hexEncode(bytes.subarray(at, Math.min(end, at + ROW)), ' ')}`,
    )
  const request = (apiKey: number, version: number, correlationId: number): Uint8Array =>
    encodeFrame({ side: 'request', apiKey, version, header: { correlationId, clientId: 'ferry-terminal' }, body: {} })
  const HEADS = [8, 9, 11, 12, 14, 16, 20]
  const first = request(10, 2, 1)

  async function readSecond(second: Uint8Array, head: number): Promise<FoundFrame> {
    const bytes = concat([first, second, request(12, 2, 3)])
    const at = first.length + head
    const frames = await framesIn([...rowsOf(bytes, 0, at), '...', ...rowsOf(bytes, at + 4, bytes.length)].join('\n'))
    expect(frames.map(({ start }) => start)).toEqual([0, first.length, first.length + second.length - 4])
    return frames[1]!
  }

  it.each([0, 1, 11, 14])('is the request of API %i that it was, or not recognised', async (apiKey) => {
    for (const head of HEADS) {
      const { spec } = await readSecond(request(apiKey, 4, 2), head)
      const isShown = apiKey !== 0 && head >= 12
      if (isShown || spec.format !== 'reading:unrecognised')
        expect(spec, `${head} bytes`).toMatchObject({ format: 'size+header+body', side: 'request', apiKey })
    }
  })

  it.each(HEADS)('is a response only by its correlation id, with %i bytes', async (head) => {
    const response = (correlationId: number): Uint8Array =>
      encodeFrame({
        side: 'response',
        apiKey: 10,
        version: 2,
        header: { correlationId },
        body: { host: 'ferry.example' },
      })
    expect((await readSecond(response(1), head)).spec).toMatchObject({ side: 'response', apiKey: 10, version: 2 })
    expect((await readSecond(response(70_000), head)).spec.format).toBe('reading:unrecognised')
  })
})

const login = encodeFrame({
  side: 'request',
  apiKey: 36,
  version: 1,
  header: { correlationId: 3, clientId: 'a-client-with-a-long-name-of-its-own' },
  body: { authBytes: utf8Encode('\0alice\0correct-horse-battery-staple') },
})

it('a password after the gap still makes the text secret', async () => {
  const [frame] = await framesIn(shorten(login, DUMPS.xxd!, [{ start: 32, end: 48 }], ['...'])!)
  expect([frame!.bytes.length, frame!.hasSecrets]).toEqual([32, true])
})

it('a gap of unknown length ends its frame, and a later request is still read', async () => {
  const text = `${hexEncode(login.subarray(0, 24), ' ')} ... ${hexEncode(concat([login.subarray(60), login]), ' ')}`
  const frames = await framesIn(text)
  expect(frames.map(({ bytes, spec }) => [bytes.length, spec.gap])).toEqual([
    [24, {}],
    [login.length, undefined],
  ])
})

it.each([
  ['its gaps', { gaps: [{ at: 24, length: 10 }] }],
  ['only the sentence of earlier releases', { problems: ['The input lacks 10 bytes of the frame at offset 24.'] }],
])('a saved frame with %s is decoded up to the gap', async (_, gaps) => {
  const hex = hexEncode(concat([login.subarray(0, 24), login.subarray(34)]))
  const line = { dir: 'request', apiKey: 36, version: 1, hex, size: login.length, complete: false, ...gaps }
  const [frame] = await framesIn(JSON.stringify(line))
  expect([frame!.bytes.length, frame!.spec.gap, listProblems(frame!)]).toEqual([24, { length: 10 }, ['gap']])
})

it('lines that are each shortened at their end are each a frame', async () => {
  const response = withInt32(withInt32(new Uint8Array(24), 0, 300), 4, 3)
  const text = [login, response, login].map((bytes) => `${hexEncode(bytes.subarray(0, 24), ' ')} ...`).join('\n')
  expect((await framesIn(text)).map(({ bytes, spec }) => [bytes.length, spec.side])).toEqual([
    [24, 'request'],
    [24, 'response'],
    [24, 'request'],
  ])
})

it('the end of a password whose frame begins in the gap is masked', async () => {
  const handshake = encodeFrame({ side: 'request', apiKey: 17, version: 1, body: { mechanism: 'PLAIN' } })
  const frames = await framesIn(shorten(concat([handshake, login]), DUMPS.xxd!, [{ start: 16, end: 96 }], [])!)
  const tail = frames.at(-1)!
  expect(utf8Decode(tail.bytes)).toContain('staple')
  expect(utf8Decode(maskSecrets(tail.layout))).toMatch(/^\*+$/)
})
