/** Errors that healthy clients get. */
import { API, ERROR } from '../catalog/api-keys.ts'

/** Errors that are ordinary steps of the protocol, by API key and error code, with what the client does next. */
const USUAL_ERRORS: Readonly<Record<string, string>> = {
  '11 79': 'Routine: the member joins again with the member id that it was given',
  '12 27': 'Routine: the member rejoins the group',
  '18 35': 'Routine: the client retries with an older version',
  // Kafka 3.9 lists ConsumerGroupDescribe, but refuses it while the new group protocol is off.
  '69 35': 'Routine: the client uses DescribeGroups instead',
}

/** A sentence about such an error; undefined for others. */
export const usualError = (apiKey: number, code: number): string | undefined =>
  USUAL_ERRORS[`${String(apiKey)} ${String(code)}`]

/** "Not yet": clients retry these by themselves, and they matter only if they persist. */
const TRANSIENT_ERRORS: ReadonlySet<number> = new Set([
  ERROR.LEADER_NOT_AVAILABLE,
  ERROR.COORDINATOR_LOAD_IN_PROGRESS,
  ERROR.COORDINATOR_NOT_AVAILABLE,
  ERROR.NOT_COORDINATOR,
  ERROR.REBALANCE_IN_PROGRESS,
  ERROR.CONCURRENT_TRANSACTIONS,
  ERROR.FETCH_SESSION_ID_NOT_FOUND,
  ERROR.INVALID_FETCH_SESSION_EPOCH,
  ERROR.OFFSET_NOT_AVAILABLE,
  ERROR.UNSTABLE_OFFSET_COMMIT,
  ERROR.STALE_MEMBER_EPOCH,
])

export const isTransientError = (code: number): boolean => TRANSIENT_ERRORS.has(code)

/** Many applications create their topics at every start. */
export const isRoutineError = (apiKey: number, code: number): boolean =>
  isTransientError(code) ||
  usualError(apiKey, code) !== undefined ||
  (apiKey === API.CreateTopics && code === ERROR.TOPIC_ALREADY_EXISTS)

const MEMBERSHIP_ERRORS: readonly (number | undefined)[] = [
  ERROR.ILLEGAL_GENERATION,
  ERROR.UNKNOWN_MEMBER_ID,
  ERROR.REBALANCE_IN_PROGRESS,
  ERROR.FENCED_MEMBER_EPOCH,
  ERROR.STALE_MEMBER_EPOCH,
]

/** Whether it says that the group has gone on without the sender. */
export const isMembershipError = (code: number | undefined): boolean => MEMBERSHIP_ERRORS.includes(code)

/** Whether it says that a partition has fewer in-sync replicas than min.insync.replicas. */
export const isReplicaShortage = (code: number | undefined): boolean =>
  code === ERROR.NOT_ENOUGH_REPLICAS || code === ERROR.NOT_ENOUGH_REPLICAS_AFTER_APPEND
