/** A response in the layout of another version than its request's, and a request in another than it states. */
import { expect, it } from 'vitest'
import { encodeFrame, getApi, hexEncode, utf8Encode, type Value } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const REQUEST = '00000019000a00040000000300036170700000020862696c6c696e6700'
const AS_V3 = '0000001f000000030000000000000000000000010a6c6f63616c686f73740000238400'
const AS_V4 = '00000029000000030000000000020862696c6c696e67000000010a6c6f63616c686f7374000023840000000000'

const decode = (lines: readonly string[], ...options: string[]) => runWith(['decode', ...options], lines.join('\n'))

async function firstReading(lines: readonly string[], ...options: string[]): Promise<unknown> {
  const { out } = await decode(lines, '--format', 'json', ...options)
  return (JSON.parse(out) as { frames: { readings: unknown[] }[] }).frames.at(-1)!.readings[0]
}

it('prints the response in the version of its request, which then decodes without a remark', async () => {
  const { out, status } = await decode([REQUEST, AS_V3])
  expect(status).toBe(1)
  expect(out).toContain('Cause: The bytes fit the response of FindCoordinator v3, not v4. Write the same values as v4.')
  expect(out).toContain(`As v4: ${AS_V4}`)
  const fixed = await decode([REQUEST, AS_V4])
  expect(fixed.status).toBe(0)
  expect(fixed.out).not.toContain('warning')
})

it('adds the rewrite to the JSON, and leaves the version and the fix of the reading as they were', async () => {
  expect(await firstReading([REQUEST, AS_V3])).toMatchObject({
    what: 'Other version: v3',
    version: 3,
    fix: null,
    rewrite: { version: 4, hex: AS_V4, filled: [{ path: 'body.Coordinators[].Key', source: 'request' }] },
  })
})

it('has no rewrite for a response without its request', async () => {
  const reading = await firstReading([AS_V3], '--api', 'FindCoordinator', '--version', '4', '--side', 'response')
  expect(reading).toMatchObject({ what: 'Other version: v3' })
  expect(reading).not.toHaveProperty('rewrite')
})

it('masks a secret in the rewrite, unless secrets are shown', async () => {
  const { apiKey } = getApi('CreateDelegationToken')!
  const hmac = utf8Encode('spindle-and-bobbin')
  const frame = (side: 'request' | 'response', version: number, body: Value): string =>
    hexEncode(encodeFrame({ side, apiKey, version, header: { correlationId: 7 }, body }))
  const token = { principalType: 'User', principalName: 'weaver', tokenId: 'token-1', hmac }
  const lines = [frame('request', 3, {}), frame('response', 1, token)]
  const fixText = async (...options: string[]) => (await decode(lines, ...options)).out.split('Fixes and')[1]!
  expect(await fixText()).toContain('**'.repeat(hmac.length))
  expect((await fixText()).replaceAll(' ', '')).not.toContain(hexEncode(hmac.subarray(0, 6)))
  expect(JSON.stringify(await firstReading(lines))).not.toContain(hexEncode(hmac.subarray(0, 6)))
  expect(await fixText('--show-secrets')).toContain(frame('response', 3, token))
})

/** A request of version `own` whose header states another. */
function mislabel(
  name: string,
  own: number,
  stated: number,
  body: Value,
  common = body,
): { given: string; right: string } {
  const encode = (version: number, fields: Value): Uint8Array =>
    encodeFrame({ side: 'request', apiKey: getApi(name)!.apiKey, version, header: { clientId: 'loom' }, body: fields })
  return { given: hexEncode(encode(own, body).with(7, stated)), right: hexEncode(encode(stated, common)) }
}

it("offers a request's body in its stated version after the fix of its header, and names what it drops", async () => {
  const listOffsets = (fields = {}): Value => ({
    replicaId: -1,
    topics: [{ name: 'yarns', partitions: [{ partitionIndex: 2, timestamp: -1n, ...fields }] }],
  })
  const { given, right } = mislabel('ListOffsets', 4, 3, listOffsets({ currentLeaderEpoch: 9 }), listOffsets())
  const { out } = await decode([given])
  expect(out).toContain(
    'At 0x0006 write 00 04 instead of 00 03\n     Or keep the header, and write the same values as v3. CurrentLeaderEpoch is dropped.',
  )
  expect(out.split(`As v3: ${right}`)).toHaveLength(2)
  expect(out).toContain('As v3: the same bytes as in ')
  const { out: json } = await decode([given], '--format', 'json')
  expect((JSON.parse(json) as { frames: { readings: unknown[] }[] }).frames[0]!.readings).toContainEqual(
    expect.objectContaining({
      version: 4,
      fix: { start: 6, end: 8, hex: '0004' },
      rewrite: { version: 3, hex: right, filled: [], dropped: ['body.Topics[].Partitions[].CurrentLeaderEpoch'] },
    }),
  )
})

it('offers no rewrite that drops a value which Kafka refuses to drop', async () => {
  const resources = [{ resourceType: 2, resourceName: 'yarns', configurationKeys: null }]
  const { given } = mislabel('DescribeConfigs', 1, 0, { resources, includeSynonyms: true }, { resources })
  const { out } = await decode([given])
  expect(out).toContain('the value of IncludeSynonyms would be lost in v0. Write v1 in the header')
  expect(out).not.toContain('As v0')
})

it.each([
  ['SaslAuthenticate', 1, 2, { authBytes: utf8Encode('\0weaver\0spindle-and-bobbin') }],
  ['SaslAuthenticate', 2, 1, { authBytes: utf8Encode('\0weaver\0spindle-and-bobbin') }],
  ['RenewDelegationToken', 1, 2, { hmac: utf8Encode('spindle-and-bobbin'), renewPeriodMs: 60_000n }],
])('masks the rewrite of %s v%i as v%i like its request', async (name, own, stated, body) => {
  const { given, right } = mislabel(name, own, stated, body)
  const listRewrites = async (...options: string[]): Promise<string[]> => {
    const { out } = await decode([given], '--format', 'json', ...options)
    const { readings } = (JSON.parse(out) as { frames: { readings: { rewrite?: { hex: string } }[] }[] }).frames[0]!
    return readings.flatMap(({ rewrite }) => rewrite?.hex ?? [])
  }
  expect(await listRewrites('--show-secrets')).toContain(right)
  const fixText = (await decode([given])).out.split('Fixes and')[1]!.replaceAll(' ', '')
  for (const part of ['spin', 'bbin']) {
    expect((await listRewrites()).join()).not.toContain(hexEncode(utf8Encode(part)))
    expect(fixText).not.toContain(hexEncode(utf8Encode(part)))
  }
})

it.each([
  ['shows a topic’s', 2, true],
  ['masks a broker’s sensitive', 4, false],
])('%s config in the rewrite of a response that its own version cannot read', async (_, resourceType, isShown) => {
  const [exchange, resource] = [{ apiKey: 32 }, { resourceType, resourceName: '1' }]
  const request = encodeFrame({ ...exchange, side: 'request', version: 4, body: { resources: [resource] } })
  const results = [{ ...resource, configs: [{ name: 'loom.thread', value: 'crimson' }] }]
  const response = encodeFrame({ ...exchange, side: 'response', version: 0, body: { results } })
  // IsSensitive is the last byte.
  const sent = isShown ? response : response.with(-1, 1)
  const { out } = await decode([hexEncode(request), hexEncode(sent)])
  expect(out).toContain('As v4: ')
  expect(out.includes(Buffer.from('crimson').toString('hex'))).toBe(isShown)
})
