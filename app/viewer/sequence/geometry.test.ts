import { expect, it } from 'vitest'
import type { Lane } from '../../../codec/index.ts'
import { measureLanes } from './geometry.ts'

const lanesOf = (kind: Lane['kind'], count: number): Lane[] =>
  Array.from({ length: count }, (_, i) => ({
    id: `${kind} ${i}`,
    name: `${kind} ${i}`,
    kind,
    section: kind,
    detail: '',
    parties: 1,
  }))

it.each([390, 930, 1090])('keeps the labels within %i px, and the brokers as long as the lanes fit', (room) => {
  for (let clients = 0; clients <= 60; clients++) {
    const { labelStart, labelEnd, width } = measureLanes([...lanesOf('client', clients), ...lanesOf('broker', 3)], room)
    expect(labelEnd).toBeLessThanOrEqual(room)
    expect(labelEnd - labelStart).toBeGreaterThan(300)
    if (clients < room / 50) expect(width).toBe(room)
  }
})
