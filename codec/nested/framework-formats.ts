/**
 * Structures of Connect, MirrorMaker 2 and Streams. Kafka writes them by hand, so they are not in its catalog, but they fit
 * its schema language. Each names the Kafka class that defines it.
 */
import { messageFromJson } from '../schema/parse.ts'
import type { NestedFormat } from './nested-format.ts'
import { type Leading, structureFormat } from './catalog-formats.ts'

type Field = Readonly<Record<string, unknown>>

const field = (name: string, type: string, about: string, more?: Field): Field => ({
  name,
  type,
  versions: '0+',
  about,
  ...more,
})

function define(
  name: string,
  group: NestedFormat['group'],
  leading: Leading,
  validVersions: string,
  fields: Field[],
): NestedFormat {
  const schema = messageFromJson({ type: 'data', name, validVersions, flexibleVersions: 'none', fields })
  return structureFormat(schema, group, leading)
}

const TOPIC = field('Topic', 'string', 'Name of the topic.')
const PARTITION = field('Partition', 'int32', 'Index of the partition.')

/** ConnectProtocol and IncrementalCooperativeConnectProtocol. The protocols default, compatible and sessioned are v0 to v2. */
export const CONNECT_METADATA = define('ConnectWorkerMetadata', 'groups', 'version', '0-2', [
  field('Url', 'string', "URL of the worker's REST API."),
  field('ConfigOffset', 'int64', 'How far the worker has read the config topic.'),
  field('Allocation', 'bytes', 'The assignment that the worker has now; null if it has none.', {
    versions: '1+',
    nullableVersions: '1+',
  }),
])

const connectors = (name: string, about: string, more?: Field): Field =>
  field(name, `[]${name}Connector`, about, {
    nullableVersions: '1+',
    fields: [
      field('Connector', 'string', 'Name of the connector.'),
      field('Tasks', '[]int32', 'IDs of its tasks; -1 is the connector itself.'),
    ],
    ...more,
  })

export const CONNECT_ASSIGNMENT = define('ConnectAssignment', 'groups', 'version', '0-2', [
  field('Error', 'int16', "0, or 1 if the leader's config offset is behind that of a member."),
  field('Leader', 'string', 'Member ID of the leader.'),
  field('LeaderUrl', 'string', "URL of the leader's REST API."),
  field('ConfigOffset', 'int64', 'Offset in the config topic that the assignment is based on.'),
  connectors('Assignment', 'Connectors and tasks that the worker should start.'),
  connectors('Revoked', 'Connectors and tasks that the worker must stop.', { versions: '1+' }),
  field('Delay', 'int32', 'Time in ms until the next rebalance, while a lost worker may return.', { versions: '1+' }),
])

/** Kafka class Heartbeat. */
const HEARTBEAT_KEY = define('MirrorHeartbeatKey', 'topics', 'none', '0', [
  field('SourceClusterAlias', 'string', 'Alias of the cluster that is mirrored.'),
  field('TargetClusterAlias', 'string', 'Alias of the cluster that it is mirrored to.'),
])
const HEARTBEAT_VALUE = define('MirrorHeartbeatValue', 'topics', 'version', '0', [
  field('Timestamp', 'int64', 'When the heartbeat was sent, in Unix ms.'),
])

const OFFSETS = [
  field('UpstreamOffset', 'int64', 'Offset in the source cluster.'),
  field('DownstreamOffset', 'int64', 'The corresponding offset in the target cluster.'),
]

/** Kafka class Checkpoint. */
const CHECKPOINT_KEY = define('MirrorCheckpointKey', 'topics', 'none', '0', [
  field('Group', 'string', 'ID of the consumer group.'),
  TOPIC,
  PARTITION,
])
const CHECKPOINT_VALUE = define('MirrorCheckpointValue', 'topics', 'version', '0', [
  ...OFFSETS,
  field('Metadata', 'string', 'The string that was committed with the offset.'),
])

/** Kafka class OffsetSync. */
const OFFSET_SYNC_KEY = define('MirrorOffsetSyncKey', 'topics', 'none', '0', [TOPIC, PARTITION])
const OFFSET_SYNC_VALUE = define('MirrorOffsetSyncValue', 'topics', 'none', '0', OFFSETS)

/** A mirrored topic has the alias of its source in front, and the separator can be changed. */
export const MIRROR_TOPICS: readonly {
  readonly name: RegExp
  readonly key: NestedFormat
  readonly value: NestedFormat
}[] = [
  { name: /(?:^|[._-])heartbeats$/, key: HEARTBEAT_KEY, value: HEARTBEAT_VALUE },
  { name: /[._-]checkpoints[._-]+internal$/, key: CHECKPOINT_KEY, value: CHECKPOINT_VALUE },
  { name: /^mm2-offset-syncs[._-].*internal$/, key: OFFSET_SYNC_KEY, value: OFFSET_SYNC_VALUE },
]

const TASK = [
  field('Subtopology', 'int32', 'ID of the subtopology.'),
  PARTITION,
  field('TopologyName', '[]uint16', 'Name of the topology in UTF-16 code units; usually empty.', { versions: '10+' }),
]

const hosts = (name: string, about: string, versions: string): Field =>
  field(name, `[]${name}Host`, about, {
    versions,
    fields: [
      field('Host', 'string', 'Host for interactive queries (application.server).'),
      field('Port', 'int32', 'Port for interactive queries.'),
      field('Partitions', `[]${name}Partition`, 'The partitions that it has state of.', {
        fields: [
          { ...TOPIC, versions: '2-4' },
          field('TopicIndex', 'int32', 'Index of the topic in Topics.', { versions: '5+' }),
          PARTITION,
        ],
      }),
    ],
  })

/** AssignmentInfo: the user data of an assignment under the assignor `stream`. */
export const STREAMS_ASSIGNMENT = define('StreamsAssignmentInfo', 'groups', 'inBody', '1-11', [
  field('Version', 'int32', 'Version of this structure.'),
  field('CommonlySupportedVersion', 'int32', 'The latest version that all members support.', { versions: '3+' }),
  field('ActiveTasks', '[]ActiveTask', 'Tasks to process, one for each assigned partition.', { fields: TASK }),
  field('StandbyTasks', '[]StandbyTask', 'Tasks whose state the member should replicate.', {
    fields: [
      ...TASK,
      field('Partitions', '[]StandbyPartition', 'The input partitions of the task.', { fields: [TOPIC, PARTITION] }),
    ],
  }),
  field('Topics', '[]IndexedTopic', 'Topic names, which the hosts refer to by index.', {
    versions: '5+',
    fields: [field('TopicIndex', 'int32', 'The index that stands for the topic.'), TOPIC],
  }),
  hosts('ActiveHosts', 'Which instance processes which partitions.', '2+'),
  hosts('StandbyHosts', 'Which instance has a standby of which partitions.', '6+'),
  field('AssignorError', 'int32', '0, or why the assignment failed, such as 1 for a missing source topic.', {
    versions: '4+',
  }),
  field('NextRebalanceMs', 'int64', 'When to rebalance again, in Unix ms; the largest int64 for never.', {
    versions: '7+',
  }),
])

export const FRAMEWORK_FORMATS: readonly NestedFormat[] = [
  CONNECT_METADATA,
  CONNECT_ASSIGNMENT,
  STREAMS_ASSIGNMENT,
  ...MIRROR_TOPICS.flatMap(({ key, value }) => [key, value]),
]
