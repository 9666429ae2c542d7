/** Tells a frame that only lacks its end from one in which a wrong length can have moved a secret into other fields. */
import type { Tape } from './tape.ts'

/** Whether a truncated frame's size bounds all its lengths, and no tagged field can be the misread start of a secret. */
export function isSoundSoFar(tape: Tape): boolean {
  const severities = tape.problems.map(({ severity }) => severity).filter((severity) => severity !== 'info')
  const hasSize = tape.length > 1 && tape.shape(1).region === 'frame'
  if (!hasSize || severities.length === 0 || severities.some((severity) => severity !== 'incomplete')) return false
  for (let row = 0; row < tape.length; row++)
    if (tape.shape(row).role === 'tagCount' && tape.bytes[tape.start(row)] !== 0) return false
  return true
}
