/** Undoes what happens to a schema on its way through web pages, chats and shells. Lines keep their numbers. */
import { createScanner } from 'jsonc-parser'
import type { SchemaFile } from '../values/types.ts'
import { failAt, lineAt } from './document.ts'

const FENCE = /^(\s*)(?:```|~~~)[\w-]*[ \t]*(?=\n)|(?<=\n)[ \t]*(?:```|~~~)\s{0,9}$/g

/** A string or a comment, else the spaces that JSON does not allow. */
const ODD_SPACE = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|\/\/.*|([^\S\n\t ]|[\u200b\u2060])/g

export function cleanText(saved: string): string {
  const text = saved
    .replace(/^\ufeff/, '')
    .replace(/\r\n?/g, '\n')
    .replace(FENCE, '$1')
  if (!/[^\S\n\t ]|[\u200b\u2060]/.test(text)) return unquote(text)
  return unquote(text.replace(ODD_SPACE, (found, space: string | undefined) => (space === undefined ? found : ' ')))
}

/** `jq .schema` prints the schema as a JSON string. A string such as `"long"` is a schema itself. */
function unquote(text: string): string {
  if (!/^\s*"/.test(text)) return text
  try {
    const content = JSON.parse(text) as string
    return /["{]/.test(content) ? cleanText(content) : text
  } catch {
    return text
  }
}

/** Whether a registry's response starts a line, or follows a status code or another response. */
export const hasResponse = (text: string): boolean =>
  /(?:^|[\d}>])\{\s*(?:"\w+"\s*:\s*(?:\d+|"[^"\n]{0,300}"|\[[^\]]{0,9999}\])\s*,\s*){0,9}"schema"\s*:\s*"/m.test(text)

interface JsonSection {
  readonly text: string
  readonly line: number
  /** Text between responses, such as HTTP headers or a proxy's error page, or a response that is truncated. */
  readonly isStray?: boolean
}

/** The objects and arrays that a loop has appended to one file, each on the line where it stood. */
export function splitJsonValues(text: string): JsonSection[] {
  const whole = [{ text, line: 1 }]
  const allowsStrays = hasResponse(text)
  if (!allowsStrays && !/[\]}]\s*[[{]/.test(text)) return whole
  const scanner = createScanner(text, true)
  const parts: JsonSection[] = []
  let [depth, start, line] = [0, 0, 1]
  const begin = (at: number): void => {
    line += lineAt(text.slice(start, at), at) - 1
    start = at
  }
  const strayEnd = /\n|\{"|$/g
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const at = scanner.getTokenOffset()
    if ('[{'.includes(text[at]!)) {
      if (depth++ === 0) begin(at)
    } else if (depth === 0) {
      if (!allowsStrays) return whole
      begin(at)
      if (parts.at(-1)?.isStray !== true) parts.push({ text: '', line, isStray: true })
      strayEnd.lastIndex = at + 1
      scanner.setPosition(strayEnd.exec(text)!.index)
    } else if (']}'.includes(text[at]!) && --depth === 0) parts.push({ text: text.slice(start, at + 1), line })
  }
  const hasSchema = allowsStrays && parts.some((part) => hasResponse(part.text))
  if (depth > 0) parts.push({ text: '', line, isStray: true })
  return parts.length > 1 && (hasSchema || !parts.some(({ isStray }) => isStray)) ? parts : whole
}

const AVRO_IDL = /^[ \t]*(?:@\w+\(.*\)\s*)?(?:(?:protocol|record)\s+[\w.`]+\s*\{|(?:namespace|schema)\s+[\w.<>]+\s*;)/m

/** Throws InvalidSchema. */
export function refuseAvroIdl(file: SchemaFile): void {
  const isIdl = /\.avdl$/i.test(file.name) || (AVRO_IDL.test(file.text) && !/\bmessage\s+\w+\s*\{/.test(file.text))
  if (isIdl) failAt(file, { offset: 0 }, 'This is Avro IDL. Convert it to .avsc files with "avro-tools idl2schemata".')
}
