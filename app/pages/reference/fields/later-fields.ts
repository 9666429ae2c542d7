/**
 * Fields that Kafka added to a version that was already released, with the first release that has each. Most are tagged.
 * They were found by comparing the schemas in the kafka-clients jars from 2.4, the first with tags, to 4.4.
 */
export const LATER_FIELDS: readonly (readonly [field: string, release: string])[] = [
  ['ApiVersionsResponse.SupportedFeatures', '2.7'],
  ['ApiVersionsResponse.FinalizedFeaturesEpoch', '2.7'],
  ['ApiVersionsResponse.FinalizedFeatures', '2.7'],
  ['FetchResponse.Responses.Partitions.SnapshotId', '2.8'],
  ['ApiVersionsResponse.ZkMigrationReady', '3.4'],
  ['UpdateMetadataRequest.Type', '3.7'],
  ['ReadShareGroupStateSummaryResponse.Results.Partitions.LeaderEpoch', '4.1'],
]
