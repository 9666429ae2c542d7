/**
 * All findings, by their code. docs/findings.md describes them. An error code or a close is explained by the first rule that
 * can, so the general ones come last.
 */
import { advertisedListenerUnreachable, closedByBroker } from './connections.ts'
import { openTransaction, pollIntervalExceeded, rebalanceLoop } from './consumers.ts'
import { acks0ConnectionClosed, keyInTwoPartitions, producerChurn, smallBatches, staleLeader } from './producers.ts'
import { errorResponse, malformedFrame, retries, throttled, unsupportedVersion } from './requests.ts'
import type { Rule } from './rule.ts'
import { saslFailed, saslNotEnabled, saslRequired, tlsRequired, tlsToPlaintext } from './security.ts'

export const RULES: Readonly<Record<string, Rule>> = {
  'tls-required': tlsRequired,
  'tls-to-plaintext': tlsToPlaintext,
  'malformed-frame': malformedFrame,
  'unsupported-version': unsupportedVersion,
  'sasl-not-enabled': saslNotEnabled,
  'sasl-failed': saslFailed,
  'sasl-required': saslRequired,
  'acks0-connection-closed': acks0ConnectionClosed,
  'advertised-listener-unreachable': advertisedListenerUnreachable,
  'stale-leader': staleLeader,
  'rebalance-loop': rebalanceLoop,
  'poll-interval-exceeded': pollIntervalExceeded,
  'open-transaction': openTransaction,
  throttled,
  retries,
  'small-batches': smallBatches,
  'producer-churn': producerChurn,
  'key-in-two-partitions': keyInTwoPartitions,
  'error-response': errorResponse,
  'closed-by-broker': closedByBroker,
}
