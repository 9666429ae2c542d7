/** Finds the next record of a file after a damaged part. */

/** What is at an offset: a record, nothing, or a possible start that needs more bytes to decide. */
export type Look = 'record' | 'nothing' | 'start'

/**
 * The offset of the next record from `at` on, or of a possible start unless `isLast`. Returns `end` if there is none.
 */
export function findRecord(look: (at: number) => Look, at: number, end: number, isLast: boolean): number {
  for (let place = at; place < end; place++) {
    const found = look(place)
    if (found === 'record' || (found === 'start' && !isLast)) return place
  }
  return end
}
