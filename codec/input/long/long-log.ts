/** What counts as a long log, and how it is read. The rule is the same for a whole text and for its sections. */
import { parseLaterSection } from '../parse-input.ts'
import { type InputProblem, isInputProblem, type ParsedInput } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'
import type { Strays } from './strays.ts'

type Parsed = ParsedInput | InputProblem

/** In characters. A longer log has strays. */
export const MAX_SHORT_LOG_LENGTH = 1 << 20

/** A line with a time or a level, or an entry in JSON. */
const LOG_LINE =
  /^(?!\{).{0,200}?(?:\d:\d\d:\d\d|\b(?:trace|debug|info|warn|error)\b)|"(?:log|(?:log\.)?level\w*|lvl|severity|msg|@timestamp)":/im
/** How much of each end of a text is searched for such a line. */
const SAMPLE_LENGTH = 1 << 14
/** From here on, any lines but JSON count as a log. */
const MAX_UNDECIDED_LENGTH = 1 << 21

/** Other lines can be the console consumer's values, which only its last line shows. */
export function isLog(text: string): boolean {
  const [head, tail] = [text.slice(0, SAMPLE_LENGTH), text.slice(-SAMPLE_LENGTH)]
  if (/console-consumer(?:\.sh|\.bat)? -/.test(head)) return false
  if (LOG_LINE.test(head) || LOG_LINE.test(tail)) return true
  return text.length > MAX_UNDECIDED_LENGTH && !/^\s*(?:\{|\[\s*[{"])/.test(text)
}

export const hasNoBytes = (input: Parsed): boolean =>
  isInputProblem(input) ? ['empty', 'no-bytes', 'not-this-form'].includes(input.problem) : input.form === 'text'

export const isLongLog = (text: string): boolean => text.length > MAX_SHORT_LOG_LENGTH && isLog(text)

/** What `parse` finds in a long log, or in its next section, apart from the strays. */
export function readLongLog(text: SourceText, strays: Strays, parse: (source: SourceText) => Parsed): Parsed {
  return strays.read(text, (source) => {
    const input = parse(source)
    if (!isInputProblem(input) || hasNoBytes(input)) return input
    // A stray can look like a typing error, which must not hide the frames of the other lines.
    const proven = parseLaterSection(source, { form: 'text', isToolOutput: false })
    return proven.chunks.length > 0 ? proven : input
  })
}
