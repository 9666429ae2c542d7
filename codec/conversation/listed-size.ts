/** What the size of a listed message says about it, if it is not the size of its bytes. */
import { int32At } from '../bytes/numbers.ts'
import { withSize } from '../frame/omitted-size.ts'
import { judgeUnfinished, type UnfinishedFrame } from '../frame/unfinished-frame.ts'
import type { FrameList } from './frame-list.ts'
import { holdsRecords } from './frame-secrets.ts'
import { SIZE_LENGTH } from './frame-start.ts'
import { lacksSize, omitsSize, specOf } from './listed-spec.ts'
import type { Gap } from './partial-frame.ts'

/**
 * Undefined if no bytes seem to be missing. The list learns of a wrong size only here, because
 * it is often built without the bytes.
 */
export function judgeListedSize(
  list: FrameList,
  index: number,
  bytes: Uint8Array,
  gaps: readonly Gap[],
): UnfinishedFrame | undefined {
  if (gaps.length > 0) return 'truncated'
  const isShort = list.kind(index) === 'message' && int32At(bytes, 0) + SIZE_LENGTH > bytes.length
  if (!isShort || lacksSize(list, index, bytes)) return list.isComplete(index) ? undefined : 'truncated'
  const found = list.guessed.has(index) ? 'truncated' : judgeUnfinished(bytes, specOf(list, index, bytes))
  if (found === 'wrong-size') list.markWrongSize(index)
  return found
}

/** The frame with the size that a paste has omitted, without which a saved stream could not be split again. */
export const restoreSize = (list: FrameList, index: number, bytes: Uint8Array, gaps: readonly Gap[]): Uint8Array =>
  gaps.length === 0 && omitsSize(list, index, bytes) ? withSize(bytes) : bytes

/** For a message whose size is missing, or is not that of its bytes. With a guessed API, neither proves anything. */
export function isMalformedWithOddSize(
  list: FrameList,
  index: number,
  bytes: Uint8Array,
  gaps: readonly Gap[],
  hasBrokenFields: boolean,
): boolean {
  const unfinished = judgeListedSize(list, index, bytes, gaps)
  if (unfinished !== undefined) return unfinished !== 'truncated'
  return !list.guessed.has(index) && (hasBrokenFields || !omitsSize(list, index, bytes))
}

/** Whether the missing part of a message can have batches. Those that a log omits have a caveat of their own. */
export const mayLackRecords = (list: FrameList, index: number): boolean =>
  list.isTruncated(index) && holdsRecords(list, index) && !list.withoutRecords.has(index)
