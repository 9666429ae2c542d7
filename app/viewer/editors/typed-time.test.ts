import { expect, test } from 'vitest'
import { decodeFrame, exampleFrame, getApi } from '../../../codec/index.ts'
import { findTimeScale, looksLikeDate, parseTime } from './typed-time.ts'

const MILLISECONDS = { nanosPerUnit: 1_000_000n, zero: 0n }

test.each([
  ['2026-05-01', Date.UTC(2026, 4, 1)],
  ['2026-05-01 12:30', Date.UTC(2026, 4, 1, 12, 30)],
  ['2026-05-01T12:00:00.25Z', Date.UTC(2026, 4, 1, 12, 0, 0, 250)],
  ['2026-05-01T12:00:00+02:00', Date.UTC(2026, 4, 1, 10)],
])('%s is a time in UTC, unless it has an offset', (text, time) => {
  expect(looksLikeDate(text)).toBe(true)
  expect(parseTime('int64', MILLISECONDS, text)).toEqual({ value: BigInt(time) })
})

test.each(['2026-02-30', '2026-13-01', '2026-05', '2026-05-01T25:00'])('%s is refused with an example', (text) => {
  expect(parseTime('int64', MILLISECONDS, text).message).toContain('2026-05-01T12:00:00Z')
})

test('a point in time takes a date, and a duration does not', () => {
  const hasTime = (api: string, version: number, path: string): boolean => {
    const layout = decodeFrame(exampleFrame(getApi(api)!, 'request', version), { side: 'request' })
    return findTimeScale(layout, layout.row(path)) !== undefined
  }
  expect(hasTime('ListOffsets', 7, 'body.Topics[0].Partitions[0].Timestamp')).toBe(true)
  expect(hasTime('Produce', 9, 'body.TimeoutMs')).toBe(false)
})
