import { expect, test } from 'vitest'
import { decodeFrame, encodeFrame, getApi, stableVersion } from '../../index.ts'
import { guessRelease } from './checks.ts'
import { describeLifetime, findRelease, formatRange, listReleases } from './releases.ts'

test.each([
  ['0.10.0', '0-2 0-2 0-1 0 0'],
  ['0.10.1', '0-2 0-3 0-2 0-1 0'],
  ['1.0.2', '0-5 0-6 0-5 0-2 0-1'],
  ['2.8', '0-9 0-12 0-11 0-7 0-3'],
  ['3.9.1', '0-11 0-17 0-12 0-9 0-4'],
  ['4.0.0', '3-12 4-17 0-13 2-9 0-4'],
  ['4.0.1', '3-12 4-17 0-13 0-9 0-4'],
])('Produce, Fetch, Metadata, JoinGroup and ApiVersions in %s', (name, expected) => {
  expect(
    findRelease(name)!
      .apis.filter(({ apiKey }) => [0, 1, 3, 11, 18].includes(apiKey))
      .map(formatRange)
      .join(' '),
  ).toBe(expected)
})

// The catalog may be ahead: schemas are imported before their release is published.
test('the catalog has every version of the newest release as a stable one', () => {
  const { apis } = listReleases().at(-1)!
  expect(apis.length).toBeGreaterThan(80)
  for (const { apiKey, minVersion, maxVersion } of apis) {
    const api = getApi(apiKey)!
    expect(api.versions.lo, api.name).toBeLessThanOrEqual(minVersion)
    expect(api.brokerVersions?.lo, api.name).toBeGreaterThanOrEqual(minVersion)
    expect(stableVersion(api), api.name).toBeGreaterThanOrEqual(maxVersion)
  }
})

test.each([
  [11, 0, '0.10.0 or earlier, removed in 4.0.0, back in 4.0.1'],
  [11, 1, 'since 0.10.1.0, removed in 4.0.0, back in 4.0.1'],
  [0, 9, 'since 2.8.0'],
  [4, 2, 'since 2.2.0, removed in 4.0.0'],
  [22, 6, 'unstable only, from 4.1.0'],
])('API %i v%i: %s', (apiKey, version, expected) => {
  expect(describeLifetime(apiKey, version)).toBe(expected)
})

test('a broker with a capped API and without telemetry still looks like its release', () => {
  const apiKeys = findRelease('3.9')!
    .apis.filter(({ apiKey }) => apiKey !== 72)
    .map(({ apiKey, minVersion, maxVersion }) => ({ apiKey, minVersion, maxVersion: apiKey === 0 ? 9 : maxVersion }))
  const context = { side: 'response', apiKey: 18, version: 3 } as const
  expect(guessRelease(decodeFrame(encodeFrame({ ...context, body: { apiKeys } }), context))).toEqual({
    title: 'Looks like Kafka 3.9',
    release: '3.9.2',
    differences: ['Produce: 0-9 announced, 0-11 in 3.9.2', 'Not announced: PushTelemetry'],
  })
})

test.each(['0.10.0', '0.10.1', '0.10.2'])('Kafka %s is distinguished from its neighbours', (name) => {
  const apiKeys = findRelease(name)!.apis.map(({ apiKey, minVersion, maxVersion }) => ({
    apiKey,
    minVersion,
    maxVersion,
  }))
  const context = { side: 'response', apiKey: 18, version: 0 } as const
  const layout = decodeFrame(encodeFrame({ ...context, body: { apiKeys } }), context)
  expect(guessRelease(layout)?.title).toBe(`Looks like Kafka ${name}`)
})

test('Produce v0 is no difference from Kafka 4, which announces it', () => {
  const apiKeys = findRelease('4.4')!.apis.map(({ apiKey, minVersion, maxVersion }) => ({
    apiKey,
    minVersion: apiKey === 0 ? 0 : minVersion,
    maxVersion,
  }))
  const context = { side: 'response', apiKey: 18, version: 3 } as const
  expect(guessRelease(decodeFrame(encodeFrame({ ...context, body: { apiKeys } }), context))).toMatchObject({
    release: '4.4.0',
    differences: [],
  })
})
