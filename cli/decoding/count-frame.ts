/** Counts what is guessed, truncated or corrupt in decoded frames. */
import { type CaveatCounts, isGuessedRecord } from '../../codec/index.ts'
import type { DiagnosedFrame } from './decode-frames.ts'
import { isRecognised } from './problem-lines.ts'
import type { InputStatus } from './read-frames.ts'

/** Adds what limits a decoded frame to `counts`. The truncated frames of a capture were counted when it was read. */
export function countFrame(frame: DiagnosedFrame, { form }: InputStatus, counts: CaveatCounts = {}): CaveatCounts {
  const add = (reason: keyof CaveatCounts): number => (counts[reason] = (counts[reason] ?? 0) + 1)
  const { printed } = frame.found
  if (printed && (printed.part === 'value' || !printed.record.value) && isGuessedRecord(printed.record))
    add('guessed-record')
  if (frame.diagnosis.foreign || !isRecognised(frame)) return counts
  if (!frame.found.sure && frame.diagnosis.spec.apiKey !== undefined) add('guessed-api')
  if (form !== 'capture' && frame.assessment.severity === 'incomplete') add('truncated-frame')
  for (const layout of frame.spaces) {
    // `layout.problems` has only the first of each kind.
    for (const { code } of layout.tape.lateProblems()) if (code === 'crc-mismatch') add('wrong-crc')
    for (let row = 0; row < layout.rowCount; row++)
      if (layout.shape(row).isGuessedSchema === true) add('guessed-schema')
  }
  return counts
}
