/** Reads the value of `key=` or `value=` in a filter, which is written as a row shows it. */

const STRING = /"(?:\\.|""|[^"\\])*("|\\?$)/sy
const JSON_TOKEN = /"(?:\\.|[^"\\])*"?|[[\]{}]/gs
const ESCAPE = /""|\\(?:u\{(10[\da-fA-F]{4}|[\da-fA-F]{1,5})\}|u[\da-fA-F]{4}|["\\/bfnrt])/g

/** The end of the string or JSON that starts here, or of the text for a shortened value. Undefined for a plain word. */
export function findValueEnd(text: string, start: number): number | undefined {
  STRING.lastIndex = JSON_TOKEN.lastIndex = start
  if (STRING.test(text)) return STRING.lastIndex
  if (text[start] !== '{' && text[start] !== '[') return undefined
  let depth = 0
  for (let token; (token = JSON_TOKEN.exec(text)?.[0]);) {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    if (depth === 0) return JSON_TOKEN.lastIndex
  }
  return text.trimEnd().endsWith('…') ? text.length : undefined
}

/** The text in quotation marks; undefined for any other value. A backslash that starts no escape stands for itself. */
export function unquote(value: string): string | undefined {
  STRING.lastIndex = 0
  const closing = STRING.exec(value)?.[1]
  if (closing === undefined) return undefined
  return value.slice(1, closing === '"' ? -1 : undefined).replace(ESCAPE, (escape, code: string | undefined) => {
    if (code !== undefined) return String.fromCodePoint(parseInt(code, 16))
    return escape === '""' ? '"' : (JSON.parse(`"${escape}"`) as string)
  })
}
