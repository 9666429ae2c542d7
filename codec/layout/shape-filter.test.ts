import { expect, it } from 'vitest'
import { decodeFrame, exampleFrame, listApis } from '../index.ts'
import { createShapeFilter } from './shape-filter.ts'

// Secrets are found through such a filter, so a shape that it missed would stay unmasked.
it('sees every shape of a frame, also after nested formats and secrets were added', { tags: 'landing' }, () => {
  const findAll = createShapeFilter(() => true)
  for (const api of listApis())
    for (const side of ['request', 'response'] as const) {
      const spec = { side, apiKey: api.apiKey, version: api.versions.hi }
      const whole = exampleFrame(api, side, spec.version)
      for (const bytes of [whole, whole.subarray(0, -3), whole]) {
        const { tape } = decodeFrame(bytes, spec)
        expect(findAll(tape).map((shape, i) => shape === tape.shapes[i])).toEqual(tape.shapes.map(() => true))
      }
    }
})
