/** Reads and writes record sets without a frame, as in a log segment or a records field. */
import { EncodeError } from '../bytes/encode-error.ts'
import { describe } from '../bytes/scalars.ts'
import { concat } from '../bytes/byte-arrays.ts'
import { Layout } from '../layout/layout.ts'
import type { Severity } from '../layout/problem.ts'
import { Tape } from '../layout/tape.ts'
import { readRecordSet } from './decode.ts'
import { encodeAnyBatch } from './encode.ts'
import { RECORD_SHAPES, RECORDS_ROOT } from './shapes.ts'

import type { RecordBatch } from './value.ts'

const ROOT_TABLE = [RECORD_SHAPES[RECORDS_ROOT]!]

/**
 * Rows over batches back to back; never throws. `partial` is the severity of a last batch that is truncated. With more rows than
 * `rowsAtOnce`, records are laid out later.
 */
export function decodeRecordSet(bytes: Uint8Array, partial: Severity = 'info', rowsAtOnce?: number): Layout {
  const tape = new Tape(bytes, rowsAtOnce)
  const root = tape.open(tape.use(ROOT_TABLE), 0)
  readRecordSet(tape, 0, bytes.length, partial)
  tape.close(root, bytes.length)
  return new Layout(tape, {
    kind: 'records',
    read: (other, maxRows = rowsAtOnce) => decodeRecordSet(other, partial, maxRows),
  })
}

/**
 * Record batches and messages back to back, in the format of their `magic`, compressed as in their attributes. A batch
 * can also be given as bytes. Rejects with EncodeError with the path of the batch.
 */
export async function encodeRecords(batches: readonly (RecordBatch | Uint8Array)[]): Promise<Uint8Array> {
  const given: unknown = batches
  if (!Array.isArray(given)) throw new EncodeError('records', 'an array of batches', describe(given))
  const parts = await Promise.all(
    Array.from(batches, async (batch, i) =>
      batch instanceof Uint8Array ? batch : encodeAnyBatch(batch, `records.batch[${String(i)}]`),
    ),
  )
  if (parts.length === 1 && parts[0] !== batches[0]) return parts[0]!
  return concat(parts)
}
