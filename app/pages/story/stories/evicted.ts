/** The two timeouts that cost a consumer its place in a classic group. */
import type { Story, Variant } from '../story.ts'

const SCENE = { state: ['group:shipping'], omit: ['orders-0', 'orders [', 'HighWatermark', 'GenerationId'] } as const

const PROBLEM =
  'A [consumer group](glossary/#consumer-group) must notice when a member stops working, so that another can take its partitions. It has two timeouts for that. The session timeout asks whether the process is alive, and the poll interval whether the application still takes records.'

const JOIN = { request: 'JoinGroup', partner: { ErrorCode: 0 } } as const
const FIRST = { 'records.value': 'order-1001' }
const READ = { request: 'Fetch', partner: FIRST, withResponse: true } as const
const BEAT = { request: 'Heartbeat', withResponse: true } as const

const poll: Variant = {
  ...SCENE,
  id: 'poll',
  label: 'Poll interval',
  recording: 'evicted-poll',
  lanes: [
    ['shipping', 'consumer'],
    ['Broker 1', 'leader'],
    ['Broker 2', 'coordinator'],
  ],
  values: { untilLeave: (arrow) => (arrow('leave').time - arrow('read.response').time).toFixed(1) },
  intro: [
    PROBLEM,
    'Here the process is healthy, but slow: shipping needs a second for each record, and commits when it has handled all that `poll()` returned. It is a Java consumer with the classic group protocol. We lowered `max.poll.interval.ms` to 3 seconds.',
  ],
  steps: [
    {
      id: 'join',
      title: 'A member has two timeouts',
      text: 'shipping names both in [JoinGroup](/api/JoinGroup/). `SessionTimeoutMs` is how long the [coordinator](glossary/#coordinator) waits for a heartbeat, and `RebalanceTimeoutMs` carries `max.poll.interval.ms`, the time allowed between two calls of `poll()`. Here they are {join.SessionTimeoutMs} ms and {join.RebalanceTimeoutMs} ms.',
      arrows: {
        join: { ...JOIN, label: 'poll interval `{join.RebalanceTimeoutMs}` ms' },
        assigned: { response: 'SyncGroup', label: 'gets partition `0`' },
      },
      bytes: [{ of: 'join', fields: ['RebalanceTimeoutMs'], context: ['SessionTimeoutMs'] }],
    },
    {
      id: 'fetch',
      title: 'One poll returns too much work',
      text: 'A [Fetch](/api/Fetch/) returns {read.response.recordCount:word} records, and `poll()` hands them all to the application. At a second each, it will not call `poll()` again in time.',
      arrows: { read: READ },
      bytes: [{ of: 'read.response', fields: ['recordCount'], context: ['records.value'] }],
    },
    {
      id: 'heartbeat',
      title: 'The heartbeats continue',
      text: 'While the application works, a background thread of the consumer sends each [Heartbeat](/api/Heartbeat/). The coordinator sees a healthy member. That is why a longer session timeout would not help here.',
      arrows: { beat: BEAT },
      bytes: [{ of: 'beat.response', fields: ['ErrorCode'] }],
    },
    {
      id: 'leave',
      title: 'The consumer throws itself out',
      text: 'The coordinator cannot see calls of `poll()`, but the background thread can. After {untilLeave} seconds without one, it sends [LeaveGroup](/api/LeaveGroup/), and says why. The application is not interrupted, and works on records of a partition that it no longer owns.',
      arrows: { leave: { request: 'LeaveGroup', label: 'poll timeout', withResponse: true } },
      bytes: [{ of: 'leave', fields: ['Reason'] }],
      explains: ['LeaveGroup', 'poll-interval-exceeded', 'poll-timeout', 'max.poll.interval.ms'],
    },
    {
      id: 'commit-fails',
      title: 'The commit fails without a request',
      note: 'commitSync() throws CommitFailedException',
      text: 'The application finishes and commits. The consumer knows that it has left, so it sends no OffsetCommit, and throws CommitFailedException. The next `poll()` joins the group again, as a new member without an id.',
      arrows: {
        rejoin: { request: 'JoinGroup', where: { MemberId: '' } },
        reassigned: { response: 'SyncGroup', label: 'gets partition `0`' },
      },
      bytes: [{ of: 'rejoin', fields: ['MemberId', 'Reason'] }],
    },
    {
      id: 'again',
      title: 'The same records come again',
      text: 'The [committed offset](glossary/#committed-offset) is still {offsets.response.CommittedOffset}, so shipping gets the same records. They would take as long as before, and the commit would fail again. A Java consumer can repeat this forever: it stays busy, but makes no progress. Auto commit does not help, because it waits for the next `poll()` too.',
      arrows: { offsets: { request: 'OffsetFetch', withResponse: true }, reread: READ },
      bytes: [
        { of: 'offsets.response', fields: ['CommittedOffset'] },
        { of: 'reread.response', fields: ['recordCount'] },
      ],
      explains: ['rebalance-loop'],
    },
    {
      id: 'fewer',
      title: 'The fix: fewer records for each poll',
      note: 'shipping restarts with max.poll.records=1',
      text: 'The consumer now has `max.poll.records=1`, so each `poll()` returns one record. That setting is not sent to the broker: the Fetch still returns {fetched.response.recordCount:word} records, and the consumer keeps the others in memory.',
      arrows: { fetched: READ },
      bytes: [{ of: 'fetched.response', fields: ['recordCount'] }],
      explains: ['max.poll.records'],
    },
    {
      id: 'commits',
      title: 'Now every commit succeeds',
      text: 'The application is no faster, but it polls every second, and stays a member. Each [OffsetCommit](/api/OffsetCommit/) raises the committed offset by one. The last commits offset {last.CommittedOffset}.',
      arrows: {
        firstCommit: { request: 'OffsetCommit', label: 'offset `1`', withResponse: true },
        last: { request: 'OffsetCommit', where: { CommittedOffset: 5 }, label: 'offset `5`', withResponse: true },
      },
      bytes: [
        { of: 'last', fields: ['CommittedOffset'] },
        { of: 'last.response', fields: ['ErrorCode'] },
      ],
    },
  ],
  ending: {
    text: [
      'If the log says “consumer poll timeout has expired”, the consumer left by itself, because the application took too long between two polls. Take fewer records at once, or allow more time. A member that falls silent altogether hits the [session timeout](/learn/evicted/session/) instead.',
      'The poll interval also holds with `group.protocol=consumer`, where the member leaves with a last heartbeat. There the failure is easy to miss: in Kafka 4.4, a late `commitSync()` without arguments can return normally, and commit nothing.',
      'If a [static member](glossary/#static-member) misses the poll interval, its partitions go to no other member until its session has timed out too.',
    ],
    settings: [
      ['max.poll.interval.ms', 'The longest time between two calls of `poll()`. The default is {default}.'],
      ['max.poll.records', 'The most records that one `poll()` returns. The default is {default}.'],
    ],
  },
}

const session: Variant = {
  ...SCENE,
  id: 'session',
  label: 'Session timeout',
  recording: 'evicted-session',
  lanes: [
    ['shipping-1', 'consumer'],
    ['shipping-2', 'spare consumer'],
    ['Broker 1', 'leader'],
    ['Broker 2', 'coordinator'],
  ],
  intro: [
    PROBLEM,
    'Here shipping-1 freezes for 9 seconds, heartbeats included, as in a long garbage collection. We lowered its `session.timeout.ms` to 6 seconds. Both members are Java consumers with the classic group protocol, and as the topic has one partition, shipping-2 has nothing to read at first.',
  ],
  steps: [
    {
      id: 'join',
      title: 'A member says how long it may be silent',
      text: 'shipping-1 names its session timeout in [JoinGroup](/api/JoinGroup/), here {join.SessionTimeoutMs} ms. If the [coordinator](glossary/#coordinator) hears nothing from it for that long, it considers the member dead. shipping-1 gets the partition, and reads {read.records.value}.',
      arrows: {
        join: { ...JOIN, from: 'shipping-1', label: 'session timeout `{join.SessionTimeoutMs}` ms' },
        read: { response: 'Fetch', to: 'shipping-1', where: FIRST, label: '`{read.records.value}`' },
      },
      bytes: [{ of: 'join', fields: ['SessionTimeoutMs'], context: ['RebalanceTimeoutMs'] }],
    },
    {
      id: 'heartbeat',
      title: 'Each heartbeat renews the session',
      text: 'A background thread sends a [Heartbeat](/api/Heartbeat/) every `heartbeat.interval.ms`, and each one restarts the timeout. shipping-1 is still processing its record, and has not committed it.',
      arrows: { alive: { ...BEAT, from: 'shipping-1' } },
      bytes: [{ of: 'alive', fields: ['MemberId'], context: ['GenerationId'] }],
      explains: ['heartbeat.interval.ms'],
    },
    {
      id: 'removed',
      title: 'The coordinator removes it',
      note: 'shipping-1 freezes, and its session expires',
      text: 'Nothing is sent to shipping-1, since a broker only responds. The first sign on the wire goes to the other member: its heartbeat gets {beat.response.ErrorCode:name}, because the group has begun a [rebalance](/learn/group/). That does not say who is gone, so the state still lists shipping-1.',
      arrows: { beat: { ...BEAT, from: 'shipping-2', partner: { ErrorCode: 'REBALANCE_IN_PROGRESS' } } },
      bytes: [{ of: 'beat.response', fields: ['ErrorCode'] }],
      explains: ['session-timed-out', 'session-timeout', 'session.timeout.ms'],
    },
    {
      id: 'takeover',
      title: 'The other member reads the same record',
      text: 'shipping-2 is the only member of the new [generation](glossary/#generation), and gets the partition. It starts at the [committed offset](glossary/#committed-offset), which is still {offsets.CommittedOffset}. So {reread.records.value} is handled a second time.',
      arrows: {
        joined: { response: 'JoinGroup', to: 'shipping-2', label: 'generation `{joined.GenerationId}`, alone' },
        offsets: { response: 'OffsetFetch', to: 'shipping-2' },
        reread: { response: 'Fetch', to: 'shipping-2', where: FIRST, label: '`{reread.records.value}`' },
      },
      bytes: [{ of: 'reread', fields: ['records.value'] }],
    },
    {
      id: 'commit-fails',
      title: 'The late commit is refused',
      note: 'shipping-1 wakes up',
      text: 'shipping-1 finishes its record, and sends [OffsetCommit](/api/OffsetCommit/) with its old member id. The coordinator responds with {commit.response.ErrorCode:name}, and the application gets a CommitFailedException. Otherwise a former member could overwrite the progress of the new owner.',
      arrows: { commit: { request: 'OffsetCommit', from: 'shipping-1', withResponse: true } },
      bytes: [
        { of: 'commit', fields: ['MemberId'], context: ['CommittedOffset'] },
        { of: 'commit.response', fields: ['ErrorCode'] },
      ],
      explains: ['UNKNOWN_MEMBER_ID'],
    },
    {
      id: 'longer',
      title: 'The fix: a longer session',
      note: 'shipping-1 restarts with the default timeout',
      text: 'Now shipping-1 joins with a session timeout of {rejoin.SessionTimeoutMs} ms. It gets the partition back, and reads {next.records.value}.',
      arrows: {
        rejoin: { ...JOIN, from: 'shipping-1', label: 'session timeout `{rejoin.SessionTimeoutMs}` ms' },
        next: {
          response: 'Fetch',
          to: 'shipping-1',
          where: { 'records.value': 'order-1002' },
          label: '`{next.records.value}`',
        },
      },
      bytes: [{ of: 'rejoin', fields: ['SessionTimeoutMs'] }],
    },
    {
      id: 'survives',
      title: 'The same pause goes unnoticed',
      note: 'shipping-1 freezes for 9 seconds again',
      text: 'The session outlasts the pause, so there is no rebalance, and the commit succeeds. The price is paid when a member really dies without leaving: its partitions then go unread for the whole timeout.',
      arrows: { committed: { request: 'OffsetCommit', from: 'shipping-1', withResponse: true } },
      bytes: [{ of: 'committed.response', fields: ['ErrorCode'] }],
    },
  ],
  ending: {
    text: [
      'The coordinator removes a member whose heartbeats stop for the session timeout: after a crash, a pause or a network failure. A member that is still alive finds out from its next heartbeat or commit. Whatever it had read but not committed is read again.',
      'During slow processing, the Java consumer’s heartbeats continue until the [poll interval](/learn/evicted/) runs out. That case needs other settings.',
    ],
    settings: [
      ['session.timeout.ms', 'How long a member of a classic group may be silent. The default is {default}.'],
      ['heartbeat.interval.ms', 'How often it sends a heartbeat. The default is {default}; here it is 1 second.'],
      [
        'group.consumer.session.timeout.ms',
        'With `group.protocol=consumer`, the broker sets the session timeout instead. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'evicted',
  title: 'A consumer loses its group',
  keywords: [
    'evicted',
    'kicked out',
    'missed heartbeat',
    'poll interval',
    'poll timeout',
    'session timeout',
    'commit failed',
    'keeps rebalancing',
    'rebalance storm',
    'slow consumer',
    'stuck',
  ],
  variants: [poll, session],
} satisfies Story
