/** Reads one string literal from its opening quote. */
import type { InputForm, InputProblem } from '../model/parsed-input.ts'
import { type ByteSink, problemAt } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { type EscapeMode, pushCharacter, pushEscape } from './escapes.ts'

/** Where the literal's text ends: before the closing quote, or where a line or the text ends without one. */
export interface QuotedExtent {
  readonly innerStart: number
  readonly innerEnd: number
  readonly end: number
  readonly closed: boolean
}

/**
 * Finds the end of the literal whose opening quote is at `at`. To check many quotes of one text, pass the same
 * `unclosed` cache, so that the text after an unclosed quote is scanned only once.
 */
export function quotedExtent(text: string, at: number, unclosed?: Map<string, number>): QuotedExtent {
  const quote = text[at]!
  const triple = text.startsWith(quote.repeat(3), at) && quote !== '`'
  const mark = triple ? quote.repeat(3) : quote
  const innerStart = at + mark.length
  let stop = Math.max(innerStart, unclosed?.get(mark) ?? 0)
  while (stop < text.length) {
    const char = text[stop]!
    if (char === '\\') {
      stop += text[stop + 1] === '\r' ? 3 : 2
      continue
    }
    if (char === quote && text.startsWith(mark, stop))
      return { innerStart, innerEnd: stop, end: stop + mark.length, closed: true }
    if (char === '\n' && !triple && quote !== '`') break
    stop++
  }
  const innerEnd = Math.min(stop, text.length)
  unclosed?.set(mark, innerEnd)
  return { innerStart, innerEnd, end: innerEnd, closed: false }
}

/** Adds the bytes of a literal's text; a problem where an escape is not valid. */
export function readInner(
  source: SourceText,
  start: number,
  end: number,
  sink: ByteSink,
  mode: EscapeMode,
  form: InputForm,
): InputProblem | undefined {
  const { text } = source
  let at = start
  while (at < end) {
    const from = at
    const code = text.charCodeAt(at)
    if (code === 0x5c) {
      const after = pushEscape(text, at, end, mode, sink)
      if (after < 0) {
        const token = { start: at, end: Math.min(end, at + 2) }
        return problemAt(source, 'bad-escape', token, {
          expected: 'escape',
          actual: text.slice(token.start, token.end),
          form,
        })
      }
      at = after
    } else if (code < 0x80) {
      sink.push(code)
      at++
    } else {
      const character = text.codePointAt(at)!
      pushCharacter(character, mode, sink)
      at += character > 0xffff ? 2 : 1
    }
    sink.locate(from, at)
  }
  return undefined
}

/** Reads the whole literal at a quote and returns where it ends. A literal that is not closed is a problem. */
export function readQuoted(
  source: SourceText,
  at: number,
  sink: ByteSink,
  mode: EscapeMode,
  form: InputForm,
): number | InputProblem {
  const extent = quotedExtent(source.text, at)
  if (!extent.closed) {
    return problemAt(source, 'unclosed', { start: at, end: at + 1 }, { expected: source.text[at]!, actual: '', form })
  }
  return readInner(source, extent.innerStart, extent.innerEnd, sink, mode, form) ?? extent.end
}
