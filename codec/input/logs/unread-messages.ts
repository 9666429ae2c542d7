/** Finds logged messages that could not be parsed, so that their names and values are not mistaken for bytes. */
import type { Range } from '../../bytes/range.ts'
import { problemAt } from '../recovery.ts'
import type { Source } from '../source.ts'
import type { Unread } from '../unread.ts'

const PRINTED = /\b(?:[A-Z]\w{1,60}(?:Request|Response)(?:Data|_v\d{1,3})|RequestHeader(?:Data)?)\(\s*\w+=/g
/** Brackets, and the blank line after which there is another text. */
const STEPS = /[()]|\n\s*\n/g

/** Undefined for a text without such messages. */
export function unreadMessages(source: Source): Unread | undefined {
  const { text } = source
  const parts: Range[] = []
  PRINTED.lastIndex = 0
  for (let found = PRINTED.exec(text); found; found = PRINTED.exec(text)) {
    const end = endOfBrackets(text, found.index)
    parts.push({ start: found.index, end })
    PRINTED.lastIndex = end
  }
  const [first] = parts
  const facts = { expected: 'message', actual: '', form: 'message-log' } as const
  return first && { parts, problem: problemAt(source, 'log-line', first, facts) }
}

function endOfBrackets(text: string, start: number): number {
  let depth = 0
  STEPS.lastIndex = start
  for (let step = STEPS.exec(text); step; step = STEPS.exec(text)) {
    if (step[0] === '(') depth++
    else if (step[0] !== ')') return step.index
    else if (--depth === 0) return STEPS.lastIndex
  }
  return text.length
}
