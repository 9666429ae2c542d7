/** Finds the finding that a link or an option names, also by the id that an earlier release gave it. */
import { hasCode } from './codes.ts'
import type { Finding } from './finding.ts'

/** Releases up to 1.3.0 had one of these for each topic. */
const JOINED_CODES = [
  'consumer-stalled',
  'early-commit',
  'offsets-skipped',
  'open-transaction',
  'partition-offline',
  'read-again',
  'starts-at-end',
] as const

/** The id of any symptom leads to its incident. If all findings of a code have become one, each of their numbers leads to it. */
export function findById<One extends Pick<Finding, 'id' | 'code'> & Partial<Pick<Finding, 'joinedIds'>>>(
  findings: readonly One[],
  id: string,
): One | undefined {
  const ofCode = findings.filter(({ code }) => code === /^(.+)-\d+$/.exec(id)?.[1])
  const only = ofCode.length === 1 ? ofCode[0] : undefined
  const isJoined = only !== undefined && only.id === `${only.code}-1` && hasCode(only, ...JOINED_CODES)
  return isJoined ? only : findings.find((one) => one.id === id || one.joinedIds?.includes(id))
}
