/** An ErrorCode before a ThrottleTimeMs of 0 still decodes: as the upper half of the throttle time, before an error code of 0. */
import type { Layout } from '../layout/layout.ts'

/** UNKNOWN_SERVER_ERROR and UNSUPPORTED_VERSION. */
const ERRORS_OF_ANY_API = [-1, 35]

/**
 * By API key, the other errors of each response that has these two fields in a row. It is an excerpt of
 * `listApisReturning`, whose texts are too large to load with the decoder. A test keeps the two equal.
 */
const ERRORS_BY_API: Readonly<Record<number, readonly number[]>> = {
  1: [1, 2, 3, 6, 8, 9, 29, 43, 56, 70, 71, 74, 75, 76, 100, 103, 104, 106, 109], // Fetch
  10: [14, 15, 30, 42, 53], // FindCoordinator
  11: [14, 15, 16, 23, 24, 25, 26, 30, 79, 81, 82], // JoinGroup
  12: [15, 16, 22, 24, 25, 27, 30, 82], // Heartbeat
  13: [14, 15, 16, 24, 25, 30, 82], // LeaveGroup
  14: [15, 16, 22, 23, 24, 25, 27, 30, 82], // SyncGroup
  16: [14, 15], // ListGroups
  22: [14, 15, 16, 31, 47, 50, 51, 53, 90, 120], // InitProducerId
  24: [3, 14, 15, 16, 29, 47, 48, 49, 51, 53, 55, 90, 120], // AddPartitionsToTxn
  25: [14, 15, 16, 30, 47, 48, 49, 51, 53, 90, 120], // AddOffsetsToTxn
  26: [14, 15, 16, 47, 48, 49, 51, 53, 90, 120], // EndTxn
  29: [31, 54], // DescribeAcls
  35: [31, 56], // DescribeLogDirs
  43: [3, 7, 31, 41, 80, 83, 84], // ElectLeaders
  45: [3, 7, 31, 38, 39, 41, 85], // AlterPartitionReassignments
  46: [7, 31], // ListPartitionReassignments
  48: [31, 42], // DescribeClientQuotas
  50: [31, 91, 92], // DescribeUserScramCredentials
  56: [31, 41, 74, 77, 95, 100, 107, 108], // AlterPartition
  57: [7, 31, 41, 42, 95, 96], // UpdateFeatures
  59: [6, 8, 31, 74, 75, 98, 99, 104], // FetchSnapshot
  60: [31, 114, 115], // DescribeCluster
  62: [7, 31, 41, 101, 104, 119], // BrokerRegistration
  63: [7, 31, 41, 77], // BrokerHeartbeat
  64: [7, 31, 41, 102], // UnregisterBroker
  66: [14, 15, 128], // ListTransactions
  67: [31, 41, 77], // AllocateProducerIds
  68: [14, 15, 16, 25, 29, 30, 42, 69, 81, 110, 111, 112, 128], // ConsumerGroupHeartbeat
  70: [31, 41], // ControllerRegistration
  71: [42, 89], // GetTelemetrySubscriptions
  72: [42, 76, 87, 89, 117, 118], // PushTelemetry
  73: [3, 6, 31, 41, 77, 100], // AssignReplicasToDirs
  74: [31], // ListConfigResources
  76: [14, 15, 16, 25, 29, 30, 42, 69, 81, 110], // ShareGroupHeartbeat
  78: [2, 3, 6, 29, 30, 42, 56, 100, 121, 122, 123, 133], // ShareFetch
  79: [3, 6, 29, 30, 42, 56, 100, 121, 122, 123], // ShareAcknowledge
  80: [6, 7, 31, 42, 104, 126], // AddRaftVoter
  81: [6, 7, 31, 42, 104, 127], // RemoveRaftVoter
  82: [6, 7, 31, 42, 74, 104, 127], // UpdateRaftVoter
  88: [14, 15, 16, 25, 29, 30, 31, 42, 69, 81, 110, 111, 130], // StreamsGroupHeartbeat
  91: [3, 14, 15, 16, 29, 30, 42, 56, 68, 69], // AlterShareGroupOffsets
  92: [3, 14, 15, 16, 29, 30, 42, 56, 68, 69], // DeleteShareGroupOffsets
  93: [14, 16, 25, 30, 42, 69, 135], // StreamsGroupTopologyDescriptionUpdate
  94: [7, 31, 41, 42, 136], // UnregisterController
}

export function findErrorAsThrottle(layout: Layout): { row: number; errorCode: number } | undefined {
  const { side, apiKey = -1 } = layout.subject
  const row = side === 'response' ? layout.row('body.ThrottleTimeMs') : -1
  if (row < 0 || layout.row('body.ErrorCode') !== row + 1 || layout.value(row + 1) !== 0) return undefined
  const errorCode = Number(layout.value(row)) / 65_536
  const isReturned = ERRORS_OF_ANY_API.includes(errorCode) || ERRORS_BY_API[apiKey]?.includes(errorCode)
  return isReturned ? { row, errorCode } : undefined
}
