/**
 * Adds the rows of records that the decoder postponed in large batches, for edits and for output that shows every row.
 */
import { Layout } from '../layout/layout.ts'
import { layOutRecords } from '../records/later-records.ts'
import { openedLike } from './nested-formats.ts'

/** The same layout with the records of all batches, or only of the batch around the byte at `offset`. */
export function withRecords(layout: Layout, offset?: number): Layout {
  if (!layout.tape.hasLater) return layout
  const { subject, bytes, origin } = layout
  // One pass over the bytes is faster than adding rows to those that are there.
  if (offset === undefined) return subject.read(bytes, Infinity)
  const plain = (subject.readPlain ?? subject.read)(bytes)
  return openedLike(layout, new Layout(layOutRecords(plain.tape, offset), plain.subject, origin))
}
