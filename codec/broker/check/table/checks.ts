/** The table of what a broker must do, in running order. docs/check.md lists its ids. */
import { ADMIN_CHECKS } from './admin-checks.ts'
import type { Check, Collector } from './check.ts'
import { CONNECTION_CHECKS } from './connection-checks.ts'
import { CONSUMER_CHECKS } from './consumer-checks.ts'
import { COORDINATOR_CHECKS } from './coordinator-checks.ts'
import { FETCH_CHECKS } from './fetch-checks.ts'
import { GROUP_CHECKS } from './group-checks.ts'
import { CORRUPT_CHECK, LOG_CHECKS } from './log-checks.ts'
import { METADATA_CHECKS } from './metadata-checks.ts'
import { PRODUCER_CHECKS } from './producer-checks.ts'
import { READ_ONLY_CHECK } from './read-only-check.ts'
import { DEMANDING_CHECKS, RECORD_CHECKS } from './record-checks.ts'
import { TRANSACTION_CHECKS } from './transaction-checks.ts'
import { CLIENTS_CHECK, createVersionsCheck, UNSUPPORTED_VERSION_CHECK } from './version-checks.ts'
import { WAITING_CHECKS } from './waiting-checks.ts'

const BASIC_CHECKS: readonly Check[] = [
  ...CONNECTION_CHECKS,
  ...METADATA_CHECKS,
  ...LOG_CHECKS,
  ...RECORD_CHECKS,
  ...FETCH_CHECKS,
  ...WAITING_CHECKS,
  ...PRODUCER_CHECKS,
  ...COORDINATOR_CHECKS,
  ...ADMIN_CHECKS,
]

const COLLECTORS: readonly Collector[] = [
  { id: 'trailing-bytes', expected: 'A response ends with its last field.', collects: 'surplus' },
  {
    id: 'consistency',
    expected: 'A response agrees with its request, with itself, and with the other responses.',
    collects: 'objections',
  },
]

export const BROKER_CHECKS: readonly (Check | Collector)[] = [
  ...BASIC_CHECKS,
  UNSUPPORTED_VERSION_CHECK,
  createVersionsCheck(BASIC_CHECKS),
  ...GROUP_CHECKS,
  ...CONSUMER_CHECKS,
  // What these leave in the log would get in the way of the checks above.
  ...TRANSACTION_CHECKS,
  ...DEMANDING_CHECKS,
  READ_ONLY_CHECK,
  CLIENTS_CHECK,
  ...COLLECTORS,
  CORRUPT_CHECK,
]
