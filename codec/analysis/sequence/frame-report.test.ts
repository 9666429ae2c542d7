import { describe, expect, it } from 'vitest'
import {
  decodeAs,
  decodeFrame,
  describeReport,
  encodeFrame,
  encodeRecords,
  exampleFrame,
  getApi,
  labelFrame,
  type LabelPart,
  type Layout,
  listApis,
  outlineFrame,
  type Side,
  SIDES,
  type StructValue,
  utf8Encode,
} from '../../index.ts'
import { failedExample } from '../../testdata/failed-example.ts'
import { largeFetch } from '../../testdata/large-frames.ts'

const textOf = (parts: readonly LabelPart[]): string => parts.map(({ text }) => text).join('')
const errorsOf = (layout: Layout): LabelPart[] =>
  describeReport({ layout, errors: outlineFrame(layout).errors, underReplicated: [] })

function example(name: string, side: Side, version: number): Layout {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}

function response(name: string, version: number, body: StructValue): Layout {
  const spec = { side: 'response', apiKey: getApi(name)!.apiKey, version } as const
  return decodeFrame(encodeFrame({ ...spec, header: { correlationId: 1 }, body }), spec)
}

const [NONE, GZIP, ZSTD] = [0, 1, 4]
const batchesWith = (...codecs: number[]): Promise<Uint8Array> =>
  encodeRecords(codecs.map((attributes) => ({ attributes, records: [{ key: null, value: Uint8Array.of(1) }] })))

describe.each(listApis())('$name', ({ name, versions: { lo, hi } }) => {
  const versions = Array.from({ length: hi - lo + 1 }, (_, i) => lo + i)

  it('names the error in each code of each version, and links to that code', () => {
    for (const version of versions) {
      const sound = example(name, 'response', version)
      expect(errorsOf(sound)).toEqual([])
      const paths = Array.from({ length: sound.rowCount }, (_, row) => sound.path(row))
      const codes = paths.filter((path) => path.endsWith('ErrorCode'))
      expect(codes, `v${version}`).not.toEqual([])
      for (const path of codes) {
        const parts = errorsOf(sound.subject.read(sound.bytes.with(sound.end(sound.row(path)) - 1, 29)))
        expect(parts[0]).toEqual({ kind: 'error', text: 'TOPIC_AUTHORIZATION_FAILED', path })
        const isOfPartition = /Partitions?(Responses|Result|Errors)?\[\d+\]\.\w+$/.test(path)
        expect(textOf(parts), `v${version} ${path}`).toMatch(isOfPartition ? /^\w+ for \S+-\d+$/ : /^\w+( for \S+)?$/)
      }
    }
  })

  it('has labels without counts of arrays, whose links lead to rows that are no secrets', () => {
    for (const layout of versions.flatMap((version) => SIDES.map((side) => example(name, side, version)))) {
      const parts = labelFrame(layout)
      expect(textOf(parts)).not.toMatch(/×|undefined|NaN/)
      const rows = parts.flatMap(({ path }) => (path === undefined ? [] : layout.row(path)))
      expect(rows.filter((row) => row <= 0 || layout.shape(row).secret === true)).toEqual([])
    }
  })
})

// prettier-ignore
it.each([
  ['Produce', 9, 'orders-0, 3 records, Acks -1', 'orders-0, BaseOffset 0', 'MESSAGE_TOO_LARGE for orders-0'],
  ['Fetch', 12, 'orders-0, FetchOffset 0', 'orders-0, 3 records, HighWatermark 3', 'OFFSET_OUT_OF_RANGE for orders-0'],
  ['Metadata', 13, 'orders, payments', 'orders-0, LeaderId 1; orders-1, LeaderId 2; payments-0, LeaderId 3', 'UNKNOWN_TOPIC_OR_PARTITION for orders, and 1 more'],
  ['OffsetCommit', 8, 'shop, orders-0 at 3; payments-0 at 1', 'no error', 'UNKNOWN_MEMBER_ID for orders-0, and 1 more'],
  ['OffsetFetch', 8, 'shop, orders [0], payments [0]', 'orders-0, CommittedOffset 3; payments-0, CommittedOffset 1', 'GROUP_AUTHORIZATION_FAILED for shop'],
  ['FindCoordinator', 6, 'shop', 'NodeId 1', 'COORDINATOR_NOT_AVAILABLE'],
  ['Heartbeat', 4, 'shop, GenerationId 1', 'no error', 'REBALANCE_IN_PROGRESS'],
  ['LeaveGroup', 5, 'shop', 'no error', 'UNKNOWN_MEMBER_ID'],
  ['ListGroups', 5, '', 'no error', 'COORDINATOR_LOAD_IN_PROGRESS'],
  ['ConsumerGroupHeartbeat', 1, 'shop, epoch 0, owns []', 'epoch 1, assigned vC5xQ0… [0], h2kZy3… [0]', 'UNKNOWN_MEMBER_ID'],
])('says what the examples of %s v%i are about', (name, version, ...lines) => {
  const api = getApi(name)!
  const failed = decodeFrame(failedExample(api, version).bytes, { side: 'response', apiKey: api.apiKey, version })
  const labels = SIDES.map((side) => labelFrame(example(name, side, version)))
  expect([...labels, errorsOf(failed)].map(textOf)).toEqual(lines)
})

const commit = (...codes: number[]): Layout =>
  response('OffsetCommit', 8, {
    topics: [{ name: 'orders', partitions: codes.map((errorCode, partitionIndex) => ({ errorCode, partitionIndex })) }],
  })

it.each([
  [[14, 0, 29, 3], 'error', 'TOPIC_AUTHORIZATION_FAILED for orders-2, and 2 more'],
  [[0, 14], 'routine', 'COORDINATOR_LOAD_IN_PROGRESS for orders-1'],
  [[-1], 'error', 'UNKNOWN_SERVER_ERROR for orders-0'],
  [[9999], 'error', 'error 9999 for orders-0'],
  [[-7], 'error', 'error -7 for orders-0'],
])('reports the codes %j as %s: %s', (codes, kind, line) => {
  const parts = errorsOf(commit(...codes))
  expect([parts[0]!.kind, textOf(parts)]).toEqual([kind, line])
})

it('names the topic of a tagged code, and a topic that has only an id', () => {
  const created = response('CreateTopics', 5, { topics: [{ name: 'orders', topicConfigErrorCode: 29 }] })
  expect(textOf(errorsOf(created))).toBe('TOPIC_AUTHORIZATION_FAILED for orders')
  const topics = [{ name: null, topicId: 'vC5xQ0AAAAAAAAAAAAAAAQ', errorCode: 100 }]
  expect(textOf(errorsOf(response('Metadata', 12, { topics })))).toBe('UNKNOWN_TOPIC_ID for vC5xQ0…')
})

it('escapes and shortens names', () => {
  const named = (name: string): Layout => response('CreateTopics', 5, { topics: [{ name, errorCode: 17 }] })
  expect(textOf(errorsOf(named('a\u202e\u001bb')))).toMatch(/^[ -~]+$/)
  expect(textOf(errorsOf(named('a'.repeat(5000)))).length).toBeLessThan(80)
})

it('says "each" of a count that several partitions share, and not of other values', async () => {
  const records = await batchesWith(GZIP, GZIP)
  const partitions = [100, 101, 102].map((partitionIndex) => ({
    partitionIndex,
    highWatermark: 2n,
    lastStableOffset: 2n,
    records,
  }))
  const layout = response('Fetch', 12, { responses: [{ topic: 'orders', partitions }] })
  expect(textOf(labelFrame(layout))).toBe('orders [100, 101, 102], 2 records each, gzip, HighWatermark 2')
})

it('names a codec only with the partition that has it', async () => {
  const layout = decodeFrame(await largeFetch(3), { side: 'response', apiKey: 1, version: 12 })
  expect(textOf(labelFrame(layout)).split('; ')).toEqual([
    'orders-100, 2 records, HighWatermark 2',
    'orders-101, 2 records, gzip, HighWatermark 2',
    'orders-102, 2 records, HighWatermark 2',
  ])
})

it.each([
  [1, /assigned t0 \[0, 1\]$/],
  [8, /assigned 16 partitions of 8 topics: t0 /],
  [500, /assigned 1,000 partitions of 500 topics: t0 /],
])('labels an assignment of %i topics', (length, label) => {
  const topicId = 'oKOmqayvsrW4u77BxMfKzQ'
  const body = { assignment: { topicPartitions: Array.from({ length }, () => ({ topicId, partitions: [0, 1] })) } }
  const spec = { side: 'response', apiKey: 68, version: 1 } as const
  expect(textOf(labelFrame(decodeFrame(encodeFrame({ ...spec, body }), spec))).replace(/oKOm\S+/, 't0')).toMatch(label)
})

it.each([
  [3, 150_000, /^orders \[0, 1, 2\], 1 record each/],
  [500, 150_000, /^orders-499 \(150 kB\), 1 record; 499 more partitions/],
  [500, 1000, /^orders-0, /],
])('labels a write to %i partitions whose last has %i bytes', async (length, size, label) => {
  const [small, large] = await Promise.all(
    [1, size].map((n) => encodeRecords([{ records: [{ key: null, value: new Uint8Array(n) }] }])),
  )
  const partitionData = Array.from({ length }, (_, index) => ({
    index,
    records: index === length - 1 ? large! : small!,
  }))
  const body = { topicData: [{ name: 'orders', partitionData }] }
  expect(textOf(labelFrame(decodeFrame(encodeFrame({ side: 'request', apiKey: 0, version: 9, body }))))).toMatch(label)
})

it.each([
  [[NONE], 'orders-0, 1 record, Acks 1', ''],
  [[ZSTD], 'orders-0, 1 record, zstd, Acks 1', 'compression zstd'],
  [[GZIP, NONE, GZIP], 'orders-0, 3 records, gzip, uncompressed, Acks 1', 'compression gzip, uncompressed'],
  [
    [...Array<number>(499).fill(NONE), GZIP],
    'orders-0, 500 records, uncompressed, gzip, Acks 1',
    'compression uncompressed, gzip',
  ],
])('names each codec once, in a message and in bare batches (%#)', async (codecs, label, bareLabel) => {
  const records = await batchesWith(...codecs)
  const body = { acks: 1, topicData: [{ name: 'orders', partitionData: [{ records }] }] }
  const parts = labelFrame(decodeFrame(encodeFrame({ side: 'request', apiKey: 0, version: 9, body })))
  expect(textOf(parts)).toBe(label)
  expect(textOf(labelFrame(decodeAs(records, { format: 'recordset' })))).toBe(bareLabel)
})

it('links the codec of a Fetch response to the first batch that has it', async () => {
  const partitions = [{ highWatermark: 3n, lastStableOffset: 3n, records: await batchesWith(GZIP, ZSTD, ZSTD) }]
  const parts = labelFrame(response('Fetch', 12, { responses: [{ topic: 'orders', partitions }] }))
  expect(textOf(parts)).toBe('orders-0, 3 records, gzip, zstd, HighWatermark 3')
  expect(parts.find(({ text }) => text === 'zstd')!.path).toMatch(/batch\[1\]\.attributes$/)
})

it.each([
  ['\0alice\0hunter2', 'user alice'],
  ['admin\0alice\0hunter2', 'user alice'],
  ['n,,n=alice,r=nonce', 'user alice'],
  ['n,a=admin,n=alice,r=nonce', 'user alice'],
  ['n,a=alice,\x01auth=Bearer hunter2\x01\x01', 'user alice'],
  ['n,,\x01auth=Bearer hunter2\x01\x01', ''],
  ['c=biws,r=nonce,p=AAAA', ''],
  ['alice\0hunter2\0', ''],
  ['alice:hunter2', ''],
])('labels the login %j as "%s", with and without a Kafka header', (message, label) => {
  const authBytes = utf8Encode(message)
  const framed = decodeFrame(encodeFrame({ side: 'request', apiKey: 36, version: 2, body: { authBytes } }))
  const bare = decodeAs(Uint8Array.of(0, 0, 0, authBytes.length, ...authBytes), { format: 'reading:sasl-frame' })
  expect([framed, bare].map((layout) => textOf(labelFrame(layout)))).toEqual([label, label])
})

it.each([
  [-1, 'leave the group', 'has left'],
  [-2, 'leave for a while', 'has left for a while'],
  [3, 'epoch 3', 'epoch 3'],
])('a heartbeat with the epoch %i is labelled “%s”', (memberEpoch, sent, answered) => {
  const spec = { side: 'request', apiKey: getApi('ConsumerGroupHeartbeat')!.apiKey, version: 1 } as const
  const request = decodeFrame(encodeFrame({ ...spec, header: { correlationId: 1 }, body: { memberEpoch } }), spec)
  const layouts = [request, response('ConsumerGroupHeartbeat', 1, { memberEpoch })]
  expect(layouts.map((layout) => textOf(labelFrame(layout)))).toEqual([sent, answered])
})

describe('partitions without their topic', () => {
  const partOf = (...partitions: [errorCode: number, index: number][]): Layout =>
    decodeAs(
      Uint8Array.from(
        partitions.flatMap(([code, index]) => [0, code, 0, 0, 0, index, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 0, 0]),
      ),
      { format: 'part:Topics.Partitions', side: 'response', apiKey: 3, version: 4 },
    )

  it('are named by their index', () => {
    expect(textOf(labelFrame(partOf([0, 2])))).toBe('partition 2, LeaderId 7')
    expect(textOf(labelFrame(partOf([0, 0], [0, 1], [0, 2])))).toBe('partitions [0, 1, 2], LeaderId 7')
    expect(textOf(errorsOf(partOf([0, 0], [5, 1])))).toBe('LEADER_NOT_AVAILABLE for PartitionIndex 1')
  })
})

describe('the label of a truncated frame', () => {
  it.each([
    ['Produce', 'request', 9],
    ['Fetch', 'response', 12],
    ['FindCoordinator', 'request', 6],
    ['ConsumerGroupHeartbeat', 'request', 1],
    ['ConsumerGroupHeartbeat', 'response', 1],
  ] as const)('has nothing empty that the whole %s %s fills', (name, side, version) => {
    const whole = example(name, side, version)
    const { bytes, subject } = whole
    const spec = { format: 'size+header+body', side, apiKey: subject.apiKey, version } as const
    const labels = Array.from(bytes.keys(), (end) => textOf(labelFrame(decodeAs(bytes.subarray(0, end), spec))))
    const ownLabels = labels.filter((label) => label !== textOf(labelFrame(whole)))
    expect(ownLabels.filter((label) => /\[\]|\b0 records|no error/.test(label))).toEqual([])
    expect(labels.at(-1)).not.toBe('')
  })
})
