/** What each family of clients calls a setting. */

export const CLIENT_FAMILIES = ['java', 'librdkafka', 'sarama', 'franz-go', 'kafkajs', 'kafka-python'] as const
export type ClientFamily = (typeof CLIENT_FAMILIES)[number]

/** A neutral phrase, then the names in the order of the families. Null where a family has no such setting. */
type Name = string | null
type Names = readonly [neutral: string, Name, Name, Name, Name, Name, Name]

// prettier-ignore
export const SETTINGS = {
  acks: ['acks', 'acks', 'acks', 'Producer.RequiredAcks', 'RequiredAcks', 'acks', 'acks'],
  idempotence: ['idempotence', 'enable.idempotence', 'enable.idempotence', 'Producer.Idempotent', 'idempotence by removing DisableIdempotentWrite', 'idempotent', 'enable_idempotence'],
  linger: ['the time that the producer waits to fill a batch', 'linger.ms', 'linger.ms', 'Producer.Flush.Frequency', 'ProducerLinger', null, 'linger_ms'],
  requestSize: ['the maximum size of a request', 'max.request.size', 'message.max.bytes', 'Producer.MaxMessageBytes', 'ProducerBatchMaxBytes', null, 'max_request_size'],
  produceTimeout: ['the timeout of Produce requests', 'request.timeout.ms', 'request.timeout.ms', 'Producer.Timeout', 'ProduceRequestTimeout', 'timeout', 'request_timeout_ms'],
  responseTimeout: ['the time that the client waits for a response', 'request.timeout.ms', 'socket.timeout.ms', 'Net.ReadTimeout', 'RequestTimeoutOverhead', 'requestTimeout', 'request_timeout_ms'],
  retryBackoff: ['the pause between retries', 'retry.backoff.ms', 'retry.backoff.ms', 'Producer.Retry.Backoff', 'RetryBackoffFn', 'retry.initialRetryTime', 'retry_backoff_ms'],
  metadataAge: ['the maximum age of metadata', 'metadata.max.age.ms', 'topic.metadata.refresh.interval.ms', 'Metadata.RefreshFrequency', 'MetadataMaxAge', 'metadataMaxAge', 'metadata_max_age_ms'],
  idleTimeout: ["the client's idle timeout", 'connections.max.idle.ms', 'connections.max.idle.ms', null, 'ConnIdleTimeout', null, 'connections_max_idle_ms'],
  compression: ['the compression codec', 'compression.type', 'compression.type', 'Producer.Compression', 'ProducerBatchCompression', 'compression', 'compression_type'],
  partitioner: ['the partitioner', 'partitioner.class', 'partitioner', 'Producer.Partitioner', 'RecordPartitioner', 'createPartitioner', 'partitioner'],
  transactionalId: ['transactional id', 'transactional.id', 'transactional.id', 'Producer.Transaction.ID', 'TransactionalID', 'transactionalId', 'transactional_id'],
  transactionTimeout: ['the transaction timeout', 'transaction.timeout.ms', 'transaction.timeout.ms', 'Producer.Transaction.Timeout', 'TransactionTimeout', 'transactionTimeout', 'transaction_timeout_ms'],
  fetchWait: ['MaxWaitMs', 'fetch.max.wait.ms', 'fetch.wait.max.ms', 'Consumer.MaxWaitTime', 'FetchMaxWait', 'maxWaitTimeInMs', 'fetch_max_wait_ms'],
  fetchMinBytes: ['MinBytes', 'fetch.min.bytes', 'fetch.min.bytes', 'Consumer.Fetch.Min', 'FetchMinBytes', 'minBytes', 'fetch_min_bytes'],
  offsetStart: ['where the consumer starts without a committed offset', 'auto.offset.reset', 'auto.offset.reset', 'Consumer.Offsets.Initial', 'ConsumeStartOffset', 'fromBeginning', 'auto_offset_reset'],
  offsetReset: ['where the consumer starts without a valid offset', 'auto.offset.reset', 'auto.offset.reset', 'Consumer.Offsets.Initial', 'ConsumeResetOffset', 'fromBeginning', 'auto_offset_reset'],
  autoCommit: ['automatic commits', 'enable.auto.commit', 'enable.auto.commit', 'Consumer.Offsets.AutoCommit.Enable', null, 'autoCommit', 'enable_auto_commit'],
  pollRecords: ['the number of records handled at once', 'max.poll.records', null, null, 'the limit given to PollRecords', null, 'max_poll_records'],
  pollInterval: ['the poll interval', 'max.poll.interval.ms', 'max.poll.interval.ms', 'Consumer.Group.Rebalance.Timeout', 'RebalanceTimeout', 'rebalanceTimeout', 'max_poll_interval_ms'],
  sessionTimeout: ['the session timeout', 'session.timeout.ms', 'session.timeout.ms', 'Consumer.Group.Session.Timeout', 'SessionTimeout', 'sessionTimeout', 'session_timeout_ms'],
  instanceId: ['group instance id', 'group.instance.id', 'group.instance.id', 'Consumer.Group.InstanceId', 'InstanceID', null, 'group_instance_id'],
  assignor: ['assignor', 'partition.assignment.strategy', 'partition.assignment.strategy', 'Consumer.Group.Rebalance.GroupStrategies', 'Balancers', 'partitionAssigners', 'partition_assignment_strategy'],
  securityProtocol: ['the security protocol', 'security.protocol', 'security.protocol', null, null, null, 'security_protocol'],
  saslMechanism: ['the SASL mechanism', 'sasl.mechanism', 'sasl.mechanism', 'Net.SASL.Mechanism', 'the mechanism in kgo.SASL', 'sasl.mechanism', 'sasl_mechanism'],
  password: ["the client's settings", 'sasl.jaas.config', 'sasl.password', 'Net.SASL.Password', 'kgo.SASL', 'sasl.password', 'sasl_plain_password'],
  apiVersion: ['the Kafka version that the client assumes', null, null, 'Version', 'MaxVersions', null, 'api_version'],
  sasl: ['SASL', 'security.protocol', 'security.protocol', 'Net.SASL.Enable', 'kgo.SASL', 'sasl', 'security_protocol'],
  tls: ['TLS', 'security.protocol', 'security.protocol', 'Net.TLS.Enable', 'DialTLSConfig', 'ssl', 'security_protocol'],
  bootstrap: ['the bootstrap servers', 'bootstrap.servers', 'bootstrap.servers', 'the addresses given to NewClient', 'SeedBrokers', 'brokers', 'bootstrap_servers'],
  groupId: ['the group id', 'group.id', 'group.id', 'the group given to NewConsumerGroup', 'ConsumerGroup', 'groupId', 'group_id'],
  autoCreate: ['automatic topic creation', 'allow.auto.create.topics', 'allow.auto.create.topics', 'Metadata.AllowAutoTopicCreation', 'AllowAutoTopicCreation', 'allowAutoTopicCreation', 'allow_auto_create_topics'],
  batchSize: ['the size of a batch', 'batch.size', 'batch.size', 'Producer.MaxMessageBytes', 'ProducerBatchMaxBytes', null, 'batch_size'],
  inFlight: ['the number of requests in flight', 'max.in.flight.requests.per.connection', 'max.in.flight.requests.per.connection', 'Net.MaxOpenRequests', 'MaxProduceRequestsInflightPerBroker', 'maxInFlightRequests', 'max_in_flight_requests_per_connection'],
  deliveryTimeout: ['the time in which a record must be delivered', 'delivery.timeout.ms', 'delivery.timeout.ms', null, 'RecordDeliveryTimeout', null, 'delivery_timeout_ms'],
  blockTimeout: ['the time that sending may block', 'max.block.ms', null, null, null, null, 'max_block_ms'],
  fetchMaxBytes: ['MaxBytes', 'fetch.max.bytes', 'fetch.max.bytes', 'Consumer.Fetch.MaxBytes', 'FetchMaxBytes', 'maxBytes', 'fetch_max_bytes'],
  fetchPartitionBytes: ['PartitionMaxBytes', 'max.partition.fetch.bytes', 'max.partition.fetch.bytes', 'Consumer.Fetch.Default', 'FetchMaxPartitionBytes', 'maxBytesPerPartition', 'max_partition_fetch_bytes'],
  remoteAssignor: ["the broker's assignor", 'group.remote.assignor', 'group.remote.assignor', null, 'Balancers', null, null],
} as const satisfies Record<string, Names>

export type Setting = keyof typeof SETTINGS

/** The row for a setting of the Java client. Of several, the last has its main sense, unless `sense` is one of them. */
export function findSetting(javaName: string, sense?: Setting): Setting | undefined {
  if (sense && SETTINGS[sense][1] === javaName) return sense
  return (Object.keys(SETTINGS) as Setting[]).findLast((key) => SETTINGS[key][1] === javaName)
}
