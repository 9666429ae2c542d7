/** Finds the next record of a file after a damaged part. */

/** What is at an offset: a record, nothing, or a possible start that needs more bytes to decide. */
export type RecordCheck = 'record' | 'nothing' | 'start'

/**
 * The offset of the next record from `at` on, or of a possible start unless `isLast`. Returns `end` if there is none.
 */
export function findRecord(check: (at: number) => RecordCheck, at: number, end: number, isLast: boolean): number {
  for (let offset = at; offset < end; offset++) {
    const found = check(offset)
    if (found === 'record' || (found === 'start' && !isLast)) return offset
  }
  return end
}
