/** Wrong values in the fields that are no check's subject. */
import { set, type Struct } from './broker-mistakes.ts'

/** By API, wrong values of fields. They are planted all at once, and `consistency` must name each. */
const WRONG_FIELDS: Readonly<Record<string, Struct>> = {
  ApiVersions: { finalizedFeaturesEpoch: -1n },
  Metadata: { isInternal: false, topicAuthorizedOperations: 0, clusterAuthorizedOperations: 0 },
  DescribeTopicPartitions: { leaderEpoch: 7 },
  DescribeCluster: { clusterId: 'other', controllerId: -1, isFenced: true, rack: 'other' },
  Produce: { logStartOffset: -1n },
  Fetch: { logStartOffset: -1n },
  ListOffsets: { leaderEpoch: -1 },
  OffsetForLeaderEpoch: { leaderEpoch: -1 },
  JoinGroup: { protocolType: null, skipAssignment: true },
  SyncGroup: { protocolName: null },
  DescribeGroups: { clientHost: '', clientId: '', authorizedOperations: -(2 ** 31) },
  ConsumerGroupDescribe: { groupEpoch: 0, assignorName: '', subscribedTopicNames: [], memberType: -1 },
  CreateTopics: { numPartitions: -1, replicationFactor: -1, configSource: -1 },
  DescribeConfigs: { configType: 0, configSource: 0, readOnly: true, synonyms: [], documentation: null },
}

export const FIELD_MISTAKES = {
  /** As the API and the start of the finding, such as `Fetch` and `LogStartOffset is`. */
  findings: Object.entries(WRONG_FIELDS).flatMap(([api, fields]) =>
    Object.keys(fields).map((name) => [api, `${name[0]!.toUpperCase()}${name.slice(1)} is`] as const),
  ),
  responses: Object.fromEntries(
    Object.entries(WRONG_FIELDS).map(([api, fields]) => [
      api,
      (body: Struct) => Object.entries(fields).forEach(([name, value]) => set(name, value)(body)),
    ]),
  ),
}