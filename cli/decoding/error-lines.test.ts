import { expect, it } from 'vitest'
import { encodeFrame, hexEncode } from '../../codec/index.ts'
import { runWith } from '../testing/fake-io.ts'

function commit(codes: readonly number[]): string {
  const partitions = codes.map((errorCode, partitionIndex) => ({ errorCode, partitionIndex }))
  const body = { topics: [{ name: 'orders', partitions }] }
  return hexEncode(encodeFrame({ side: 'response', apiKey: 8, version: 8, header: { correlationId: 1 }, body }))
}

const DECODE = ['decode', '--api', 'OffsetCommit', '--version', '8', '--side', 'response']

async function decode(hex: string, ...options: string[]) {
  const { out, status } = await runWith([...DECODE, ...options], hex)
  return { status, lines: out.split('\n').filter((line) => line.includes('reports')) }
}

it('names each error of a response below its tree, the routine ones last, and exits with 0', async () => {
  expect(await decode(commit([14, 29, 0, 29]))).toEqual({
    status: 0,
    lines: [
      'The response reports TOPIC_AUTHORIZATION_FAILED for orders-1, and 1 more.',
      'The response reports COORDINATOR_LOAD_IN_PROGRESS for orders-0.',
    ],
  })
})

it('counts the codes for which there is no room', async () => {
  const { lines } = await decode(commit(Array.from({ length: 12 }, (_, i) => 28 + i)))
  expect([lines.length, lines.at(-1)]).toEqual([
    10,
    'The response reports INVALID_PARTITIONS for orders-9, and 2 more.',
  ])
})

it('adds nothing to a sound response, to a malformed one, or to JSON', async () => {
  expect(await decode(commit([0]))).toEqual({ status: 0, lines: [] })
  expect(await decode(commit([29]).slice(0, -4))).toEqual({ status: 1, lines: [] })
  expect(await decode(commit([29]), '--format', 'json')).toEqual({ status: 0, lines: [] })
})
