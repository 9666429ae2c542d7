/** The fields that say which one an array's element is. Kafka's schemas have several names for each, and mark only some as keys. */

export const TOPIC_NAME_FIELDS: readonly string[] = ['Name', 'Topic', 'TopicName']
export const PARTITION_FIELDS: readonly string[] = ['PartitionIndex', 'Partition', 'PartitionId', 'Index']
/** Arrays of partition indexes, if their elements are numbers. */
export const PARTITION_LIST_FIELDS: readonly string[] = ['Partitions', 'PartitionIndexes', 'PartitionIds']
export const MEMBER_FIELDS: readonly string[] = ['MemberId', 'GroupInstanceId']
const OTHER_FIELDS: readonly string[] = [
  'GroupId',
  'TransactionalId',
  'Key',
  'ResourceName',
  'User',
  'LogDir',
  'Feature',
]

export const isIdentifyingField = (name: string): boolean =>
  [TOPIC_NAME_FIELDS, PARTITION_FIELDS, MEMBER_FIELDS, OTHER_FIELDS].some((names) => names.includes(name))

/** The fields of the body that a response without an error repeats, if its request has them. */
export const ECHOED_FIELDS: readonly string[] = ['MemberId', 'ProtocolType', 'EndpointType', 'ProtocolName']
