/** Says on standard error what the result of a command rests on. */
import { describeCoverage, measureCoverage } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'

/** Prints nothing if everything was read and nothing was guessed. */
export function noteCoverage(io: Pick<Io, 'note'>, ...parts: Parameters<typeof measureCoverage>): void {
  for (const sentence of describeCoverage(measureCoverage(...parts))) io.note(sentence)
}
