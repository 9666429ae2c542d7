/**
 * Before a leader stores a transaction's first batch, it asks the coordinator (KIP-890). If it cannot, it responds with
 * NOT_ENOUGH_REPLICAS, because old producers retry that. Only the message tells this from a lack of replicas.
 */
import { API, ERROR } from '../../catalog/api-keys.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import type { SeenFrame } from './seen-frame.ts'

interface ProduceResponse {
  readonly responses: readonly { readonly partitionResponses: readonly { readonly errorMessage?: string | null }[] }[]
}

const rowsByFrame = new WeakMap<SeenFrame, ReadonlySet<PartitionRow>>()

/** Whether a row of a response has failed only because its transaction could not be verified. */
export function isUnverified(frame: SeenFrame, row: PartitionRow): boolean {
  const mayBeTransactional = frame.apiKey === API.Produce && frame.asked?.facts.groups.length !== 0
  if (row.error !== ERROR.NOT_ENOUGH_REPLICAS || !mayBeTransactional) return false
  if (!rowsByFrame.has(frame)) {
    const results = bodyOf<ProduceResponse>(frame).responses?.flatMap((topic) => topic.partitionResponses) ?? []
    rowsByFrame.set(
      frame,
      new Set(frame.details.rows.filter((_, i) => results[i]?.errorMessage?.startsWith('Unable to verify'))),
    )
  }
  return rowsByFrame.get(frame)!.has(row)
}
