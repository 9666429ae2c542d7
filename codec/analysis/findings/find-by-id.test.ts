import { expect, it } from 'vitest'
import { findById } from './find-by-id.ts'

const FINDINGS = [
  { code: 'broker-down', id: 'broker-down-1' },
  { code: 'partition-offline', id: 'partition-offline-1' },
  { code: 'read-again', id: 'read-again-1' },
  { code: 'read-again', id: 'read-again-2' },
] as const

it.each([
  ['read-again-2', 'read-again-2'],
  ['partition-offline-17', 'partition-offline-1'],
  ['read-again-3', undefined],
  ['broker-down-2', undefined],
  ['partition-offline', undefined],
])('leads from %s to %s', (id, expected) => {
  expect(findById(FINDINGS, id)?.id).toBe(expected)
})
