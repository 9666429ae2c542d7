import { describe, expect, it } from 'vitest'
import { FrameList, type NewFrame } from './frame-list.ts'

const frame = (correlationId: number, isResponse = false): NewFrame => ({
  ...{ connection: 0, isResponse, isComplete: true, time: correlationId, size: 20, place: 0, mark: 0, correlationId },
  ...{ apiKey: isResponse ? -1 : 3, version: isResponse ? -1 : 12 },
})

/** A list with many more frames than it allocates memory for at once. */
function longList(count = 100_000): FrameList {
  const list = new FrameList()
  for (let id = 0; id < count; id++) list.add(frame(id))
  return list
}

describe('a list of frames that drops old ones', () => {
  it('keeps the indices and all facts of the others', () => {
    const list = longList()
    list.dropBefore(70_001)
    expect([list.first, list.length]).toEqual([70_001, 100_000])
    for (const index of [70_001, 85_000, 99_999])
      expect([list.correlationId(index), list.apiKey(index), list.time(index)]).toEqual([index, 3, index])
    expect(list.add(frame(7))).toBe(100_000)
  })

  it('never brings frames back, and drops at most all', () => {
    const list = longList(10)
    list.dropBefore(5)
    list.dropBefore(2)
    expect(list.first).toBe(5)
    list.dropBefore(1000)
    expect(list.first).toBe(10)
    expect(list.correlationId(list.add(frame(77)))).toBe(77)
  })

  it('says of dropped frames that nothing is known of them', { tags: 'landing' }, () => {
    const list = longList()
    list.pair(0, 1)
    list.dropBefore(90_000)
    expect([list.apiKey(0), list.version(0), list.partner(0), list.isResponse(0)]).toEqual([-1, -1, -1, false])
  })

  it('leaves a response without a request if that was dropped', { tags: 'landing' }, () => {
    const list = longList()
    list.dropBefore(90_000)
    const response = list.add(frame(0, true))
    list.pair(0, response)
    expect([list.partner(response), list.apiKey(response), list.partner(0)]).toEqual([-1, -1, -1])
  })
})
