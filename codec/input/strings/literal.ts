/** Parses JSON and Python's repr into a tree of text ranges. JSON.parse would lose those ranges, long integers and raw bytes. */
import type { Range } from '../../bytes/range.ts'
import type { PrintedNote, PrintedRecord } from '../model/printed-record.ts'
import { skipSpace, trimEnd } from '../model/source-text.ts'

export interface LiteralMember {
  /** Empty in an array. */
  readonly name: string
  readonly value: Literal
}

export interface Literal extends Range {
  /**
   * A `string` includes its quotes, and Python's `b`. A `word` is a number, a keyword or anything else without quotes.
   * `printed` is the result of Java's toString(). An `object` can be a call with named arguments.
   */
  readonly kind: 'object' | 'array' | 'string' | 'word' | 'printed'
  /** The class or function in front of a parenthesis. */
  readonly name?: string
  readonly members: readonly LiteralMember[]
  /** Truncated or malformed. Parsing stopped at `end`, and the last member can be broken too. */
  readonly isBroken?: boolean
  /** The bytes that a `word` describes, such as the key of a control record by its type. */
  readonly bytes?: Uint8Array
  /** For a record: what its parser had to guess or leave out. */
  readonly note?: PrintedNote | undefined
  /** For a record of kafka-dump-log: what it says besides key and value. */
  readonly dumped?: Pick<PrintedRecord, 'batch' | 'isControl'>
}

const MAX_DEPTH = 200
const CLOSERS: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' }
const STRING_START = /b?["']/y
const CALL_NAME = /[A-Za-z_][\w.]{0,200}(?=\()/y
const MEMBER_NAME = /(?:"(?:[^"\\\n]|\\.){0,1000}"|'(?:[^'\\\n]|\\.){0,1000}'|\w{1,200})\s{0,20}[:=]/y
const WORD = /<[^<>\n]{0,1000}>|[^,{}[\]()\n]*/y
const NO_MEMBERS: readonly LiteralMember[] = []

export const createLeaf = (kind: Literal['kind'], start: number, end: number, isBroken = false): Literal => ({
  kind,
  start,
  end,
  members: NO_MEMBERS,
  isBroken,
})

/** A key or value as Java prints it. The word `null` is null, unless `size` says that it is that text. */
export const toPrintedPart = (text: string, start: number, end: number, size?: number): Literal =>
  createLeaf(size !== 4 && end - start === 4 && text.startsWith('null', start) ? 'word' : 'printed', start, end)

/** `path` is a name, or two with a dot between them. */
export function findPath(literal: Literal, path: string): Literal | undefined {
  const dot = path.indexOf('.')
  return dot < 0 ? findMember(literal, path) : findMember(findMember(literal, path.slice(0, dot)), path.slice(dot + 1))
}

export function findMember(literal: Literal | undefined, name: string | undefined): Literal | undefined {
  for (const member of literal?.members ?? NO_MEMBERS) if (member.name === name) return member.value
  return undefined
}

export const isNullLiteral = (text: string, { kind, start, end }: Literal): boolean =>
  kind === 'word' && end - start === 4 && /^(?:null|None)$/.test(text.slice(start, end))

/** The match of a sticky pattern at an offset. */
export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

/** Where such a match ends, or `at`. Unlike `matchAt`, it allocates nothing. */
function endOfMatch(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : at
}

export function parseLiteral(text: string, start: number, depth = 0): Literal {
  if (depth > MAX_DEPTH) return createLeaf('word', start, start, true)
  const quoteEnd = endOfMatch(STRING_START, text, start)
  if (quoteEnd > start) return parseString(text, start, quoteEnd)
  const name = text.slice(start, endOfMatch(CALL_NAME, text, start))
  if (CLOSERS[text[start + name.length] ?? ''] !== undefined) return parseMembers(text, start, name, depth)
  const end = trimEnd(text, start, endOfMatch(WORD, text, start))
  return createLeaf('word', start, end, end === start)
}

function parseString(text: string, start: number, contentStart: number): Literal {
  const quote = text.charCodeAt(contentStart - 1)
  let at = contentStart
  for (; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code === quote) return createLeaf('string', start, at + 1)
    if (code === 0x0a) break
    if (code === 0x5c && text[at + 1] !== '\n') at++
  }
  return createLeaf('string', start, Math.min(at, text.length), true)
}

function parseMembers(text: string, start: number, name: string, depth: number): Literal {
  const opener = text[start + name.length]!
  const members: LiteralMember[] = []
  const kind = opener === '{' || name !== '' ? 'object' : 'array'
  const finish = (end: number, isBroken: boolean): Literal => ({ kind, name, start, end, members, isBroken })
  for (let at = start + name.length + 1; ;) {
    at = skipSpace(text, at, text.length)
    if (text[at] === CLOSERS[opener]) return finish(at + 1, false)
    const labelEnd = kind === 'object' ? endOfMatch(MEMBER_NAME, text, at) : at
    // The next line of a log is no member of a truncated one.
    if (labelEnd === at && opener === '{') return finish(at, true)
    const value = parseLiteral(text, skipSpace(text, labelEnd, text.length), depth + 1)
    members.push({ name: readName(text, at, labelEnd), value })
    if (value.isBroken === true) return finish(value.end, true)
    at = skipSpace(text, value.end, text.length)
    if (text[at] === ',') at++
    else if (text[at] !== CLOSERS[opener]) return finish(value.end, true)
  }
}

/** Without its quotes and its colon; empty for an empty range. */
function readName(text: string, start: number, end: number): string {
  if (end === start) return ''
  const quote = text[start] === '"' || text[start] === "'" ? 1 : 0
  return text.slice(start + quote, trimEnd(text, start, end - 1) - quote)
}
