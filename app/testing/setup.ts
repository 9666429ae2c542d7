/** Runs before each file of component tests. Workers run in the test's own thread. */
import { configure } from '@testing-library/react'
import '@vitest/web-worker'

// No test may fail because a machine is slow.
configure({ asyncUtilTimeout: Number(process.env['TEST_WAIT_MS'] ?? 60_000) })
