/** Errors of finding a partition's leader, and of reading from it. */
import type { ErrorTable } from './error-notes.ts'

export const PARTITION_ERRORS: ErrorTable = {
  UNKNOWN_TOPIC_OR_PARTITION: {
    api: 'Metadata',
    routine: 'often-routine',
    more: 'The Java client refreshes its metadata and retries, so a missing topic often ends as a timeout.',
    causes: [
      {
        title: 'The topic does not exist',
        detail:
          'Check the topic’s name and the cluster. Metadata creates a missing topic only if both the request and the broker allow it.',
        settings: ['auto.create.topics.enable', 'allow.auto.create.topics'],
      },
      {
        title: 'The topic was created a moment ago',
        detail:
          'Brokers learn of a new topic one by one. The request that triggers automatic creation gets this error too.',
      },
      {
        title: 'The partition number is too high',
        detail: 'The application names a partition itself, or the topic was created again with fewer partitions.',
      },
    ],
  },
  UNKNOWN_TOPIC_ID: {
    api: 'Fetch',
    routine: 'often-routine',
    causes: [
      {
        title: 'The topic was deleted, and perhaps created again',
        detail: 'A new topic has a new ID, even with the same name. The client needs new metadata.',
      },
      { title: 'The topic was created a moment ago', detail: 'This broker has not learned of the topic yet.' },
    ],
  },
  LEADER_NOT_AVAILABLE: {
    api: 'Metadata',
    routine: 'often-routine',
    more: 'Clients ask for metadata again until the partition has a leader.',
    causes: [
      {
        title: 'The topic was created a moment ago',
        detail:
          'Clusters with ZooKeeper return this while they create a topic automatically. KRaft clusters return UNKNOWN_TOPIC_OR_PARTITION.',
        settings: ['auto.create.topics.enable'],
      },
      {
        title: 'No in-sync replica is running',
        detail:
          'It is enough that all in-sync or otherwise eligible replicas are down, even if other replicas run. With one replica, any restart of its broker causes this error. The partition stays offline until a replica that may lead returns. An unclean election ends that sooner, but can lose records.',
      },
      {
        title: 'The leader lacks the listener that the client uses',
        detail: 'Before Metadata v6, this code stands for LISTENER_NOT_FOUND.',
        settings: ['advertised.listeners'],
      },
    ],
  },
  NOT_LEADER_OR_FOLLOWER: {
    api: 'Produce',
    routine: 'often-routine',
    more: 'Clients find the new leader and retry by themselves, unless retries are turned off or used up.',
    causes: [
      {
        title: 'The leader has moved',
        detail:
          'A broker restarted, a partition was reassigned, or the controller moved leadership back to the preferred replica.',
        settings: ['auto.leader.rebalance.enable'],
      },
      {
        title: 'The topic was created a moment ago',
        detail: 'The broker is named as leader, but has not set up the partition yet.',
      },
      {
        title: 'Several brokers advertise the same address',
        detail:
          'If the error stays, a load balancer or port mapping may be sending the connection to the wrong broker.',
        settings: ['advertised.listeners'],
      },
    ],
  },
  OFFSET_OUT_OF_RANGE: {
    api: 'Fetch',
    more: 'A reset can skip records or read them again.',
    causes: [
      {
        title: 'Retention deleted the records before they were read',
        apis: ['Fetch'],
        detail: 'The consumer was stopped for long, or is slower than the producers.',
        settings: ['retention.ms', 'auto.offset.reset'],
      },
      {
        title: 'The offset is from another log',
        apis: ['Fetch'],
        detail: 'The topic was deleted and created again, or the application keeps offsets from another cluster.',
      },
      {
        title: 'The log was truncated',
        apis: ['Fetch'],
        detail: 'A replica that lacked the last records became the leader.',
        settings: ['unclean.leader.election.enable'],
      },
    ],
  },
  FENCED_LEADER_EPOCH: {
    api: 'Fetch',
    routine: 'routine',
    causes: [
      {
        title: 'The partition has had an election that the sender has not heard of',
        detail: 'This is normal while brokers restart or partitions are reassigned.',
      },
    ],
  },
  UNKNOWN_LEADER_EPOCH: {
    api: 'Fetch',
    routine: 'routine',
    causes: [
      {
        title: 'The sender heard of an election before this broker did',
        detail: 'The sender retries. If the error stays, the broker is not keeping up with the metadata log.',
      },
    ],
  },
  OFFSET_NOT_AVAILABLE: {
    api: 'ListOffsets',
    routine: 'routine',
    causes: [
      {
        title: 'The leader was elected a moment ago',
        detail:
          'The new leader’s high watermark can be behind the previous leader’s, and it must not report an end offset that moves backwards (KIP-207).',
      },
    ],
  },
  FETCH_SESSION_ID_NOT_FOUND: {
    api: 'Fetch',
    routine: 'routine',
    more: 'Clients open a new session by themselves, and lose no records.',
    causes: [
      {
        title: 'The broker evicted the session from its cache',
        detail: 'If this is frequent, more consumers and followers fetch from the broker than its cache has slots.',
        settings: ['max.incremental.fetch.session.cache.slots'],
      },
      { title: 'The broker restarted', detail: 'Sessions are kept only in memory.' },
    ],
  },
  INVALID_FETCH_SESSION_EPOCH: {
    api: 'Fetch',
    routine: 'often-routine',
    causes: [
      {
        title: 'A Fetch response was lost or timed out',
        detail: 'Client and broker then count differently. No records are lost.',
      },
    ],
  },
  FETCH_SESSION_TOPIC_ID_ERROR: {
    api: 'Fetch',
    routine: 'often-routine',
    causes: [
      {
        title: 'The client switched between Fetch v12 and v13 within a session',
        detail: 'This can happen during an upgrade, when topics get their IDs.',
      },
    ],
  },
  INCONSISTENT_TOPIC_ID: {
    api: 'Fetch',
    routine: 'often-routine',
    causes: [
      {
        title: 'The topic was deleted and created again',
        detail: 'The sender or the broker still has the old topic of that name.',
      },
    ],
  },
  LISTENER_NOT_FOUND: {
    api: 'Metadata',
    causes: [
      {
        title: 'The brokers do not all have the same listeners',
        detail: 'This is temporary while a listener is added to one broker after another.',
        settings: ['advertised.listeners'],
      },
    ],
  },
  REPLICA_NOT_AVAILABLE: {
    api: 'Metadata',
    routine: 'often-routine',
    causes: [
      {
        title: 'A replica’s broker is down',
        detail: 'Metadata v0 reports this, although the leader can still be used.',
      },
      {
        title: 'The replica is not on this broker',
        detail: 'In AlterReplicaLogDirs, and in Fetch on old brokers during a reassignment.',
      },
      {
        title: 'The metadata of tiered storage is still loading',
        detail: 'After a broker’s start, remote segments cannot be read until that metadata is loaded.',
      },
    ],
  },
  KAFKA_STORAGE_ERROR: {
    api: 'Produce',
    more: 'Clients refresh their metadata and retry, which helps if another replica can lead.',
    causes: [
      {
        title: 'A disk is full or has failed',
        detail:
          'With one log directory, the default, the broker stops. With several, the broker only takes the failed directory offline until a restart, unless that directory holds the metadata log. The broker’s log has the I/O error.',
        settings: ['log.dirs'],
      },
      {
        title: 'The broker cannot open its files',
        detail: 'The broker has no permission, or has reached the limit of open files.',
      },
    ],
  },
  OFFSET_MOVED_TO_TIERED_STORAGE: {
    api: 'Fetch',
    routine: 'routine',
    causes: [
      {
        title: 'A new or lagging follower asks for records that have left the leader’s disk',
        detail: 'Only followers get this error. For a consumer, the broker reads from remote storage.',
      },
    ],
  },
  INVALID_FETCH_SIZE: {
    onlyOlder: 'Current releases of Kafka do not return this error.',
    causes: [{ title: 'A very old broker, or another implementation of the protocol, refused a size' }],
  },
}
