/** Examples: every API at every version has a request and a response that decode and that fit together. */
import { describe, expect, it } from 'vitest'
import {
  decodeFrame,
  encodeFrame,
  exampleFrame,
  getApi,
  getMessage,
  type Layout,
  listApis,
  sampleValue,
  SIDES,
  type Side,
  valueOf,
} from '../index.ts'
import { hasSecrets } from '../layout/secrets.ts'
import { EXAMPLE_CLUSTER } from '../message/example-cluster.ts'
import { withOwnSecrets } from '../testdata/planted-secrets.ts'

const NAMES = new Map<string, string>(
  EXAMPLE_CLUSTER.topic.flatMap(({ topic, id }) => [[id, topic] as const, [topic, topic] as const]),
)

interface Example {
  readonly name: string
  readonly request: Layout
  readonly response: Layout
}

const examples: readonly Example[] = listApis().flatMap((api) =>
  Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => {
    const version = api.versions.lo + i
    const read = (side: Side): Layout =>
      decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
    return { name: `${api.name} v${String(version)}`, request: read('request'), response: read('response') }
  }),
)

/** The values of all rows with such a name. */
const valuesOf = (layout: Layout, name: RegExp): unknown[] =>
  Array.from({ length: layout.rowCount }, (_, row) => row)
    .filter((row) => layout.isLeaf(row) && name.test(layout.path(row).replace(/\[\d+\]$/, '')))
    .map((row) => layout.value(row))

/** All partitions in a message, as `orders 0`: the topic is the last one that was named before. */
function partitionsOf(layout: Layout): string[] {
  const found = new Set<string>()
  let topic: string | undefined
  for (let row = 0; row < layout.rowCount; row++) {
    if (!layout.isLeaf(row)) continue
    const value = layout.value(row)
    const path = layout.path(row).replace(/\[\d+\]$/, '')
    if (/\.(records|Metadata|\w*Assignment)\b/.test(path)) continue
    topic = (typeof value === 'string' && NAMES.get(value)) || topic
    if (topic && typeof value === 'number' && /\.(Index|Partition(Id|Index(es)?)?|Partitions)$/.test(path))
      found.add(`${topic} ${String(value)}`)
  }
  return [...found].sort()
}

const faults = (faultOf: (example: Example) => unknown): string[] =>
  examples.flatMap((example) => {
    const fault = faultOf(example)
    return fault ? [`${example.name}: ${JSON.stringify(fault)}`] : []
  })

describe('the example of every API at every version', () => {
  it('decodes without a problem', () => {
    expect(examples).toHaveLength(listApis().reduce((sum, { versions: { lo, hi } }) => sum + hi - lo + 1, 0))
    expect(faults(({ request, response }) => [...request.problems, ...response.problems][0])).toEqual([])
  })

  it('has the same correlation id on both sides', () => {
    const idOf = (layout: Layout): unknown => layout.value(layout.row('header.correlationId'))
    expect(faults(({ request, response }) => idOf(request) !== idOf(response) || idOf(request) === 0)).toEqual([])
  })

  it('names its client, where the header has room for it', () => {
    const without = faults(({ request }) => valuesOf(request, /^header\.clientId$/)[0] !== 'shop-1')
    expect(without).toEqual(['ControlledShutdown v0: true'])
  })

  it('responds for exactly the partitions of the request', () => {
    const compared: string[] = []
    const different = faults(({ name, request, response }) => {
      const [requested, responded] = [partitionsOf(request), partitionsOf(response)]
      if (requested.length === 0 || responded.length === 0) return false
      compared.push(name)
      return requested.join() !== responded.join() && { asked: requested, answered: responded }
    })
    expect(different).toEqual([])
    expect(compared.length).toBeGreaterThan(150)
  })

  it('repeats groups, transactions and producers as they were requested', () => {
    for (const name of [/\.GroupId$/, /\.TransactionalId$/, /\.ProducerId$/])
      expect(
        faults(({ request, response }) => {
          const requested = valuesOf(request, name).filter((value) => value !== null && value !== -1n)
          const responded = valuesOf(response, name).filter((value) => value !== -1n)
          return (
            requested.length > 0 &&
            responded.some((value) => !requested.includes(value)) && { asked: requested.map(String) }
          )
        }),
      ).toEqual([])
  })

  it('joins a group as a broker allows it at once', () => {
    // Since version 4, a member that has neither an id nor an instance id is first told its id, with an error.
    const refused = faults(({ name, request, response }) => {
      if (!/^JoinGroup v([4-9]|\d\d)$/.test(name)) return false
      const [id, responded] = [request, response].map((layout) => valuesOf(layout, /^body\.MemberId$/)[0])
      return id ? id !== responded : !valuesOf(request, /^body\.GroupInstanceId$/)[0]
    })
    expect(refused).toEqual([])
  })

  it('has no error, and no text about one', () => {
    expect(faults(({ response }) => valuesOf(response, /ErrorCode$/).some((code) => code !== 0))).toEqual([])
    expect(faults(({ response }) => valuesOf(response, /ErrorMessage$/).some((text) => text))).toEqual([])
  })
})

it('has any requested field, also one that an ordinary message leaves out', { tags: 'landing' }, () => {
  const missing = listApis().flatMap((api) =>
    SIDES.flatMap((side) => {
      const version = api.versions.hi
      const spec = { side, apiKey: api.apiKey, version }
      const every = decodeFrame(
        encodeFrame({ ...spec, body: sampleValue(getMessage(api[side]), version, 'populated') }),
        spec,
      )
      const paths = Array.from({ length: every.rowCount }, (_, row) => every.path(row)).filter((path) =>
        /^body\.((?!\.length$|_tags|batch|\[[1-9]).)*$/.test(path),
      )
      const plain = decodeFrame(exampleFrame(api, side, version), spec)
      return paths
        .filter((path) => plain.row(path) < 0)
        .filter((path) => decodeFrame(exampleFrame(api, side, version, path), spec).row(path) < 0)
        .map((path) => `${api.name} ${side} ${path}`)
    }),
  )
  expect(missing).toEqual([])
})

it('an example has records with headers and JSON, and one with a null key', () => {
  const request = examples.find(({ name }) => name === 'Produce v9')!.request
  const records = 'body.TopicData[0].PartitionData[0].Records.batch[0].records'
  expect(valueOf(request)).toBeDefined()
  const at = (path: string): unknown => request.value(request.row(`${records}${path}`))
  const text = (path: string): string => new TextDecoder().decode(at(path) as Uint8Array)
  expect(JSON.parse(text('[0].value'))).toEqual({ item: 'kettle', quantity: 1 })
  expect(text('[0].headers[0].value')).toBe('web')
  expect(at('[2].key')).toBeNull()
})

it('what a consumer fetches is what was produced', () => {
  const bytesAt = ({ name, ...sides }: Example, side: Side, path: string): Uint8Array => {
    const row = sides[side].row(path)
    expect(row, `${name} ${path}`).toBeGreaterThan(0)
    return sides[side].bytes.subarray(sides[side].start(row), sides[side].end(row))
  }
  const of = (name: string): Example => examples.find((example) => example.name === name)!
  for (const [produce, fetch] of [
    ['Produce v13', 'Fetch v18'],
    ['Produce v2', 'Fetch v3'],
    ['Produce v0', 'Fetch v0'],
  ] as const) {
    const part = produce === 'Produce v13' ? '.batch[0].records[0]' : ''
    expect(bytesAt(of(fetch), 'response', `body.Responses[0].Partitions[0].Records${part}`)).toEqual(
      bytesAt(of(produce), 'request', `body.TopicData[0].PartitionData[0].Records${part}`),
    )
  }
})

/** The value at a path in one side of an example. */
function value(name: string, side: Side, path: string): unknown {
  const layout = examples.find((example) => example.name === name)![side]
  expect(layout.row(path), `${name} ${path}`).toBeGreaterThan(0)
  return layout.value(layout.row(path))
}

it('the size of a log is that of its records, and a leader that resigns prefers another broker', () => {
  const records = examples.find(({ name }) => name === 'Fetch v18')!.response
  const row = records.row('body.Responses[0].Partitions[0].Records.batch[0]')
  expect(value('DescribeLogDirs v5', 'response', 'body.Results[0].Topics[0].Partitions[0].PartitionSize')).toBe(
    BigInt(records.end(row) - records.start(row)),
  )
  const partition = 'body.Topics[0].Partitions[0]'
  expect(value('EndQuorumEpoch v1', 'request', `${partition}.PreferredCandidates[0].CandidateId`)).not.toBe(
    value('EndQuorumEpoch v1', 'request', `${partition}.LeaderId`),
  )
})

it('a candidate has raised its epoch, and the end of a transaction that of its producer', () => {
  const partition = 'body.Topics[0].Partitions[0]'
  expect(value('Vote v2', 'request', `${partition}.LastOffsetEpoch`)).toBeLessThan(
    value('Vote v2', 'request', `${partition}.ReplicaEpoch`) as number,
  )
  const next = (value('EndTxn v5', 'request', 'body.ProducerEpoch') as number) + 1
  expect(value('EndTxn v5', 'response', 'body.ProducerEpoch')).toBe(next)
  expect(value('WriteTxnMarkers v2', 'request', 'body.Markers[0].ProducerEpoch')).toBe(next)
})

it('the epochs of brokers and features are offsets in the metadata log', () => {
  const end = value('DescribeQuorum v2', 'response', 'body.Topics[0].Partitions[0].HighWatermark') as bigint
  const epochs = examples.flatMap(({ request, response }) =>
    [request, response].flatMap((layout) => valuesOf(layout, /\.(BrokerEpoch|FinalizedFeaturesEpoch)$/) as bigint[]),
  )
  expect(epochs.length).toBeGreaterThan(20)
  expect(epochs.filter((epoch) => epoch >= end)).toEqual([])
  const read = value('BrokerHeartbeat v2', 'request', 'body.CurrentMetadataOffset')
  expect(epochs.filter((epoch) => epoch > (read as bigint))).toEqual([])
})

it('a cluster has one level of each feature, which its brokers support', () => {
  const { response } = examples.find(({ name }) => name === 'ApiVersions v5')!
  const [supported, lowest, highest, finalized, from, to] = [
    /Supported\w+\[\d\]\.Name$/,
    /Supported\w+\[\d\]\.MinVersion$/,
    /Supported\w+\[\d\]\.MaxVersion$/,
    /Finalized\w+\[\d\]\.Name$/,
    /Finalized\w+\[\d\]\.MinVersionLevel$/,
    /Finalized\w+\[\d\]\.MaxVersionLevel$/,
  ].map((name) => valuesOf(response, name))
  expect(finalized).toEqual(supported)
  expect([from, highest]).toEqual([to, to])
  expect(lowest).toContain(0)
  // Older versions have no features whose lowest version is 0.
  const older = examples.filter(({ name }) => /^(ApiVersions|BrokerRegistration) v[0-3]$/.test(name))
  const names = /(Supported|^body\.Features\[).*(MinVersion|MinSupportedVersion)$/
  expect(
    older.flatMap(({ request, response }) => [request, response].flatMap((side) => valuesOf(side, names))),
  ).toEqual(Array.from({ length: 5 }, () => 7))
})

it('what one API says of a partition, the others say too', () => {
  const state = 'body.Results[0].Partitions[0].StartOffset'
  expect(value('DescribeShareGroupOffsets v1', 'response', 'body.Groups[0].Topics[0].Partitions[0].StartOffset')).toBe(
    value('ReadShareGroupStateSummary v1', 'response', state),
  )
  // Nothing in `orders` waits for the end of a transaction.
  expect(value('Fetch v18', 'response', 'body.Responses[0].Partitions[0].LastStableOffset')).toBe(3n)
  const producer = 'body.Topics[0].Partitions[0].ActiveProducers[0]'
  expect(value('DescribeProducers v0', 'response', `${producer}.CurrentTxnStartOffset`)).toBe(-1n)
  expect(value('DescribeProducers v0', 'response', `${producer}.LastSequence`)).toBe(2)
})

it('a broker, a controller and a client have ids of their own', () => {
  const ids = [
    value('BrokerRegistration v4', 'request', 'body.IncarnationId'),
    value('ControllerRegistration v0', 'request', 'body.IncarnationId'),
    value('GetTelemetrySubscriptions v0', 'request', 'body.ClientInstanceId'),
  ]
  expect(new Set(ids.map(String)).size).toBe(3)
})

it('a record without a value is included on request', () => {
  const path = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[3]'
  const layout = decodeFrame(exampleFrame(getApi('Produce')!, 'request', 9, `${path}.value`), {
    side: 'request',
    apiKey: 0,
    version: 9,
  })
  expect(layout.value(layout.row(`${path}.value`))).toBeNull()
  expect(layout.value(layout.row(`${path}.key`))).not.toBeNull()
})

it('no example is masked, and only those about logins are once their secrets change', () => {
  expect(examples.filter(({ request, response }) => hasSecrets(request) || hasSecrets(response))).toEqual([])
  const secret = examples.filter(({ request, response }) =>
    [request, response].some(({ subject, bytes }) => hasSecrets(subject.read(withOwnSecrets(bytes)))),
  )
  expect(new Set(secret.map(({ name }) => name.replace(/ v\d+$/, '')))).toEqual(
    new Set([
      'SaslAuthenticate',
      'CreateDelegationToken',
      'RenewDelegationToken',
      'ExpireDelegationToken',
      'DescribeDelegationToken',
      'AlterUserScramCredentials',
    ]),
  )
})
