/** A leader is killed with a record that no follower has, with acks=1 and with acks=all (KIP-101). */
import type { Story, StoryStep, Variant } from '../story.ts'

const FIRST = { 'records.value': 'order-1001' }
const SECOND = { 'records.value': 'order-1002' }
const THIRD = { 'records.value': 'order-1003' }

const SCENE = {
  lanes: [
    ['checkout', 'producer'],
    ['shipping', 'consumer'],
    ['Broker 3', 'old leader'],
    ['Broker 2', 'new leader'],
    ['Broker 1', 'follower'],
  ],
  state: ['partition:orders-0'],
  cells: 'value',
  omit: ['orders-0', 'epoch', 'sequence', 'HighWatermark'],
} as const

const PROBLEM =
  'A partition’s [leader](glossary/#leader) stores a record first, and its [followers](glossary/#follower) copy it a moment later. If the leader crashes in that moment, a follower takes over without the record. What that costs depends on what the producer has been told.'
const SETUP =
  'The topic “orders” has one partition with three [replicas](glossary/#replica) and `min.insync.replicas=2`. We pause the followers to stretch that moment, and then kill the leader.'

const COPIED: StoryStep = {
  id: 'copied',
  title: 'The first record is on all replicas',
  text: 'checkout sends {first.records.value} to the leader, broker 3. Both followers copy it, and confirm that by [fetching the next offset](/learn/replication/). This record will survive the crash.',
  arrows: {
    first: { request: 'Produce', where: FIRST, label: '`{first.records.value}`', withResponse: true },
    copied2: { request: 'Fetch', from: 'Broker 2', where: { FetchOffset: 1 } },
    copied1: { request: 'Fetch', from: 'Broker 1', where: { FetchOffset: 1 } },
  },
  bytes: [{ of: 'copied2', fields: ['FetchOffset'], context: ['ReplicaId'] }],
}

const KILLED = 'A killed broker hands nothing over. Its machine is still up, so its connections close at once.'

const CRASH = {
  id: 'crash',
  title: 'The leader crashes',
  note: 'Broker 3 is killed, and the followers run again',
  arrows: { cut: { close: true, from: 'Broker 3', to: 'checkout', label: '' } },
} as const

const ELECTED: StoryStep = {
  id: 'elected',
  title: 'The ISR shrinks, and a follower leads',
  note: 'The controller hears nothing from broker 3',
  formerLeaderAt: 'crash',
  text: 'After `broker.session.timeout.ms`, the [controller](glossary/#controller) takes broker 3 out of the [in-sync replicas](glossary/#in-sync-replicas), and picks a leader from the rest. [Metadata](/api/Metadata/) now names broker {elected.response.LeaderId}, and the leader [epoch](glossary/#epoch) has risen to {elected.response.LeaderEpoch}. Broker 2 lacks order-1002, but it may lead: unless it falls silent too, a follower counts as in sync until it has lagged for `replica.lag.time.max.ms`.',
  arrows: { elected: { request: 'Metadata', from: 'checkout', partner: { LeaderId: 2 }, withResponse: true } },
  bytes: [{ of: 'elected.response', fields: ['LeaderId', 'IsrNodes'], context: ['LeaderEpoch'] }],
}

const EPOCH_ENDS =
  'In the new leader’s log, that epoch ends at offset {back.response.DivergingEpoch.EndOffset}. The response says so in `DivergingEpoch`: from there on, the two logs differ.'

const DIVERGED: StoryStep = {
  id: 'diverged',
  title: 'The old leader comes back',
  note: 'Broker 3 restarts as a follower',
  formerLeaderAt: 'crash',
  text: `Broker 3 still has order-1002, so it fetches from offset {back.FetchOffset}, and adds that its last record is from epoch {back.LastFetchedEpoch}. ${EPOCH_ENDS}`,
  arrows: {
    back: {
      request: 'Fetch',
      from: 'Broker 3',
      partner: { 'DivergingEpoch.EndOffset': 1 },
      label: 'from `{back.FetchOffset}`',
      withResponse: true,
    },
  },
  bytes: [
    { of: 'back', fields: ['FetchOffset', 'LastFetchedEpoch'] },
    { of: 'back.response', fields: ['DivergingEpoch.EndOffset'], context: ['DivergingEpoch.Epoch'] },
  ],
}

const TRUNCATED = {
  id: 'truncated',
  formerLeaderAt: 'crash',
  arrows: {
    refetch: {
      request: 'Fetch',
      from: 'Broker 3',
      partner: THIRD,
      label: 'from `{refetch.FetchOffset}`',
      withResponse: true,
    },
  },
  bytes: [
    { of: 'refetch', fields: ['FetchOffset'] },
    { of: 'refetch.response', fields: ['records.value'], context: ['baseOffset'] },
  ],
} as const

const READ = {
  id: 'read',
  arrows: {
    whole: { response: 'Metadata', to: 'shipping', where: { Name: 'orders' }, label: 'ISR `{whole.IsrNodes:list}`' },
    read: { request: 'Fetch', from: 'shipping', partner: FIRST, withResponse: true },
  },
  bytes: [{ of: 'read.response', fields: ['records.value'], context: ['baseOffset'] }],
} as const

const SESSION_TIMEOUT = [
  'broker.session.timeout.ms',
  'How long the controller waits for a silent broker. The default is {default}.',
] as const

const acksOne: Variant = {
  ...SCENE,
  id: 'acks-1',
  label: 'acks=1',
  recording: 'crash-acks-1',
  intro: [PROBLEM, `${SETUP} This producer has \`acks=1\`.`],
  steps: [
    COPIED,
    {
      id: 'acknowledged',
      title: 'The second is acknowledged with one copy',
      note: 'The followers are paused',
      text: 'With `acks={second.Acks}`, the leader responds as soon as the record is in its own log. checkout hears that {second.records.value} is stored at offset {second.response.BaseOffset}, and forgets it. No follower has fetched it.',
      arrows: { second: { request: 'Produce', where: SECOND, label: '`{second.records.value}`', withResponse: true } },
      bytes: [
        { of: 'second', fields: ['Acks'], context: ['records.value'] },
        { of: 'second.response', fields: ['BaseOffset'], context: ['ErrorCode'] },
      ],
      explains: ['acks'],
    },
    {
      ...CRASH,
      text: `${KILLED} checkout has no request outstanding, so it has nothing to retry. The only copy of {second.records.value} is on a broker that is down.`,
      bytes: [{ of: 'second.response', fields: ['ErrorCode', 'BaseOffset'] }],
      explains: ['broker-down'],
    },
    { ...ELECTED, explains: ['broker.session.timeout.ms'] },
    {
      id: 'same-offset',
      formerLeaderAt: 'crash',
      title: 'The same offset is assigned again',
      text: 'checkout sends {third.records.value} to the new leader, which appends it to the log that it has. The record gets offset {third.response.BaseOffset}. Two different records have now been acknowledged with that offset, and neither response had an error.',
      arrows: {
        third: {
          request: 'Produce',
          to: 'Broker 2',
          where: THIRD,
          label: '`{third.records.value}`',
          withResponse: true,
        },
      },
      bytes: [{ of: 'third.response', fields: ['BaseOffset'], context: ['ErrorCode'] }],
      explains: ['log-truncated'],
    },
    DIVERGED,
    {
      ...TRUNCATED,
      title: 'It truncates its log',
      text: 'The leader’s log is the one that counts. Broker 3 truncates its own, which deletes the last copy of order-1002, and fetches from offset {refetch.FetchOffset}. The response contains {refetch.response.records.value} to take its place. The log of broker 3 does not have it yet.',
    },
    {
      ...READ,
      title: 'An acknowledged record is missing',
      text: 'Broker 3 has caught up and is in sync again, so the cluster looks healthy. shipping reads the partition from its beginning, and gets {read.response.records.value:list}. The offsets have no gap that would give the loss away.',
    },
  ],
  ending: {
    text: [
      'A crash loses the records that the next leader has not copied yet. With `acks=1` the producer may already have been told that they are stored, and no error ever follows. As long as the next leader was in sync, no consumer has seen them: consumers read only below the [high watermark](glossary/#high-watermark).',
      '`min.insync.replicas` did not help: it refuses only writes with `acks=all`. [With `acks=all`](/learn/crash/acks-all/), the same crash loses nothing.',
    ],
    settings: [
      ['acks', '`1` waits for the leader alone. `all` is the Java producer’s default since Kafka 3.0.'],
      [
        'replica.lag.time.max.ms',
        'How long a running follower may lag and still count as in sync. The default is {default}.',
      ],
      SESSION_TIMEOUT,
    ],
  },
}

const acksAll: Variant = {
  ...SCENE,
  id: 'acks-all',
  label: 'acks=all',
  recording: 'crash-acks-all',
  intro: [PROBLEM, `${SETUP} This producer has \`acks=all\` and idempotence, the Java producer’s defaults.`],
  steps: [
    COPIED,
    {
      id: 'unacknowledged',
      title: 'The second gets no response',
      note: 'The followers are paused',
      text: '`Acks` is {second.Acks}, which is how `acks=all` is written on the wire. The leader appends {second.records.value} to its log, but waits for the followers before it responds. So checkout keeps the record. No response names its offset, so the log shows it in italics. Step 6 will show that the leader did store it.',
      unacknowledged: 'second',
      arrows: { second: { request: 'Produce', where: SECOND, label: '`{second.records.value}`' } },
      bytes: [{ of: 'second', fields: ['Acks'], context: ['baseSequence', 'records.value'] }],
    },
    {
      ...CRASH,
      text: `${KILLED} checkout’s request ends without a response, so it must send the record again. It keeps asking the other brokers who leads, for up to \`delivery.timeout.ms\`.`,
      unacknowledged: 'second',
      bytes: [{ of: 'second', fields: ['records.value'] }],
    },
    ELECTED,
    {
      id: 'resent',
      formerLeaderAt: 'crash',
      title: 'The producer sends it again',
      text: 'The new leader appends {resent.records.value} at offset {resent.response.BaseOffset}, and responds once broker 1 has it too. Two replicas are in sync, which is just enough for `min.insync.replicas=2`. Had broker 2 copied the record before the crash, it would have [recognised the duplicate](/learn/retry/).',
      arrows: {
        resent: {
          request: 'Produce',
          where: SECOND,
          partner: { ErrorCode: 0 },
          label: '`{resent.records.value}` again',
          withResponse: true,
        },
        confirmed: { request: 'Fetch', from: 'Broker 1', where: { FetchOffset: 2 }, label: 'from `2`' },
      },
      bytes: [{ of: 'resent.response', fields: ['BaseOffset'], context: ['ErrorCode'] }],
      explains: ['min.insync.replicas'],
    },
    {
      ...DIVERGED,
      note: 'order-1003 is stored, and broker 3 restarts as a follower',
      text: `Broker 3 fetches from offset {back.FetchOffset}, which shows that it did store order-1002. It adds that its last record is from epoch {back.LastFetchedEpoch}. ${EPOCH_ENDS} Both hold order-1002 there, but brokers compare epochs, not records.`,
    },
    {
      ...TRUNCATED,
      title: 'It truncates, and nothing is lost',
      text: 'Broker 3 truncates its log, and so deletes its own copy of order-1002, which was never acknowledged. Then it fetches from offset {refetch.FetchOffset}. The response contains the copy that the new leader stored, and order-1003. The log of broker 3 does not have them yet.',
    },
    {
      ...READ,
      title: 'Every record is there, once',
      text: 'Broker 3 has caught up and is in sync again. shipping reads the partition from its beginning, and gets {read.response.records.value:list}. The crash has cost the producer only time.',
    },
  ],
  ending: {
    text: [
      'With `acks=all`, a record is acknowledged only when every in-sync replica has it, so it survives as long as one of them takes over with its log intact. The old leader still loses what it alone had, but the producer has kept that, and sends it again.',
      'This needs more than one replica in sync, which `min.insync.replicas=2` ensures for a topic with at least two replicas. It also needs unclean leader election to stay off.',
    ],
    settings: [
      ['min.insync.replicas', 'The smallest ISR that accepts writes with `acks=all`. The default is {default}.'],
      [
        'unclean.leader.election.enable',
        'Lets a replica that may lack acknowledged records lead if no other can. Off by default.',
      ],
      ['delivery.timeout.ms', 'How long the producer keeps retrying a record. The default is {default}.'],
      SESSION_TIMEOUT,
    ],
  },
}

export default {
  id: 'crash',
  title: 'A leader crashes',
  keywords: ['crash', 'broker crash', 'data loss', 'lost record', 'lost message', 'truncation', 'acks=1'],
  variants: [acksOne, acksAll],
} satisfies Story
