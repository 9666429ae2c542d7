/**
 * Shows JSON indented while its bytes keep their own whitespace. It works on tokens, not on parsed values, so large numbers,
 * escapes, key order and duplicate keys stay as they are.
 */

/** Whitespace, then a string (perhaps still open), a punctuation mark, or any other word. */
const TOKEN = /(\s*)("(?:[^"\\\n]|\\.)*"?|[{}[\],:]|[^\s{}[\],:"]+|$)/g
export const STARTS_AS_JSON = /^\s*[[{]/
/** The deepest indentation. Without a limit, deeply nested JSON would grow quadratically. */
const MAX_INDENT = 32

/**
 * Splits JSON into tokens, each with the whitespace before it. The last token is empty, and has the trailing
 * whitespace.
 */
function tokenize(text: string): { readonly gap: string; readonly token: string }[] {
  const tokens = Array.from(text.matchAll(TOKEN), ([, gap = '', token = '']) => ({ gap, token }))
  return tokens.slice(0, tokens.findIndex(({ token }) => token === '') + 1)
}

/** Whether the text is a JSON object or array. */
export function isJsonContainer(text: string): boolean {
  try {
    return STARTS_AS_JSON.test(text) && JSON.parse(text) !== null
  } catch {
    return false
  }
}

/** Indents JSON, with one member per line. Text that is not JSON is returned unchanged. */
export function formatJson(text: string): string {
  if (!isJsonContainer(text)) return text
  let [formatted, previous, depth] = ['', '', 0]
  for (const { token } of tokenize(text)) {
    const [opened, closes] = [previous === '{' || previous === '[', token === '}' || token === ']']
    depth += Number(opened) - Number(closes)
    if (opened !== closes || previous === ',') formatted += `\n${'  '.repeat(Math.min(depth, MAX_INDENT))}`
    formatted += previous === ':' ? ` ${token}` : token
    previous = token
  }
  return formatted
}

/**
 * Gives the `edited` text of a formatted view the whitespace of the `original`. Tokens before and after the change keep
 * theirs; a new token gets what the original has after a comma or colon, or none. Text that is not JSON stays as it is.
 */
export function restoreWhitespace(original: string, edited: string): string {
  if (!isJsonContainer(edited)) return edited
  const [old, now] = [tokenize(original), tokenize(edited)]
  const added = now.length - old.length
  const firstChange = now.findIndex(({ token }, i) => token !== old[i]?.token)
  const lastChange = now.findLastIndex(({ token }, i) => token !== old[i - added]?.token)
  const gapAfter = new Map(old.slice(1, -1).map(({ gap }, i) => [old[i]!.token, gap]))
  const gapBefore = (i: number): string | undefined => {
    if (added === 0 || i < firstChange) return old[i]?.gap
    if (i > lastChange) return old[i - added]?.gap
    const previous = now[i - 1]?.token
    return previous === ',' || previous === ':' ? gapAfter.get(previous) : ''
  }
  return now.map(({ token }, i) => (gapBefore(i) ?? '') + token).join('')
}
