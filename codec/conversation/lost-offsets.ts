/** Where a log lacks batches because a segment could not be read. Any transaction can have ended there. */

/** The first offset of each missing part. All segments of a folder share the list, which grows while they are read. */
export type LostOffsets = readonly number[] | undefined

/** Whether batches are missing after the first offset, and up to the second. */
export const hasLossBetween = (lost: LostOffsets, from: number | bigint, to: number | bigint = Infinity): boolean =>
  lost?.some((offset) => offset > from && offset <= to) === true
