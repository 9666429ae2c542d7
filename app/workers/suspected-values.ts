/** Where the values end that the detector suspects. It stops at the first character that could end one. */
import { findTextSecrets, KEY_LOG_LINE, type Range } from '../../codec/index.ts'

/** The start of a line up to its value, in a properties, YAML or environment file. */
const SETTING = /(?<=^[ \t]{0,80}(?:export |ENV |- )?[\w.-]{1,200}(?:[ \t]{0,40}[=:][ \t]{0,40}))/my
const REST_OF_LINE = /(?:[^\r\n\\]|\\\r?\n|\\)*/y
/** The lines of a YAML block, which are indented further than its name. */
const YAML_BLOCK = /(?<=^([ \t]*)\S.*)[|>][-+]?[ \t]*(?:\r?\n\1[ \t].*)+/my
/** Up to a space, or to the next member of a list. */
const REST_OF_WORD = /(?:(?![,;][\w.-]+[=:]|[,;"'\\)\]}]*(?:\s|$)|\\*["'][,:)\]}]|\\[rn])\S)*/y

function endOfMatch(pattern: RegExp, text: string, at: number): number | undefined {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : undefined
}

/** A quote in a quoted value is escaped with a backslash, or doubled. */
function endOfQuoted(text: string, { start, end }: Range): number {
  const quote = text[start - 1]!
  const isInString = text[start - 2] === '\\'
  const rest = new RegExp(String.raw`(?:\\.|${quote}${quote}|[^\r\n\\${quote}])*`, 'y')
  return isInString ? end : Math.max(end, endOfMatch(rest, text, start)!)
}

function endOfValue(text: string, value: Range): number {
  const { start, end } = value
  if (/["']/.test(text.charAt(start - 1))) return endOfQuoted(text, value)
  if (endOfMatch(SETTING, text, start) === undefined) return endOfMatch(REST_OF_WORD, text, end)!
  return endOfMatch(YAML_BLOCK, text, start) ?? endOfMatch(REST_OF_LINE, text, end)!
}

/** Each as far as the detector has read it, and whole. So are the secrets of a TLS key log. */
export function listSuspectedValues(text: string): Range[] {
  const values = findTextSecrets(text).flatMap((value) => [value, { ...value, end: endOfValue(text, value) }])
  const keys = text.matchAll(new RegExp(String.raw`${KEY_LOG_LINE.source}\S*`, 'gm'))
  for (const { index, 0: line } of keys) values.push({ start: index + line.search(/\w+$/), end: index + line.length })
  return values
}
