/** The remarks that need a batch's records. A diagnosis sees only those of uncompressed batches. */
import type { Layout } from '../layout/layout.ts'
import { findOddRecords, type LateRecords, type MisnumberedRecords } from '../rules/odd-records.ts'
import type { Remark } from './diagnosis.ts'

export const byOffset = (a: Remark, b: Remark): number => a.offset - b.offset

/** One remark for all batches. Some clients always write -1, which Kafka's brokers replace, so that is only noted. */
function remarkOnTimes(all: readonly LateRecords[]): Remark[] {
  const first = all.find(({ isUnset }) => !isUnset) ?? all[0]
  if (!first) return []
  const { start, end, path, isUnset, latest, lateBy } = first
  const remark: Remark = {
    code: isUnset ? 'no-max-timestamp' : 'late-records',
    severity: isUnset ? 'info' : 'warning',
    offset: start,
    end,
    path,
    // Beyond this, a number is rounded.
    ...(Number.isSafeInteger(latest) && { expected: latest }),
    late: { by: lateBy, batches: all.filter((one) => one.isUnset === isUnset).length },
  }
  return [remark]
}

/** One remark for all batches. */
function remarkOnOffsets(all: readonly MisnumberedRecords[]): Remark[] {
  if (!all[0]) return []
  const { start: offset, end, path, wrong: first } = all[0]
  const misnumbered = { first, batches: all.length }
  return [{ code: 'wrong-offset-deltas', severity: 'warning', offset, end, path, misnumbered }]
}

/** `decompressed` are the batches that are open. */
export function remarkOnRecords(layout: Layout, decompressed: readonly Layout[] = []): Remark[] {
  const all = findOddRecords(layout, decompressed)
  return [
    ...remarkOnTimes(all.filter((one) => one.kind === 'late')),
    ...remarkOnOffsets(all.filter((one) => one.kind === 'misnumbered')),
  ]
}

export const isRecordRemark = ({ late, misnumbered }: Remark): boolean => (late ?? misnumbered) !== undefined
