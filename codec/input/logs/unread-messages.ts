/** Finds logged messages that could not be parsed, so that their names and values are not mistaken for bytes. */
import type { Range } from '../../bytes/range.ts'
import { problemAt } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import type { Unread } from '../model/changed-text.ts'
import { matchAt } from '../strings/literal.ts'
import { quotedExtent } from '../strings/read-quoted.ts'
import { findLoggedApi } from './former-names.ts'

const PRINTED =
  /\b(?:[A-Z]\w{1,60}(?:Request|Response)(?:Data|_v\d{1,3})|([A-Z]\w{1,60}(?:Request|Response))|RequestHeader(?:Data)?)\(\s*\w+=/g
/** Brackets, Python's bytes, which can hold any bracket, and the end of a line. */
const STEP = /[()\n]|(?<=[=(] ?b)["']/g
const BLANK_LINE = /\s*\n/y

/** The ranges of those messages, with the error to report for them; undefined if there are none. */
export function findUnreadMessages(source: SourceText): Unread | undefined {
  const { text } = source
  const parts: Range[] = []
  PRINTED.lastIndex = 0
  for (let found = PRINTED.exec(text); found; found = PRINTED.exec(text)) {
    // Without a suffix, the class can be of any other protocol.
    if (found[1] !== undefined && !findLoggedApi(found[1])) continue
    const end = endOfBrackets(source, found.index)
    parts.push({ start: found.index, end })
    PRINTED.lastIndex = end
  }
  const [first] = parts
  const details = { expected: 'message', actual: '', form: 'message-log' } as const
  return first && { parts, problem: problemAt(source, 'log-line', first, details) }
}

/** A message that is truncated, or has a bracket in a string, must not hide the entries below it. */
export function endOfBrackets(source: SourceText, start: number, limit = source.text.length): number {
  const { text } = source
  let depth = 0
  STEP.lastIndex = start
  for (let step = STEP.exec(text); step && step.index < limit; step = STEP.exec(text)) {
    const { 0: mark, index } = step
    if (mark === '(') depth++
    else if (mark === ')' && --depth === 0) return index + 1
    else if (mark === '\n' && beginsOtherText(source, index + 1)) return index
    else if (mark === '"' || mark === "'") STEP.lastIndex = quotedExtent(text, index).end
  }
  return limit
}

/** Whether a line is blank or is another entry of the log. The rest of a wrapped line has no prefix. */
function beginsOtherText({ text, wrapping }: SourceText, lineStart: number): boolean {
  return matchAt(BLANK_LINE, text, lineStart) !== null || /\w/.test(wrapping?.originAt(lineStart).stamp ?? '')
}
