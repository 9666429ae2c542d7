import fc from 'fast-check'
import { expect, it } from 'vitest'
import { Ints } from '../../../codec/index.ts'
import { NewestBytes } from './live-loader.ts'

const step = fc.record({
  do: fc.constantFrom('push', 'push', 'push', 'insert', 'remove', 'drop'),
  at: fc.nat(3000),
  times: fc.integer({ min: 1, max: 900 }),
})

it('a list of numbers has the same as a plain array after any changes', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
      const [ints, plain] = [new Ints(), new Array<number>()]
      for (const { do: what, at, times } of steps) {
        const index = plain.length === 0 ? 0 : at % plain.length
        if (what === 'push')
          for (let i = 0; i < times; i++) {
            ints.push(at + i)
            plain.push(at + i)
          }
        else if (what === 'insert') {
          ints.insert(index, times)
          plain.splice(index, 0, times)
        } else if (what === 'drop') {
          ints.drop(at)
          plain.splice(0, at)
        } else if (plain.length > 0) {
          ints.remove(index)
          plain.splice(index, 1)
        }
      }
      expect(Array.from({ length: ints.length }, (_, i) => ints.at(i))).toEqual(plain)
    }),
  )
})

it('the newest bytes of a stream can be read from any offset, and older ones are gone', () => {
  const all = Uint8Array.from({ length: 5_000_000 }, (_, i) => (i * 7919) >> 3)
  const bytes = new NewestBytes()
  for (let at = 0; at < all.length; at += 77_777) bytes.push(all.subarray(at, at + 77_777))
  const isSame = (start: number, end: number): boolean =>
    Buffer.compare(bytes.read(start, end), all.subarray(start, end)) === 0
  expect([bytes.size, isSame(0, 10), isSame(1_000_000, 3_300_000), isSame(4_999_990, 9_999_999)]).toEqual([
    ...[5_000_000, true, true, true],
  ])
  bytes.dropBefore(3_000_000)
  expect(isSame(3_000_000, 5_000_000)).toBe(true)
  expect(bytes.read(0, 1000).length).toBe(0)
  bytes.dropBefore(5_000_000)
  bytes.push(all.subarray(0, 100))
  expect(Buffer.compare(bytes.read(5_000_000, 5_000_100), all.subarray(0, 100))).toBe(0)
})
