/** Finds the partitions of a response that have a leader, and fewer in-sync replicas than replicas. */
import type { Layout } from '../../layout/layout.ts'

export const UNDER_REPLICATED = 'under-replicated'

const MESSAGES = new Set(['MetadataResponse', 'DescribeTopicPartitionsResponse'])

const ISR_FIELD = 'IsrNodes'

/** The rows of their ISR arrays, at any depth below `top`. */
export function listUnderReplicated(layout: Layout, top = 0): number[] {
  if (!MESSAGES.has(layout.subject.schema?.name ?? '')) return []
  const found: number[] = []
  let [hasLeader, replicaCount] = [false, 0]
  // Both messages have these three fields in this order.
  for (let row = top + 1, end = layout.subtreeEnd(top); row < end; row++) {
    const { name, role } = layout.shape(row)
    if (role !== 'field') continue
    if (name === 'LeaderId') hasLeader = readNumber(layout, row) >= 0
    else if (name === 'ReplicaNodes') replicaCount = readNumber(layout, row)
    else if (name === ISR_FIELD && hasLeader && readNumber(layout, row) < replicaCount) found.push(row)
  }
  return found
}

/** Of an array, its count. NaN, which fails every comparison, if it is null or could not be read. */
const readNumber = (layout: Layout, row: number): number => Number(layout.value(row) ?? NaN)

/** Whether a row is the ISR of such a partition. */
export const isUnderReplicated = (layout: Layout, row: number): boolean =>
  layout.shape(row).name === ISR_FIELD && listUnderReplicated(layout, layout.parent(row)).includes(row)
