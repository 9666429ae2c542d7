import { expect, test } from 'vitest'
import { decodeFrame, exampleFrame, listApis, SIDES, smallestFrame } from '../../../codec/index.ts'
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
