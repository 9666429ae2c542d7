/** The last answers to the exercises, stored in this browser beside their ticks. */
import { decodeFrame, secrecyOfLayout } from '../../../codec/index.ts'
import { readEntries, updateEntry } from '../../features/course/stored-progress.ts'
import { warn } from '../../ui/messages.ts'

export const MAX_ANSWER_LENGTH = 65_536

interface ExerciseProgress {
  readonly isSolved?: boolean
  readonly text?: string | undefined
  /** Whether the text is the whole frame, also where the exercise asks only for a gap. */
  readonly isWholeFrame?: boolean
}

export function readProgress(id: string): ExerciseProgress {
  const { isSolved, text, isWholeFrame } = readEntries('exercises')[id] ?? {}
  return {
    isSolved: isSolved === true,
    text: typeof text === 'string' ? text : undefined,
    isWholeFrame: isWholeFrame === true,
  }
}

/** Stores an answer, unless it is too long or has a secret. `frame` is the frame that `text` encodes. */
export function saveAnswer(id: string, text: string | undefined, frame: Uint8Array, isWholeFrame = false): void {
  if (text !== undefined && text.length > MAX_ANSWER_LENGTH) warn('This answer is too long to be stored.')
  const isStored =
    text !== undefined && text.length <= MAX_ANSWER_LENGTH && secrecyOfLayout(decodeFrame(frame)) !== 'secret'
  updateEntry('exercises', id, { text: isStored ? text : undefined, isWholeFrame })
}
