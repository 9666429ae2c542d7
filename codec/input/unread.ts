/** Parses a text around the parts whose bytes are known to be unrecoverable. */
import type { Range } from '../bytes/range.ts'
import { applyTextChanges, readChanged } from './changed-text.ts'
import type { InputProblem, ParsedInput } from './parsed-input.ts'
import type { SourceText } from './source.ts'

export interface Unread {
  readonly parts: readonly Range[]
  /** The result if the rest has no bytes. */
  readonly problem: InputProblem
}

/** Reads the text around the parts. */
export function readAround(
  source: SourceText,
  { parts, problem }: Unread,
  read: (source: SourceText) => ParsedInput | InputProblem,
): ParsedInput | InputProblem {
  const removed = parts.map((part) => ({ ...part, by: '' }))
  const others = readChanged(source, { ...applyTextChanges(source.text, removed), removed }, read)
  return 'problem' in others ? problem : others
}
