/** The keys that vendors use for their own APIs. */
import { expect, it } from 'vitest'
import { vendorOfKey } from './api-keys.ts'

it.each([
  [18, undefined],
  [500, "AutoMQ's or Inkless's"],
  [503, "AutoMQ's"],
  [602, "AutoMQ's"],
  [603, undefined],
  [1001, "LinkedIn's"],
])('names every vendor that uses the key %i', (apiKey, vendors) => {
  expect(vendorOfKey(apiKey)).toBe(vendors)
})
