import { expect, test } from 'vitest'
import {
  applyEdit,
  decodeFrame,
  exampleFrame,
  hexEncode,
  listApis,
  SIDES,
  smallestFrame,
  stableVersion,
} from '../../../codec/index.ts'
import { countShares } from '../grid/segments.ts'
import { describeEncoding, suggestEdit } from './frame-summary.ts'

test('every API has shares that add up, its own encoding and a field to try', () => {
  for (const api of listApis())
    for (const side of SIDES)
      for (const [version, makeFrame] of [
        [api.versions.lo, smallestFrame],
        [api.versions.hi, exampleFrame],
      ] as const) {
        const layout = decodeFrame(makeFrame(api, side, version), { side, apiKey: api.apiKey, version })
        const name = `${api.name} ${side} v${version}`
        expect(
          countShares(layout).reduce((sum, { region, size }) => sum + (region ? size : 0), 0),
          name,
        ).toBe(layout.bytes.length)
        expect(describeEncoding(layout), name).toMatch(version >= (api.flexible?.lo ?? Infinity) ? /^Flexible/ : /^Not/)
        const shape = layout.shape(suggestEdit(layout)!.row)
        expect([shape.role, shape.secret ?? false], name).toEqual(['field', false])
      }
})

test('the suggested edit of every API changes its bytes as promised, and the size follows', async () => {
  for (const api of listApis())
    for (const side of SIDES) {
      const spec = { side, apiKey: api.apiKey, version: stableVersion(api) }
      const layout = decodeFrame(smallestFrame(api, side, spec.version), spec)
      const { row, before, after } = suggestEdit(layout)!
      const path = layout.path(row)
      const [value, written] = /watch its \d/.test(after) ? [119, '77'] : ['my-devs', '6d792d64657673']
      const isArray = before.startsWith('Add an element')
      const bytes = await applyEdit(layout, isArray ? { op: 'insert', path } : { op: 'set', path, value })
      const name = `${api.name} ${side}`
      if (isArray) expect(bytes.length, name).toBeGreaterThan(layout.bytes.length)
      else
        expect(
          [layout.bytes, bytes].map((one) => hexEncode(one).includes(written)),
          name,
        ).toEqual([false, true])
      expect(Buffer.from(bytes).readInt32BE(), name).toBe(bytes.length - 4)
    }
})
