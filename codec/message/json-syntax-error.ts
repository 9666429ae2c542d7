/**
 * Finds where text stops being JSON, and what is expected there. JavaScript engines word their errors differently, and
 * some omit the position.
 */
import { EncodeError } from '../bytes/encode-error.ts'

/** Punctuation, a string, a number or a literal. */
const TOKEN =
  /[[\]{},:]|"[ !#-[\]-\uffff]*(?:\\(?:["\\/bfnrt]|u[\da-fA-F]{4})[ !#-[\]-\uffff]*)*"|(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)(?![\w.+-])/y
const SPACE = /[ \t\n\r]*/y

type Next = 'value' | 'element' | 'name' | 'field' | 'colon' | ']' | '}' | 'end'

/**
 * For each state: the characters that the next token can begin with (0 stands for any number or literal), and their
 * description.
 */
const NEXT: Readonly<Record<Next, readonly [kinds: string, words: string]>> = {
  value: ['"0[{', 'a value'],
  element: ['"0[{]', 'a value or ]'],
  name: ['"', 'a name in double quotes'],
  field: ['"}', 'a name in double quotes or }'],
  colon: [':', 'a colon'],
  ']': [',]', 'a comma or ]'],
  '}': [',}', 'a comma or }'],
  end: ['', 'nothing more'],
}

/** The first syntax error in text that JSON.parse rejects. `path` is that of the value that the text stands for. */
export function findJsonSyntaxError(text: string, path: string): EncodeError {
  /** The closing brackets of the arrays and objects around the token. */
  const around: (']' | '}')[] = []
  let next: Next = 'value'
  let at = 0
  for (;;) {
    at += matchAt(SPACE, text, at).length
    const token = matchAt(TOKEN, text, at)
    const kind = /^[-\w]/.test(token) ? '0' : token.charAt(0)
    const rule: readonly [kinds: string, words: string] = NEXT[next]
    const [kinds, expected] = rule
    if (kind === '' || !kinds.includes(kind))
      return new EncodeError(
        path,
        `${expected} at ${describePosition(text, at)} of the JSON text`,
        foundAt(text, at, token),
      )
    at += token.length
    if (kind === '{' || kind === '[') around.push(kind === '{' ? '}' : ']')
    if (kind === '}' || kind === ']') around.pop()
    const inside = around.at(-1) ?? 'end'
    if (kind === '{') next = 'field'
    else if (kind === '[') next = 'element'
    else if (kind === ':') next = 'value'
    else if (kind === ',') next = inside === '}' ? 'name' : 'value'
    else next = next === 'name' || (next === 'field' && kind === '"') ? 'colon' : inside
  }
}

function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0] ?? ''
}

function describePosition(text: string, at: number): string {
  const lines = text.slice(0, at).split('\n')
  const column = `column ${lines.at(-1)!.length + 1}`
  return text.trimEnd().includes('\n') ? `line ${lines.length}, ${column}` : column
}

function foundAt(text: string, at: number, token: string): string {
  if (at === text.length) return 'its end'
  if (token === '' && text[at] === '"') return 'an unterminated or invalid string'
  return /^(?:[\w.+-]{1,20}|[^])/u.exec(text.slice(at, at + 20))![0]
}
