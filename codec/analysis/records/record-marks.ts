/** The marks that a record's row shows. Filters use the same tests, so they select exactly the rows that show a mark. */
import { visibleText } from '../../bytes/visible-text.ts'
import { controlTypeOf } from '../facts/transaction-endings.ts'
import type { BatchContext, ListedRecord } from './listed-record.ts'

/** The marks that hold for a whole batch, and that a filter can ask for. */
export const TRANSACTION_MARKS = {
  aborted: ({ isAborted }: BatchContext): boolean => isAborted,
  committed: ({ transaction }: BatchContext): boolean => transaction === 'committed',
  open: ({ isOpen }: BatchContext): boolean => isOpen === true,
}

/** The control record that ends a transaction. */
export const isMarker = ({ batch, raw }: ListedRecord): boolean =>
  batch.isControl && ['commit', 'abort'].includes(controlTypeOf(raw.key))

export const isTombstone = (record: ListedRecord): boolean =>
  !record.batch.isControl && record.raw.value === null && !record.isUnknown('value')

/** The column `marks` of CSV, where `transaction` has the other outcomes. */
export function listExportedMarks(record: ListedRecord): string[] {
  const { batch, raw } = record
  const marks: string[] = []
  if (batch.folder !== undefined) marks.push(visibleText(batch.folder))
  if (batch.isControl) marks.push(`control: ${controlTypeOf(raw.key)}`)
  if (isTombstone(record)) marks.push('tombstone')
  if (batch.isSnapshot === true) marks.push('snapshot')
  if (batch.isTruncated) marks.push('truncated batch')
  if (batch.hasWrongCrc) marks.push('wrong CRC')
  if (TRANSACTION_MARKS.aborted(batch)) marks.push('aborted')
  if (batch.error !== undefined) marks.push(`${batch.outcome!}: ${batch.error}`)
  return marks
}

/** Undefined outside a transaction. */
export const transactionMarkOf = (batch: BatchContext): string | undefined =>
  TRANSACTION_MARKS.aborted(batch) ? 'aborted' : batch.transaction === 'unknown' ? 'end not seen' : batch.transaction

export function listMarks(record: ListedRecord): string[] {
  const marks = listExportedMarks(record)
  const transaction = transactionMarkOf(record.batch)
  if (transaction !== undefined && transaction !== 'aborted') marks.push(transaction)
  return marks
}
