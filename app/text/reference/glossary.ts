/** Kafka's terms, which the lessons link to. */

export const termId = (term: string): string => term.toLowerCase().replaceAll(' ', '-')

export const GLOSSARY: Readonly<Record<string, string>> = {
  ACL: 'An access control entry: it allows or denies a principal an operation on a resource, such as READ on a topic. It takes effect only if the cluster has an authorizer.',
  API: 'One kind of request, together with its response. Produce stores records, Fetch reads them, and Metadata says which broker has them. Each API has its own versions.',
  'API key':
    'The number with which a request names its API, such as 0 for Produce. It is the first field of the request header. It is not a password or any other credential.',
  Assignor:
    'The algorithm that divides a group’s partitions among its members. In a classic group one member runs it, and under the consumer protocol the coordinator.',
  'At least once':
    'No record is lost, but one can be stored or processed twice. It takes a producer that retries with acks=all, and a consumer that commits after processing.',
  'At most once':
    'No record is stored or processed twice, but one can be lost. It takes a producer that does not retry, and a consumer that commits before processing.',
  'Bootstrap server':
    'An address at which a client first asks for Metadata. It then connects to the addresses that the brokers advertise.',
  Broker: 'A Kafka server. It stores partitions and handles the requests of clients.',
  'Committed offset':
    'The position that a group has stored for a partition. It names the next record to read, not the last one that was read.',
  Compaction:
    'Cleaning a log by key: the last record of each key stays, and earlier ones are removed in time. The remaining records keep their offsets.',
  Consumer: 'A client that fetches records. It tracks its own position in each partition.',
  'Consumer group': 'Consumers with the same group.id. Each partition of their topics is assigned to one member.',
  'Control batch':
    'A batch that the broker writes, such as the commit or abort marker of a transaction. It takes an offset, but applications never see it.',
  Controller:
    'A node that manages the cluster’s metadata. One controller is active: it creates topics, registers brokers and elects the leaders of partitions.',
  Coordinator: 'The broker that manages a group or a transactional id. Clients locate it with FindCoordinator.',
  'Correlation id':
    'An int32 that the client chooses for a request, and the broker echoes in the response. On one connection, responses arrive in the order of the requests.',
  Epoch:
    'A counter that rises when a role changes hands or starts anew. Leaders, producers, brokers and group members have one, so that a request from an earlier one can be refused.',
  'Exactly once':
    'Each record takes effect once, despite retries and crashes. Idempotence covers a producer’s own retries, and a transaction commits results together with the offsets of their input. Effects outside Kafka are not covered.',
  Fencing:
    'Refusing a party that has been replaced, usually because its epoch is too old. A fenced broker is one that the controller keeps from leading, as when its heartbeats stop.',
  'Fetch session':
    'The broker’s cache of the partitions that a client fetches, so that later requests list only changes (KIP-227).',
  'Flexible version':
    'An API version with compact strings and arrays, and with tagged fields after each struct (KIP-482). Earlier versions are called classic here.',
  Follower: 'A replica that copies the leader’s log by sending Fetch requests.',
  Frame:
    'One request or response on the TCP stream: an int32 size, a header and a body. The size is the message’s length prefix, and does not count itself.',
  Generation:
    'The number of a classic group’s rebalance. Members send it with heartbeats and commits, and a member that is still in the group gets ILLEGAL_GENERATION for an old one. A member that was removed gets UNKNOWN_MEMBER_ID.',
  'High watermark':
    'The offset before which all in-sync replicas have every record. Consumers cannot read past it. Since Kafka 3.7, it does not advance while fewer than min.insync.replicas are in sync.',
  'Idempotent producer':
    'A producer that marks its batches with a producer id, an epoch and a sequence number, so that retries create no duplicates (KIP-98).',
  'In-sync replicas': 'The ISR: the leader of a partition and the followers that keep up with it.',
  'Isolation level':
    'With read_uncommitted, a consumer gets all records up to the high watermark. With read_committed, it stops at the last stable offset and skips aborted records.',
  KRaft:
    'Kafka’s variant of the Raft protocol, with which the controllers elect a leader and replicate the metadata log. It replaces ZooKeeper, which Kafka 4.0 no longer supports.',
  Lag: 'How far a reader is behind. For a consumer group, it is a partition’s high watermark minus the committed offset.',
  'Last stable offset':
    'The LSO: the first offset of the oldest open transaction, or the high watermark if that is lower or none is open.',
  Leader:
    'The replica of a partition that accepts writes. The followers fetch from it. Each election increments the leader epoch.',
  Listener:
    'A named port on which a node accepts connections, with its own security protocol. Metadata returns the advertised addresses of the listener on which the request arrived.',
  'Log end offset':
    'The offset that the next record in a replica’s log will get. It can be ahead of the high watermark.',
  'Log start offset': 'The earliest offset of a partition that can be fetched. Retention and DeleteRecords advance it.',
  Offset: 'The position of a record in its partition, an int64 that the leader assigns.',
  Partition: 'An ordered log of records. A topic has one or more, each replicated on its own.',
  'Preferred leader':
    'The first replica in a partition’s list. By default, the controller moves leadership back to it once it is in sync.',
  Principal:
    'The identity that a connection has authenticated as, such as User:alice. Without authentication, it is User:ANONYMOUS.',
  Producer: 'A client that sends records, in batches, to the leaders of partitions.',
  Quorum:
    'The controllers that vote in KRaft, also called voters. A majority of them elects the leader and commits metadata. Brokers follow the log as observers.',
  Quota:
    'A limit for a user or client ID, on bytes per second, request time or partition changes. The broker throttles a client that exceeds it.',
  Rebalance: 'The reassignment of a group’s partitions after its members or subscriptions change.',
  Record:
    'One entry of a partition: a key, a value, a timestamp and headers. Key and value are bytes, and each may be null.',
  'Record batch':
    'Records of one partition under a shared header. It is the unit that is compressed, checksummed, sent and stored.',
  Replica:
    'A copy of a partition on one broker. The replication factor is the number of replicas, the leader included.',
  Retention: 'Deleting a partition’s oldest segments by age or size, whether or not they have been read.',
  Retriable:
    'Kafka’s flag for an error after which the same request can succeed, perhaps at another broker. An error without it need not be fatal: a client may recover with a different request.',
  Segment:
    'One file of a partition’s log, named after its base offset. Only the newest, the active segment, is appended to.',
  'Share group':
    'Consumers that read the same partitions together. Each record is locked for one member at a time, and acknowledged on its own (KIP-932).',
  'Static member':
    'A consumer with a group.instance.id. It can restart within the session timeout without causing a rebalance (KIP-345).',
  Struct:
    'A group of fields that follow each other in a fixed order. A header, a body and each topic in an array of topics are structs.',
  'Tag buffer':
    'The end of every struct in a flexible version: the count of its tagged fields, and then these fields. Most tag buffers are empty, which is the single byte 00.',
  'Tagged field':
    'An optional field of a flexible version, sent with its tag and size. A reader skips the tags that it does not know (KIP-482).',
  'Throttle time': 'How long a client should pause because it exceeded a quota (KIP-219).',
  Tombstone: 'A record with a null value. In a compacted topic it deletes its key.',
  Topic: 'A named stream of records, divided into partitions. Records are ordered only within a partition.',
  'Topic id': 'The UUID that a topic gets when it is created. A new topic with the same name has another (KIP-516).',
  Transaction:
    'Writes to several partitions, and perhaps offset commits, that are all committed or all aborted. Each partition gets its marker separately, so they do not become visible at the same instant.',
  __cluster_metadata: 'The log in which the KRaft controllers store topics, brokers and configs.',
  __consumer_offsets: 'The internal topic in which group coordinators store committed offsets and group state.',
  __transaction_state: 'The internal topic in which transaction coordinators store the state of transactions.',
}
