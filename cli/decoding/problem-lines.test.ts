/** Advice must fit the frame that it is given for. */
import { deflateSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { encodeFrame, exampleFrame, getApi } from '../../codec/index.ts'
import { bytesOf } from '../../codec/testdata/fixtures.ts'
import { runWith } from '../testing/fake-io.ts'

const decode = async (input: string | Uint8Array, ...options: string[]) =>
  (await runWith(['decode', ...options], input)).out

it.each([2, 7, 13])('does not blame fetch limits for a truncated Produce v%i', async (version) => {
  const out = await decode(exampleFrame(getApi('Produce')!, 'request', version).subarray(0, -10))
  expect(out).toMatch(/resulting error: .* partial batch/)
  expect(out).not.toMatch(/fetch/i)
})

it('blames the version, not the input, for a short subscription in a complete frame', async () => {
  const protocols = [{ name: 'range', metadata: bytesOf('0001000000010003612d36ffffffff') }]
  const body = { groupId: 'shop', protocolType: 'consumer', protocols }
  const out = await decode(encodeFrame({ side: 'request', apiKey: 11, version: 1, body }))
  expect(out).toContain('version 1 also has OwnedPartitions.')
  expect(out).not.toContain('truncated')
})

it('offers no second size for a request whose size is right', async () => {
  const out = await decode('0000000f 0012 0003 00000001 0002 6162 00 8080')
  expect(out).toContain('ClientSoftwareName')
  expect(out).not.toContain('Size missing')
})

it('reports the missing schema of a compressed value once', async () => {
  const out = await decode(
    `0305${'4a'.repeat(16)}${deflateSync('\x02\x04').toString('hex')}`,
    '--layout',
    'reading:record-value',
  )
  expect(out.match(/needs the schema/g)).toHaveLength(1)
})
