/**
 * The rules for all findings, by their code. To add a finding:
 *
 * 1. Write a `FindingRule` (`rule.ts`) in the file for its subject. Most rules return a `review` hook, which reads the
 * model when findings are requested; `hotPartition` in `load.ts` is a short example. A rule about single frames calls
 * `report` from a hook such as `response`; see `throttled` in `requests.ts`. `adviseFor` in `settings.ts` names
 * settings as the client calls them. `API` and `ERROR` in codec/catalog/api-keys.ts have only the names in use; add yours.
 * 2. List it below. The order matters: a finding can explain only those after it, and an error code or a close goes to
 * the first rule that explains it. So causes come before their effects, and general rules last.
 * 3. Test it in `rules.test.ts` on made-up traffic (codec/testdata/scene.ts), and describe it in docs/findings.md.
 * Programs depend on its code, so that cannot change after a release.
 * 4. Script the incident in scripts/kafka/incidents/faults.mjs, and record it with `npm run kafka:incidents -- NAME`.
 * List the recording in codec/testdata/incidents/README.md and in `INCIDENTS` in cli/incidents.test.ts, which fails for
 * a finding without one.
 */
import { brokerDown, partitionOffline, slowBroker, slowReplication } from './brokers.ts'
import { advertisedListenerUnreachable, closedByBroker } from './connections.ts'
import { consumerLag, offsetsSkipped, openTransaction, readAgain } from './consumers.ts'
import { errorResponse, retries } from './errors.ts'
import { pollIntervalExceeded, rebalanceLoop, sessionTimedOut } from './groups.ts'
import { keyInTwoPartitions } from './keys.ts'
import { busyPolling, hotPartition, producerChurn, requestStorm, smallBatches } from './load.ts'
import { acks0ConnectionClosed, duplicateRecords, producerFenced, staleLeader } from './producers.ts'
import { malformedFrame, throttled, unsupportedVersion } from './requests.ts'
import type { FindingRule } from './rule.ts'
import {
  saslFailed,
  saslNotEnabled,
  saslRequired,
  saslSessionExpired,
  tlsRequired,
  tlsToPlaintext,
} from './security.ts'
import { tlsFailed } from './tls.ts'

export const FINDING_RULES: Readonly<Record<string, FindingRule>> = {
  'broker-down': brokerDown,
  'tls-failed': tlsFailed,
  'tls-required': tlsRequired,
  'tls-to-plaintext': tlsToPlaintext,
  'malformed-frame': malformedFrame,
  'unsupported-version': unsupportedVersion,
  'sasl-not-enabled': saslNotEnabled,
  'sasl-failed': saslFailed,
  'sasl-required': saslRequired,
  'sasl-session-expired': saslSessionExpired,
  'partition-offline': partitionOffline,
  'acks0-connection-closed': acks0ConnectionClosed,
  'advertised-listener-unreachable': advertisedListenerUnreachable,
  'duplicate-records': duplicateRecords,
  'slow-broker': slowBroker,
  'slow-replication': slowReplication,
  'producer-fenced': producerFenced,
  'stale-leader': staleLeader,
  'poll-interval-exceeded': pollIntervalExceeded,
  'session-timed-out': sessionTimedOut,
  'offsets-skipped': offsetsSkipped,
  'read-again': readAgain,
  'rebalance-loop': rebalanceLoop,
  'open-transaction': openTransaction,
  throttled,
  'consumer-lag': consumerLag,
  'producer-churn': producerChurn,
  'hot-partition': hotPartition,
  'busy-polling': busyPolling,
  'small-batches': smallBatches,
  'key-in-two-partitions': keyInTwoPartitions,
  'error-response': errorResponse,
  'closed-by-broker': closedByBroker,
  'request-storm': requestStorm,
  retries,
}
