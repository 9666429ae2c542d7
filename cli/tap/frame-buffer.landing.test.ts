import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { FrameList } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { type BufferEntry, FrameBuffer, readBuffer } from './frame-buffer.ts'

const LIMIT = 64 << 10

/** Adds one more frame, whose bytes identify it. */
function add(buffer: FrameBuffer, size: number): void {
  const index = buffer.list.add({
    ...{ connection: 0, isResponse: false, isComplete: true, time: 0, size, apiKey: 3, version: 0 },
    ...{ correlationId: 0, place: 0, mark: 0 },
  })
  buffer.add(new Uint8Array(size).fill(index))
}

/** A short text for each step; the bytes of frames have to be those that were added. */
const textOf = (step: BufferEntry): string => {
  if ('lost' in step) return `lost ${String(step.lost)}`
  if (!('bytes' in step)) return step.remark!
  expect(step.bytes.every((byte) => byte === (step.index & 255))).toBe(true)
  return `frame ${String(step.index)}`
}

async function allOf(steps: AsyncIterable<readonly BufferEntry[]>): Promise<string[]> {
  const all: string[] = []
  for await (const some of steps) all.push(...some.map(textOf))
  return all
}

describe('the frames that a tap keeps', () => {
  it('go to each reader in order, with what happened between them', async () => {
    const sizes = fc.array(fc.oneof(fc.nat(300), fc.nat(9000)), { maxLength: 60 })
    await fc.assert(
      fc.property(sizes, fc.nat(60), async (all, readsFrom) => {
        const buffer = new FrameBuffer(new FrameList(), 1 << 20)
        const expected: string[] = []
        const early = allOf(readBuffer(buffer))
        let late: Promise<string[]> | undefined
        for (const [i, size] of all.entries()) {
          if (i === readsFrom) late = allOf(readBuffer(buffer))
          if (size % 7 === 0) {
            buffer.addEvent({ remark: `remark ${String(i)}` })
            expected.push(`remark ${String(i)}`)
          }
          add(buffer, size)
          expected.push(`frame ${String(i)}`)
          if (size % 3 === 0) await Promise.resolve()
        }
        buffer.end()
        expect(await early).toEqual(expected)
        expect((await late) ?? expected).toEqual(expected)
      }),
      { numRuns: sweep(100) },
    )
  })

  it('are the newest ones, in limited memory', () => {
    const buffer = new FrameBuffer(new FrameList(), LIMIT)
    for (let i = 0; i < 130_000; i++) add(buffer, 100)
    const count = buffer.list.length - buffer.first
    expect(count * 100).toBeGreaterThan(LIMIT / 2)
    expect(count * 100).toBeLessThan(LIMIT)
    expect(buffer.dropped).toBe(buffer.first)
    expect(buffer.list.first).toBeGreaterThan(10_000)
    expect(buffer.bytes(129_999)).toEqual(new Uint8Array(100).fill(129_999))
  })

  it('keep the names of connections that are open, or that they came from', () => {
    const list = new FrameList()
    const buffer = new FrameBuffer(list, LIMIT)
    const open = list.connect(['client:1', 'broker:1'])
    const names = (): readonly string[] => list.connections.map((one) => one.names[0])
    buffer.addEvent({ closed: list.connect(['client:2', 'broker:1']) })
    add(buffer, 100)
    expect(names()).toEqual(['client:1', 'client:2'])
    for (let i = 0; i < 1000; i++) add(buffer, 100)
    buffer.addEvent({ closed: list.connect(['client:3', 'broker:1']) })
    expect(names()).toEqual(['client:1', '', 'client:3'])
    expect(list.connections[0]).toBe(open)
  })

  it('lead a slow reader to newer frames, with the number of those between', async () => {
    const buffer = new FrameBuffer(new FrameList(), LIMIT)
    const reader = readBuffer(buffer)
    for (let i = 0; i < 10; i++) add(buffer, 1000)
    const { value: first } = (await reader.next()) as { value: readonly BufferEntry[] }
    expect(first.map(textOf)).toHaveLength(10)
    for (let i = 0; i < 1000; i++) add(buffer, 1000)
    buffer.end()
    const [lost, next, ...rest] = await allOf(reader)
    expect(lost).toMatch(/^lost \d+$/)
    expect(next).toBe(`frame ${String(10 + Number(lost!.slice(5)))}`)
    expect(rest.at(-1)).toBe('frame 1009')
    expect(rest.some((text) => text.startsWith('lost'))).toBe(false)
  })

  it('that were cleared do not go to pages, but still into the file', async () => {
    const buffer = new FrameBuffer(new FrameList(), LIMIT)
    for (let i = 0; i < 5; i++) add(buffer, 10)
    const readers = [readBuffer(buffer, true), readBuffer(buffer)]
    buffer.cleared = 3
    expect(buffer.dropped).toBe(0)
    buffer.end()
    const read = await Promise.all(readers.map(allOf))
    expect(read.map((all) => all.length)).toEqual([2, 5])
  })
})
