/** Every rule on a request that breaks it and on its sound twin. `e2e/kafka/rules.test.ts` sends the same to a broker. */
import { describe, expect, it } from 'vitest'
import {
  applyEdit,
  decodeFrame,
  exampleFrame,
  getApi,
  getMessage,
  judgeFrame,
  listApis,
  sampleValue,
} from '../index.ts'
import { MEANINGS, type StructValue } from '../index.ts'
import { versionsOf } from '../schema/versions.ts'
import { listFrameCases } from '../testdata/rules/frame-cases.ts'
import { listRuleCases, OVERSIZED_CASE } from '../testdata/rules/rule-cases.ts'
import { batch, encodeRequest, SOUND_REQUESTS, type Body, type Cluster } from '../testdata/rules/sound-requests.ts'
import { judgeLayout } from './verdict.ts'
import { checkFields, BROKER_RULES, formatViolation } from './violations.ts'

const REQUEST = { format: 'size+header+body', side: 'request' } as const

/** Responds with the examples. */
const CLUSTER: Cluster = {
  topicId: 'CCCCCCCCCCCCCCCCCCCCCA',
  name: 'billing',
  request: (api, version) =>
    Promise.resolve(sampleValue(getMessage(getApi(api)!.response), version, 'example') as StructValue),
}

const decode = (bytes: Uint8Array) => decodeFrame(bytes, { side: 'request' })
const listCodes = (bytes: Uint8Array): string[] => judgeLayout(decode(bytes)).violations.map(({ code }) => code)
const judge = async (api: string, version: number, body: Body) =>
  judgeLayout(
    decode(await encodeRequest(api, version, { ...(await SOUND_REQUESTS[api]?.(CLUSTER, version)), ...body })),
  )

describe('a rule', () => {
  it.each(listRuleCases().map((one) => [one.title, one] as const))('%s', async (_, { code, encode }) => {
    expect(judgeLayout(decode(await encode(CLUSTER, false)))).toEqual({ status: 'valid', violations: [] })
    const layout = decode(await encode(CLUSTER, true))
    const { status, violations } = judgeLayout(layout)
    expect(status).toBe(violations[0]!.rule.includes('may reject') || violations[0]!.byDefault ? 'valid' : 'rejected')
    expect(violations[0]).toMatchObject({ code, rule: expect.stringMatching(/^[^$]+\.$/) as string })
    const { fix } = violations[0]!
    if (fix) expect(judgeLayout(decode(await applyEdit(layout, fix))).violations).not.toContainEqual(violations[0])
  })

  it('has a case for each of its fields', async () => {
    const missing = new Map(BROKER_RULES.map((rule) => [rule, new Set(rule.fields)]))
    for (const { field, encode } of listRuleCases()) {
      const [first] = checkFields(decode(await encode(CLUSTER, true))).keys()
      missing.get(first!)?.delete(field)
    }
    expect([...missing].flatMap(([{ code }, fields]) => [...fields].map((field) => `${code} ${field}`))).toEqual([])
  })

  it('names only errors that exist', () => {
    const known = Object.values(MEANINGS.table('errors')!.values).map(({ name }) => name)
    const named = BROKER_RULES.flatMap(({ reaction, otherError }) => [reaction ?? 'closed', otherError ?? 'closed'])
    expect(named.filter((name) => ![...known, 'closed', 'silent'].includes(name))).toEqual([])
  })
})

describe('a damaged frame', () => {
  it.each(listFrameCases().map((one) => [one.title, one] as const))('%s', async (_, { encode }) => {
    expect(await judgeFrame(await encode(CLUSTER, false), REQUEST)).toMatchObject({ status: 'valid' })
    const { status, reaction, message } = await judgeFrame(await encode(CLUSTER, true), REQUEST)
    expect(status).not.toBe('valid')
    expect(message).toMatch(reaction!.error ?? /close the connection|send no response|tolerate this/)
  })
})

it('warns of an enum value out of range once, and claims no reaction that is not known', async () => {
  const configs = [0, 9].map((configOperation) => ({
    name: configOperation === 0 ? 'retention.ms' : 'segment.ms',
    configOperation,
    value: '1',
  }))
  const resources = [{ resourceType: 2, resourceName: 'orders', configs }]
  const { status, violations } = await judge('IncrementalAlterConfigs', 1, { resources })
  expect(status).toBe('valid')
  expect(violations).toMatchObject([
    { code: 'unknown-enum-value', path: 'body.Resources[0].Configs[1].ConfigOperation' },
  ])
  expect(violations[0]!.reaction).toBeUndefined()
  expect((await judge('Produce', 9, { acks: 2 })).violations).toMatchObject([{ code: 'acks' }])
  for (const [api, version, body] of [
    ['Produce', 9, { acks: 2, topicData: [] }],
    ['ShareFetch', 2, { shareAcquireMode: 2, topics: [] }],
    ['DescribeAcls', 3, { operation: 99 }],
    ['PushTelemetry', 0, { compressionType: 7 }],
    ['UpdateFeatures', 1, { featureUpdates: [{ feature: 'a', upgradeType: 4 }] }],
  ] as const)
    expect((await judge(api, version, body)).violations, api).toMatchObject([{ code: 'unknown-enum-value' }])
})

describe('a limit that depends on a setting', () => {
  const produce = (baseTimestamp: bigint) =>
    judge('Produce', 9, {
      topicData: [{ name: 'orders', partitionData: [{ index: 0, records: [batch({ baseTimestamp })] }] }],
    })

  it('is a warning with the setting and its default, and no rejection', async () => {
    const { status, violations } = await produce(1_700_000_000_000_000n)
    expect([status, violations[0]!.reaction]).toEqual(['valid', undefined])
    expect(formatViolation(violations[0]!)).toContain(
      'With default settings, a broker from 4.0 on rejects this: INVALID_TIMESTAMP (message.timestamp.after.max.ms is 1 h).',
    )
  })

  it('judges no timestamp that could be in milliseconds, such as one in 1970 or 2200', async () => {
    for (const time of [1_700_000_000n, 7_258_118_400_000n]) expect((await produce(time)).violations).toEqual([])
  })

  it.each([0, 1, 4])(
    'judges the timestamps of all records, and not maxTimestamp, with codec %i',
    async (attributes) => {
      const codesOf = async (deltas: bigint[], fields: Parameters<typeof batch>[0]) => {
        const records = deltas.map((timestampDelta) => ({ timestampDelta, key: null, value: null }))
        const partitionData = [{ index: 0, records: [batch({ attributes, records, ...fields })] }]
        const body = { acks: -1, topicData: [{ name: 'orders', partitionData }] }
        return (await judgeFrame(await encodeRequest('Produce', 9, body))).violations.map(({ code }) => code)
      }
      expect(await codesOf([0n, 10n ** 18n, 1n], { maxTimestamp: -1n })).toEqual(['timestamp-unit'])
      expect(await codesOf([0n, 1n], { baseTimestamp: 10n ** 15n })).toEqual(['timestamp-unit'])
      expect(await codesOf([0n, 1n], { maxTimestamp: 10n ** 15n })).toEqual([])
    },
  )

  it('comes after a rule that every broker has', async () => {
    const { status, violations } = await judge('JoinGroup', 9, { sessionTimeoutMs: 30, protocolType: '' })
    expect([status, ...violations.map(({ code }) => code)]).toEqual(['rejected', 'no-protocol', 'session-timeout'])
  })

  it('covers the size of the request', { tags: 'landing' }, async () => {
    const { status, violations } = judgeLayout(decode(await OVERSIZED_CASE.encode(CLUSTER, true)))
    expect([status, ...violations.map(formatViolation)]).toEqual([
      'valid',
      expect.stringContaining('socket.request.max.bytes'),
    ])
  })
})

it('says that the error of a request with acks 0 closes the connection', async () => {
  const topicData = [{ name: 'orders', partitionData: [{ index: 0, records: [] }] }]
  const { violations } = await judge('Produce', 9, { acks: 0, topicData })
  expect(violations).toMatchObject([{ code: 'no-batch', reaction: { kind: 'closed', error: 'INVALID_RECORD' } }])
})

it('finds no broken rule in any example, but names the versions that brokers lack', { tags: 'landing' }, () => {
  const broken = listApis().flatMap((api) =>
    versionsOf(api.versions).flatMap((version) => {
      const isRemoved = version < (api.brokerVersions?.lo ?? Infinity)
      const isUnstable = api.latestVersionUnstable && version === api.versions.hi
      const expected = isRemoved ? 'removed-version' : isUnstable ? 'unstable-version' : ''
      const response = decodeFrame(exampleFrame(api, 'response', version), {
        side: 'response',
        apiKey: api.apiKey,
        version,
      })
      expect(judgeLayout(response)).toEqual({ status: 'valid', violations: [] })
      const codes = listCodes(exampleFrame(api, 'request', version)).join()
      return codes === expected ? [] : [`${api.name} v${version}: ${codes}`]
    }),
  )
  expect(broken).toEqual([])
})
