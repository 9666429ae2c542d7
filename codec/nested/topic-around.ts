/**
 * Finds the topic of a batch's records: chosen by hand, or read from a field before them. Also recognizes control
 * batches by their attributes.
 */
import type { Layout } from '../layout/layout.ts'
import { rowOf } from '../layout/path.ts'
import type { Tape } from '../layout/tape.ts'
import { REMEMBERED, topicOf } from './carriers.ts'
import type { Surroundings } from './nested-format.ts'

/** The prefix of a chosen format that is a topic. */
export const TOPIC = 'topic:'

/** Whether it is a control batch: bit 5 of the attributes (KIP-98). */
export function isControl(tape: Tape, batch: number): boolean {
  for (let row = batch + 1; row < tape.subtreeEnd(batch); row = tape.subtreeEnd(row))
    if (tape.shape(row).name === 'attributes')
      return tape.shape(batch).role === 'batch' && (tape.bytes[tape.end(row) - 1]! & 0x20) !== 0
  return false
}

/**
 * The topic of a batch's records, if it was chosen by hand or a field before them has it. Records without a frame have
 * no such field; `shown` then says which topic they show.
 */
export const topicAround = (layout: Layout, batch: number, shown: () => string | undefined): string | undefined =>
  chosenTopic(layout, batch) ?? (layout.subject.kind === 'records' ? shown() : topicOf(surroundings(layout, batch)))

/** The topic that was chosen by hand for a row around this row. */
export function chosenTopic({ tape, subject }: Layout, row: number): string | undefined {
  for (const [path, name] of subject.formats ?? []) {
    const at = name.startsWith(TOPIC) ? rowOf(tape, path) : -1
    if (at >= 0 && at <= row && row < tape.subtreeEnd(at)) return name.slice(TOPIC.length)
  }
  return undefined
}

/** The remembered fields before a row, on the path from the root to it. */
export function surroundings(layout: Layout, row: number): Surroundings {
  const around = new Map<string, unknown>()
  for (const at of layout.lineage(row))
    for (const sibling of layout.children(layout.parent(at) < 0 ? 0 : layout.parent(at))) {
      if (sibling >= at) break
      const { name, role } = layout.shape(sibling)
      if (role === 'field' && REMEMBERED.has(name)) around.set(name, layout.value(sibling))
    }
  return around
}
