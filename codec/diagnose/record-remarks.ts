/** The remarks that need a batch's records. A diagnosis sees only those of uncompressed batches. */
import type { Layout } from '../layout/layout.ts'
import { findLateRecords, type LateRecords } from '../rules/late-records.ts'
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

/** `decompressed` are the batches that are open. */
export const remarkOnRecords = (layout: Layout, decompressed: readonly Layout[] = []): Remark[] =>
  remarkOnTimes(findLateRecords(layout, decompressed))

export const isRecordRemark = ({ late }: Remark): boolean => late !== undefined
