/**
 * The rules for all findings, by their code. To add a finding:
 *
 * 1. Add its code to `codes.ts`, after the findings that can cause it and before those that it can cause.
 * 2. Write a `FindingRule` (`rule.ts`) in its subject's file in `rules/`, and list it below. One function judges the model and
 * returns a plain value; a second words that value, with its evidence (`evidence.ts`). `earlyCommit` in `offsets.ts` is a
 * short example. A rule about single frames calls `report` from a hook; see `throttled` in `requests.ts`.
 * Ask `Sight` before you rely on something not being there, and give advice only for a cause whose test has passed.
 * Let `explains` compare scopes (`scope.ts`) and times, never wording. Set `alike` if one incident can hit several clients or
 * topics: `incidents.ts` joins their results.
 * `adviseFor` in `settings.ts` names settings as the client calls them.
 * 3. Test it in `rules.test.ts` on made-up traffic (codec/testdata/scene.ts), and describe it in docs/findings.md.
 * 4. Script the incident in scripts/kafka/incidents/faults.mjs, and record it with `npm run kafka:incidents -- NAME`.
 * List the recording in codec/testdata/incidents/README.md and in `INCIDENTS` in cli/tests/incidents.landing.test.ts, which fails for
 * a finding without one.
 */
import { wrongAssignment } from './rules/assignments.ts'
import { brokerDown } from './rules/brokers.ts'
import { wrongCrc } from './rules/checksums.ts'
import type { FindingCode } from './codes.ts'
import { advertisedListenerUnreachable, closedByBroker } from './rules/connections.ts'
import { consumerLag, openTransaction } from './rules/consumers.ts'
import { errorResponse } from './rules/errors.ts'
import { busyPolling, requestStorm } from './rules/floods.ts'
import { pollIntervalExceeded, rebalanceLoop, sessionTimedOut } from './rules/groups.ts'
import { instanceFenced, producerFenced, staleLeader } from './rules/identities.ts'
import { keyInTwoPartitions } from './rules/keys.ts'
import { partitionOffline, sharedAddress } from './rules/leaders.ts'
import { hotPartition, producerChurn, smallBatches } from './rules/load.ts'
import { malformedFrame } from './rules/malformed.ts'
import { wrongOffsetDeltas } from './rules/offset-deltas.ts'
import { earlyCommit, readAgain } from './rules/offsets.ts'
import { acks0ConnectionClosed, duplicateRecords, logTruncated } from './rules/producers.ts'
import { fetchHeld, noPartitions, startsAtEnd, topicCreated } from './rules/quiet.ts'
import { slowRebalance } from './rules/rebalances.ts'
import { slowReplication } from './rules/replication.ts'
import { throttled, unsupportedVersion } from './rules/requests.ts'
import { responseMismatch } from './rules/responses.ts'
import { retries } from './rules/retries.ts'
import type { FindingRule } from './rule.ts'
import {
  saslFailed,
  saslNotEnabled,
  saslRequired,
  saslSessionExpired,
  tlsRequired,
  tlsToPlaintext,
} from './rules/security.ts'
import { offsetsSkipped } from './rules/skips.ts'
import { consumerStalled } from './rules/stalls.ts'
import { tlsFailed } from './rules/tls.ts'
import { topicDeleted } from './rules/topics.ts'
import { noResponse, slowBroker, slowRequest } from './rules/waits.ts'
import { highWatermarkStalled } from './rules/watermarks.ts'

export const FINDING_RULES: Readonly<Record<FindingCode, FindingRule>> = {
  'broker-down': brokerDown,
  'tls-failed': tlsFailed,
  'tls-required': tlsRequired,
  'tls-to-plaintext': tlsToPlaintext,
  'malformed-frame': malformedFrame,
  'response-mismatch': responseMismatch,
  'wrong-crc': wrongCrc,
  'unsupported-version': unsupportedVersion,
  'sasl-not-enabled': saslNotEnabled,
  'sasl-failed': saslFailed,
  'sasl-required': saslRequired,
  'sasl-session-expired': saslSessionExpired,
  'shared-address': sharedAddress,
  'topic-deleted': topicDeleted,
  'partition-offline': partitionOffline,
  'acks0-connection-closed': acks0ConnectionClosed,
  'advertised-listener-unreachable': advertisedListenerUnreachable,
  'log-truncated': logTruncated,
  'duplicate-records': duplicateRecords,
  'wrong-offset-deltas': wrongOffsetDeltas,
  'slow-broker': slowBroker,
  'slow-replication': slowReplication,
  'high-watermark-stalled': highWatermarkStalled,
  'slow-request': slowRequest,
  'no-response': noResponse,
  'producer-fenced': producerFenced,
  'instance-fenced': instanceFenced,
  'stale-leader': staleLeader,
  'poll-interval-exceeded': pollIntervalExceeded,
  'session-timed-out': sessionTimedOut,
  'wrong-assignment': wrongAssignment,
  'offsets-skipped': offsetsSkipped,
  'early-commit': earlyCommit,
  'consumer-stalled': consumerStalled,
  'read-again': readAgain,
  'rebalance-loop': rebalanceLoop,
  'slow-rebalance': slowRebalance,
  'open-transaction': openTransaction,
  throttled,
  'consumer-lag': consumerLag,
  'producer-churn': producerChurn,
  'hot-partition': hotPartition,
  'busy-polling': busyPolling,
  'fetch-held': fetchHeld,
  'topic-created': topicCreated,
  'starts-at-end': startsAtEnd,
  'no-partitions': noPartitions,
  'small-batches': smallBatches,
  'key-in-two-partitions': keyInTwoPartitions,
  'error-response': errorResponse,
  'closed-by-broker': closedByBroker,
  'request-storm': requestStorm,
  retries,
}
