/** Reads why a broker rejected a request, from the stack trace below its exception. */

interface Reason {
  /** The path of the field that could not be read. */
  readonly field?: string
  readonly isMalformed?: true
}

/** Some dozen frames can come before the cause. */
const MAX_TRACE_LENGTH = 8000
/** A JSON log escapes its line breaks, and syslog writes them in octal. */
const LINE_BREAK = /\r?\n|\\n|#012/
const FIELD = /Error\s+reading\s+field\s+'(\w{1,60})'/g
const CAUSE = /\bCaused by\b/i
const FRAME = /(?:\s|^|\\t|#011)(?:at [\w$./<>]+ ?\(|\.\.\. \d+ (?:more|common))/
/** A time, a level, or an exception of its own. */
const NEXT_ENTRY = /^\W?\d{2,4}[-/:]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b|\w(?:Exception|Error)\b/
/** Not the name of a field, such as clientSoftwareVersion. */
const ABOUT_VERSION = /\bversions?\b|UnsupportedVersion|\bapi[ _]?(?:key|version)s?\b/i

/** The rest of the line at an offset, and the lines below it up to the log's next entry. Each can have any prefix. */
function listTraceLines(trace: string): string[] {
  const lines: string[] = []
  for (const line of trace.split(LINE_BREAK)) {
    const above = lines.at(-1)
    // Mail wraps a long line, often after the name of a class.
    if (above !== undefined && CAUSE.test(above) && /:\s*$/.test(above) && !FRAME.test(line))
      lines[lines.length - 1] = `${above} ${line}`
    else if (above === undefined || isOfTrace(line) || !NEXT_ENTRY.test(line)) lines.push(line)
    else break
  }
  return lines
}

const isOfTrace = (line: string): boolean => CAUSE.test(line) || FRAME.test(line) || line.search(FIELD) >= 0

/** For the exception at an offset. The next match of `rejection` ends its trace. */
export function findReason(text: string, at: number, rejection: RegExp): Reason {
  const below = text.slice(at, at + MAX_TRACE_LENGTH)
  const next = below.search(rejection)
  // A cause that is a rejection itself is about the key.
  const lines = listTraceLines(next < 0 ? below : `${below.slice(0, next)} API key`)
  const withField = lines.find((line) => line.search(FIELD) >= 0)
  if (withField) return { field: Array.from(withField.matchAll(FIELD), ([, name]) => name).join('.') }
  const causes = lines.flatMap((line) => line.split(CAUSE).slice(1)).map((cause) => cause.split(FRAME, 1)[0]!)
  return causes.length > 0 && !causes.some((cause) => ABOUT_VERSION.test(cause)) ? { isMalformed: true } : {}
}
