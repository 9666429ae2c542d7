/** Undoes what happens to a schema on its way through web pages, chats and shells. Lines keep their numbers. */
import { createScanner } from 'jsonc-parser'
import type { SchemaFile } from '../types.ts'
import { failAt } from './document.ts'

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

/** The objects and arrays that a loop has appended to one file, each on the line where it stood. */
export function splitJsonValues(text: string): { text: string; line: number }[] {
  const whole = [{ text, line: 1 }]
  if (!/[\]}]\s*[[{]/.test(text)) return whole
  const scanner = createScanner(text, true)
  const values: typeof whole = []
  let [depth, start, line] = [0, 0, 1]
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const at = scanner.getTokenOffset()
    if ('[{'.includes(text[at]!)) {
      if (depth++ === 0) [start, line] = [at, scanner.getTokenStartLine() + 1]
    } else if (depth === 0) return whole
    else if (']}'.includes(text[at]!) && --depth === 0) values.push({ text: text.slice(start, at + 1), line })
  }
  return depth === 0 && values.length > 1 ? values : whole
}

const AVRO_IDL = /^[ \t]*(?:@\w+\(.*\)\s*)?(?:(?:protocol|record)\s+[\w.`]+\s*\{|(?:namespace|schema)\s+[\w.<>]+\s*;)/m

/** Throws InvalidSchema. */
export function refuseAvroIdl(file: SchemaFile): void {
  const isIdl = /\.avdl$/i.test(file.name) || (AVRO_IDL.test(file.text) && !/\bmessage\s+\w+\s*\{/.test(file.text))
  if (isIdl) failAt(file, { offset: 0 }, 'This is Avro IDL. Convert it to .avsc files with "avro-tools idl2schemata".')
}
