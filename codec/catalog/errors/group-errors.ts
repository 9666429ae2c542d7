/** Errors of consumer groups, and of the coordinator of any group. */
import type { ErrorTable } from './error-notes.ts'

export const GROUP_ERRORS: ErrorTable = {
  UNKNOWN_MEMBER_ID: {
    api: 'OffsetCommit',
    more: 'A commit that gets this error has failed: the offsets are not stored, so records can be read again.',
    causes: [
      {
        title: 'Processing took too long between two polls',
        detail:
          'The Java client and librdkafka then leave the group by themselves, unless the member is static. Clients without a poll interval are removed when they miss a rebalance.',
        settings: ['max.poll.interval.ms'],
        clues: { java: 'poll timeout has expired', librdkafka: 'MAXPOLL' },
      },
      {
        title: 'No heartbeat reached the coordinator in time',
        detail:
          'The process was paused, or the network was down. KafkaJS sends no heartbeat by itself while a handler runs.',
        settings: ['session.timeout.ms'],
        clues: { java: 'session timed out', librdkafka: 'SESSTMOUT' },
      },
      {
        title: 'The commit came from outside the group',
        apis: ['OffsetCommit', 'TxnOffsetCommit'],
        detail: 'A tool, or a consumer that assigns its partitions itself, commits while the group has members.',
        settings: ['group.id'],
      },
    ],
  },
  REBALANCE_IN_PROGRESS: {
    api: 'Heartbeat',
    routine: 'routine',
    more: 'This is how the members of a classic group learn of a rebalance. It matters only if it keeps coming back.',
    causes: [
      {
        title: 'A member joined or left',
        detail:
          'Each start and stop of a consumer causes a rebalance. A static member can restart within its session timeout without a rebalance.',
        settings: ['group.instance.id'],
      },
      {
        title: 'A slow member keeps dropping out and rejoining',
        detail: 'The broker logs the reason for each rebalance.',
        settings: ['max.poll.interval.ms', 'session.timeout.ms'],
      },
      {
        title: 'The subscribed partitions changed',
        detail: 'A topic got more partitions, or a new topic matches a subscribed pattern.',
      },
    ],
  },
  ILLEGAL_GENERATION: {
    api: 'OffsetCommit',
    routine: 'often-routine',
    more: 'A commit that gets this error has failed: the offsets are not stored, and the partitions may have another owner by now.',
    causes: [
      {
        title: 'A commit crossed a rebalance',
        apis: ['OffsetCommit', 'TxnOffsetCommit'],
        detail:
          'The commit was prepared before a rebalance, and arrived after it. This is common with asynchronous commits and cooperative assignors.',
      },
      {
        title: 'A static member missed a rebalance',
        detail:
          'A member with a group.instance.id stays in the group while the others move on. A dynamic member that misses a rebalance is removed, and gets UNKNOWN_MEMBER_ID instead.',
        settings: ['max.poll.interval.ms', 'max.poll.records'],
      },
    ],
  },
  MEMBER_ID_REQUIRED: {
    api: 'JoinGroup',
    routine: 'routine',
    more: 'This error is the first step of a normal join, not a failure.',
    causes: [
      {
        title: 'A new member joins a classic group',
        detail:
          'From JoinGroup v4, the coordinator first hands out an ID, so that a retried join leaves no second member behind (KIP-394). Static members skip this step.',
      },
    ],
  },
  INCONSISTENT_GROUP_PROTOCOL: {
    api: 'JoinGroup',
    causes: [
      {
        title: 'The members have no assignor in common',
        detail: 'To change the assignor of a running group, first list both the old and the new one in every member.',
        settings: ['partition.assignment.strategy'],
      },
      {
        title: 'Different client libraries share the group',
        detail: 'Their default assignors differ, and KafkaJS has a name of its own for round robin.',
        settings: ['partition.assignment.strategy'],
      },
      {
        title: 'Another kind of program uses the group ID',
        detail: 'Kafka Connect workers, for example, form groups of another protocol type.',
        settings: ['group.id'],
      },
    ],
  },
  COORDINATOR_NOT_AVAILABLE: {
    api: 'FindCoordinator',
    routine: 'often-routine',
    more: 'Clients look for the coordinator again and retry. Until they find it, they cannot join, commit or run transactions.',
    causes: [
      {
        title: 'The internal topic is still being created',
        detail:
          'The first group creates __consumer_offsets, and the first transactional producer __transaction_state. This passes within seconds.',
      },
      {
        title: 'The cluster has too few brokers for the internal topic',
        detail: 'Then the topic is never created and the error stays. This is the usual cause with a single broker.',
        settings: ['offsets.topic.replication.factor', 'transaction.state.log.replication.factor'],
      },
      {
        title: 'The internal topic’s partition cannot be written',
        detail: 'The partition has no leader or too few in-sync replicas, or the write timed out.',
        settings: ['min.insync.replicas'],
      },
    ],
  },
  NOT_COORDINATOR: {
    api: 'Heartbeat',
    routine: 'often-routine',
    more: 'Clients look for the new coordinator by themselves.',
    causes: [
      {
        title: 'The coordinator moved to another broker',
        detail:
          'The coordinator is the leader of a partition of __consumer_offsets or __transaction_state, so it moves when a broker restarts or leaders are rebalanced.',
      },
      {
        title: 'Several brokers advertise the same address',
        detail:
          'If the error stays, a load balancer may be sending the connection to the wrong broker. Each broker needs an address of its own.',
        settings: ['advertised.listeners'],
      },
    ],
  },
  COORDINATOR_LOAD_IN_PROGRESS: {
    api: 'InitProducerId',
    routine: 'routine',
    more: 'Clients wait and retry.',
    causes: [
      {
        title: 'A broker has just become the coordinator',
        detail:
          'After a restart or a change of leader, the broker reads its partition of __consumer_offsets or __transaction_state. That takes long only if the partition is large.',
      },
      {
        title: 'The broker is waiting for producer IDs',
        apis: ['InitProducerId'],
        detail:
          'The broker has asked the controller for a block of IDs. The first idempotent producer after a broker’s start often sees this.',
      },
    ],
  },
  GROUP_AUTHORIZATION_FAILED: {
    api: 'FindCoordinator',
    causes: [
      {
        title: 'No ACL allows READ on the group',
        detail:
          'Joining and committing need this permission, in addition to READ on the topics. Fetching offsets needs only DESCRIBE.',
        settings: ['group.id'],
      },
      {
        title: 'The group ID is not the one in the ACL',
        detail: 'Console tools and some frameworks make up a group ID if none is set.',
        settings: ['group.id'],
      },
    ],
  },
  INVALID_SESSION_TIMEOUT: {
    api: 'JoinGroup',
    causes: [
      {
        title: 'The consumer’s session timeout is outside the broker’s limits',
        settings: ['session.timeout.ms', 'group.min.session.timeout.ms', 'group.max.session.timeout.ms'],
      },
    ],
  },
  FENCED_INSTANCE_ID: {
    api: 'Heartbeat',
    causes: [
      {
        title: 'Two running consumers have the same instance ID',
        detail: 'Each consumer needs its own instance ID, even within one process.',
        settings: ['group.instance.id'],
      },
      {
        title: 'A replacement started before the old consumer stopped',
        detail: 'In a classic group, the newer one takes over the membership, so only the old one gets the error.',
      },
    ],
  },
  UNRELEASED_INSTANCE_ID: {
    api: 'ConsumerGroupHeartbeat',
    causes: [
      {
        title: 'Two running consumers have the same instance ID',
        detail: 'Unlike in a classic group, the newer member is refused.',
        settings: ['group.instance.id'],
      },
      {
        title: 'The consumer restarted after a crash',
        detail: 'The old member did not leave, and keeps the ID until its session expires.',
        settings: ['group.consumer.session.timeout.ms'],
      },
    ],
  },
  FENCED_MEMBER_EPOCH: {
    api: 'ConsumerGroupHeartbeat',
    routine: 'often-routine',
    more: 'The member is still in the group: one that was removed gets UNKNOWN_MEMBER_ID.',
    causes: [
      {
        title: 'A heartbeat response with a new epoch was lost',
        detail:
          'The coordinator accepts the previous epoch only if the member claims no partition that it should have given up.',
      },
    ],
  },
  STALE_MEMBER_EPOCH: {
    api: 'OffsetCommit',
    routine: 'routine',
    more: 'The retry has a new epoch and so is a different request, which is why Kafka does not call the error retriable.',
    causes: [
      {
        title: 'A commit crossed a change of the assignment',
        detail:
          'Current brokers refuse an older epoch only for a partition that the member has lost, or got after that epoch. Earlier ones refuse any older epoch.',
        apis: ['OffsetCommit', 'TxnOffsetCommit'],
      },
      {
        title: 'The member got a new epoch while it looked up its offsets',
        detail: 'OffsetFetch refuses any older epoch. The consumer retries with the epoch from its next heartbeat.',
        apis: ['OffsetFetch'],
      },
    ],
  },
  GROUP_ID_NOT_FOUND: {
    api: 'DescribeGroups',
    routine: 'often-routine',
    causes: [
      {
        title: 'The group is of another type',
        detail:
          'The Java admin client first tries ConsumerGroupDescribe, gets this error for a classic group, and then sends DescribeGroups.',
      },
      {
        title: 'The group never existed, or has expired',
        detail: 'An empty group is removed when its last offsets expire.',
        settings: ['offsets.retention.minutes'],
      },
    ],
  },
  NON_EMPTY_GROUP: {
    api: 'DeleteGroups',
    causes: [
      {
        title: 'Members are still running',
        detail: 'A member that stopped without leaving, as static members do, counts until its session expires.',
        settings: ['session.timeout.ms'],
      },
    ],
  },
  GROUP_SUBSCRIBED_TO_TOPIC: {
    api: 'OffsetDelete',
    causes: [
      {
        title: 'A consumer of the group is still running',
        detail: 'Stop that consumer, or remove the topic from its subscription.',
      },
    ],
  },
  GROUP_MAX_SIZE_REACHED: {
    api: 'JoinGroup',
    causes: [
      {
        title: 'More members started than the broker allows',
        detail: 'Each type of group has its own limit.',
        settings: ['group.max.size', 'group.consumer.max.size', 'group.share.max.size'],
      },
    ],
  },
  INVALID_GROUP_ID: {
    api: 'JoinGroup',
    causes: [{ title: 'The consumer’s group ID is an empty string', settings: ['group.id'] }],
  },
  OFFSET_METADATA_TOO_LARGE: {
    api: 'OffsetCommit',
    causes: [
      { title: 'The application stores its own state with each offset', settings: ['offset.metadata.max.bytes'] },
    ],
  },
  INVALID_COMMIT_OFFSET_SIZE: {
    api: 'OffsetCommit',
    onlyOlder:
      'Only the group coordinator before Kafka 4.0 returns this error. The current one returns UNKNOWN_SERVER_ERROR.',
    causes: [
      {
        title: 'One commit has very many partitions, or much metadata',
        detail: 'The commit’s records form one batch, which must fit the limit of __consumer_offsets.',
        settings: ['max.message.bytes'],
      },
    ],
  },
  UNSTABLE_OFFSET_COMMIT: {
    api: 'OffsetFetch',
    routine: 'routine',
    more: 'The consumer retries until that transaction ends.',
    causes: [
      {
        title: 'The partition’s previous owner has not ended its transaction',
        detail: 'If that producer crashed, the wait lasts until the transaction times out or the producer restarts.',
        settings: ['transaction.timeout.ms'],
      },
    ],
  },
  UNSUPPORTED_ASSIGNOR: {
    api: 'ConsumerGroupHeartbeat',
    causes: [
      {
        title: 'The consumer names an assignor that the broker does not offer',
        settings: ['group.remote.assignor', 'group.consumer.assignors'],
      },
    ],
  },
  INVALID_REGULAR_EXPRESSION: {
    api: 'ConsumerGroupHeartbeat',
    causes: [
      {
        title: 'The pattern is not in RE2 syntax',
        detail: 'The broker evaluates the pattern, and RE2 has no lookahead, lookbehind or backreferences.',
      },
    ],
  },
  GROUP_DELETION_FAILED: {
    api: 'DeleteGroups',
    causes: [
      {
        title: 'A plug-in could not delete the topology description of a streams group',
        settings: ['group.streams.topology.description.plugin.class'],
      },
    ],
  },
}
