/**
 * The codes of findings. Programs depend on them, so none can change after a release.
 *
 * The order matters: a finding can explain only those after it, and an error code or a close goes to the first rule that
 * explains it. So causes come before their effects, and general rules last.
 */
export const FINDING_CODES = [
  'broker-down',
  'tls-failed',
  'tls-required',
  'tls-to-plaintext',
  'malformed-frame',
  'response-mismatch',
  'wrong-crc',
  'unsupported-version',
  'sasl-not-enabled',
  'sasl-failed',
  'sasl-required',
  'sasl-session-expired',
  'shared-address',
  'topic-deleted',
  'partition-offline',
  'acks0-connection-closed',
  'advertised-listener-unreachable',
  'log-truncated',
  'duplicate-records',
  'wrong-offset-deltas',
  'slow-broker',
  'slow-replication',
  'high-watermark-stalled',
  'slow-request',
  'no-response',
  'producer-fenced',
  'instance-fenced',
  'stale-leader',
  'poll-interval-exceeded',
  'session-timed-out',
  'wrong-assignment',
  'offsets-skipped',
  'early-commit',
  'consumer-stalled',
  'read-again',
  'rebalance-loop',
  'slow-rebalance',
  'open-transaction',
  'throttled',
  'consumer-lag',
  'producer-churn',
  'hot-partition',
  'busy-polling',
  'fetch-held',
  'topic-created',
  'starts-at-end',
  'no-partitions',
  'small-batches',
  'key-in-two-partitions',
  'error-response',
  'closed-by-broker',
  'request-storm',
  'retries',
] as const

export type FindingCode = (typeof FINDING_CODES)[number]

export const hasCode = ({ code }: { readonly code: FindingCode }, ...codes: readonly FindingCode[]): boolean =>
  codes.includes(code)
