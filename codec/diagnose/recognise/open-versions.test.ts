import { expect, it } from 'vitest'
import { API, encodeFrame, identifyFrames } from '../../index.ts'
import { largeMetadata } from '../../testdata/large-frames.ts'
import { nameOpenVersions } from './open-versions.ts'

const candidatesOf = (bytes: Uint8Array) => identifyFrames([{ bytes }])[0]!.candidates
const bytes = largeMetadata()
const candidates = candidatesOf(bytes)
const best = candidates[0]!

it('names the versions that read a large response alike', () => {
  expect(nameOpenVersions(bytes, best.spec, candidates)).toBe('v11 or v12')
})

it.each([
  ['another API', { apiKey: API.Fetch }],
  ['a version with other fields', { version: 10 }],
])('leaves it a guess if %s fits too', (_, change) => {
  const other = { ...best, spec: { ...best.spec, ...change } }
  expect(nameOpenVersions(bytes, best.spec, [...candidates, other])).toBeUndefined()
})

it('leaves short bytes a guess, even if only one API fits', () => {
  const short = encodeFrame({ side: 'response', apiKey: API.Metadata, version: 12, body: {} })
  const own = candidatesOf(short).filter(({ spec }) => spec.apiKey === API.Metadata)
  expect(nameOpenVersions(short, own[0]!.spec, own)).toBeUndefined()
})
