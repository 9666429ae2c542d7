/** Each mechanism in a recording of three real nodes can be read from the rows alone. */
import { describe, expect, it } from 'vitest'
import { decodeAs, type Followed, specOf, withUsedLanes } from '../../index.ts'
import { analyseCapture, incidentBytes } from '../../testdata/sequences.ts'

const { analysis, draw, frames } = await analyseCapture(incidentBytes('six-stories'))

const follow = (kind: Followed['kind'], name: string) => draw({ follow: { kind, name } })

/** Each step is the beginning of a later line than the one before. */
function expectStory(lines: readonly string[], steps: readonly string[]): void {
  let at = 0
  for (const step of steps) {
    at = lines.findIndex((line, i) => i >= at && line.startsWith(step)) + 1
    expect(at, step).toBeGreaterThan(0)
  }
}

describe('the stories', () => {
  it('acks=all waits until both followers have fetched again', () => {
    const { lines, rows } = follow('partition', 'letters-0')
    const start = lines.findIndex((line) => line.startsWith('shop to Broker 1: Produce'))
    expect(lines.slice(start, start + 10).map((line) => line.replace(/, held for .*/, ''))).toEqual([
      'shop to Broker 1: Produce letters-0, 1 record, epoch 0, sequence 0, Acks -1',
      'Broker 1 to Broker 3: Fetch response letters-0, 1 record, HighWatermark 0',
      'Broker 3 to Broker 1: Fetch letters-0, FetchOffset 1',
      'Broker 1 to Broker 2: Fetch response letters-0, 1 record, HighWatermark 0',
      'Broker 2 to Broker 1: Fetch letters-0, FetchOffset 1',
      'Broker 1 to reader: Fetch response letters-0, 1 record, HighWatermark 1',
      'reader to Broker 1: Fetch letters-0, FetchOffset 1',
      'Broker 1 to shop: Produce response letters-0, BaseOffset 0',
      'Broker 1 to Broker 3: Fetch response letters-0, HighWatermark 1',
      'Broker 1 to Broker 2: Fetch response letters-0, HighWatermark 1',
    ])
    const produceBar = rows.slice(start, start + 9).map(({ bars }) => bars.find(({ slot }) => slot === 0)?.part)
    expect(produceBar).toEqual(['start', ...Array<string>(6).fill('middle'), 'end', undefined])
  })

  it('a proxy loses a response, and the resend gets the first offset', () =>
    expectStory(follow('partition', 'once-0').lines, [
      'retry-producer to Proxy: Produce once-0, 1 record, epoch 0, sequence 0',
      'Broker 1 to Proxy: Produce response once-0, BaseOffset 0',
      'Proxy to retry-producer: Closed by the proxy, Produce gets no response',
      'retry-producer to Proxy: Produce once-0, 1 record, epoch 0, sequence 0',
      'Proxy to retry-producer: Produce response once-0, BaseOffset 0',
      'Proxy to retry-producer: Produce response once-0, BaseOffset 1',
    ]))

  it('a close has the state of its own time, not that of the next row', () => {
    const { list } = analysis
    const closes = follow('transaction', 'till').rows.filter(({ kind }) => kind === 'close')
    expect(closes).not.toEqual([])
    for (const { stateFrame, time } of closes) {
      expect(list.time(stateFrame)).toBeLessThanOrEqual(time!)
      expect(list.time(stateFrame + 1)).toBeGreaterThan(time!)
    }
  })

  it('an eager member gives up everything before it joins again', () =>
    expectStory(follow('group', 'eager').lines, [
      'Broker 2 to eager-a: SyncGroup response pairs [0, 1]',
      'Broker 2 to eager-a: Heartbeat response REBALANCE_IN_PROGRESS',
      'eager-a to Broker 2: JoinGroup owns []',
      'Broker 2 to eager-b: SyncGroup response pairs [1]',
    ]))

  it('a cooperative rebalance takes two generations', () =>
    expectStory(follow('group', 'coop').lines, [
      'Broker 2 to coop-b: JoinGroup response MEMBER_ID_REQUIRED',
      'coop-b to Broker 2: JoinGroup owns [], held for',
      'coop-a to Broker 2: Heartbeat GenerationId 1; response REBALANCE_IN_PROGRESS',
      'coop-a to Broker 2: JoinGroup owns pairs [0, 1]; response GenerationId 2, leader, 2 members',
      'Broker 2 to coop-a: SyncGroup response pairs [0]',
      'Broker 2 to coop-b: SyncGroup response []',
      'Broker 2 to coop-a: JoinGroup response GenerationId 3',
      'Broker 2 to coop-b: SyncGroup response pairs [1]',
    ]))

  it('KIP-848 revokes before it assigns', () =>
    expectStory(follow('group', 'next').lines, [
      'next-b to Broker 2: ConsumerGroupHeartbeat next, epoch 0, owns []',
      'Broker 2 to next-b: ConsumerGroupHeartbeat response epoch 3, assigned []',
      'Broker 2 to next-a: ConsumerGroupHeartbeat response epoch 2, assigned pairs [0]',
      'next-a to Broker 2: ConsumerGroupHeartbeat epoch 2, owns pairs [0]',
      'Broker 2 to next-a: ConsumerGroupHeartbeat response epoch 3',
      'Broker 2 to next-b: ConsumerGroupHeartbeat response epoch 3, assigned pairs [1]',
      'next-b to Broker 2: ConsumerGroupHeartbeat epoch 3, owns pairs [1]',
    ]))

  it('a transaction commits, aborts and is fenced', () =>
    expectStory(follow('transaction', 'till').lines, [
      'Broker 2 to Broker 3: AddPartitionsToTxn paid [0], epoch 0',
      'till-1 to Broker 3: EndTxn commit, epoch 0',
      'Broker 3 to Broker 1: Fetch response __transaction_state-0, PREPARE_COMMIT',
      'Broker 3 to till-1: EndTxn response epoch 1',
      'Broker 3 to Broker 2: WriteTxnMarkers commit, epoch 1, paid [0], __consumer_offsets [0]',
      'Broker 3 to Broker 1: Fetch response __transaction_state-0, COMPLETE_COMMIT',
      'Broker 3 to Broker 2: WriteTxnMarkers abort, epoch 2',
      'Broker 3 to till-2: InitProducerId response CONCURRENT_TRANSACTIONS',
      'Broker 3 to till-2: InitProducerId response ProducerId 2000, epoch 4',
      'Broker 2 to till-1: Produce response INVALID_PRODUCER_EPOCH',
      'Broker 3 to till-1: EndTxn response PRODUCER_FENCED',
      'Broker 2 to auditor: Fetch response paid-0, 3 records, commit marker, abort marker, HighWatermark 6',
    ]))

  it('a leader moves when its node stops', () =>
    expectStory(follow('partition', 'moving-0').lines, [
      'Broker 1 to Broker 1: BrokerHeartbeat WantShutDown',
      'Broker 1 to Broker 2: Fetch response __cluster_metadata-0, BrokerRegistrationChangeRecord, PartitionChangeRecord',
      'Broker 1 to steady: Produce response NOT_LEADER_OR_FOLLOWER, moving-0, LeaderId 2, LeaderEpoch 1',
      'Broker 1 to Broker 3: Fetch response FENCED_LEADER_EPOCH',
      'steady to Broker 2: Produce moving-0, 1 record, epoch 0, sequence 3, Acks -1, retry',
    ]))

  it('the quorum elects a leader', () =>
    expectStory(follow('partition', '__cluster_metadata-0').lines, [
      'Broker 1 to Broker 2: EndQuorumEpoch LeaderEpoch 1',
      'Broker 2 to Broker 1: Vote PreVote, epoch 1',
      'Broker 2 to Broker 3: Vote epoch 2',
      'Broker 3 to Broker 2: Vote response granted',
      'Broker 2 to Broker 3: BeginQuorumEpoch LeaderId 2, LeaderEpoch 2',
    ]))

  it('the search for the leader of the quorum is routine, unlike that for the leader of a topic', () => {
    const refusals = (partition: string) => {
      const { rows, lines } = follow('partition', partition)
      const own = rows.filter((_, i) => /NOT_LEADER_OR_FOLLOWER|FENCED_LEADER_EPOCH/.test(lines[i]!))
      return new Set(own.map((row) => row.kind !== 'fold' && `${row.response!.parts[0]!.kind} ${row.isFailed}`))
    }
    expect(refusals('__cluster_metadata-0')).toEqual(new Set(['routine false']))
    expect(refusals('moving-0')).toEqual(new Set(['error true']))
  })

  it('a share group gets a released record again', () =>
    expectStory(follow('group', 'workers').lines, [
      'Broker 2 to worker-a: ShareGroupHeartbeat response epoch 2, assigned []',
      'Broker 1 to worker-a: ShareFetch response jobs-0, 3 records, acquired 0-2, DeliveryCount 1',
      'worker-a to Broker 1: ShareAcknowledge jobs-0, ACCEPT, RELEASE, REJECT 0-2',
      'Broker 1 to Broker 1: WriteShareGroupState jobs-0, StartOffset 0, 0 ACKNOWLEDGED count 1; 1 AVAILABLE',
      'Broker 1 to worker-a: ShareAcknowledge response',
      'Broker 1 to worker-a: ShareFetch response jobs-0, 3 records, acquired 1, DeliveryCount 2',
    ]))
})

describe('the whole recording', () => {
  const { lanes, rows, sequence } = draw()

  it('has a lane for each node, and shared lanes for its clients', () => {
    const names = lanes.map(({ section, name }) => `${section}: ${name}`)
    expect(names.slice(-3)).toEqual(['brokers: Broker 1', 'brokers: Broker 2', 'brokers: Broker 3'])
    expect(names).toContain('group coop: 2 clients')
    expect(lanes.filter(({ kind }) => kind === 'client')).toHaveLength(7)
    const opened = draw({ expanded: ['group coop'] }).lanes.map(({ name }) => name)
    expect(opened).toEqual(expect.arrayContaining(['coop-a', 'coop-b', '2 clients']))
  })

  it('names shared lanes after their sections in exports', () =>
    expect(withUsedLanes({ lanes, rows }).lanes.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['producers', 'group coop', 'group eager', 'worker-a']),
    ))

  it('draws or counts every exchange once', () => {
    const drawn = new Set(rows.flatMap((row) => (row.kind === 'fold' || row.exchange < 0 ? [] : row.exchange)))
    let counted = drawn.size
    for (const row of rows) {
      counted += row.folded
      if (row.kind === 'fold') counted += row.counts.reduce((sum, count) => sum + count, 0)
      else if (row.kind === 'exchange') counted += row.count - 1
    }
    expect([counted, sequence.exchanges]).toEqual([3644, 3644])
  })

  it('folds no frame that moves a high watermark or the offset of a follower', () => {
    const shown = new Set(rows.flatMap((row) => (row.kind === 'fold' ? [] : [row.request?.frame, row.response?.frame])))
    const moves = [...analysis.notes.model.partitions]
      .flatMap(({ highWatermark, followers }) => [highWatermark, ...(followers?.values() ?? [])])
      .flatMap((value) => {
        const changes: number[] = []
        for (let seen = value.at(); seen; seen = value.at(seen.frame - 1)) changes.push(seen.frame)
        return changes
      })
      .filter((frame) => analysis.list.apiKey(frame) === 1)
    expect(moves.length).toBeGreaterThan(500)
    expect(moves.filter((frame) => !shown.has(frame))).toEqual([])
  })

  it('gives each value the path of a field', () => {
    for (const row of rows)
      for (const label of row.kind === 'fold' || row.count > 1 ? [] : [row.request, row.response]) {
        if (!label || label.frame < 0) continue
        const layout = decodeAs(frames[label.frame]!, specOf(analysis.list, label.frame))
        // The records of Kafka's own topics open only with the names of topic ids.
        for (const { path } of label.parts.filter(({ kind }) => kind !== 'text'))
          expect(layout.row(path!.replace(/(\.value)\..*/, '$1')), path).toBeGreaterThan(0)
      }
  })

  it('follows each finding to its occurrences', () => {
    const findings = analysis.inspection.findings.report()
    expect(findings.length).toBeGreaterThan(3)
    for (const { id, occurrences } of findings) {
      const { sequence: own } = follow('finding', id)
      expect(own.rows.length, id).toBeGreaterThan(0)
      for (const { frame } of occurrences) if (frame >= 0) expect(own.find(frame)?.isFolded, id).toBe(false)
    }
  })
})
