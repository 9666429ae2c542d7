/** How a consumer and a producer find a partition's new leader (KIP-320, KIP-951). */
import type { Story, Variant } from '../story.ts'

const SECOND = { 'records.value': 'order-1002' }

const leaderChange: Variant = {
  id: 'leader-change',
  label: 'Leader change',
  recording: 'leader-change',
  lanes: [
    ['checkout', 'producer'],
    ['shipping', 'consumer'],
    ['{first.to}', 'old leader'],
    ['{resend.to}', 'new leader'],
    // A client can send Metadata to any broker, so those brokers need lanes too.
    ['{metadata.to}', ''],
    ['{refresh.to}', ''],
  ],
  state: ['partition:orders-0'],
  cells: 'value',
  omit: ['orders-0', 'epoch', 'sequence', 'Acks', 'HighWatermark'],
  intro: [
    'A [partition](glossary/#partition) is copied to several [brokers](glossary/#broker), but only its [leader](glossary/#leader) takes writes. Producers connect to the leader directly, because no other broker would forward their records.',
    'When that broker restarts or fails, another [in-sync replica](glossary/#in-sync-replicas) takes over, and nobody notifies the clients. Here an operator moves the leadership from broker {metadata.response.LeaderId} to broker {fenced.CurrentLeader.LeaderId}, while a producer and a consumer are at work.',
  ],
  steps: [
    {
      id: 'metadata',
      title: 'A client asks who leads',
      text: 'Any broker responds to [Metadata](/api/Metadata/) with the brokers’ addresses and each partition’s leader, here broker {metadata.response.LeaderId}. With it comes the leader [epoch](glossary/#epoch), which rises with every change of leader. It is now {metadata.response.LeaderEpoch}. The client caches all this.',
      arrows: { metadata: { request: 'Metadata', from: 'checkout', partner: { Name: 'orders' }, withResponse: true } },
      bytes: [{ of: 'metadata.response', fields: ['LeaderId', 'LeaderEpoch'], context: ['IsrNodes'] }],
      explains: ['Metadata'],
    },
    {
      id: 'produce',
      title: 'The producer writes to the leader',
      text: 'checkout sends {first.records.value} to {first.to} in a [Produce](/api/Produce/) request. The record gets [offset](glossary/#offset) {first.response.BaseOffset}. As long as its requests succeed, the Java client trusts its cache for up to `metadata.max.age.ms`.',
      arrows: { first: { request: 'Produce', withResponse: true } },
      bytes: [{ of: 'first.response', fields: ['ErrorCode', 'BaseOffset'] }],
    },
    {
      id: 'fetch',
      title: 'The consumer says which leader it expects',
      text: 'shipping has read that record, and sends a [Fetch](/api/Fetch/) for offset {poll.FetchOffset}, which the broker holds for a while, as there is nothing more. From version 9 on, the request can include the leader epoch that the consumer knows. That lets the broker tell when the client’s information is out of date.',
      arrows: { poll: { request: 'Fetch', from: 'shipping', where: { FetchOffset: 1 } } },
      bytes: [{ of: 'poll', fields: ['CurrentLeaderEpoch'], context: ['FetchOffset'] }],
    },
    {
      id: 'fenced',
      title: 'The leader changes, and the fetch fails',
      note: 'The controller makes {resend.to} the leader',
      text: 'The [controller](glossary/#controller) picks the new leader and [tells only the brokers](/learn/kraft/). {fenced.from} ends the waiting Fetch with {fenced.Partitions.ErrorCode:name}: the consumer’s epoch is too old. The response also names the new leader, its epoch and its address, as brokers have done since Kafka 3.7 (KIP-951).',
      arrows: { fenced: { response: 'Fetch', to: 'shipping', where: { ErrorCode: 'FENCED_LEADER_EPOCH' } } },
      bytes: [
        {
          of: 'fenced',
          fields: ['Partitions.ErrorCode', 'CurrentLeader.LeaderId', 'CurrentLeader.LeaderEpoch'],
          context: ['Host', 'Port'],
        },
      ],
      explains: ['FENCED_LEADER_EPOCH'],
    },
    {
      id: 'validate',
      title: 'The consumer checks its position',
      text: 'After an unclean election, a new leader can lack records that the consumer has already read. So the Java consumer asks it with [OffsetForLeaderEpoch](/api/OffsetForLeaderEpoch/) where epoch {check.LeaderEpoch} ended. It ended at offset {check.response.EndOffset}. That is not before shipping’s position, so nothing is missing, and it keeps fetching.',
      arrows: {
        check: { request: 'OffsetForLeaderEpoch', partner: { ErrorCode: 0 }, withResponse: true },
        resume: { request: 'Fetch', from: 'shipping', to: '{check.to}' },
      },
      bytes: [
        { of: 'check.response', fields: ['EndOffset'], context: ['LeaderEpoch'] },
        { of: 'resume', fields: ['CurrentLeaderEpoch'], context: ['FetchOffset'] },
      ],
      explains: ['OffsetForLeaderEpoch'],
    },
    {
      id: 'not-leader',
      title: 'The producer finds out by failing',
      text: 'checkout was idle and still trusts its cache, so {stale.records.value} goes to {stale.to}. That broker stores nothing and responds with {stale.response.ErrorCode:name}. Again the response says who leads now: broker {stale.response.CurrentLeader.LeaderId}.',
      arrows: { stale: { request: 'Produce', where: SECOND, withResponse: true } },
      bytes: [
        {
          of: 'stale.response',
          fields: ['ErrorCode', 'CurrentLeader.LeaderId'],
          context: ['CurrentLeader.LeaderEpoch'],
        },
      ],
      explains: ['NOT_LEADER_OR_FOLLOWER', 'stale-leader'],
    },
    {
      id: 'retry',
      title: 'It retries at the new leader',
      text: 'The named epoch is newer than the cached one, so checkout sends the record straight to {resend.to}, and refreshes its metadata in the background. The record gets offset {resend.response.BaseOffset} and reaches the consumer. Neither application has seen an error.',
      arrows: {
        refresh: { request: 'Metadata', from: 'checkout', withResponse: true },
        resend: { request: 'Produce', where: SECOND, partner: { ErrorCode: 0 }, withResponse: true },
        delivered: { response: 'Fetch', to: 'shipping', where: SECOND },
      },
      bytes: [
        { of: 'refresh.response', fields: ['LeaderId', 'LeaderEpoch'] },
        { of: 'resend.response', fields: ['BaseOffset'], context: ['ErrorCode'] },
      ],
    },
  ],
  ending: {
    text: [
      'Unless a refresh of its metadata comes first, a client finds the new leader by asking the old one and being refused. The error names the successor if the old leader knows it, and the leader epoch shows which information is newer. A few of these errors during a restart are routine.',
      'A leader that has crashed cannot respond at all. The client then loses its connection, and asks other brokers for Metadata until the controller has noticed and chosen a successor. Clients and brokers without KIP-951 lack the hint in the error, and also rely on Metadata.',
    ],
    settings: [
      ['metadata.max.age.ms', 'How often a client refreshes its cache without an error. The default is {default}.'],
      [
        'retry.backoff.ms',
        'The pause before the first retry, unless the error names a new leader. Since Kafka 3.7, later pauses are longer. The default is {default}.',
      ],
      [
        'broker.session.timeout.ms',
        'How long the controller waits for a silent broker before it moves its partitions. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'leader-change',
  title: 'The leader changes',
  keywords: ['leader election', 'leader epoch', 'failover'],
  variants: [leaderChange],
} satisfies Story
