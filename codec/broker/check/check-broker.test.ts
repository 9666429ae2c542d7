import { beforeAll, describe, expect, it } from 'vitest'
import { checkBroker } from './check-broker.ts'
import { BROKER_CHECKS } from './table/checks.ts'
import type { CheckOptions, CheckReport } from './types.ts'
import { utf8Encode } from '../../bytes/utf8.ts'
import { encodeRecords, loadCodecs } from '../../index.ts'
import { PLANTED_MISTAKES } from '../../testdata/broker-mistakes.ts'
import { MemoryBroker } from '../../testdata/memory-broker.ts'
import { inApi, refuseFlexibly, type Tamper, withoutTail, withSize, withSurplus } from '../../testdata/tampering.ts'

beforeAll(loadCodecs)

let runs = 0

const brokerWith = (trait?: string | Tamper, ...more: string[]) =>
  new MemoryBroker(
    new Set(typeof trait === 'string' ? [trait, ...more] : more),
    true,
    typeof trait === 'function' ? trait : undefined,
  )

function check(broker: MemoryBroker, options: Partial<CheckOptions> = {}) {
  const all = {
    host: '127.0.0.1',
    port: 9092,
    topic: 'orders',
    allowsWrites: true,
    timeoutMs: 10_000,
    skipped: [],
    only: [],
    allowed: [],
    ...options,
  }
  broker.allowsWrites = all.allowsWrites
  return checkBroker({ ...all, runId: `run${runs++}` }, broker.host)
}

const deviations = ({ results }: CheckReport) =>
  results.flatMap((one) => ('deviations' in one ? { ...one.deviations[0]!, ...one } : []))
const headings = (report: CheckReport) => deviations(report).map(({ id, status }) => `${id} ${status}`)
const skips = ({ results }: CheckReport) =>
  Object.fromEntries(results.flatMap((one) => (one.status === 'skipped' ? [[one.id, one.reason]] : [])))
const SECRET = 'card-4111-of-another-team'
const foreignBatch = (count = 1, more = {}) =>
  encodeRecords([
    {
      baseTimestamp: 1_700_000_000_000n,
      records: Array.from({ length: count }, () => ({ key: null, value: utf8Encode(SECRET) })),
      ...more,
    },
  ])

/** Where fields start in Fetch v4 and Produce v3, for the topic "orders". */
const FETCH = { topicCount: 0x0c, partitionCount: 0x18, recordsLength: 0x36, baseOffset: 0x3a }
const PRODUCE_BASE_OFFSET = 0x1e
const reversed = (bytes: Buffer, at: number) => (bytes.subarray(at, at + 8).reverse(), bytes)
const swapped = (bytes: Buffer, at: number) =>
  bytes.length > at ? (bytes.copy(bytes, at, at + 4, at + 8), bytes.fill(0, at + 4, at + 8)) : bytes
const zeroed = (at: number) => inApi('Fetch', (bytes) => bytes.fill(0, at, at + 4))

/** The check that tells it, its status, the mistake, and words of its report. */
const MISTAKES: [string, 'failed' | 'warning', string | Tamper, string][] = [
  ['frame', 'failed', (bytes) => withSize(bytes, 4), 'counts itself'],
  ['frame', 'failed', (bytes) => withSize(bytes, -4), 'leaves out the correlation id'],
  ['frame', 'failed', (bytes) => bytes.subarray(4), 'size is missing'],
  ['frame', 'failed', (bytes) => (bytes.subarray(0, 4).reverse(), bytes), 'size is little-endian'],
  ['frame', 'failed', (bytes) => (bytes.subarray(4, 8).reverse(), bytes), 'id is little-endian'],
  ['frame', 'failed', (bytes) => bytes.fill(0, 4, 7), 'Copy all four bytes'],
  ['api-versions', 'failed', 'lacks-itself', 'lacks ApiVersions'],
  ['api-versions', 'failed', inApi('ApiVersions', (bytes) => withoutTail(bytes, 1)), 'malformed'],
  ['same-connection', 'failed', 'one-request', 'Read in a loop'],
  ['split', 'failed', 'one-read', 'part of a frame'],
  ['joined', 'failed', 'drops-rest', 'several frames'],
  ['connections', 'failed', 'one-client', 'second connection'],
  ['topic', 'failed', 'unlisted-leader', 'not among the brokers'],
  ['topic', 'failed', inApi('Metadata', (bytes) => withSize(bytes, 4)), 'counts itself'],
  ['metadata', 'failed', 'null-is-none', 'null array asks for all'],
  ['address', 'failed', 'wrong-port', 'localhost:9093'],
  ['client-id', 'failed', 'null-client-id', 'is null'],
  ['unknown-topic', 'failed', 'any-topic', 'does not exist'],
  ['describe', 'failed', 'no-topic-id', 'needs a topic id'],
  ['produce', 'failed', 'plain-crc', 'CRC-32C'],
  ['produce', 'failed', inApi('Produce', (bytes) => withoutTail(bytes, 4)), 'ThrottleTimeMs'],
  ['offsets', 'failed', 'counts-batches', 'by one for each batch'],
  ['offsets', 'failed', 'reports-last-offset', 'not of the last one'],
  ['timestamp', 'failed', 'late-is-end', 'offsetsForTimes'],
  ['fetch', 'failed', 'keeps-base-offset', 'baseOffset'],
  ['fetch', 'failed', 'low-watermark', 'offset of the last record'],
  ['fetch', 'failed', 'no-stable-offset', 'never set'],
  ['fetch', 'failed', 'ignores-offset', 'FetchOffset is ignored'],
  ['fetch', 'failed', 'previous-batch', 'off by one'],
  ['fetch', 'failed', inApi('Fetch', (bytes) => reversed(bytes, FETCH.baseOffset)), 'little-endian'],
  ['fetch', 'failed', inApi('Fetch', (bytes) => swapped(bytes, FETCH.baseOffset)), 'first four'],
  ['offsets', 'failed', inApi('Produce', (bytes) => reversed(bytes, PRODUCE_BASE_OFFSET)), 'little-endian'],
  ['list-offsets', 'failed', 'no-start', 'earliest offset is -1'],
  ['list-offsets', 'failed', 'start-is-out', 'start of the log is in range'],
  ['partitions', 'failed', 'lists-first-log', 'end of partition 0'],
  ['mid-batch', 'failed', 'from-base', 'contains the fetch offset'],
  ['list-offsets', 'failed', 'swaps-ends', 'swapped'],
  ['empty-log', 'failed', 'crashes', 'closed without a response to ListOffsets'],
  ['versions', 'failed', 'crashes-on-v2', 'The broker has stopped'],
  ['no-topics', 'warning', 'empty-is-all', 'an empty array asks for no topics'],
  ['commit', 'failed', 'members-only', 'from outside a group'],
  ['offset-fetch', 'failed', 'null-is-no-offsets', 'a null array of topics'],
  ['large', 'failed', 'small-response', 'closed without a response to Fetch'],
  ['out-of-range', 'failed', 'range-is-unknown', 'never resets'],
  ['clients', 'failed', 'lacks-InitProducerId', 'enable.idempotence'],
  ['read-only-apis', 'failed', 'promises-log-dirs', 'DescribeLogDirs v1, v2'],
  ['trailing-bytes', 'failed', inApi('Metadata', withSurplus), 'extra byte'],
  [
    'unsupported-version',
    'failed',
    inApi('ApiVersions', refuseFlexibly),
    'Write this response as v0. The Java client 4.4',
  ],
  ['log-end', 'failed', 'end-is-out', 'is in range'],
  ['out-of-range', 'failed', 'any-offset', 'never resets'],
  ['null-key', 'failed', 'null-key-fails', 'UNKNOWN_SERVER_ERROR'],
  ['large', 'failed', 'small-buffer', 'larger than a buffer'],
  ['compressed', 'failed', 'compressed-is-one', 'HighWatermark'],
  ['batch-header', 'failed', 'wants-no-epoch', 'PartitionLeaderEpoch 0'],
  ['batch-header', 'failed', 'sequence-without-id', 'BaseSequence 0 again'],
  ['batch-header', 'failed', 'wants-later-time', 'older timestamps'],
  ['batch-header', 'warning', 'keeps-max-timestamp', 'maxTimestamp is -1'],
  ['max-bytes', 'failed', 'strict-limit', 'KIP-74'],
  ['max-bytes', 'warning', 'no-limit', 'PartitionMaxBytes is ignored'],
  ['timestamp', 'warning', 'batch-time', 'start of the batch'],
  ['partitions', 'failed', 'one-log', 'share one log'],
  ['unknown-partition', 'failed', 'any-partition', 'does not list it'],
  ['order', 'failed', 'overtakes', 'out of order'],
  ['order', 'failed', 'overtakes', 'has none yet'],
  ['long-poll', 'warning', 'never-waits', 'busy loop'],
  ['long-poll', 'warning', 'never-wakes', 'does not wake'],
  ['acks-0', 'failed', 'answers-acks-0', 'must get none'],
  ['acks-0', 'failed', 'answers-acks-0', 'The broker responds to Produce with Acks 0'],
  ['acks-0', 'failed', 'drops-acks-0', 'not stored'],
  ['producer-id', 'failed', 'no-producer-id', 'ProducerId is -1'],
  ['retry', 'failed', 'stores-retry', 'duplicate'],
  ['retry', 'warning', 'refuses-retry', 'DUPLICATE_SEQUENCE_NUMBER'],
  ['coordinator', 'failed', 'coordinator-port', 'localhost:9093'],
  ['commit', 'failed', 'forgets-commit', 'not stored'],
  ['unsupported-version', 'failed', 'any-version', 'not checked'],
  [
    'versions',
    'failed',
    inApi('Metadata', (bytes, version) => (version === 5 ? withoutTail(bytes, 4) : bytes)),
    'Metadata v5',
  ],
  ['clients', 'failed', 'only-new', 'Metadata v4 or older'],
  ['corrupt', 'warning', 'any-crc', 'not verified'],
]

describe('one mistake gives one report', () => {
  it.each(MISTAKES)('%s: %s (%#)', async (id, status, mistake, words) => {
    const found = deviations(await check(brokerWith(mistake)))
    expect(found.map((one) => `${one.id} ${one.status}`)).toEqual([`${id} ${status}`])
    expect(JSON.stringify(found[0], (key, value: unknown) => (key === 'exchange' ? undefined : value))).toContain(words)
  })

  it('there is a mistake for each check, here or in front of Kafka', () =>
    expect(new Set([...MISTAKES.map(([id]) => id), ...PLANTED_MISTAKES.map(({ id }) => id)])).toEqual(
      new Set(BROKER_CHECKS.map(({ id }) => id)),
    ))

  it('what depends on a failure is skipped with that reason', async () =>
    expect(skips(await check(brokerWith('counts-batches')))).toMatchObject({
      fetch: 'offsets failed',
      large: 'offsets failed',
    }))
})

describe('one fault hides no other', () => {
  it('goes on after a byte that follows the last field', async () =>
    expect(headings(await check(brokerWith(inApi('Metadata', withSurplus), 'any-crc')))).toEqual([
      'trailing-bytes failed',
      'corrupt warning',
    ]))

  it('goes on after a wrong value that no later check needs', async () =>
    expect(headings(await check(brokerWith('null-is-none', 'low-watermark', 'null-client-id', 'from-base')))).toEqual(
      ['metadata', 'client-id', 'fetch', 'mid-batch'].map((id) => `${id} failed`),
    ))

  it('goes on after a wrong BaseOffset, with the offsets of Fetch', async () => {
    const report = await check(brokerWith('reports-last-offset', 'null-key-fails', 'any-crc'))
    expect(headings(report)).toEqual(['offsets failed', 'null-key failed', 'corrupt warning'])
    expect(Object.values(skips(report))).not.toContain('offsets failed')
  })

  it('sends a Fetch to a broker without ListOffsets', async () =>
    expect(headings(await check(brokerWith('lacks-ListOffsets', 'fetch-fails'), { allowsWrites: false }))).toEqual([
      'log-end failed',
      'clients failed',
    ]))

  it('runs what depends on an allowed failure', async () => {
    const report = await check(brokerWith('forgets-commit', 'null-is-no-offsets'), { allowed: ['commit'] })
    expect(deviations(report).map(({ id, isAllowed }) => [id, isAllowed])).toEqual([
      ['commit', true],
      ['commit-values', false],
      ['offset-fetch', false],
    ])
  })

  it.each(MISTAKES.filter(([, status], i) => status === 'failed' && i % 3 === 0))(
    'comes to an end if all failures are allowed: %s (%#)',
    async (id, _, mistake) => {
      const report = await check(brokerWith(mistake), { allowed: BROKER_CHECKS.map((one) => one.id) })
      expect(deviations(report)).toContainEqual(expect.objectContaining({ id, status: 'failed', isAllowed: true }))
    },
  )

  it('runs only a named check, with what it needs', async () => {
    const { results, shortfall } = await check(brokerWith(), { only: ['mid-batch'] })
    const ran = results.filter(({ status }) => status === 'passed').map(({ id }) => id)
    expect([ran.join(' '), shortfall]).toEqual([
      'frame api-versions topic produce offsets fetch mid-batch trailing-bytes consistency',
      undefined,
    ])
  })

  it('does not succeed if the named check cannot run', async () =>
    expect((await check(brokerWith(), { only: ['group-join'] })).shortfall).toContain('JoinGroup is not advertised'))
})

it('names each advertised API and version that it has not sent', async () => {
  const { unchecked } = await check(brokerWith('promises-more'), { allowsWrites: false })
  expect(unchecked.map(({ api }) => api).join(' ')).toBe(
    'Produce InitProducerId FindCoordinator OffsetCommit OffsetFetch DeleteTopics DescribeGroups',
  )
  expect((await check(brokerWith('promises-more'), { skipped: ['read-only-apis'] })).unchecked[0]).toEqual({
    api: 'Produce',
    minVersion: 0,
    maxVersion: 2,
    isWhole: false,
  })
})

it('needs ApiVersions v3 or older for kcat', async () =>
  expect(deviations(await check(brokerWith('only-new-hello')))).toMatchObject([
    { id: 'clients', actual: 'ApiVersions does not list ApiVersions v3 or older.' },
  ]))

const NEEDS_NEWER_API = /is not advertised|it needs Fetch v7|advertised with topic ids|no leader epoch/

describe('a sound broker', () => {
  it('is not blamed for a quota', async () => {
    const report = await check(brokerWith('quota'))
    expect([deviations(report), report.shortfall, skips(report).large]).toEqual([[], undefined, undefined])
  })

  it.each([0, 1, 3, 500])('passes twice in a row, on a topic with %i batches', async (count) => {
    const broker = brokerWith()
    const batch = await foreignBatch(2, { baseTimestamp: 1_900_000_000_000n })
    for (let i = 0; i < count; i++) broker.logs.append(broker.logs.partitions[0]!, batch)
    for (const [i, report] of [await check(broker), await check(broker)].entries()) {
      expect(deviations(report)).toEqual([])
      const reasons = Object.values(skips(report)).filter((reason) => !NEEDS_NEWER_API.test(reason))
      expect(reasons).toEqual(count + i > 0 ? ['the log has records'] : [])
      expect(report.shortfall).toBeUndefined()
    }
  })

  it.each([
    ['compacted', 'null-key', 'compacted topic'],
    ['size-limit', 'large', 'size limit'],
    ['no-coordinator', 'coordinator', 'no coordinator is available'],
    ['denies-group', 'coordinator', 'permission denied'],
  ])('with the setting %s skips %s, and succeeds', async (trait, id, words) => {
    const report = await check(brokerWith(trait))
    expect([deviations(report), report.shortfall]).toEqual([[], undefined])
    expect(skips(report)[id]).toContain(words)
  })

  it.each([true, false])('is not blamed for another writer (writes: %s)', async (allowsWrites) => {
    const broker = brokerWith()
    broker.logs.foreignBatch = await foreignBatch()
    const report = await check(broker, { allowsWrites })
    expect([deviations(report), report.shortfall, report.owner]).toEqual([[], undefined, 'others'])
    expect(Object.values(skips(report)).join()).toContain('another producer writes')
  })

  it('is not blamed for another writer whose records it may not read', async () => {
    const broker = brokerWith('denies-read')
    broker.logs.foreignBatch = await foreignBatch()
    const report = await check(broker)
    expect([deviations(report), report.shortfall]).toEqual([[], expect.stringContaining('permission denied')])
  })

  it('is not blamed for the markers of transactions', async () => {
    const broker = brokerWith()
    const records = [{ key: Uint8Array.of(0, 0, 0, 1), value: new Uint8Array(6) }]
    broker.logs.foreignBatch = await foreignBatch(1, { attributes: 0x30, producerId: 7n, producerEpoch: 0, records })
    expect(deviations(await check(broker))).toEqual([])
  })

  it('is not blamed for a transaction that is open', async () => {
    const broker = brokerWith('no-stable-offset')
    const open = await foreignBatch(1, { attributes: 0x10, producerId: 7n, producerEpoch: 0, baseSequence: 0 })
    for (const log of broker.logs.partitions) broker.logs.append(log, open)
    expect(deviations(await check(broker))).toEqual([])
  })

  it.each([
    ['denies-topic', {}, 'could not be written: permission denied'],
    ['denies-write', {}, 'could not be written: permission denied'],
    ['denies-read', {}, 'could not be read: permission denied'],
    ['denies-read', { allowsWrites: false }, 'could not be read: permission denied'],
    ['other-leader', {}, 'the leader of partition 0 is localhost:9094'],
    ['needs-login', {}, 'needs a login'],
    [undefined, { topic: 'other', allowsWrites: false }, 'has no topic "other"'],
    [undefined, { topic: 'other' }, 'does not create it'],
  ])('with %s and %o is not blamed, but the run does not succeed', async (trait, options, words) => {
    const report = await check(brokerWith(trait), options)
    expect(deviations(report)).toEqual([])
    expect(report.shortfall).toContain(words)
  })

  it('does not succeed if all is skipped', async () =>
    expect(
      (await check(brokerWith(), { topic: undefined, allowsWrites: false, skipped: ['frame'] })).shortfall,
    ).toBeDefined())

  it('succeeds if the user skips reading', async () => {
    const report = await check(brokerWith(), { skipped: ['fetch'] })
    expect([report.shortfall, skips(report).large]).toEqual([undefined, '--skip'])
  })
})

describe('safety', () => {
  it.each([undefined, 'orders'])(
    'without writes and with the topic %s, nothing is written or created',
    async (topic) => {
      const broker = brokerWith()
      const report = await check(broker, { topic, allowsWrites: false })
      expect([deviations(report), report.shortfall]).toEqual([[], undefined])
      expect(
        broker.asked.difference(
          new Set(['ApiVersions', 'Metadata', 'DescribeTopicPartitions', 'ListOffsets', 'Fetch']),
        ),
      ).toEqual(new Set())
    },
  )

  function expectPrivate(report: CheckReport) {
    const text = JSON.stringify(report, (_key, value: unknown) =>
      value instanceof Uint8Array ? Buffer.from(value).toString() : value,
    )
    expect(text).not.toContain(SECRET.slice(0, 9))
    expect(report.owner).not.toBe('own')
  }

  /** The first Fetch then comes after the writes. */
  const AFTER_WRITES = { skipped: ['empty-log'] }
  const LEAKS: [string, string | Tamper][] = [
    ['ignores the offset', 'ignores-offset'],
    ['writes a wrong size', inApi('Fetch', (bytes) => withSize(bytes, 4))],
    [
      'leaves out a field',
      inApi('Fetch', (bytes) => withSize(Buffer.concat([bytes.subarray(0, 8), bytes.subarray(12)]))),
    ],
    ['cuts its response', inApi('Fetch', (bytes) => withoutTail(bytes, 9))],
    ['counts no topics', zeroed(FETCH.topicCount)],
    ['counts no partitions', zeroed(FETCH.partitionCount)],
    ['leaves the length of the records 0', zeroed(FETCH.recordsLength)],
  ]
  it.each(LEAKS)('the report has no record of others if the broker %s', async (_, mistake) => {
    const broker = brokerWith(mistake)
    const batch = await foreignBatch()
    Object.defineProperty(broker.logs, 'foreignBatch', { get: () => (broker.asked.has('Fetch') ? batch : undefined) })
    const report = await check(broker, AFTER_WRITES)
    expect(deviations(report).map(({ id }) => id)).toContain('fetch')
    expectPrivate(report)
  })

  it.each([0, 4, 30, 200])(
    'the report has no old bytes that follow a Fetch response (%i zeros first)',
    async (zeros) => {
      const tail = Buffer.concat([Buffer.alloc(zeros), Buffer.from(SECRET)])
      expectPrivate(await check(brokerWith(inApi('Fetch', (bytes) => withSize(Buffer.concat([bytes, tail]))))))
      expectPrivate(await check(brokerWith(inApi('Fetch', (bytes) => Buffer.concat([bytes, tail])))))
    },
  )

  it.each(LEAKS.slice(0, 3))('its own records are shown if the broker %s', async (_, mistake) =>
    expect(deviations(await check(brokerWith(mistake)))[0]).toMatchObject({ exchange: { owner: 'own' } }),
  )

  it('a cancelled run keeps what is known', async () => {
    const broker = brokerWith()
    Object.assign(broker.host, { isCancelled: () => broker.asked.has('Fetch') })
    const report = await check(broker, AFTER_WRITES)
    expect(report.results.find(({ id }) => id === 'offsets')!.status).toBe('passed')
    expect([skips(report).corrupt, report.shortfall]).toEqual(['interrupted', 'The check was interrupted.'])
  })
})
