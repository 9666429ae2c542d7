import { expect, test } from 'vitest'
import { decodeFrame, getApi, smallestFrame } from '../../../codec/index.ts'
import { describeEntry } from './describe-row.ts'
import { flattenLayout } from './flatten.ts'

test.each([
  ['request', 'The number of tagged fields. This version defines none, so it is 0.'],
  ['response', 'The number of tagged fields.'],
] as const)('an ApiVersions v3 %s defines no tagged fields only if its schema has none', (side, about) => {
  const api = getApi('ApiVersions')!
  const layout = decodeFrame(smallestFrame(api, side, 3), { side, apiKey: api.apiKey, version: 3 })
  const flat = flattenLayout(layout, { isCompact: true, pinned: ['body._tags'] })
  expect(describeEntry(flat, flat.find('body._tags'), null).about).toBe(about)
})
