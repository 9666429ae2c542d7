/** What happens when a second consumer joins a group: eager, cooperative, and with the protocol of KIP-848. */
import type { Story, StoryStep, Variant } from '../story.ts'

const SCENE = {
  lanes: [
    ['shipping-1', 'consumer'],
    ['{join.to}', 'group coordinator'],
    ['shipping-2', 'new consumer'],
    ['{fetch.to}', 'leads orders'],
  ],
  state: ['group:shipping'],
} as const

const PROBLEM =
  'Consumers that subscribe with the same `group.id` form a [group](glossary/#consumer-group) and share the work: each [partition](glossary/#partition) is read by one member at a time. Here shipping-1 reads all three partitions of the topic “orders”, and shipping-2 starts. A partition has to change hands without being read by both, yet the two consumers never talk to each other.'
const COORDINATOR = 'They talk to the group’s [coordinator](glossary/#coordinator).'

const REBALANCING = { ErrorCode: 'REBALANCE_IN_PROGRESS' }
const LEADER_SYNC = { request: 'SyncGroup', from: 'shipping-1', withResponse: true }
const MEMBER_SYNC = { request: 'SyncGroup', from: 'shipping-2', label: 'no assignments', withResponse: true }
const isPositive = (value: unknown): boolean => Number(value) > 0

/** Without the arrays' lengths, each member's share fits on one line. */
const ASSIGNED = ['AssignedPartitions.Partitions[0]', 'AssignedPartitions.Partitions[1]']

const RESUMES =
  'how far the group has read partition {offsets.response.PartitionIndex}. It gets offset {offsets.response.CommittedOffset}, which shipping-1 committed, and fetches from there.'
const NO_REPEAT = 'shipping-1 had committed all that it read, so no record is read twice.'

const RESUME: Omit<StoryStep, 'text'> = {
  id: 'resume',
  title: 'The new owner continues where the old one stopped',
  arrows: {
    offsets: { request: 'OffsetFetch', from: 'shipping-2', withResponse: true },
    fetch: { request: 'Fetch', from: 'shipping-2' },
  },
  bytes: [
    { of: 'offsets.response', fields: ['CommittedOffset'], context: ['PartitionIndex'] },
    { of: 'fetch', fields: ['FetchOffset'], context: ['Partition'] },
  ],
}

const eager: Variant = {
  ...SCENE,
  id: 'eager',
  label: 'Eager',
  recording: 'group-eager',
  intro: [
    PROBLEM,
    'That takes a [rebalance](glossary/#rebalance). The eager kind is the simplest, and the Java consumer’s default in Kafka 4.4: everyone gives up everything, and then all partitions are handed out again.',
  ],
  steps: [
    {
      id: 'find',
      title: 'The new consumer looks for the coordinator',
      text: 'One [broker](glossary/#broker) keeps the group’s list of members: its [coordinator](glossary/#coordinator). Any broker can say which one that is. [FindCoordinator](/api/FindCoordinator/) names broker {find.response.NodeId}.',
      arrows: { find: { request: 'FindCoordinator', from: 'shipping-2', withResponse: true } },
      bytes: [{ of: 'find.response', fields: ['NodeId'], context: ['Key', 'Host', 'Port'] }],
      explains: ['FindCoordinator', 'NOT_COORDINATOR'],
    },
    {
      id: 'member-id',
      title: 'It asks for a member id',
      text: 'The first [JoinGroup](/api/JoinGroup/) has an empty member id. The coordinator responds with {hello.response.ErrorCode:name} and a new id, which is routine, not a failure. Because the consumer knows its id before it joins, a retry cannot add it to the group twice. A [static member](glossary/#static-member) skips this step.',
      arrows: { hello: { request: 'JoinGroup', from: 'shipping-2', where: { MemberId: '' }, withResponse: true } },
      bytes: [{ of: 'hello.response', fields: ['ErrorCode', 'MemberId'] }],
      explains: ['MEMBER_ID_REQUIRED'],
    },
    {
      id: 'join',
      title: 'It joins, and waits',
      text: 'The second JoinGroup starts the rebalance. It names the topics to read and the [assignor](glossary/#assignor), here `{join.Protocols.Name}`. The coordinator holds the request until every member has joined again, or the longest `RebalanceTimeoutMs` among them has passed. This time the wait is {join.latency}.',
      arrows: { join: { request: 'JoinGroup', from: 'shipping-2', label: 'with its member id' } },
      bytes: [{ of: 'join', fields: ['Protocols.Name', 'Metadata.Topics'], context: ['RebalanceTimeoutMs'] }],
      explains: ['JoinGroup'],
    },
    {
      id: 'heartbeat',
      title: 'The old member hears of it',
      text: 'A broker cannot call a client; it can only respond. Each member regularly sends a [Heartbeat](/api/Heartbeat/), and is removed from the group if none arrives within its session timeout. The next one from shipping-1 gets {beat.response.ErrorCode:name}, which means “join again”.',
      arrows: { beat: { request: 'Heartbeat', partner: REBALANCING, withResponse: true } },
      bytes: [{ of: 'beat.response', fields: ['ErrorCode'] }],
      explains: ['Heartbeat', 'REBALANCE_IN_PROGRESS'],
    },
    {
      id: 'commit',
      title: 'It gives up all its partitions',
      text: 'shipping-1 stops reading all three partitions, since it cannot know which it will keep. Because `enable.auto.commit` is on, it first saves its progress with [OffsetCommit](/api/OffsetCommit/). The [committed offset](glossary/#committed-offset) names the next record to read. Here it is {commit.CommittedOffset}, because one record was read.',
      arrows: {
        commit: { request: 'OffsetCommit', withResponse: true },
        rejoin: { request: 'JoinGroup', from: 'shipping-1' },
      },
      bytes: [{ of: 'commit', fields: ['CommittedOffset'], context: ['PartitionIndex'] }],
      explains: ['OffsetCommit', 'rebalance-loop'],
    },
    {
      id: 'generation',
      title: 'A new generation begins',
      text: 'Once shipping-1 has joined again, the coordinator responds to both. The group is now in [generation](glossary/#generation) {joined.GenerationId}, and commits from an older one are refused. One member is named the group’s leader, and only it gets the list of members.',
      arrows: {
        rejoined: { responseTo: 'rejoin' },
        joined: { responseTo: 'join' },
      },
      bytes: [{ of: 'rejoin.response', fields: ['body.GenerationId', 'Leader'], context: ['Members.MemberId'] }],
      explains: ['ILLEGAL_GENERATION'],
    },
    {
      id: 'assign',
      title: 'The leader hands out the partitions',
      text: 'The broker does not choose the assignment. The leader, {sync.from}, computes it and sends it in [SyncGroup](/api/SyncGroup/); the coordinator returns to each member only its own share.',
      arrows: {
        sync: { ...LEADER_SYNC, since: 'rejoin' },
        ask: { ...MEMBER_SYNC, since: 'rejoin' },
      },
      bytes: [{ of: 'sync', fields: ASSIGNED, context: ['Assignments.MemberId'] }],
      explains: ['SyncGroup'],
    },
    {
      ...RESUME,
      text: `shipping-2 asks with [OffsetFetch](/api/OffsetFetch/) ${RESUMES} ${NO_REPEAT}`,
      explains: ['OffsetFetch', 'read-again'],
    },
  ],
  ending: {
    text: [
      'In an eager rebalance, every member gives up its partitions and joins again, and one of them reassigns the partitions. Committed offsets carry the progress from the old owner to the new. Whatever was read after the last commit is read again. Without auto commit, the application has to commit in `onPartitionsRevoked`.',
      'The price is a pause. From step 5 to step 7 nobody owned a partition, although only one of the three moved. That is brief here, but a real group waits for its slowest member to finish the records in hand. A [cooperative rebalance](/learn/group/cooperative/) pauses only the partitions that move.',
    ],
    settings: [
      [
        'enable.auto.commit',
        'Whether the consumer commits by itself, also before a rebalance. The default is `{default}`.',
      ],
      ['partition.assignment.strategy', 'The assignors. The default list begins with `RangeAssignor`, which is eager.'],
      ['heartbeat.interval.ms', 'How soon members hear of a rebalance. The default is {default}; here it is 1.'],
      ['session.timeout.ms', 'A member without heartbeats for this long is removed. The default is {default}.'],
      ['max.poll.interval.ms', 'How long the group waits for a busy member to join again. The default is {default}.'],
    ],
  },
}

const cooperative: Variant = {
  ...SCENE,
  id: 'cooperative',
  label: 'Cooperative',
  recording: 'group-cooperative',
  intro: [
    PROBLEM,
    `${COORDINATOR} An [eager](/learn/group/) [rebalance](glossary/#rebalance) stops all reading; a cooperative one stops only the partitions that move, and needs two rounds for it.`,
  ],
  steps: [
    {
      id: 'join',
      title: 'The new consumer joins, and waits',
      text: 'shipping-2 sends [JoinGroup](/api/JoinGroup/), which starts the rebalance. It names its [assignor](glossary/#assignor), here `{join.Protocols.Name}`. The coordinator holds the request until every member has joined again, or the rebalance timeout has passed.',
      arrows: { join: { request: 'JoinGroup', from: 'shipping-2', partner: { ErrorCode: 0 } } },
      bytes: [{ of: 'join', fields: ['Protocols.Name'], context: ['Metadata.Topics'] }],
    },
    {
      id: 'heartbeat',
      title: 'The old member hears of it',
      text: 'Each member regularly sends a [Heartbeat](/api/Heartbeat/) to show that it is alive. The next one from shipping-1 gets {beat.response.ErrorCode:name}, which means “join again”. Because `enable.auto.commit` is on, it first commits its [offsets](glossary/#committed-offset).',
      arrows: {
        beat: { request: 'Heartbeat', from: 'shipping-1', partner: REBALANCING, withResponse: true },
        commit: { request: 'OffsetCommit', withResponse: true },
      },
      bytes: [{ of: 'beat.response', fields: ['ErrorCode'] }],
    },
    {
      id: 'keep',
      title: 'It joins again, and keeps its partitions',
      text: 'Here the two kinds of rebalance differ: shipping-1 gives up nothing, and reports that it owns partitions {rejoin.OwnedPartitions.Partitions:list}. The coordinator starts [generation](glossary/#generation) {joined.GenerationId}. It makes shipping-1 the group’s leader, which computes the assignment.',
      arrows: {
        rejoin: { request: 'JoinGroup', from: 'shipping-1', withResponse: true },
        joined: { responseTo: 'join' },
      },
      bytes: [{ of: 'rejoin', fields: ['OwnedPartitions.Partitions'], context: ['OwnedPartitions.Topic'] }],
    },
    {
      id: 'first-round',
      title: 'The first round only takes away',
      text: 'The leader wants to move partition {handed.response.AssignedPartitions.Partitions:list}, but may not give away a partition that still has an owner. So its [SyncGroup](/api/SyncGroup/) leaves that one out. shipping-1 gets {sync.response.AssignedPartitions.Partitions:list}, and shipping-2 gets nothing yet.',
      arrows: {
        sync: { ...LEADER_SYNC, since: 'rejoin' },
        ask: { ...MEMBER_SYNC, since: 'rejoin' },
      },
      bytes: [
        { of: 'sync.response', fields: ['AssignedPartitions.Partitions'] },
        { of: 'ask.response', fields: ['AssignedPartitions'] },
      ],
    },
    {
      id: 'revoke',
      title: 'The old owner lets go of one partition',
      text: 'shipping-1 stops reading the partition that is missing from its assignment, which is called revoking it. Even with auto commit, the Java consumer does not commit that partition again. Then it starts a second round at once. Its JoinGroup now lists only {release.OwnedPartitions.Partitions:list}, so the leader will know that the other is free.',
      arrows: { release: { request: 'JoinGroup', from: 'shipping-1' } },
      bytes: [{ of: 'release', fields: ['OwnedPartitions.Partitions'], context: ['Reason'] }],
    },
    {
      id: 'keep-reading',
      title: 'Meanwhile, reading continues',
      text: 'While its JoinGroup waits, shipping-1 keeps sending [Fetch](/api/Fetch/) requests for records. Within a [fetch session](glossary/#fetch-session), a Fetch lists only what has changed since the one before. This one drops partition {reading.ForgottenTopicsData.Partitions:list}, and leaves the other two running.',
      arrows: { reading: { request: 'Fetch', from: 'shipping-1', where: { ForgottenTopicsData: isPositive } } },
      bytes: [{ of: 'reading', fields: ['ForgottenTopicsData.Partitions'], context: ['SessionId'] }],
    },
    {
      id: 'second-round',
      title: 'The second round begins',
      text: 'This time it is shipping-2 that learns of the rebalance from a heartbeat, and joins again. The coordinator responds to both members with generation {released.GenerationId}.',
      arrows: {
        secondBeat: { request: 'Heartbeat', from: 'shipping-2', partner: REBALANCING, withResponse: true },
        secondJoin: { request: 'JoinGroup', from: 'shipping-2', withResponse: true },
        released: { responseTo: 'release' },
      },
      bytes: [{ of: 'released', fields: ['body.GenerationId'], context: ['OwnedPartitions.Partitions'] }],
    },
    {
      id: 'assign',
      title: 'The free partition is handed out',
      text: 'Nobody owns partition {handed.response.AssignedPartitions.Partitions:list} any more, so the leader assigns it to shipping-2. The assignor is sticky: it moves only what a balanced assignment needs, and shipping-1 keeps the rest.',
      arrows: {
        secondSync: { ...LEADER_SYNC, since: 'secondJoin' },
        handed: { ...MEMBER_SYNC, since: 'secondJoin' },
      },
      bytes: [{ of: 'secondSync', fields: ASSIGNED, context: ['Assignments.MemberId'] }],
    },
    {
      ...RESUME,
      text: `shipping-2 asks with [OffsetFetch](/api/OffsetFetch/) ${RESUMES} No record is read twice here, but only because the topic is idle. On a busy topic, shipping-1 would have kept reading after its commit in step 2, and shipping-2 would read those records again.`,
    },
  ],
  ending: {
    text: [
      'A cooperative rebalance needs two rounds to move a partition between running members: the first takes it from its owner, and the second gives it to the new one. Only that partition pauses. shipping-1 owned the other two throughout.',
      'The old owner keeps reading until it revokes the partition, and the Java consumer’s auto commit, unlike librdkafka’s, does not cover those records. To keep the new owner from reading them again, commit in `onPartitionsRevoked`.',
      'Each round still waits for every member, so one slow consumer delays the handover for all. The [protocol of KIP-848](/learn/group/kip-848/) has no rounds.',
    ],
    settings: [
      [
        'enable.auto.commit',
        'In Java, it commits before a round begins, but not when a partition is revoked. The default is `{default}`.',
      ],
      ['partition.assignment.strategy', 'Set it to `CooperativeStickyAssignor` alone, in every member.'],
      [
        'heartbeat.interval.ms',
        'Each round can take this long to reach a member. The default is {default}; here it is 1.',
      ],
    ],
  },
}

const HEARTBEAT = 'ConsumerGroupHeartbeat'

const kip848: Variant = {
  ...SCENE,
  id: 'kip-848',
  label: 'KIP-848',
  recording: 'group-kip848',
  intro: [
    PROBLEM,
    `${COORDINATOR} In the [classic protocol](/learn/group/), all members must join again before any partition moves. Kafka 4.0 made a new protocol generally available, known by its proposal, KIP-848. In it, the coordinator decides and deals with each member separately.`,
  ],
  steps: [
    {
      id: 'join',
      title: 'A heartbeat is all it takes to join',
      text: 'Each member regularly sends a [ConsumerGroupHeartbeat](/api/ConsumerGroupHeartbeat/), which shows that it is alive and also does the joining and assigning. A member’s [epoch](glossary/#epoch) says which version of the group’s assignment it has reached. shipping-2 sends epoch {join.MemberEpoch}, which means “I am new”, with the topics that it wants.',
      arrows: { join: { request: HEARTBEAT, from: 'shipping-2', where: { MemberEpoch: 0 } } },
      bytes: [{ of: 'join', fields: ['MemberEpoch', 'SubscribedTopicNames'], context: ['MemberId'] }],
      explains: [HEARTBEAT],
    },
    {
      id: 'target',
      title: 'The coordinator plans the move',
      text: 'The coordinator itself computes who should own what, and responds with epoch {joined.MemberEpoch}. The assignment in the response is empty, because the partition meant for shipping-2 still belongs to shipping-1. Since Kafka 4.3, a group by default gets at most one new plan a second, so a plan can also wait for a later heartbeat.',
      arrows: { joined: { responseTo: 'join' } },
      bytes: [
        { of: 'joined', fields: ['MemberEpoch', 'Assignment.TopicPartitions'], context: ['HeartbeatIntervalMs'] },
      ],
    },
    {
      id: 'revoke',
      title: 'The old owner gets a smaller assignment',
      text: 'A broker cannot call a client, so the coordinator waits for the next heartbeat of shipping-1. The response lists only partitions {shrink.response.Partitions:list}, which tells it to give up the third. It stays at epoch {shrink.response.MemberEpoch} until it has done so.',
      arrows: {
        shrink: { request: HEARTBEAT, from: 'shipping-1', partner: { Partitions: 2 }, withResponse: true },
      },
      bytes: [{ of: 'shrink.response', fields: ['Partitions'], context: ['MemberEpoch'] }],
    },
    {
      id: 'commit',
      title: 'It saves its progress',
      text: 'shipping-1 stops reading that one partition, and continues with the other two. Because `enable.auto.commit` is on, it sends [OffsetCommit](/api/OffsetCommit/) before it lets go. The [committed offset](glossary/#committed-offset) names the next record to read. Here it is {commit.CommittedOffset}, because one record was read.',
      arrows: { commit: { request: 'OffsetCommit', from: 'shipping-1', withResponse: true } },
      bytes: [{ of: 'commit', fields: ['CommittedOffset'], context: ['PartitionIndex'] }],
    },
    {
      id: 'confirm',
      title: 'It confirms, and reaches the new epoch',
      text: 'In its next heartbeat shipping-1 reports that it owns only {confirm.Partitions:list}. Now the coordinator knows that the third partition is free, and moves shipping-1 to epoch {confirm.response.MemberEpoch}. A member that does not let go within its `max.poll.interval.ms` is removed from the group.',
      arrows: { confirm: { request: HEARTBEAT, from: 'shipping-1', where: { Partitions: 2 }, withResponse: true } },
      bytes: [
        { of: 'confirm', fields: ['Partitions'], context: ['MemberEpoch'] },
        { of: 'confirm.response', fields: ['MemberEpoch'] },
      ],
    },
    {
      id: 'assign',
      title: 'The new member gets the partition',
      text: 'The next heartbeat of shipping-2 returns partition {handed.response.Partitions:list}. Its epoch stays {handed.response.MemberEpoch}: the plan has not changed, it has only been carried out.',
      arrows: { handed: { request: HEARTBEAT, from: 'shipping-2', partner: { Partitions: 1 }, withResponse: true } },
      bytes: [{ of: 'handed.response', fields: ['Partitions'], context: ['MemberEpoch'] }],
    },
    {
      ...RESUME,
      text: `shipping-2 confirms the assignment, and asks with [OffsetFetch](/api/OffsetFetch/) ${RESUMES} ${NO_REPEAT}`,
      arrows: {
        owns: { request: HEARTBEAT, from: 'shipping-2', where: { Partitions: 1 }, withResponse: true },
        ...RESUME.arrows,
      },
    },
  ],
  ending: {
    text: [
      'The coordinator computes the assignment and steers each member towards it through heartbeats: first the old owner gives a partition up, then the new owner gets it. No request was held, and two of the three partitions never paused.',
      'A slow member now delays only the partitions that it has to give up. In this protocol the assignor runs on the broker, which also sets the heartbeat interval and the session timeout.',
    ],
    settings: [
      ['group.protocol', 'Set it to `consumer` for this protocol. The Java consumer’s default is `{default}`.'],
      [
        'enable.auto.commit',
        'Without it, commit in `onPartitionsRevoked`, or the new owner reads records again. The default is `{default}`.',
      ],
      [
        'group.remote.assignor',
        'The strategy by which the broker assigns partitions. Unless the broker lists others, the choices are `uniform`, the default, and `range`.',
      ],
      [
        'group.consumer.heartbeat.interval.ms',
        'On the broker. A handover can take two of these intervals. The default is {default}; here it is 1.',
      ],
    ],
  },
}

export default {
  id: 'group',
  title: 'A second consumer joins',
  keywords: ['rebalance', 'rebalancing', 'consumer group', 'assignor', 'generation'],
  variants: [eager, cooperative, kip848],
} satisfies Story
