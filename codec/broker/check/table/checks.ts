/** The table of what a broker must do, in running order. docs/check.md lists its ids. */
import type { Check } from './check.ts'
import { CONNECTION_CHECKS } from './connection-checks.ts'
import { COORDINATOR_CHECKS } from './coordinator-checks.ts'
import { CORRUPT_CHECK, LOG_CHECKS } from './log-checks.ts'
import { METADATA_CHECKS } from './metadata-checks.ts'
import { VERSION_CHECKS } from './version-checks.ts'
import { WAITING_CHECKS } from './waiting-checks.ts'

export const BROKER_CHECKS: readonly Check[] = [
  ...CONNECTION_CHECKS,
  ...METADATA_CHECKS,
  ...LOG_CHECKS,
  ...WAITING_CHECKS,
  ...COORDINATOR_CHECKS,
  ...VERSION_CHECKS,
  CORRUPT_CHECK,
]
