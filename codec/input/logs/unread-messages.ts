/** Finds logged messages that could not be parsed, so that their names and values are not mistaken for bytes. */
import type { Range } from '../../bytes/range.ts'
import { problemAt } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import type { Unread } from '../model/changed-text.ts'
import { findLoggedApi } from './former-names.ts'

const PRINTED =
  /\b(?:[A-Z]\w{1,60}(?:Request|Response)(?:Data|_v\d{1,3})|([A-Z]\w{1,60}(?:Request|Response))|RequestHeader(?:Data)?)\(\s*\w+=/g
/** Brackets, and the blank line after which there is another text. */
const BRACKET_OR_BLANK_LINE = /[()]|\n\s*\n/g

/** The ranges of those messages, with the error to report for them; undefined if there are none. */
export function findUnreadMessages(source: SourceText): Unread | undefined {
  const { text } = source
  const parts: Range[] = []
  PRINTED.lastIndex = 0
  for (let found = PRINTED.exec(text); found; found = PRINTED.exec(text)) {
    // Without a suffix, the class can be of any other protocol.
    if (found[1] !== undefined && !findLoggedApi(found[1])) continue
    const end = endOfBrackets(text, found.index)
    parts.push({ start: found.index, end })
    PRINTED.lastIndex = end
  }
  const [first] = parts
  const details = { expected: 'message', actual: '', form: 'message-log' } as const
  return first && { parts, problem: problemAt(source, 'log-line', first, details) }
}

function endOfBrackets(text: string, start: number): number {
  let depth = 0
  BRACKET_OR_BLANK_LINE.lastIndex = start
  for (let step = BRACKET_OR_BLANK_LINE.exec(text); step; step = BRACKET_OR_BLANK_LINE.exec(text)) {
    if (step[0] === '(') depth++
    else if (step[0] !== ')') return step.index
    else if (--depth === 0) return BRACKET_OR_BLANK_LINE.lastIndex
  }
  return text.length
}
