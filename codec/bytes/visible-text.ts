/**
 * Makes text safe to display: characters that are invisible, that change the direction of the text around them, or that
 * no font has become escapes. Text that is edited, copied or parsed keeps its characters.
 */
import { hexDigits } from './hex.ts'

/** One emoji, with its skin tone, or with the U+FE0F that draws `❤` in colour. */
const PICTOGRAPH = String.raw`(?!\p{C})(?:(?!\p{Emoji_Presentation})\p{Extended_Pictographic}\ufe0f|\p{Extended_Pictographic}\p{Emoji_Modifier}?)`
/** Several emoji joined to one, and keycaps. */
const EMOJI = String.raw`${PICTOGRAPH}(?:\u200d${PICTOGRAPH})*|[\d#*]\ufe0f\u20e3`
/** Accents and vowel signs after a character that can carry them. */
const MARKED = String.raw`[\p{L}\p{N}\p{S}](?:(?!\p{Default_Ignorable_Code_Point})\p{M})+`
/** Every other mark, space, control, format, private and unassigned character; U+2800 is the empty braille pattern. */
const HIDDEN = String.raw`[\p{C}\p{Z}\p{M}\p{Default_Ignorable_Code_Point}\u2800]`

const PARTS = new RegExp(`${EMOJI}|${MARKED}|(?! )(${HIDDEN})`, 'gu')
/** The only parts that need a check: characters outside printable ASCII, with the character before them. */
const NOT_ASCII = /[ -~]?[^ -~]+/g
/** The same in JSON, where line breaks can only be between values. */
const NOT_ASCII_IN_JSON = /[ -~]?[^ -~\n]+/g

const reveal = (text: string, escape: (character: string) => string, unsure = NOT_ASCII): string =>
  !/[^ -~]/.test(text)
    ? text
    : text.replace(unsure, (stretch) =>
        stretch.replace(PARTS, (part, hidden: string | undefined) => (hidden === undefined ? part : escape(hidden))),
      )

const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' }

const escapeOf = (character: string): string => {
  const code = character.codePointAt(0)!
  return SHORT_ESCAPES[character] ?? (code > 0xffff ? `\\u{${hexDigits(code)}}` : `\\u${hexDigits(code)}`)
}

/** The text in one line, with escapes such as `\n`, `\u202e` and `\u{e0041}` for invisible characters. */
export const visibleText = (text: string): string => reveal(text, escapeOf)

/** For files that people open in other programs: escapes only control and bidirectional characters, and keeps lines and tabs. */
export const escapeControls = (text: string): string => text.replace(/[^\P{Cc}\t\n\r]|\p{Bidi_Control}/gu, escapeOf)

/**
 * The text in quotes, truncated to `maxLength` characters. A backslash is doubled as in JSON, so an escape differs from
 * the same letters in the text.
 */
export function quotedText(text: string, maxLength = Infinity): string {
  const shortened = text.length > maxLength ? `${text.slice(0, maxLength).replace(/[\ud800-\udbff]$/, '')}…` : text
  return visibleText(JSON.stringify(shortened))
}

/** The value as JSON that parses to the same value; `indent` as for JSON.stringify. */
export const visibleJson = (value: unknown, indent?: number): string =>
  visibleJsonText(JSON.stringify(value, null, indent))

export const visibleJsonText = (json: string): string =>
  reveal(
    json,
    (character) => character.replace(/[^]/g, (unit) => `\\u${hexDigits(unit.charCodeAt(0))}`),
    NOT_ASCII_IN_JSON,
  )
