import { expect, it } from 'vitest'
import { fromText, leavesOf, readPayload } from '../../testdata/read-payload.ts'
import { SASL_FRAME } from './frame.ts'

it('reads a login with PLAIN and the empty response after it', () => {
  const bytes = fromText('\0\0\0\x0a\0bob\0pa55w\0\0\0\0')
  expect(SASL_FRAME.fits(bytes)).toBe(true)
  const { layout, label } = readPayload(SASL_FRAME, bytes)
  expect(label).toBe('SASL PLAIN and an empty response')
  expect(leavesOf(layout).slice(-2)).toEqual(['password = "pa55w"', 'answer = 0'])
  expect(layout.shape(layout.row('password')).secret).toBe(true)
  expect(layout.problems).toEqual([])
})

it('does not take other bytes behind a login for a response', () => {
  expect(SASL_FRAME.fits(fromText('\0\0\0\x0a\0bob\0pa55w\0\0\0\x01'))).toBe(false)
})

it.each([
  ['int16', '\0\x0a', 2],
  ['unsigned varint', '\x0a', 1],
])('reads a login after a size as %s', (_, size, width) => {
  const bytes = fromText(`${size}\0bob\0pa55w`)
  expect(SASL_FRAME.fits(bytes)).toBe(true)
  const { layout } = readPayload(SASL_FRAME, bytes)
  expect(leavesOf(layout)[0]).toBe('size = 10')
  expect(layout.shape(layout.row('password')).secret).toBe(true)
  expect(layout.problems).toMatchObject([{ code: 'size-width', path: 'size', expected: 4, actual: width }])
})
