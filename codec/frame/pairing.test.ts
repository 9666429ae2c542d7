import { expect, it } from 'vitest'
import { PendingRequests } from './pairing.ts'

it.each([
  ['the oldest request with its id', [1, 1, 1], [1, 1, 1, 1], [0, 1, 2, undefined]],
  ['a new request before one that was overtaken', [1, 2, 1], [2, 1], [1, 2]],
  ['an overtaken request if there is no other', [5, 7, 7, 8], [7, 5, 7, 9, 8], [1, 0, 2, undefined, 3]],
])('gives a response %s', (_, requests, responses, expected) => {
  const pending = new PendingRequests<number>()
  for (const [index, id] of requests.entries()) pending.add(id, index)
  expect(responses.map((id) => pending.take(id))).toEqual(expected)
})

it('forgets old requests that never get a response', () => {
  const pending = new PendingRequests<number>()
  for (let id = 0; id < 200_000; id++) pending.add(id, id)
  expect([99_999, 100_000].map((id) => pending.peek(id))).toEqual([undefined, 100_000])
})
