/**
 * Every Kafka setting that our texts name, by who has it. app/features/search/search-settings.landing.test.ts finds the missing
 * ones. After adding one, run `npm run kafka:settings`, which checks its owner and generates its type and default.
 */

const PRODUCER = {
  acks: 'Decides when the leader acknowledges a write. With 0 it sends no response, with 1 it responds once it has appended the records, and with all or -1 once every in-sync replica has them.',
  'batch.size':
    'The size to which the producer fills a partition’s record batch. A larger record gets a batch of its own.',
  'buffer.memory':
    'The memory for records that are not yet acknowledged. When it is full, send() blocks for up to max.block.ms.',
  'compression.type':
    'The codec with which the producer compresses each batch. A topic has a setting of this name too. If the topic’s value is producer, the broker keeps each batch as it is, and otherwise it converts the batch to the topic’s codec.',
  'delivery.timeout.ms': 'How long a record may wait and be retried before send() reports a failure.',
  'enable.idempotence':
    'Lets the leader recognize a retried batch, so that it is written once and in order. It needs acks=all, retries, and at most 5 requests in flight. Unless it is set explicitly, the Java client turns it off if acks or retries conflict. Since Kafka 4.0, the Java producer refuses to start with more requests in flight.',
  'linger.ms': 'How long the producer waits for more records before it sends a batch that is not full.',
  'max.block.ms': 'How long send() and the transaction calls may block, such as for metadata or buffer space.',
  'max.in.flight.requests.per.connection':
    'How many requests may await their response on each connection. If this is above 1 and idempotence is off, a retry can reorder records.',
  'max.request.size':
    'The Java producer refuses a record that is larger than this before compression, and keeps each Produce request to about this size.',
  'partitioner.class':
    'The class that chooses each record’s partition. By default, the Java client hashes the key. Records without a key go to one partition for a batch at a time.',
  retries: 'How many times a batch is sent again after a retriable error, within delivery.timeout.ms.',
  'transaction.timeout.ms':
    'How long a transaction may stay open before the coordinator aborts it. The time starts when its first partition is added.',
  'transactional.id':
    'Enables transactions, and identifies the producer across restarts. A new producer with the same ID locks out the old one.',
}

const CONSUMER = {
  'allow.auto.create.topics':
    'Whether the consumer’s Metadata requests may create the topics that it asks for, if the broker has auto.create.topics.enable. The Java producer always allows it.',
  'auto.commit.interval.ms': 'The time between two automatic commits, if enable.auto.commit is on.',
  'auto.offset.reset':
    'Where the consumer starts in a partition if its group has no committed offset, or if its offset is out of range. With none, the Java client throws an exception instead.',
  'client.rack':
    'The client’s rack, to be compared with broker.rack. With a replica selector on the brokers, a consumer can then fetch from a follower in its rack (KIP-392).',
  'enable.auto.commit':
    'The consumer commits the offsets of what poll() has returned, every auto.commit.interval.ms. The classic Java consumer does so only within poll(), and also before it rejoins its group and when it closes.',
  'fetch.max.bytes':
    'The most record data in one Fetch response. The first batch of the first partition with records is returned even if it is larger. Brokers have a limit of this name too, and the lower one applies.',
  'fetch.max.wait.ms': 'How long the broker may hold a Fetch while it has less than fetch.min.bytes to return.',
  'fetch.min.bytes':
    'The broker holds a Fetch until it has this much to return, or until fetch.max.wait.ms has passed.',
  'group.id':
    'The consumer’s group. Its members share the partitions of their topics, and offsets are committed under this name.',
  'group.instance.id':
    'Makes the consumer a static member, which does not leave its group when it closes. If it returns within the session timeout, it gets its partitions back without a rebalance (KIP-345).',
  'group.protocol':
    'Chooses how the consumer talks to its group. The value classic uses JoinGroup and SyncGroup, and the value consumer uses ConsumerGroupHeartbeat (KIP-848).',
  'group.remote.assignor':
    'Chooses one of the broker’s group.consumer.assignors, if group.protocol is consumer. If no member names one, the first is used.',
  'heartbeat.interval.ms': 'The time between the Heartbeat requests of a member of a classic group.',
  'isolation.level':
    'With read_committed, the consumer reads only up to the first open transaction, and drops the records of aborted ones. With read_uncommitted, it also gets the records of open and aborted transactions.',
  'max.partition.fetch.bytes':
    'The most record data for one partition in a Fetch response. Only the first partition with records may exceed it, by returning one larger batch.',
  'max.poll.interval.ms':
    'The longest time between two calls of poll(). If it is exceeded, the consumer leaves its group; a static member only stops its heartbeats. This time is also how long the coordinator waits for the member in a rebalance.',
  'max.poll.records': 'Limits what one poll() returns from the consumer’s buffer, not the size of a Fetch.',
  'partition.assignment.strategy':
    'The assignment strategies that a member of a classic group supports, the preferred one first. The coordinator picks one that all members have, and the group’s leader runs it.',
  'session.timeout.ms':
    'The coordinator removes a member of a classic group after this time without a heartbeat. It must be between the broker’s group.min.session.timeout.ms and group.max.session.timeout.ms.',
  'share.acknowledgement.mode':
    'With implicit, a share consumer accepts all records at its next poll or commit. With explicit, it must acknowledge each record itself.',
  'value.deserializer': 'The class that turns the bytes of a record’s value into an object.',
}

const CLIENT = {
  'bootstrap.servers':
    'The brokers that a client first asks for Metadata. The client then connects to the addresses in the response.',
  'client.id':
    'A name that the client sends in each request header, for logs, metrics and quotas. If it is not set, the Java client makes one up, such as producer-1.',
  'config.providers': 'Classes that replace variables in other settings, such as a password from a file.',
  'connections.max.idle.ms': 'An idle connection is closed after this time. Brokers have the same setting.',
  'enable.metrics.push': 'Whether the client sends GetTelemetrySubscriptions, and then PushTelemetry (KIP-714).',
  'metadata.max.age.ms': 'The client sends Metadata after this time, even if no error suggests a change.',
  'request.timeout.ms':
    'How long the client waits for a response before it closes the connection, and retries or fails. The Java producer also sends it as the time that the leader may wait for replicas.',
  'retry.backoff.ms': 'The pause before the first retry of a failed request.',
  'sasl.jaas.config': 'The login module and credentials that go into SaslAuthenticate.',
  'sasl.mechanism':
    'How the client authenticates if security.protocol has SASL: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER, GSSAPI, or the mechanism of a plug-in.',
  'security.protocol':
    'Whether the connection uses TLS (SSL), SASL, both or neither. It must match the broker’s listener.',
  'ssl.enabled.protocols': 'The TLS versions that may be used. Brokers have the same setting.',
  'ssl.endpoint.identification.algorithm':
    'With the value https, the client checks that the broker’s certificate names the broker’s host. An empty value turns this check off.',
  'ssl.key.password': 'The password of the client’s private key.',
  'ssl.keystore.location': 'The file with the client’s certificate and private key, for mutual TLS.',
  'ssl.truststore.location': 'The file with the CA certificates that the client trusts.',
}

const ADMIN = {
  'bootstrap.controllers': 'Connects to KRaft controllers directly, in place of bootstrap.servers (KIP-919).',
}

const TOPIC = {
  'cleanup.policy':
    'With delete, old segments are removed. With compact, the last record of each key stays. A topic can have both.',
  'compression.gzip.level': 'The level at which the broker recompresses, if the topic’s compression.type is gzip.',
  'compression.lz4.level': 'The level at which the broker recompresses, if the topic’s compression.type is lz4.',
  'compression.zstd.level': 'The level at which the broker recompresses, if the topic’s compression.type is zstd.',
  'delete.retention.ms':
    'How long compaction keeps tombstones, the records that delete a key. It also applies to the marker of a transaction that has no records left.',
  'errors.deadletterqueue.group.enable':
    'Whether share groups may write undeliverable records to this topic (KIP-1191).',
  'file.delete.delay.ms': 'How long the files of a deleted segment stay on disk.',
  'flush.messages':
    'Forces the log to disk after this many records. By default, Kafka leaves that to the operating system and relies on replicas.',
  'flush.ms':
    'Forces the log to disk if it was last flushed at least this long ago. This works only if the broker also sets log.flush.scheduler.interval.ms, because by default the broker never checks.',
  'follower.replication.throttled.replicas':
    'The replicas whose fetching is throttled, as pairs of partition:broker, or * for all.',
  'index.interval.bytes': 'How much is appended to a segment between two entries of its offset index.',
  'internal.segment.bytes': 'Replaces segment.bytes in Kafka’s own tests, which need smaller segments.',
  'leader.replication.throttled.replicas':
    'The replicas that are throttled when they serve followers, as pairs of partition:broker, or * for all.',
  'local.retention.bytes':
    'How many bytes of a partition stay on the broker’s disk after they were copied to remote storage. With -2, retention.bytes applies.',
  'local.retention.ms':
    'How long a segment stays on the broker’s disk if it was copied to remote storage. With -2, retention.ms applies.',
  'max.compaction.lag.ms':
    'The longest time that a record stays ineligible for compaction. It can start a new segment before segment.ms.',
  'max.decompressed.message.bytes': 'The largest record that the broker accepts when it decompresses a batch.',
  'max.message.bytes': 'The largest record batch that the topic accepts, after compression.',
  'message.timestamp.after.max.ms':
    'How far a record’s timestamp may be ahead of the broker’s clock, if the topic uses CreateTime.',
  'message.timestamp.before.max.ms':
    'How far a record’s timestamp may be behind the broker’s clock, if the topic uses CreateTime.',
  'message.timestamp.type':
    'With CreateTime, records keep the producer’s timestamp. With LogAppendTime, the leader sets it.',
  'min.cleanable.dirty.ratio': 'A log is compacted once this share of it has not been compacted yet.',
  'min.compaction.lag.ms': 'How long a record is safe from compaction.',
  'min.insync.replicas':
    'If fewer replicas than this are in sync, the leader rejects writes with acks=all, and consumers see no new records. Current brokers cap the value at the partition’s number of replicas. Logs call this setting min.isr.',
  preallocate: 'Whether the file of a new segment gets its full size at once.',
  'remote.copy.lag.bytes':
    'A closed segment may be copied to remote storage once this many bytes follow it, or after remote.copy.lag.ms. -1 means the local retention size.',
  'remote.copy.lag.ms':
    'A closed segment may be copied to remote storage once its newest record is this old, or after remote.copy.lag.bytes. -1 means the local retention time.',
  'remote.log.copy.disable': 'Stops copying segments to remote storage. Those that are there can still be read.',
  'remote.log.delete.on.disable': 'Must be true to turn remote.storage.enable off, which deletes the remote segments.',
  'remote.storage.enable':
    'Whether closed segments are copied to remote storage (KIP-405). The brokers must have tiered storage.',
  'retention.bytes':
    'With cleanup.policy=delete, the oldest segment is removed if the partition still has this size without it. -1 means no limit.',
  'retention.ms':
    'How old the newest record of a segment gets before cleanup.policy=delete removes the segment. -1 means no limit.',
  'segment.bytes': 'The size at which the log starts a new segment. No batch can be larger.',
  'segment.index.bytes': 'The largest size of a segment’s index. A full index starts a new segment.',
  'segment.jitter.ms':
    'Up to this much is taken off segment.ms at random, so that partitions do not all start a segment at once.',
  'segment.ms':
    'A write starts a new segment if it is this much later than the first batch of the active one. The active segment is never compacted.',
  'unclean.leader.election.enable': 'Lets a replica that is not in sync become the leader, which can lose records.',
}

const GROUP = {
  'share.auto.offset.reset': 'Where a share group starts in a partition that it has not read yet.',
}

const BROKER = {
  'advertised.listeners':
    'The hosts and ports that Metadata gives to clients, which must be able to reach them. If it is not set, those in listeners are used.',
  'alter.config.policy.class.name': 'A plug-in that can refuse config changes with POLICY_VIOLATION.',
  'authorizer.class.name': 'The class that checks ACLs. Without one, everything is allowed.',
  'auto.create.topics.enable': 'Whether a Metadata request may create the unknown topics that it names.',
  'auto.leader.rebalance.enable': 'Whether the controller moves leadership back to each partition’s first replica.',
  'broker.heartbeat.interval.ms': 'The time between a broker’s BrokerHeartbeat requests.',
  'broker.rack': 'The broker’s rack, which Metadata reports and replica placement considers.',
  'broker.session.timeout.ms':
    'If a broker sends no heartbeat for this long, the controller takes its leaderships away and hides it from clients.',
  'connections.max.reauth.ms': 'The longest SASL session. A client must authenticate again before it ends (KIP-368).',
  'controlled.shutdown.enable': 'Whether a broker hands the partitions that it leads to other brokers before it stops.',
  'controller.quorum.auto.join.enable': 'Whether a controller adds itself to the voters with AddRaftVoter.',
  'controller.quorum.bootstrap.servers':
    'The controllers that a node first asks, to find the quorum’s leader (KIP-853).',
  'controller.quorum.election.timeout.ms':
    'How long a controller waits for the outcome of an election before it tries again. Each wait is random, up to twice this time.',
  'controller.quorum.fetch.timeout.ms':
    'A voter seeks election after this time without a successful Fetch. A leader resigns after 1.5 times as long without fetches from a majority.',
  'controller.quorum.voters': 'The ids and addresses of the controllers of a static quorum.',
  'cordoned.log.dirs': 'Log directories that get no new partitions.',
  'create.topic.policy.class.name': 'A plug-in that can refuse new topics with POLICY_VIOLATION.',
  'default.replication.factor': 'The number of replicas of a new topic that does not specify one.',
  'delegation.token.secret.key': 'The key that signs delegation tokens. Without it, they are disabled.',
  'delete.topic.enable': 'Whether DeleteTopics is allowed.',
  'group.consumer.assignors': 'The assignors that the coordinator offers to consumer groups; the first is the default.',
  'group.consumer.heartbeat.interval.ms': 'The interval that ConsumerGroupHeartbeat responses give to members.',
  'group.consumer.max.size': 'The most members that a group of the consumer protocol may have.',
  'group.consumer.session.timeout.ms': 'Replaces the client’s session.timeout.ms under the consumer protocol.',
  'group.coordinator.rebalance.protocols':
    'The group protocols that the coordinator accepts. Deprecated in favour of group.version, share.version and streams.version.',
  'group.initial.rebalance.delay.ms': 'How long the coordinator waits for more members of an empty classic group.',
  'group.max.session.timeout.ms': 'The largest session timeout that JoinGroup accepts.',
  'group.max.size': 'The most members that a classic group may have.',
  'group.min.session.timeout.ms': 'The smallest session timeout that JoinGroup accepts.',
  'group.share.assignors': 'The assignor that the coordinator uses for share groups.',
  'group.share.delivery.count.limit': 'How many times a record is delivered to a share group before it is archived.',
  'group.share.max.share.sessions': 'The most share sessions that a broker holds.',
  'group.share.max.size': 'The most members that a share group may have.',
  'group.share.record.lock.duration.ms': 'How long a member holds an acquired record before it can be delivered again.',
  'group.share.session.timeout.ms': 'A member of a share group is removed after this time without a heartbeat.',
  'group.streams.max.size': 'The most members that a streams group may have.',
  'group.streams.session.timeout.ms': 'A member of a streams group is removed after this time without a heartbeat.',
  'group.streams.topology.description.plugin.class':
    'A plug-in that stores the topology descriptions of streams groups.',
  'initial.broker.registration.timeout.ms': 'How long a starting broker tries BrokerRegistration before it exits.',
  listeners: 'The names, addresses and ports on which a node accepts connections.',
  'log.dirs':
    'The directories in which a broker stores its partitions. If it is not set, the broker uses a single directory, by default /tmp/kafka-logs.',
  'log.flush.scheduler.interval.ms':
    'How often the broker checks whether a topic’s flush.ms has passed. With the default, it never checks.',
  'log.retention.hours':
    'The default of a topic’s retention.ms, in hours. It is ignored if the broker sets the retention in minutes or with log.retention.ms.',
  'log.retention.ms': 'The default of a topic’s retention.ms. It takes precedence over log.retention.hours.',
  'max.connections.per.ip': 'The broker closes new connections from an address that already has this many.',
  'max.incremental.fetch.session.cache.slots':
    'The most fetch sessions that a broker holds, for consumers and followers together (KIP-227).',
  'message.max.bytes':
    'The default of a topic’s max.message.bytes. In librdkafka, a setting of this name limits the size of a request.',
  'node.id': 'The id of a broker or controller, unique in the cluster.',
  'num.partitions': 'The number of partitions of a new topic that does not specify one.',
  'offset.metadata.max.bytes': 'The longest metadata that OffsetCommit accepts with an offset.',
  'offsets.retention.minutes':
    'How long committed offsets are kept after their group becomes empty. If the group does not subscribe to the topic, the time counts from the last commit.',
  'offsets.topic.replication.factor':
    'The number of replicas of the topic __consumer_offsets. If there are fewer brokers, that topic cannot be created, and no group works.',
  'principal.builder.class': 'The class that turns an authenticated connection into a principal for ACLs.',
  'process.roles': 'Whether a KRaft node is a broker, a controller or both.',
  'producer.id.expiration.ms': 'How long a leader remembers the sequence numbers of an idle producer.',
  'replica.fetch.wait.max.ms': 'The value that followers send as MaxWaitMs in their Fetch requests.',
  'replica.lag.time.max.ms':
    'A follower no longer counts as in sync if it has not caught up with the leader for this long.',
  'sasl.enabled.mechanisms': 'The mechanisms that SaslHandshake accepts and lists. Each listener can have its own.',
  'socket.request.max.bytes':
    'The largest request that the broker accepts. If a request declares a larger size, the broker closes the connection.',
  'ssl.client.auth': 'Whether a TLS listener requests or requires a certificate from the client.',
  'telemetry.max.bytes': 'The largest metrics that PushTelemetry accepts.',
  'transaction.max.timeout.ms': 'The largest transaction timeout that InitProducerId accepts.',
  'transaction.state.log.replication.factor':
    'The number of replicas of the topic __transaction_state. If there are fewer brokers, that topic cannot be created.',
  'transactional.id.expiration.ms': 'How long the coordinator remembers an idle transactional id.',
  'unstable.api.versions.enable': 'Makes a broker accept API versions whose format can still change. For tests only.',
}

const FEATURE = {
  'eligible.leader.replicas.version':
    'From level 1 on, the controller tracks replicas that are no longer in sync but can safely lead (KIP-966).',
  'group.version': 'From level 1 on, groups can use the consumer protocol (KIP-848).',
  'kraft.version': 'From level 1 on, voters can be added and removed while the quorum runs (KIP-853).',
  'metadata.version': 'Decides which metadata records and inter-broker API versions the cluster uses.',
  'share.version': 'From level 1 on, share groups are enabled (KIP-932).',
  'streams.version': 'From level 1 on, streams groups are enabled (KIP-1071).',
  'transaction.version':
    'From level 2 on, Produce adds a partition to the transaction, and each transaction gets a new producer epoch (KIP-890).',
}

const LIBRDKAFKA = {
  'fetch.wait.max.ms': 'Fills MaxWaitMs in Fetch, as the Java client’s fetch.max.wait.ms does.',
  'sasl.mechanisms': 'Another name for sasl.mechanism.',
  'sasl.password': 'The password for PLAIN and SCRAM.',
  'sasl.username': 'The user name for PLAIN and SCRAM.',
  'socket.timeout.ms': 'How long the client waits for most responses.',
  'ssl.ca.location': 'The PEM file or directory with the CA certificates that the client trusts.',
  'ssl.certificate.location': 'The PEM file with the client’s certificate, for mutual TLS.',
  'ssl.key.location': 'The PEM file with the client’s private key.',
  'test.mock.num.brokers': 'Starts a mock cluster of this many brokers inside the client, and connects to it.',
  'topic.metadata.refresh.interval.ms': 'The time between periodic Metadata requests.',
}

/** Kafka reads these without listing them among the configs of a client or a broker. */
const AUTHORIZER = { 'super.users': 'The principals that are allowed everything, whatever the ACLs say.' }
const STREAMS = {
  'application.id': 'Names the application. It is the group id, and the prefix of its internal topics.',
  'application.server': 'The host and port at which an instance serves interactive queries.',
}
const CONNECT = {
  'rebalance.timeout.ms': 'How long a worker may take to rejoin in a rebalance. Fills RebalanceTimeoutMs in JoinGroup.',
}

export const SETTINGS_BY_OWNER = {
  Producer: PRODUCER,
  Consumer: CONSUMER,
  Client: CLIENT,
  'Admin client': ADMIN,
  Topic: TOPIC,
  Group: GROUP,
  Broker: BROKER,
  'Cluster feature': FEATURE,
  librdkafka: LIBRDKAFKA,
  Authorizer: AUTHORIZER,
  'Kafka Streams': STREAMS,
  'Kafka Connect': CONNECT,
} as const

export interface DescribedSetting {
  readonly name: string
  readonly owner: string
  readonly about: string
}

export const listDescribedSettings = (): DescribedSetting[] =>
  Object.entries(SETTINGS_BY_OWNER).flatMap(([owner, settings]) =>
    Object.entries<string>(settings).map(([name, about]) => ({ name, owner, about })),
  )
