/** The request fields that the Java client fills from a config. e2e/kafka/settings.test.ts checks each with that client. */

export interface ClientSetting {
  readonly config: string
  readonly api: string
  readonly path: string
}

const CONFIGS_BY_API: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Produce: {
    'header.clientId': 'client.id',
    'body.TransactionalId': 'transactional.id',
    'body.Acks': 'acks',
    'body.TimeoutMs': 'request.timeout.ms',
    'body.TopicData[0].PartitionData[0].Records.batch[0].attributes': 'compression.type',
  },
  InitProducerId: { 'body.TransactionalId': 'transactional.id', 'body.TransactionTimeoutMs': 'transaction.timeout.ms' },
  EndTxn: { 'body.TransactionalId': 'transactional.id' },
  Metadata: { 'body.AllowAutoTopicCreation': 'allow.auto.create.topics' },
  Fetch: {
    'body.MaxWaitMs': 'fetch.max.wait.ms',
    'body.MinBytes': 'fetch.min.bytes',
    'body.MaxBytes': 'fetch.max.bytes',
    'body.IsolationLevel': 'isolation.level',
    'body.Topics[0].Partitions[0].PartitionMaxBytes': 'max.partition.fetch.bytes',
    'body.RackId': 'client.rack',
  },
  ListOffsets: {
    'body.IsolationLevel': 'isolation.level',
    'body.Topics[0].Partitions[0].Timestamp': 'auto.offset.reset',
  },
  JoinGroup: {
    'body.GroupId': 'group.id',
    'body.SessionTimeoutMs': 'session.timeout.ms',
    'body.RebalanceTimeoutMs': 'max.poll.interval.ms',
    'body.GroupInstanceId': 'group.instance.id',
    'body.Protocols[0].Name': 'partition.assignment.strategy',
  },
  SyncGroup: { 'body.GroupId': 'group.id', 'body.GroupInstanceId': 'group.instance.id' },
  OffsetCommit: { 'body.GroupId': 'group.id', 'body.GroupInstanceId': 'group.instance.id' },
  ConsumerGroupHeartbeat: {
    'body.GroupId': 'group.id',
    'body.InstanceId': 'group.instance.id',
    'body.RackId': 'client.rack',
    'body.RebalanceTimeoutMs': 'max.poll.interval.ms',
    'body.ServerAssignor': 'group.remote.assignor',
  },
  SaslHandshake: { 'body.Mechanism': 'sasl.mechanism' },
}

export const listClientSettings = (): ClientSetting[] =>
  Object.entries(CONFIGS_BY_API).flatMap(([api, fields]) =>
    Object.entries(fields).map(([path, config]) => ({ config, api, path })),
  )
