/** Says where and why a text is not JSON. Engines word the errors of JSON.parse differently, and some omit the position. */
import { type ParseOptions, printParseErrorCode, visit } from 'jsonc-parser'

export interface JsonError {
  /** Both count from 1. */
  readonly line: number
  readonly column: number
  /** `comma expected`, `unexpected None`. */
  readonly cause: string
  /** A sentence that follows the cause, with the full stop before it; or empty. */
  readonly advice: string
}

/** The parser is recursive. */
const MAX_DEPTH = 500
export const TOO_DEEP = `nested more than ${MAX_DEPTH} levels deep`

function describeUnexpected(text: string, offset: number): string {
  const [found] = /^(?:\w+|[^])/u.exec(text.slice(offset, offset + 20))!
  if (/^\w/.test(found)) return `unexpected ${found}`
  const codePoint = found.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  return `unexpected ${found} (U+${codePoint})`
}

/** The first error; undefined if the text is JSON. */
export function findJsonError(text: string, options: ParseOptions): JsonError | undefined {
  let first: JsonError | undefined
  // The visitor can be stopped only by an exception.
  const stop = (cause: string, line: number, column: number): never => {
    const advice = /^unexpected ['`\p{Pi}\p{Pf}„]/u.test(cause) ? '. Use straight double quotes' : ''
    first = { line: line + 1, column: column + 1, cause, advice }
    throw new SyntaxError(cause)
  }
  let depth = 0
  const enter = (_offset: number, _length: number, line: number, column: number): void => {
    if (++depth > MAX_DEPTH) stop(TOO_DEEP, line, column)
  }
  const leave = (): number => depth--
  try {
    visit(
      text,
      {
        onObjectBegin: enter,
        onArrayBegin: enter,
        onObjectEnd: leave,
        onArrayEnd: leave,
        onError: (error, offset, _length, line, column) => {
          const code = printParseErrorCode(error)
          const cause =
            code === 'InvalidSymbol' ? describeUnexpected(text, offset) : code.replace(/\B[A-Z]/g, ' $&').toLowerCase()
          stop(cause, line, column)
        },
      },
      options,
    )
  } catch (error) {
    if (!first) throw error
  }
  return first
}
