/**
 * Before a leader stores a transaction's first batch, it asks the coordinator (KIP-890). If it cannot, it responds with
 * NOT_ENOUGH_REPLICAS, because old producers retry that. Only the message tells this from a lack of replicas, and
 * a response has none before v8.
 */
import { API, ERROR } from '../../catalog/api-keys.ts'
import { setBounded } from '../../conversation/bounded-collections.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import { traitsOf } from '../api-traits.ts'
import type { PartitionRow } from '../facts/partition-rows.ts'
import type { Brokers } from './brokers.ts'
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

const FIRST_VERSION_WITH_MESSAGE = 8
const TRANSACTION_KEY_TYPE = 1

/** The coordinator of each transactional id, as its producer last knew it. */
export class Coordinators {
  readonly #nodes = new Map<string, number>()

  constructor(private readonly brokers: Brokers) {}

  takeResponse({ apiKey, asked, facts, session }: SeenFrame): void {
    const ids = asked?.facts.groups ?? []
    if (ids.length === 0 || facts.errors.length > 0) return
    const isLookup = apiKey === API.FindCoordinator && asked!.keyType === TRANSACTION_KEY_TYPE
    const isServed = traitsOf(apiKey).concerns === 'transaction' && apiKey !== API.TxnOffsetCommit
    if (isLookup && ids.length === 1 && facts.brokers.length === 1) this.#set(ids[0]!, parseInt(facts.brokers[0]!, 10))
    else if (isServed) this.#set(ids[0]!, this.brokers.nodeAt(session.listener))
  }

  /** If this error of a response may be a failed verification, although no message says so: the coordinator. */
  behind({ apiKey, asked, list, index }: SeenFrame, error: number): number | undefined {
    const lacksMessage = apiKey === API.Produce && list.version(index) < FIRST_VERSION_WITH_MESSAGE
    const id = asked?.facts.groups[0]
    return error === ERROR.NOT_ENOUGH_REPLICAS && lacksMessage && id !== undefined ? this.#nodes.get(id) : undefined
  }

  #set(id: string, node: number | undefined): void {
    if (node !== undefined) setBounded(this.#nodes, id, node)
  }
}
