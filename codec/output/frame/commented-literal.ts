/** Writes bytes as a literal with a line for each field, whose comment no name or value can end or continue. */
import { concat } from '../../bytes/byte-arrays.ts'
import { hexEncode } from '../../bytes/hex.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import type { CommentedBytes } from './field-comments.ts'
import { isTooLongForArray, LITERAL_FORMS, type LiteralLanguage, nameIn, sourceLiteral } from './source-literal.ts'

/** An int64 fills one line, and leaves room for its comment. */
const BYTES_PER_LINE = 8

/** In C, a backslash or its trigraph joins the next line to the comment, even with spaces between them. */
const LINE_SPLICE = /(?:\\|\?\?\/)$/
/** Java reads `\u` before it sees a comment, unless the backslash is itself escaped (JLS 3.3). */
const BACKSLASH_PAIRS = /\\[\\u]/g

function escapeComment(text: string, language: LiteralLanguage): string {
  // No line break remains, and no bidirectional control, which Rust and Elixir refuse.
  const line = visibleText(text).trimEnd()
  const ended = LINE_SPLICE.test(line) ? `${line}.` : line
  return language === 'java' ? ended.replace(BACKSLASH_PAIRS, (pair) => (pair === '\\u' ? '\\U' : pair)) : ended
}

interface Line {
  readonly bytes: Uint8Array
  /** Only the first line of a field has one. */
  readonly comment: string | undefined
}

const splitLines = (fields: readonly CommentedBytes[], width: number): Line[] =>
  fields.flatMap(({ bytes, comment }) =>
    Array.from({ length: Math.ceil(bytes.length / width) }, (_, i) => ({
      bytes: bytes.subarray(i * width, (i + 1) * width),
      comment: i === 0 ? comment : undefined,
    })),
  )

/** The code of each line with its comment, all in one column. */
function addComments(codes: readonly string[], lines: readonly Line[], language: LiteralLanguage): string[] {
  const width = codes.reduce((max, code) => Math.max(max, code.length), 0)
  const mark = LITERAL_FORMS[language].comment
  return lines.map(({ comment }, i) =>
    comment === undefined
      ? `  ${codes[i]!}`
      : `  ${codes[i]!.padEnd(width)} ${mark} ${escapeComment(comment, language)}`,
  )
}

/** The same declaration as that of `sourceLiteral`, for the bytes of all fields. `note` is a comment above it. */
export function commentedLiteral(
  fields: readonly CommentedBytes[],
  language: LiteralLanguage,
  name = 'frame',
  note?: string,
): string {
  const above = note === undefined ? '' : `${LITERAL_FORMS[language].comment} ${escapeComment(note, language)}\n`
  return above + writeDeclaration(fields, language, name)
}

function writeDeclaration(fields: readonly CommentedBytes[], language: LiteralLanguage, name: string): string {
  const bytes = concat(fields.map((field) => field.bytes))
  if (bytes.length === 0) return sourceLiteral(bytes, language, name)
  if (isTooLongForArray(bytes, language)) return writeJavaHex(fields, nameIn(language, name))
  const form = LITERAL_FORMS[language]
  const lines = splitLines(fields, BYTES_PER_LINE)
  const codes = lines.map((line, i) => {
    const hasComma = form.trailingComma || i < lines.length - 1
    return Array.from(line.bytes, form.byte).join(', ') + (hasComma ? ',' : '')
  })
  const open = form.open(nameIn(language, name), bytes.length)
  return [open, ...addComments(codes, lines, language), form.close].join('\n')
}

const HEX_BYTES_PER_LINE = 24
/** Java joins the strings of a sum to one constant, which has at most 65,535 characters. */
const LINES_PER_CONSTANT = 1000

/** In hex, because a text costs no code, and base64 cannot be split between any two bytes. */
function writeJavaHex(fields: readonly CommentedBytes[], name: string): string {
  const lines = splitLines(fields, HEX_BYTES_PER_LINE)
  const codes = lines.map(({ bytes }, i) => {
    const joint = (i + 1) % LINES_PER_CONSTANT === 0 ? ',' : ' +'
    return `"${hexEncode(bytes)}"${i === lines.length - 1 ? '' : joint}`
  })
  const open = `byte[] ${name} = java.util.HexFormat.of().parseHex(String.join("",`
  return [open, ...addComments(codes, lines, 'java'), '));'].join('\n')
}
