/** What happens when a second consumer joins a group. */
import type { Story, Variant } from '../story.ts'

const eager: Variant = {
  id: 'eager',
  label: 'Eager',
  recording: 'group-eager',
  lanes: [
    ['shipping-1', 'consumer'],
    ['{join.to}', 'group coordinator'],
    ['shipping-2', 'new consumer'],
    ['{fetch.to}', 'leads orders'],
  ],
  state: ['group:shipping'],
  intro: [
    'One consumer, shipping-1, reads all three partitions of orders. A second one starts with the same `group.id`. Each partition must have one owner at a time, but the two consumers never talk to each other.',
  ],
  steps: [
    {
      id: 'find',
      title: 'The new consumer looks for the coordinator',
      text: 'One broker keeps track of each group. Any broker can say which one: [FindCoordinator](/api/FindCoordinator/) names broker {find.response.NodeId}.',
      arrows: { find: { request: 'FindCoordinator', from: 'shipping-2', withResponse: true } },
      bytes: [{ of: 'find.response', fields: ['NodeId'], context: ['Key', 'Host', 'Port'] }],
      explains: ['FindCoordinator'],
    },
    {
      id: 'member-id',
      title: 'It asks for a member id',
      text: 'The first [JoinGroup](/api/JoinGroup/) has an empty member id. The coordinator responds with {hello.response.ErrorCode:name} and a new id, so that a retry does not add another member.',
      arrows: { hello: { request: 'JoinGroup', from: 'shipping-2', where: { MemberId: '' }, withResponse: true } },
      bytes: [{ of: 'hello.response', fields: ['ErrorCode', 'MemberId'] }],
      explains: ['MEMBER_ID_REQUIRED'],
    },
    {
      id: 'join',
      title: 'It joins, and waits',
      text: 'The second JoinGroup starts a rebalance. The coordinator holds it until every member has joined again, here for {join.latency}.',
      arrows: { join: { request: 'JoinGroup', from: 'shipping-2', label: 'with its member id' } },
      bytes: [{ of: 'join', fields: ['MemberId'], context: ['RebalanceTimeoutMs'] }],
      explains: ['JoinGroup'],
    },
    {
      id: 'heartbeat',
      title: 'The old member hears of it',
      text: 'A broker cannot call a client. So shipping-1 learns of the rebalance from the response to its next [Heartbeat](/api/Heartbeat/).',
      arrows: { beat: { request: 'Heartbeat', partner: { ErrorCode: 'REBALANCE_IN_PROGRESS' }, withResponse: true } },
      bytes: [{ of: 'beat.response', fields: ['ErrorCode'] }],
      explains: ['Heartbeat', 'REBALANCE_IN_PROGRESS'],
    },
    {
      id: 'commit',
      title: 'It gives up all its partitions',
      text: 'An eager member stops reading all its partitions. It first commits its offsets, so that the next owners know where to go on.',
      arrows: { commit: { request: 'OffsetCommit', withResponse: true } },
      bytes: [{ of: 'commit', fields: ['CommittedOffset'], context: ['PartitionIndex'] }],
      explains: ['OffsetCommit'],
    },
    {
      id: 'generation',
      title: 'A new generation begins',
      text: 'With its JoinGroup the group is complete, and the coordinator responds to both. Generation {joined.GenerationId} has {rejoin.response.Members:word} members, and only the leader gets their list.',
      arrows: {
        rejoin: { request: 'JoinGroup', from: 'shipping-1', withResponse: true },
        joined: { responseTo: 'join' },
      },
      bytes: [{ of: 'rejoin.response', fields: ['Leader'] }],
    },
    {
      id: 'assign',
      title: 'The leader hands out the partitions',
      text: 'The broker does not choose the assignment. The leader, {sync.from}, computes it and sends it in [SyncGroup](/api/SyncGroup/); the coordinator returns to each member only its own share.',
      arrows: {
        sync: { request: 'SyncGroup', from: 'shipping-1', withResponse: true },
        ask: { request: 'SyncGroup', from: 'shipping-2', label: 'no assignments', withResponse: true },
      },
      bytes: [{ of: 'sync', fields: ['AssignedPartitions.Partitions'], context: ['Assignments.MemberId'] }],
      explains: ['SyncGroup'],
    },
    {
      id: 'resume',
      title: 'The new owner goes on',
      text: 'shipping-2 asks for the committed offset of partition {offsets.response.PartitionIndex}, and fetches from offset {fetch.FetchOffset}.',
      arrows: {
        offsets: { request: 'OffsetFetch', from: 'shipping-2', withResponse: true },
        fetch: { request: 'Fetch', from: 'shipping-2' },
      },
      bytes: [{ of: 'offsets.response', fields: ['CommittedOffset'], context: ['PartitionIndex'] }],
      explains: ['OffsetFetch'],
    },
  ],
  ending: {
    text: ['Nobody read a record from step 5 to step 8, not even from the partitions that kept their owner.'],
    settings: [['heartbeat.interval.ms', 'How soon the old members hear of a rebalance.']],
  },
}

export default {
  id: 'group',
  title: 'A second consumer joins',
  question: 'What happens when a second consumer joins?',
  variants: [eager],
} satisfies Story
