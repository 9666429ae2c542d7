/** Errors between brokers and controllers, and within the KRaft quorum. */
import type { ErrorTable } from './error-notes.ts'

export const QUORUM_ERRORS: ErrorTable = {
  INCONSISTENT_CLUSTER_ID: {
    api: 'Fetch',
    causes: [
      {
        title: 'The nodes were formatted with different cluster IDs',
        detail: 'Often a container made up a new ID, while another node kept its volume.',
      },
      {
        title: 'A broker’s log directory belongs to an earlier cluster',
        apis: [],
        detail:
          'With ZooKeeper, the broker then stops at startup with an exception of this name: ZooKeeper lost its data, while meta.properties kept the old ID.',
      },
      {
        title: 'A node has the address of another cluster’s controllers',
        settings: ['controller.quorum.bootstrap.servers', 'controller.quorum.voters'],
      },
    ],
  },
  DUPLICATE_BROKER_REGISTRATION: {
    api: 'BrokerRegistration',
    routine: 'often-routine',
    causes: [
      {
        title: 'The broker restarted right after a crash',
        detail: 'The broker retries until the session of its previous process expires.',
        settings: ['broker.session.timeout.ms'],
      },
      { title: 'Two running brokers have the same ID', settings: ['node.id'] },
    ],
  },
  BROKER_ID_NOT_REGISTERED: {
    api: 'UnregisterBroker',
    causes: [{ title: 'The ID is wrong, or the broker was unregistered before' }],
  },
  STALE_BROKER_EPOCH: {
    api: 'BrokerHeartbeat',
    causes: [
      {
        title: 'The broker has registered again since the request was made',
        detail: 'If the error stays, another process has taken its ID, or the broker was unregistered.',
        settings: ['node.id'],
      },
    ],
  },
  INVALID_REGISTRATION: {
    api: 'BrokerRegistration',
    causes: [
      {
        title: 'A log directory is already registered for another broker',
        detail: 'Its meta.properties was copied, perhaps with a disk image.',
        settings: ['log.dirs'],
      },
    ],
  },
  INELIGIBLE_REPLICA: {
    api: 'AlterPartition',
    routine: 'often-routine',
    causes: [
      {
        title: 'A follower caught up while its broker was starting or stopping',
        detail: 'The leader tries again later.',
      },
    ],
  },
  NEW_LEADER_ELECTED: {
    api: 'AlterPartition',
    routine: 'routine',
    causes: [{ title: 'The change completed a reassignment that removes the current leader' }],
  },
  STALE_CONTROLLER_EPOCH: {
    api: 'LeaderAndIsr',
    onlyOlder: 'Only clusters with ZooKeeper return it, so none since Kafka 4.0.',
    causes: [
      {
        title: 'A controller kept working after a new one was elected',
        detail: 'The old controller had lost its ZooKeeper session, for example in a long pause.',
      },
      {
        title: 'The broker already has this state of a partition',
        detail: 'The code is then on the partition, not on the response. That is routine in a controlled shutdown.',
        apis: ['LeaderAndIsr'],
      },
    ],
  },
  BROKER_NOT_AVAILABLE: {
    api: 'Fetch',
    routine: 'often-routine',
    causes: [
      {
        title: 'A KRaft node cannot reach a controller',
        apis: [],
        detail: 'The node records a failed connection with this code, which it did not get in a response.',
        settings: ['controller.quorum.bootstrap.servers', 'controller.quorum.voters'],
      },
      {
        title: 'The leader of the KRaft quorum is shutting down',
        detail: 'The leader returns this error to the nodes that fetch the metadata log.',
      },
      {
        title: 'A request names a broker that is not running',
        detail: 'Clusters with ZooKeeper return this error then, for example in ControlledShutdown.',
      },
    ],
  },
  PRINCIPAL_DESERIALIZATION_FAILURE: {
    api: 'Envelope',
    causes: [
      {
        title: 'Brokers and controllers build principals with different classes',
        settings: ['principal.builder.class'],
      },
    ],
  },
  SNAPSHOT_NOT_FOUND: {
    api: 'FetchSnapshot',
    routine: 'often-routine',
    causes: [
      {
        title: 'The leader deleted the snapshot while a replica was copying it',
        detail: 'The replica fetches again, and learns of a newer one.',
      },
    ],
  },
  POSITION_OUT_OF_RANGE: {
    api: 'FetchSnapshot',
    causes: [{ title: 'The replica asks for a negative position, or one at or after the snapshot’s end' }],
  },
  INCONSISTENT_VOTER_SET: {
    api: 'Vote',
    onlyOlder: 'Only older KRaft controllers return this error. Kafka 4 does not.',
    causes: [{ title: 'The controllers have different lists of voters', settings: ['controller.quorum.voters'] }],
  },
  INVALID_VOTER_KEY: {
    api: 'Vote',
    causes: [
      {
        title: 'A controller’s disk was formatted again',
        detail: 'The controller has a new directory ID, so it must be removed from the voters and added again.',
      },
    ],
  },
  DUPLICATE_VOTER: {
    api: 'AddRaftVoter',
    causes: [
      {
        title: 'A voter has this node ID already',
        detail: 'To replace its disk, first remove the voter with the old directory ID.',
      },
    ],
  },
  VOTER_NOT_FOUND: {
    api: 'RemoveRaftVoter',
    causes: [
      {
        title: 'The node ID or the directory ID is not that of a voter',
        detail: 'Both must match. DescribeQuorum lists them.',
      },
    ],
  },
  CONTROLLER_ID_NOT_REGISTERED: {
    api: 'UnregisterController',
    causes: [{ title: 'The ID is wrong, or the controller was unregistered before' }],
  },
  UNKNOWN_CONTROLLER_ID: {
    causes: [
      {
        title: 'Defined, but not used',
        detail:
          'Kafka 4.4 does not return this error. UnregisterController reports an unknown ID as CONTROLLER_ID_NOT_REGISTERED.',
      },
    ],
  },
}
