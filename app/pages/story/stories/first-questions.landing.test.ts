/** What bootstrap, batching, lag, evicted and crash say in words is what their recordings show. */
import { describe, expect, it } from 'vitest'
import { loadExplainer } from '../../../../codec/index.ts'
import { readRecording } from '../../../../scripts/stories/load-stories.ts'
import { arrowsOf, pin, valuesOf } from '../../../../scripts/stories/story-claims.ts'
import { readStep } from '../../../../scripts/stories/story-text.ts'

const numbersOf = async (name: string, id: string, field: string): Promise<number[]> =>
  (await valuesOf(name, id, field)).map((value) => parseInt(value))

describe('bootstrap', () => {
  pin('bootstrap', {
    metadata: ['NodeId = 1\n', 'LeaderId = 1\n'],
    refused: ['Connection refused'],
    again: ['Connection refused'],
    timeout: ['Closed by the client', 'ErrorCode = 0\n'],
    produce: ['ErrorCode = 0\n', 'BaseOffset = 0\n'],
  })

  it('is refused at the advertised port, and reaches the broker at the repaired one', async () => {
    const [wrong] = await valuesOf('bootstrap', 'metadata', 'Port')
    const [right] = await valuesOf('bootstrap', 'repaired', 'Port')
    const { connections } = (await readRecording('bootstrap')).analysis.list
    const ports = (isRefused: boolean) =>
      new Set(
        connections
          .filter(({ failure }) => (failure === 'refused') === isRefused)
          .map(({ names, client = 0 }) => names[1 - client]!.split(':')[1]),
      )
    expect([ports(true), ports(false)]).toEqual([new Set([wrong]), new Set([right])])
  })

  it('sends one Produce request, and not on a bootstrap connection', async () => {
    const { list } = (await readRecording('bootstrap')).analysis
    const writes = await arrowsOf('bootstrap', 'request', 'Produce')
    const lookups = await arrowsOf('bootstrap', 'request', 'Metadata')
    expect(writes).toHaveLength(1)
    expect(lookups.map(({ frame }) => list.connection(frame))).not.toContain(list.connection(writes[0]!.frame))
  })
})

describe('batching', () => {
  pin('batching', {
    single: ['recordCount = 1\n'],
    linger: ['recordCount = 3\n', 'order-1006'],
    'no-key': ['key = null\n'],
    keys: ['alice to partition 0, carol to 2'],
    'more-partitions': ['alice to partition 1, carol to 2'],
    'too-large': ['MESSAGE_TOO_LARGE', 'recordCount = 1\n'],
    raised: ['ErrorCode = 0\n'],
    'never-sent': ['recordCount = 1\n', 'order-4001'],
  })

  const requestWith = async (order: string) =>
    (await arrowsOf('batching', 'request', 'Produce')).find((one) => one.all('records.value').includes(order))!

  it('sends a batch when one more record would exceed batch.size', async () => {
    const sizes = (await requestWith('order-1007')).all('Records.length') as number[]
    const [batch, record] = [Math.max(...sizes), Math.max(...sizes.filter((size) => size < 61))]
    expect(batch).toBeLessThanOrEqual(250)
    // A record's length does not count its own byte.
    expect(batch + record + 1).toBeGreaterThan(250)
  })

  it('has a large batch between the two limits, and no request with the record of 2 MB', async () => {
    const [size] = await numbersOf('batching', 'too-large', 'length')
    expect([size! > 2000, size! < 4000]).toEqual([true, true])
    expect((await arrowsOf('batching', 'request', 'Produce')).flatMap((one) => one.all('records.key'))).not.toContain(
      'video',
    )
  })
})

describe('lag', () => {
  pin('lag', {
    'no-commit': ['3 records', 'CommittedOffset = -1\n'],
    latest: ['Timestamp = -1\n', 'Offset = 3\n'],
    nothing: ['FetchOffset = 3\n'],
    earliest: ['Timestamp = -2\n', 'Offset = 0\n'],
    commit: ['3 records', 'shipping at 3 committed 3'],
    position: ['shipping at 5 committed 3'],
    lag: ['end 7 hw 7', 'shipping at 5 committed 3', 'CommittedOffset = 3\n', '.Offset = 7\n'],
    'caught-up': ['end 7 hw 7', 'shipping at 7 committed 7'],
    'out-of-range': ['FetchOffset 7', 'OFFSET_OUT_OF_RANGE', '.Offset = 8\n'],
  })

  it('delivers two orders twice, and one never', async () => {
    const delivered = (await arrowsOf('lag', 'response', 'Fetch')).flatMap((one) => one.all('records.value'))
    expect(delivered.join(' ').replaceAll('order-100', '')).toBe('1 2 3 4 5 4 5 6 7 9')
  })
})

describe('evicted', () => {
  pin('evicted/poll', {
    join: ['RebalanceTimeoutMs = 3000\n', 'SessionTimeoutMs = 45000\n'],
    fetch: ['recordCount = 5\n'],
    heartbeat: ['ErrorCode = 0\n'],
    leave: ['consumer poll timeout has expired', 'shipping gone'],
    'commit-fails': ['MemberId = ""\n'],
    again: ['CommittedOffset = 0\n', 'recordCount = 5\n'],
    fewer: ['recordCount = 5\n'],
    commits: ['CommittedOffset = 5\n', 'ErrorCode = 0\n'],
  })
  pin('evicted/session', {
    join: ['SessionTimeoutMs = 6000\n', 'shipping-2 2 no partitions', 'shipping-1 2 orders: 0'],
    takeover: ['CommittedOffset 0', 'shipping-2 3 orders: 0', 'shipping-1 gone'],
    'commit-fails': ['UNKNOWN_MEMBER_ID'],
    longer: ['SessionTimeoutMs = 45000\n', 'shipping-1 4 orders: 0'],
    survives: ['Stable 4', 'ErrorCode = 0\n'],
  })

  it('sends no commit until it polls one record at a time', async () => {
    const commits = await arrowsOf('evicted-poll', 'request', 'OffsetCommit')
    expect(commits.map((one) => one.get('CommittedOffset'))).toEqual([1, 2, 3, 4, 5])
    expect(new Set(commits.map((one) => one.get('MemberId'))).size).toBe(1)
  })

  it('is silent for 9 seconds before each commit', async () => {
    const own = (await readRecording('evicted-session')).arrows.filter(({ from }) => from === 'shipping-1')
    const pauses = own.flatMap(({ row, time }, i) => (row.title === 'OffsetCommit' ? time - own[i - 1]!.time : []))
    expect(pauses.map((seconds) => seconds >= 9)).toEqual([true, true])
  })
})

describe('crash', () => {
  const SHARED = {
    copied: ['node 1 at 1', 'node 2 at 1'],
    elected: ['LeaderId = 2\n', 'LeaderEpoch = 1\n'],
    diverged: ['FetchOffset = 2\n', 'LastFetchedEpoch = 0\n', 'EndOffset = 1\n'],
  }
  pin('crash/acks-1', {
    ...SHARED,
    acknowledged: ['Acks = 1\n', 'BaseOffset = 1\n', 'ErrorCode = 0\n', '; records order-1001 order-1002\n'],
    'same-offset': ['BaseOffset = 1\n', 'ErrorCode = 0\n', '; records order-1001 order-1003\n'],
    truncated: ['FetchOffset = 1\n', '"order-1003"'],
    read: ['Fetch response 2 records', '; records order-1001 order-1003\n'],
  })
  pin('crash/acks-all', {
    ...SHARED,
    unacknowledged: ['Acks = -1\n', '; records order-1001 (order-1002)\n'],
    crash: ['; records order-1001 (order-1002)\n'],
    resent: ['BaseOffset = 1\n', 'node 1 at 2'],
    truncated: ['FetchOffset = 1\n', '"order-1002"', '"order-1003"'],
    read: ['Fetch response 3 records', '; records order-1001 order-1002 order-1003\n'],
  })

  it.each([
    ['acks-1', 'elected', 1, 'order-1001 !order-1002', 'order-1001'],
    ['acks-1', 'same-offset', 1, 'order-1001 !order-1002', 'order-1001 order-1003'],
    ['acks-1', 'diverged', 2, 'order-1001 !order-1002', 'order-1001 order-1003'],
    ['acks-1', 'truncated', 2, 'order-1001', 'order-1001 order-1003'],
    ['acks-all', 'elected', 1, 'order-1001 !(order-1002)', 'order-1001'],
    ['acks-all', 'resent', 2, 'order-1001 !(order-1002)', 'order-1001 order-1002'],
    ['acks-all', 'diverged', 3, 'order-1001 !(order-1002)', 'order-1001 order-1002 order-1003'],
    ['acks-all', 'truncated', 3, 'order-1001', 'order-1001 order-1002 order-1003'],
  ])('shows the logs of all three brokers in %s at %s', async (variant, id, followerEnd, old, current) => {
    const [strip] = (await readStep(`crash/${variant}`, id)).state
    expect(strip).toMatch(new RegExp(`^leader \\*?2 end \\*?${current.split(' ').length} `))
    expect(strip).toMatch(new RegExp(`; node 1 at \\*?${followerEnd} `))
    expect(strip!.split('; ').slice(-2)).toEqual([`node 3 has ${old}`, `records ${current}`])
  })

  it('sends the old leader two orders with acks=all, so its second record can only be order-1002', async () => {
    const writes = (await arrowsOf('crash-acks-all', 'request', 'Produce')).filter(({ to }) => to === 'Broker 3')
    expect(writes.flatMap((one) => one.all('records.value'))).toEqual(['order-1001', 'order-1002'])
  })

  it.each(['crash-acks-1', 'crash-acks-all'])('%s loses a replica from the ISR, and gets it back', async (name) => {
    const sizes = (await arrowsOf(name, 'response', 'Metadata')).flatMap((one) => one.all('IsrNodes'))
    expect(sizes.filter((size, i) => size !== sizes[i - 1])).toEqual([3, 2, 3])
  })

  it.each([
    ['crash-acks-1', 2],
    ['crash-acks-all', 1],
  ])('in %s, the old leader passes on only the first order, and acknowledges %i', async (name, count) => {
    const sent = async (api: string) =>
      (await arrowsOf(name, 'response', api)).filter(({ from }) => from === 'Broker 3')
    expect((await sent('Fetch')).flatMap((one) => one.all('records.value'))).toEqual(['order-1001', 'order-1001'])
    expect(await sent('Produce')).toHaveLength(count)
  })
})

it.each([
  ['Connection to node 1 (kafka/172.18.0.2:9092) could not be established.', 'bootstrap/#refused'],
  ['TimeoutException: Expiring 1 record(s) for orders-0', 'bootstrap/#timeout'],
  ['RecordTooLargeException: The message is 2000088 bytes when serialized', 'batching/#never-sent'],
  ['org.apache.kafka.common.errors.RecordTooLargeException', 'batching/#too-large'],
  ['NoOffsetForPartitionException: Undefined offset with no reset policy for partitions: [a-0]', 'lag/#latest'],
  ['OFFSET_OUT_OF_RANGE', 'lag/#out-of-range'],
  ['consumer poll timeout has expired.', 'evicted/#leave'],
  ['org.apache.kafka.clients.consumer.CommitFailedException', 'evicted/#leave'],
  ['Consumer group session timed out', 'evicted/session/#removed'],
  ['UNKNOWN_MEMBER_ID', 'evicted/session/#commit-fails'],
])('the answer to "%s" links to %s', async (text, href) => {
  const { explainText } = await loadExplainer()
  expect(explainText(text)!.answers[0]!.story?.href).toBe(`learn/${href}`)
})
