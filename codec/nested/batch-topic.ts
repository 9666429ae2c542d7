/**
 * Finds the topic of a batch's records: chosen by hand, or read from a field before them. Also recognizes control
 * batches by their attributes.
 */
import type { Layout } from '../layout/layout.ts'
import { rowOf } from '../layout/path.ts'
import type { Tape } from '../layout/tape.ts'
import { CONTEXT_FIELDS, type RecordFormats, recordFormats, topicOf } from './field-formats.ts'
import type { Surroundings } from './nested-format.ts'

/** The prefix of a chosen format that is a topic. */
export const TOPIC_PREFIX = 'topic:'

/** Whether it is a control batch: bit 5 of the attributes (KIP-98). */
export function isControl(tape: Tape, batch: number): boolean {
  for (let row = batch + 1; row < tape.subtreeEnd(batch); row = tape.subtreeEnd(row))
    if (tape.shape(row).name === 'attributes')
      return tape.shape(batch).role === 'batch' && (tape.bytes[tape.end(row) - 1]! & 0x20) !== 0
  return false
}

/**
 * The topic of a batch's records, if the user chose it or a field before them names it. Records without a frame have no
 * such field, so `infer` is called.
 */
export const findBatchTopic = (layout: Layout, batch: number, infer: () => string | undefined): string | undefined =>
  chosenTopic(layout, batch) ?? (layout.subject.kind === 'records' ? infer() : topicOf(surroundings(layout, batch)))

/** The formats of the keys and values at or below a row; undefined for those of an application. */
export function recordFormatsAt(layout: Layout, row: number): RecordFormats | undefined {
  const { origin, subject, tape } = layout
  if (origin) {
    const inferred = subject.topic === undefined ? undefined : recordFormats(subject.topic)
    return recordFormatsAt(origin.layout, origin.row) ?? inferred
  }
  const isInControl = layout.lineage(row).some((at) => tape.shape(at).role === 'batch' && isControl(tape, at))
  const topic = isInControl ? 'control' : findBatchTopic(layout, row, () => subject.topic)
  return topic === undefined ? undefined : recordFormats(topic)
}

/** The topic that was chosen by hand for a row around this row. */
export function chosenTopic({ tape, subject }: Layout, row: number): string | undefined {
  for (const [path, name] of subject.formats ?? []) {
    const at = name.startsWith(TOPIC_PREFIX) ? rowOf(tape, path) : -1
    if (at >= 0 && at <= row && row < tape.subtreeEnd(at)) return name.slice(TOPIC_PREFIX.length)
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
      if (role === 'field' && CONTEXT_FIELDS.has(name)) around.set(name, layout.value(sibling))
    }
  return around
}
