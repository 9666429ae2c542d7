/** Errors of managing topics, configs, replicas, credentials and tokens. */
import type { ErrorTable } from './error-notes.ts'

export const ADMIN_ERRORS: ErrorTable = {
  TOPIC_ALREADY_EXISTS: {
    api: 'CreateTopics',
    routine: 'often-routine',
    causes: [
      {
        title: 'The application creates its topics at every start',
        detail: 'The application can ignore the error, but the existing topic may have other partitions and configs.',
      },
      {
        title: 'A client’s Metadata request created the topic first',
        detail: 'The topic then has the broker’s defaults.',
        settings: ['auto.create.topics.enable'],
      },
    ],
  },
  INVALID_REPLICATION_FACTOR: {
    api: 'CreateTopics',
    causes: [
      {
        title: 'The cluster has fewer brokers than the topic needs replicas',
        detail:
          'A config for three brokers is often used with one. In KRaft, every registered broker counts, even a stopped one.',
        settings: ['default.replication.factor', 'offsets.topic.replication.factor'],
      },
      {
        title: 'No broker can take a partition',
        detail:
          'Every broker is either not yet active, as just after the cluster’s start, or has only log directories that take no new partitions.',
        settings: ['cordoned.log.dirs'],
      },
    ],
  },
  INVALID_PARTITIONS: {
    api: 'CreatePartitions',
    causes: [
      {
        title: 'The request does not raise the number of partitions',
        apis: ['CreatePartitions'],
        detail: 'The request gives the new total, and a topic cannot shrink.',
      },
      {
        title: 'A new topic is to have no partitions',
        apis: ['CreateTopics'],
        detail: 'In CreateTopics, the number must be positive, or -1 for the broker’s default.',
      },
    ],
  },
  INVALID_TOPIC_EXCEPTION: {
    api: 'Metadata',
    causes: [
      {
        title: 'The name is empty, too long or has a forbidden character',
        detail:
          'A topic name may have up to 249 letters, digits, dots, hyphens and underscores. Look for a space, a quote, a comma or a placeholder that was not replaced.',
      },
      {
        title: 'The name collides with another topic',
        detail: 'Two names must differ in more than dots and underscores.',
      },
      {
        title: 'A client writes to an internal topic',
        apis: ['Produce'],
        detail: 'Only coordinators write to topics such as __consumer_offsets.',
      },
    ],
  },
  INVALID_CONFIG: {
    api: 'CreateTopics',
    causes: [
      {
        title: 'A value has the wrong type or range',
        detail: 'Times and sizes are plain numbers: retention.ms takes 604800000, not 7d.',
      },
      {
        title: 'The name is not that of a topic config',
        detail: 'The broker’s names differ: its log.retention.ms is a topic’s retention.ms.',
      },
    ],
  },
  POLICY_VIOLATION: {
    api: 'CreateTopics',
    causes: [
      {
        title: 'A policy plug-in refused the topic or config',
        detail: 'Managed services enforce their limits this way. ErrorMessage has the reason.',
        settings: ['create.topic.policy.class.name', 'alter.config.policy.class.name'],
      },
      {
        title: 'One request creates too many partitions',
        apis: ['CreateTopics', 'CreatePartitions'],
        detail: 'A KRaft controller accepts up to 10,000 at once.',
      },
      {
        title: 'DeleteRecords names a topic that is only compacted',
        apis: ['DeleteRecords'],
        settings: ['cleanup.policy'],
      },
    ],
  },
  INVALID_REPLICA_ASSIGNMENT: {
    api: 'AlterPartitionReassignments',
    causes: [{ title: 'The assignment names a broker that is not registered, or the same broker twice' }],
  },
  NOT_CONTROLLER: {
    api: 'CreateTopics',
    routine: 'often-routine',
    causes: [
      { title: 'The active controller has just changed', detail: 'The sender has to find the new one and retry.' },
      {
        title: 'The client sent an admin request to the wrong broker',
        detail:
          'In a cluster with ZooKeeper, the request must go to the controller that Metadata names. KRaft brokers forward it.',
      },
    ],
  },
  THROTTLING_QUOTA_EXCEEDED: {
    api: 'CreateTopics',
    routine: 'often-routine',
    causes: [
      {
        title: 'The client created or deleted many partitions in a short time',
        detail: 'The client can retry after ThrottleTimeMs (KIP-599).',
      },
      {
        title: 'A client asks for or pushes telemetry before its interval has passed',
        apis: ['GetTelemetrySubscriptions', 'PushTelemetry'],
      },
    ],
  },
  TOPIC_DELETION_DISABLED: {
    api: 'DeleteTopics',
    causes: [
      {
        title: 'The operator has turned deletion off',
        detail: 'In KRaft, the setting of the active controller decides.',
        settings: ['delete.topic.enable'],
      },
    ],
  },
  REASSIGNMENT_IN_PROGRESS: {
    api: 'CreatePartitions',
    onlyOlder: 'Only clusters with ZooKeeper return this error, so it does not occur since Kafka 4.0.',
    causes: [
      {
        title: 'Partitions are added to a topic while it is being reassigned',
        detail: 'ListPartitionReassignments shows what is left.',
      },
    ],
  },
  NO_REASSIGNMENT_IN_PROGRESS: {
    api: 'AlterPartitionReassignments',
    causes: [{ title: 'The reassignment finished before it was cancelled' }],
  },
  LOG_DIR_NOT_FOUND: {
    api: 'AlterReplicaLogDirs',
    causes: [
      {
        title: 'The path is not one of this broker’s log directories',
        detail: 'The request must give the absolute path.',
        settings: ['log.dirs'],
      },
    ],
  },
  ELECTION_NOT_NEEDED: {
    api: 'ElectLeaders',
    routine: 'routine',
    causes: [
      {
        title: 'The preferred replica already leads',
        detail: 'An unclean election gets this error if the partition has any leader.',
      },
    ],
  },
  PREFERRED_LEADER_NOT_AVAILABLE: {
    api: 'ElectLeaders',
    routine: 'often-routine',
    causes: [{ title: 'The first replica’s broker has restarted and is still catching up' }],
  },
  ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    api: 'ElectLeaders',
    causes: [{ title: 'An unclean election found all of the partition’s brokers down' }],
  },
  INVALID_UPDATE_VERSION: {
    api: 'UpdateFeatures',
    causes: [
      {
        title: 'A broker or controller does not support the new level',
        detail: 'Upgrade every node first. A stopped broker counts until it is unregistered.',
        settings: ['metadata.version'],
      },
      {
        title: 'The level is lower than the current one',
        detail: 'That needs a downgrade type in the request, and is refused if metadata could be lost.',
      },
      {
        title: 'A leader changed the ISR from an outdated state',
        apis: ['AlterPartition'],
        detail: 'The leader’s AlterPartition request has an old partition epoch, so the leader waits for new metadata.',
      },
    ],
  },
  FEATURE_UPDATE_FAILED: {
    api: 'UpdateFeatures',
    onlyOlder: 'Only clusters with ZooKeeper return this error, so it does not occur since Kafka 4.0.',
    causes: [{ title: 'The controller could not write the new levels to ZooKeeper' }],
  },
  RESOURCE_NOT_FOUND: {
    api: 'DescribeUserScramCredentials',
    causes: [
      {
        title: 'The user has no SCRAM credential',
        detail: 'A deletion also gets this error if the user has no credential for the named mechanism.',
      },
    ],
  },
  DUPLICATE_RESOURCE: {
    api: 'AlterUserScramCredentials',
    causes: [{ title: 'One request changes a user’s credentials twice', detail: 'Send a request for each change.' }],
  },
  UNACCEPTABLE_CREDENTIAL: {
    api: 'AlterUserScramCredentials',
    causes: [{ title: 'The number of iterations is below 4096 or above 16384, or the user name is empty' }],
  },
  DELEGATION_TOKEN_AUTH_DISABLED: {
    api: 'CreateDelegationToken',
    causes: [
      {
        title: 'The secret key is not set',
        detail: 'Brokers and controllers all need the same key.',
        settings: ['delegation.token.secret.key'],
      },
    ],
  },
  DELEGATION_TOKEN_NOT_FOUND: {
    api: 'RenewDelegationToken',
    causes: [{ title: 'The token expired and was removed, or the HMAC is wrong' }],
  },
  DELEGATION_TOKEN_OWNER_MISMATCH: {
    api: 'RenewDelegationToken',
    causes: [{ title: 'The principal was not named as a renewer when the token was created' }],
  },
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
    api: 'CreateDelegationToken',
    causes: [
      {
        title: 'The client uses PLAINTEXT, TLS without a client certificate, or a token',
        senses: ['tls', 'sasl'],
        settings: ['security.protocol'],
      },
    ],
  },
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
    api: 'CreateDelegationToken',
    causes: [{ title: 'The token is for another owner, and no ACL allows CREATE_TOKENS on that user' }],
  },
  DELEGATION_TOKEN_EXPIRED: {
    api: 'RenewDelegationToken',
    causes: [
      {
        title: 'The token was not renewed in time, or has reached its maximum lifetime',
        detail: 'Create a new token.',
      },
    ],
  },
  INVALID_PRINCIPAL_TYPE: { api: 'CreateDelegationToken', causes: [{ title: 'A renewer is not of the type User' }] },
}
